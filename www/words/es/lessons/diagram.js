export default {
  name: 'Árboles ideales y reales',
  goal: 'Comparar un árbol de difusión planificado con el gossip, en mensajes y en tolerancia a fallos.',
  setup:
    'Un árbol planificado llega a 15 nodos con 14 mensajes, pero una caída corta una rama entera. Con gossip, cada ' +
    'nodo informado avisa a otros dos al azar en cada ronda. Uno de los 15 nodos se ha caído.',
  steps: {
    plan: [
      '¿Por qué no planificar las rutas? Cada nodo pasa «{pizza}» a los dos que tiene debajo.',
      'Un árbol planificado no desperdicia nada: {planned} mensajes llegan a los 15 nodos en tres rondas.',
    ],
    broken: [
      'Ahora el mismo plan, pero el nodo 2 se ha caído.',
      'Una caída corta una rama entera: {cutOff} nodos activos nunca reciben el valor.',
    ],
    guess: [
      'La misma caída, con gossip en vez de un plan.',
      'Este gossip nunca para: en cada ronda, cada nodo informado avisa a dos al azar (fanout 2).',
    ],
    gossip: [
      'Cada nodo aparece bajo el que le avisó primero. Los círculos pequeños son duplicados.',
      'Gossip entrega {useful} copias nuevas y {duplicates} duplicados (círculos pequeños). No se ven {lost} al nodo 2.',
    ],
    end: 'El plan es frágil. El gossip siguió enviando y llegó a todos los nodos activos.',
  },
  question: 'El plan usa 14 mensajes. ¿Cuántos usará el gossip?',
  options: {
    same: 'Unos 14',
    more: 'Unos 20',
    double: '28 o más',
  },
  result: '{sent} mensajes',
  why:
    'Un plan da a cada nodo una sola ruta: cada mensaje cuenta y cada caída hace daño. El azar causa duplicados, ' +
    'pero también da a cada nodo muchas rutas.',
  takeaway: 'Los duplicados son el precio de no depender de un plan.',
  teacher:
    'El árbol planificado es el mismo protocolo, con cada nodo enlazado solo a sus dos hijos. La cuenta termina ' +
    'cuando el último nodo tiene el valor; los nodos no saben cuándo ocurre. Plumtree, en la lección de Riak, ' +
    'combina ambos: envía por un árbol y lo repara mediante gossip.',
  next: 'Pulsa Apagar tres veces y luego Contar. ¿Llega el gossip a todos los nodos activos?',
  nextAnswer:
    'Sí, a todos. Los nodos siguen eligiendo destinos al azar, así que una caída desperdicia algunos mensajes, pero no bloquea ninguna ruta.',
};

export default {
  name: 'Pérdidas y antientropía',
  goal: 'Predecir el efecto de las pérdidas en una actualización que solo se reenvía unas pocas veces.',
  setup:
    'Una red de 16 nodos pierde la mitad de los mensajes. El nodo que recibe una actualización la envía a cuatro ' +
    'nodos al azar, uno por ronda, y se detiene. El nodo 1 escribe una actualización.',
  steps: {
    meet: 'Se pierde la mitad de los mensajes. El nodo 1 envía «{pizza}» una vez por ronda, cuatro veces.',
    guess: [
      'Para ahorrar tráfico, cada nodo envía un valor cuatro veces y se detiene.',
      'Cada nodo envía un valor cuatro veces y se detiene. El nodo 1 ya paró, pese a dos pérdidas.',
    ],
    spread: [
      'El valor circula como rumor, hasta que todos los nodos informados se detienen.',
      'Todos los informados agotaron sus cuatro envíos, y a {left} de {nodes} nodos les falta el valor.',
    ],
    repair: [
      'Antientropía: parejas al azar comparan todos sus datos, y nunca paran.',
      'En la antientropía, parejas al azar comparan sus datos sin parar. Así se llenan los huecos.',
    ],
    end: 'Con un 50 % de pérdidas, el rumor omitió {left} de {nodes} nodos. Todos lo tuvieron en {total}.',
  },
  question: '¿Cuántos nodos quedarán sin el valor?',
  options: {
    none: 'Ninguno',
    some: 'Algunos, menos de la mitad',
    most: 'La mayoría',
  },
  result: 'Algunos: {left} esta vez',
  why:
    'De media llegan dos de cada cuatro envíos: basta para la mayoría, rara vez para todos. Falta la mayoría en el ' +
    '{early} de los casos, y nadie en el {complete}.',
  takeaway: 'Un rumor puede omitir nodos. La antientropía lo completa.',
  labels: {
    informed: 'Nodos con la actualización',
    rounds: 'Rondas',
    rumor: 'rumor',
    antiEntropy: 'antientropía',
    stopped: 'fin del rumor: faltan {left}',
  },
  teacher:
    'La proporción de nodos omitidos se llama residuo (Demers et al. 1987, sección 1.4). Reenviar más veces lo ' +
    'reduce, pero nunca garantiza cero. Si se pierden todos los primeros envíos, el rumor muere de inmediato. Aquí ' +
    'la antientropía actúa cada 2 rondas, y converge mientras lleguen algunos mensajes.',
  slider: {
    label: 'Pérdida de paquetes',
    result: 'Con {value} de pérdidas, el rumor suele omitir {left} de {nodes} nodos. La antientropía llega a todos.',
  },
  next: 'Haz que tres valores seguidos lleguen a los 16 nodos.',
  nextAnswer:
    'Activa Antientropía, que nunca para. Un rumor por sí solo llega a los 16 más o menos una vez de cada diez.',
};

export default {
  name: 'El nodo medio sordo',
  steps: {
    meet: 'Doce nodos se vigilan unos a otros. Todo va bien.',
    guess: 'Una regla del cortafuegos está mal: el nodo 4 puede hablar, pero no oye nada.',
    deaf: [
      'El nodo 4 pregunta a los demás si están vivos, y no oye respuesta.',
      'Los otros {clear} creen que el nodo 4 ha muerto. Él cree lo mismo de: {mourned}.',
    ],
    heal: [
      'La regla está corregida.',
      'El nodo 4 ha oído que lo dan por muerto, y ha protestado. Todo vuelve a ir bien.',
    ],
    pair: [
      'Un fallo más pequeño: solo se pierden los mensajes del nodo 4 al nodo 7.',
      'Nadie lo ha notado. Otros contestaron por el nodo 7.',
    ],
  },
  question: 'Medio minuto después, ¿a quién dan por muerto los demás?',
  options: { none: 'A nadie', deaf: 'Solo al nodo 4', some: 'Unos a otros' },
  why: 'El nodo 4 acusa a todos, y lo oyen. Pero los acusados también lo oyen, y protestan. Una acusación vieja no vale contra un «estoy vivo» más nuevo.',
  table: [
    ['En medio minuto', 'SWIM como en Consul', 'SWIM simple', 'latidos'],
    ['nodos vivos dados por muertos', '{accused}', '{plainAccused}', '{heartbeatAccused}'],
    ['veredictos falsos', '{mistakes}', '{plain}', '{heartbeat}'],
  ],
  teacher:
    'Con latidos, las opiniones se separan para siempre: el nodo 4 da por muertos a todos los demás, y ellos lo creen vivo, porque lo oyen. ' +
    'El SWIM simple no espera antes del veredicto, así que cada intento fallido del nodo 4 se cree hasta que el acusado protesta. ' +
    'Es el problema 5928 de Consul: un agente medio conectado hizo caer a otros sanos. En el {agreed} de las pruebas los once están de acuerdo; en el resto, uno no oyó una protesta.',
  next: 'Corta el clúster en dos. ¿Quién tiene razón sobre quién?',
};

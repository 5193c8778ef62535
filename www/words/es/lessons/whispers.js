export default {
  name: 'Propagación de rumores',
  steps: {
    guess: 'Cada niño que oye el secreto se lo cuenta una vez a otros dos al azar.',
    first: ['El niño 1 elige a dos niños al azar.', 'Tras una ronda, tres niños conocen el secreto.'],
    second: [
      'Esos dos se lo cuentan a otros dos cada uno.',
      'Tras dos rondas lo saben {second}. Un árbol perfecto llegaría a 7.',
    ],
    third: [
      'Les toca a los que acaban de oírlo.',
      'Tras tres rondas lo saben {third}. Un árbol perfecto llegaría a 15.',
    ],
    rest: ['Les toca a los últimos en oírlo.', 'El rumor se ha apagado, y {left} niños nunca lo oyeron.'],
    seeds: 'Solo una de cada {perfect} ejecuciones llega a los 15 en tres rondas.',
    end: 'Los susurros al azar llegan a la mayoría, pero rara vez a todos.',
  },
  question: '¿Cuántos de los 15 lo sabrán tras tres rondas?',
  options: {
    all: 'Los 15',
    some: 'De 7 a 14',
    few: 'Menos de 7',
  },
  result: '{third} de 15',
  why:
    'Los niños no saben quién lo ha oído ya. En las tres primeras rondas, {wasted} de {told} susurros ' +
    'fueron duplicados, y cada duplicado corta una rama del árbol.',
  takeaway: 'Si los nodos paran pronto, algunos quedan sin informar.',
  axis: 'Niños que lo saben tras tres rondas',
  teacher:
    'Representadlo primero: quien oye el secreto se lo susurra a otros dos y luego calla. Un turno por nodo ' +
    'es poco. Los protocolos reales reenvían durante varias rondas, o indefinidamente.',
  next: 'Inyecta otro secreto. ¿Se lo pierden los mismos?',
};

export default {
  name: 'Propagación de rumores',
  goal: 'Seguir un rumor ronda a ronda y explicar qué limita su alcance.',
  setup:
    'Uno de 15 niños tiene un secreto. En la ronda siguiente a oírlo, cada niño se lo susurra a otros dos elegidos ' +
    'al azar y después calla.',
  steps: {
    meet: '¿Llegará un secreto a 15 niños si cada uno que lo oye solo se lo cuenta a otros dos?',
    first: [
      'El niño 1 susurra «{pizza}» a dos niños elegidos al azar.',
      'Quien lo oye se lo cuenta a otros dos al azar y calla. Tras una ronda lo saben tres.',
    ],
    second: [
      'Esos dos se lo cuentan a otros dos cada uno.',
      'Tras dos rondas lo saben {second}. Un susurro a quien ya lo sabe es un duplicado.',
    ],
    third: [
      'Les toca a los que acaban de oírlo.',
      'Tras tres rondas solo lo saben {third}: {wasted} de los {told} susurros fueron duplicados.',
    ],
    rest: ['Les toca a los últimos en oírlo.', 'El rumor se ha apagado, y {left} niños nunca lo oyeron.'],
    end: 'Cada rama acaba en un duplicado, y el rumor se apaga antes de llegar a todos.',
  },
  question: '¿Cuántos de los 15 lo sabrán tras tres rondas?',
  options: {
    all: 'Los 15',
    some: 'De 7 a 14',
    few: 'Menos de 7',
  },
  result: '{third} de 15',
  why:
    'Los niños no saben quién lo ha oído ya. Cuantos más lo saben, más susurros son duplicados, y de un duplicado ' +
    'no sale ninguna rama.',
  takeaway: 'Si los nodos paran pronto, algunos quedan sin informar.',
  teacher:
    'Representadlo primero: quien oye el secreto se lo susurra a otros dos y luego calla. Solo una de cada ' +
    '{perfect} ejecuciones llega a los 15 en tres rondas. Un turno por nodo es poco. Los protocolos reales ' +
    'reenvían durante varias rondas, o indefinidamente.',
  slider: {
    label: 'Susurros por niño',
    result: 'Si cada niño se lo cuenta a {value}, el rumor llega a {reached} de los 15 niños.',
  },
  next: 'Busca con el deslizador el mínimo de susurros por niño que llega a los 15.',
  nextAnswer:
    'Suelen bastar 3, pero fallan dos de cada cinco veces. Con más susurros los fallos son más raros, pero incluso ' +
    'con 5 puede quedar fuera un niño.',
};

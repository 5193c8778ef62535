export default {
  name: 'Susurros en clase',
  steps: {
    guess: 'La niña 1 susurra «{pizza}» a otros dos. Quien lo oye se lo dice a dos más, una vez.',
    first: ['La niña 1 elige a dos al azar.', 'Lo saben tres. Por ahora parece un árbol perfecto.'],
    second: ['Esos dos se lo dicen a dos cada uno.', 'Ahora lo saben {second}. En un árbol perfecto serían 7.'],
    third: ['Y los siguientes …', 'Tras tres rondas lo saben {third}. En un árbol perfecto serían 15.'],
    rest: [
      'Los últimos que lo oyeron aún se lo dicen a dos cada uno.',
      'Ahora hay silencio, y {left} no lo oyeron nunca.',
    ],
  },
  question: '¿Cuántos de los 15 lo saben tras tres rondas?',
  options: { all: 'Los 15', most: 'De 11 a 14', some: 'De 7 a 10', few: 'Menos de 7' },
  result: '{third} de 15',
  why: 'Nadie sabe quién lo ha oído ya: {wasted} de {told} susurros no aportaron nada nuevo. Que los 15 lo sepan tras tres rondas pasa en una de cada {perfect} pruebas, más o menos.',
  axis: 'niños que lo saben tras tres rondas',
  teacher:
    'Jugadlo primero en clase: quien lo sabe se levanta, se lo susurra a dos más y se calla. ' +
    'Contarlo una sola vez es demasiado tímido para un rumor. Los protocolos reales siguen un rato, o para siempre.',
  next: 'Cuéntale otro secreto a la niña 1. ¿Se lo pierde la misma persona?',
};

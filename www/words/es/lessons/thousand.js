export default {
  name: 'Mil nodos',
  steps: {
    guess: '1000 nodos. En cada ronda, quien dice {pizza} se lo cuenta a otros 3.',
    all: ['Uno se lo cuenta a tres, cuatro a doce …', 'Cada punto es un nodo. Los naranjas lo acaban de oír.'],
  },
  question: '¿Cuántas rondas hasta que todos lo digan?',
  options: { eight: 'unas 8', thirty: 'unas 30', hundred: 'unas 100', hundreds: 'unas 300' },
  result: '{rounds}',
  so: 'Tras {number}, ya no queda nadie.',
  why:
    'Crece hasta cuatro veces en cada ronda, así que bastarían {doubling} rondas. Los últimos nodos tardan más, porque casi todos los mensajes llegan a quien ya lo sabía. ' +
    'La teoría dice {expected} en nueve de cada diez pruebas.',
  axis: 'rondas hasta que todos lo dicen',
  teacher:
    'A menudo se oye «garantizado tras log n rondas». No hay garantías: tras cualquier número de rondas puede faltar alguien, y cada ronda más lo hace unas 20 veces menos probable. ' +
    'La fórmula es log₄ n + (ln n)/3 = {doubling} + {ending} (Pittel 1987). Al final, el {wasted} de los mensajes no había aportado nada nuevo.',
  next: 'Diez veces más nodos: ¿cuántas rondas más?',
};

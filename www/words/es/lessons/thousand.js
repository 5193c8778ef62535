export default {
  name: 'Crecimiento exponencial',
  goal: 'Estimar cuántas rondas necesita el gossip en un clúster grande.',
  setup:
    'Uno de 1000 nodos tiene un valor nuevo. En cada ronda, cada nodo que lo tiene lo envía por push a otros tres ' +
    'al azar.',
  steps: {
    guess: '1000 nodos. En cada ronda, cada nodo informado avisa por push a otros 3 al azar.',
    all: [
      'Un nodo avisa a tres; luego, cuatro avisan a doce.',
      'Al principio, el número casi se cuadruplica por ronda. Luego crece más despacio.',
    ],
    seeds: 'No fue suerte: casi todas las ejecuciones tardan {expected}.',
    large: [
      'Ahora el clúster tiene 10.000 nodos.',
      'Con N = 10.000 nodos en vez de 1000 tarda {largeRounds}: solo {added} más.',
    ],
    end: 'Push con fanout 3 llega a los 1000 nodos en {rounds}.',
  },
  question: '¿Cuántas rondas hasta llegar a todos?',
  options: {
    three: 'unas 3',
    eight: 'unas 8',
    thirty: 'unas 30',
    hundreds: 'unas 300',
  },
  result: '{rounds}',
  why:
    'Cada nodo informado avisa a otros tres, así que al principio el número se cuadruplica por ronda. Al ' +
    'final, casi todos los mensajes son duplicados.',
  takeaway: 'El gossip llega a N nodos en O(log\u00a0N) rondas.',
  labels: { large: 'N = 10.000', main: 'N = 1000' },
  axis: 'Rondas hasta llegar a todos los nodos',
  teacher:
    'Suele decirse que el gossip está «garantizado en log N rondas». Solo es muy probable: cada ronda ' +
    'adicional reduce unas 20 veces el riesgo de omitir un nodo. La estimación es log₄ N + (ln N)/3 = ' +
    '{doubling} + {ending} rondas (Pittel 1987). En esta ejecución, el {wasted} de los mensajes fueron ' +
    'duplicados.',
  slider: { label: 'Nodos', result: 'Push con fanout 3 llega a los {value} nodos en {rounds}.' },
  next: 'Prueba con 100 nodos. ¿Cuántas rondas se ahorran?',
};

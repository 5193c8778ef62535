export default {
  name: 'Crecimiento exponencial',
  goal: 'Estimar cuántas rondas necesita el gossip en un clúster grande.',
  setup:
    'Uno de 1000 nodos tiene un valor nuevo. En cada ronda, cada nodo que lo tiene lo envía por push a otros tres ' +
    'al azar.',
  steps: {
    guess: 'Uno de 1000 nodos tiene un valor nuevo. Cada informado avisa a 3 al azar por ronda, sin parar.',
    start: [
      'Un nodo avisa a tres; luego, cuatro avisan a doce.',
      'Cada uno avisa a tres: casi ×4 por ronda, {counts}. En escala logarítmica, una recta.',
    ],
    all: [
      'Si el número siguiera cuadruplicándose, bastarían 5 rondas: la línea discontinua.',
      'Con ×4 (discontinua) serían 5 rondas. Son {rounds}: al final casi todo son duplicados.',
    ],
    large: [
      'Ahora el clúster es diez veces mayor.',
      'Con 10.000 nodos en vez de 1000 tarda {largeRounds}: solo {added} más.',
    ],
    end: 'Diez veces más nodos solo añaden dos o tres rondas.',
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
    'Cada nodo informado avisa a otros tres, así que al principio el número se cuadruplica por ronda. Al final, ' +
    'casi todos los mensajes son duplicados.',
  takeaway: 'El gossip llega a N nodos en O(log\u00a0N) rondas.',
  labels: {
    rounds: 'Rondas',
    informed: 'Nodos informados (escala log.)',
    estimate: 'Estimación: ×4 por ronda',
  },
  teacher:
    'Suele decirse que el gossip está «garantizado en log N rondas». Solo es muy probable: cada ronda adicional ' +
    'reduce unas 20 veces el riesgo de omitir un nodo. La estimación es log₄ N + (ln N)/3 = {doubling} + {ending} ' +
    'rondas (Pittel 1987). En esta ejecución, el {wasted} de los mensajes fueron duplicados. Casi todas las ' +
    'ejecuciones con 1000 nodos tardan {expected}.',
  slider: {
    label: 'Nodos',
    result: 'La actualización suele llegar a los {value} nodos en {typical}.',
  },
  next: 'Busca con el deslizador el tamaño que tarda el doble de rondas que 10 nodos.',
  nextAnswer:
    'Suelen ser 100 nodos: 6 rondas en vez de 3. Los informados se multiplican, así que diez veces más nodos solo ' +
    'añaden 2 o 3 rondas.',
};

export default {
  name: 'Fanout y O(log N)',
  steps: {
    guess: 'En cada ronda, cada nodo informado avisa a otros 3: el fanout es 3.',
    all: ['Primero, una ejecución con 1000 nodos.', 'Los 1000 nodos tienen el valor. Ahora variamos el tamaño.'],
    sweep: 'Diez veces más nodos solo necesitan {step} rondas más.',
    cost: 'Un fanout mayor es más rápido, pero gasta más ancho de banda.',
    end: 'Con cualquier fanout, el tiempo solo crece como log N.',
  },
  question: '¿Cuánto más tardan 10.000 nodos que 10?',
  options: {
    thousand: '1000 veces',
    hundred: '100 veces',
    few: 'Unas 4 veces',
  },
  so: '{large} rondas en vez de {small}.',
  why:
    'Cada ronda multiplica los nodos informados. Con 10.000 nodos, subir el fanout de 1 a 5 reduce las ' +
    'rondas de {large1} a {large5}, pero multiplica el tráfico por {times}.',
  takeaway: 'El tamaño cuesta poco tiempo. La velocidad cuesta tráfico.',
  labels: {
    rounds: 'Rondas hasta llegar a todos',
    nodes: 'Nodos (escala logarítmica)',
    median: 'mediana de 10 ejecuciones',
    theory: 'teoría',
    time: 'Tiempo con 10.000 nodos',
    traffic: 'Ancho de banda por nodo',
    fanout1: 'Fanout 1',
    fanout3: 'Fanout 3',
    fanout5: 'Fanout 5',
  },
  teacher:
    'Con fanout k, diez veces más nodos añaden ln 10 / ln(k + 1) + (ln 10)/k rondas: 5,6 para k = 1, 2,4 ' +
    'para k = 3 y 1,7 para k = 5 (Pittel 1987; Doerr y Kostrygin 2017). Cada nodo envía {bytes1} por ' +
    'segundo con fanout 1 y {bytes5} con fanout 5. La mitad de intervalo supone la mitad de tiempo y el ' +
    'doble de tráfico.',
  next: 'En el laboratorio, varía las pérdidas del 0 al 50 %.',
};

export default {
  name: 'Tamaño y fanout',
  goal: 'Describir cómo influyen el tamaño del clúster y el fanout en el tiempo y el tráfico.',
  setup:
    'En cada ronda, cada nodo informado envía el valor por push a otros tres al azar: el fanout es 3. Así llega a ' +
    '1000 nodos en unas 8 rondas. Ahora se duplica el fanout a 6.',
  steps: {
    spread: [
      'El nodo 1 tiene un valor nuevo.',
      'En cada ronda, cada nodo informado avisa a otros 3 al azar: el fanout es 3.',
    ],
    sizes: 'Al principio crece ×4 por ronda: 10 veces más nodos solo añaden {added} rondas.',
    guess: 'Con fanout 3, push llega a 1000 nodos en {rounds}. Ahora duplicamos el fanout.',
    double: 'Con fanout 6 empieza con 1, {first}, {second}: casi ×7 por ronda. El tiempo no baja a la mitad.',
    growth: 'No es el doble de rápido: una ronda con fanout 6 da 7 nodos; dos con fanout 3 dan 16.',
    sweep: 'Cuanto mayor es el fanout, menos ahorra aumentarlo.',
    end: 'Pasar de fanout 3 a 6 ahorra {saved}, pero duplica el tráfico continuo.',
  },
  question: '¿Cuánto tiempo ahorra el fanout 6?',
  options: {
    less: 'Menos de la mitad',
    half: 'La mitad',
    more: 'Más de la mitad',
  },
  so: '{doubleRounds} en vez de {mainRounds}.',
  why:
    'Una ronda con fanout 6 (×7) logra menos que dos con 3 (×16). Ningún nodo sabe cuándo lo tienen todos, ' +
    'así que siguen enviando.',
  takeaway: 'El tiempo crece como log N. Más fanout rinde cada vez menos.',
  labels: {
    round: 'Ronda',
    informed: 'Nodos informados (escala logarítmica)',
    ideal: '×4 por ronda: cada informado más 3 nuevos',
    growth: 'Nodos informados tras la ronda',
    slowFirst: 'Fanout 3, ronda 1: uno avisa a 3',
    slowSecond: 'Fanout 3, ronda 2: cuatro avisan a 3 cada uno',
    fastFirst: 'Fanout 6, ronda 1: uno avisa a 6',
    sweep: 'Rondas para 1000 nodos (mediana de 11 ejecuciones)',
    time: 'Tiempo para 1000 nodos',
    load: 'Después, mensajes/ronda',
    main: 'Fanout 3',
    double: 'Fanout 6',
    fanout1: 'Fanout 1',
    fanout2: 'Fanout 2',
    fanout3: 'Fanout 3',
    fanout6: 'Fanout 6',
    fanout9: 'Fanout 9',
    fanout12: 'Fanout 12',
  },
  teacher:
    'Con fanout k, diez veces más nodos añaden ln 10 / ln(k + 1) + (ln 10)/k rondas: 5,6 para k = 1, 2,4 para k = ' +
    '3 y 1,6 para k = 6 (Pittel 1987; Doerr y Kostrygin 2017). Estos nodos nunca paran; una regla de parada ' +
    'acabaría con el tráfico. La mitad de intervalo también duplica el tráfico, pero reduce el tiempo a la mitad. ' +
    'Para que una ronda valga por dos de fanout 3 hace falta fanout 15.',
  slider: {
    label: 'Fanout',
    result: 'El fanout {value} tarda {doubleRounds} y envía {load} mensajes por ronda.',
  },
  next: 'En el laboratorio, varía las pérdidas del 0 al 50 %.',
};

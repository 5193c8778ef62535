export default {
  name: 'Push, pull y push-pull',
  goal: 'Comparar push y pull al principio y al final de la difusión.',
  setup:
    'Nueve de 12 nodos tienen un valor nuevo. Con push, cada nodo informado lo envía a otro al azar en cada ronda. ' +
    'Con pull, cada nodo pregunta a otro al azar en cada ronda.',
  steps: {
    start: [
      'Push: en cada ronda, cada nodo informado envía el valor a otro al azar, y nunca para.',
      'Push: cada nodo informado avisa a uno al azar por ronda. Tras {startRounds}, lo saben 9 de 12.',
    ],
    guess: 'Faltan tres nodos. Pueden esperar un push, o hacer pull: preguntar a otro al azar.',
    pushTail: [
      'Push: nueve nodos eligen cada uno a otro al azar.',
      'Push: los nueve mensajes llegan a solo {useful} nodo nuevo. Los últimos deben esperar.',
    ],
    pullTail: [
      'El mismo momento con pull. Solo dibujamos los mensajes de los tres últimos nodos.',
      'Con pull, casi cualquiera tiene el valor y los tres lo reciben. Solo se ven sus mensajes.',
    ],
    push: [
      'Ahora 500 nodos, con push. Observa cuánto esperan los últimos.',
      'Con 500 nodos, push tarda {pushAll} rondas, y dedica {pushLast} a los diez últimos nodos.',
    ],
    pull: [
      'Los mismos 500 nodos, con pull. Todos preguntan en cada ronda, aunque no haya novedades.',
      'Con pull, todos preguntan en cada ronda, haya novedad o no. Los diez últimos tardan {pullLast}.',
    ],
    both: [
      'Push-pull hace ambas cosas en cada intercambio.',
      'Push-pull hace ambas cosas: {bothAll} rondas, {bothSent} mensajes. Push envió {pushSent}, y pull {pullSent}.',
    ],
    swap: [
      'Volvemos a los tres últimos de 12 nodos, ahora con push-pull.',
      'Push-pull es un intercambio: un nodo envía lo que tiene, y solo recibe lo que sea más nuevo.',
    ],
    cost: 'Pull envía más por ronda, pero acaba antes y con menos copias: {pullBytes} frente a {pushBytes}.',
  },
  question: '¿Push o pull: cuál llega antes a los últimos nodos?',
  options: {
    push: 'Push',
    pull: 'Pull',
    same: 'Da igual',
  },
  why:
    'Al final, un push rara vez da con un nodo sin informar, pero un pull casi siempre da con uno informado. Así, ' +
    'pull acaba antes. Aquí ninguno para, pero solo push podría: pull debe seguir preguntando.',
  takeaway: 'Pull llega antes a los últimos nodos, pero envía aunque no haya novedades.',
  labels: {
    push: 'Push',
    pull: 'Pull',
    both: 'Push-pull',
    rounds: 'Rondas',
    waiting: 'Nodos que esperan (escala log.)',
    traffic: 'Tráfico hasta informar a los 500',
  },
  teacher:
    'Si falta una proporción p, una ronda de pull deja p² y una de push, al menos p/e (Demers et al. 1987, sección ' +
    '1.3). Al principio ninguno destaca: push llegó antes a la mitad en el {start} de {runs} ejecuciones. Pull ' +
    'pregunta aunque no haya novedades. El tráfico fue de {pushBytes} con push, {pullBytes} con pull y {bothBytes} ' +
    'con push-pull.',
  slider: {
    label: 'Tamaño del valor en bytes',
    result: 'Con tamaño {value}, push envía {pushBytes} y pull {pullBytes}. Las peticiones de pull no crecen.',
  },
  next: 'Busca con el deslizador el menor tamaño con el que pull envía menos bytes.',
  nextAnswer:
    '50 bytes en este deslizador. Las peticiones de pull no se reducen con la actualización, así que por debajo ' +
    'cuestan más de lo que pull ahorra.',
};

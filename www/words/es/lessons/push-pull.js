export default {
  name: 'Push, pull y push-pull',
  goal: 'Comparar push y pull al principio y al final de la difusión.',
  setup:
    'Uno de 500 nodos tiene un valor nuevo. Con push, cada nodo informado lo envía a otro al azar en cada ronda. ' +
    'Con pull, cada nodo pregunta a otro al azar en cada ronda. Piensa en una ronda en la que solo les falte a ' +
    'cinco nodos.',
  steps: {
    guess: '500 nodos, un valor nuevo. Cada nodo inicia como mucho un intercambio por ronda.',
    half: 'Al principio, push y pull duplican más o menos el número por ronda.',
    all: [
      'Observa cuánto tardan los últimos nodos.',
      'Pull termina en la ronda {pullAll}, con push en {lateNodes} nodos. Push necesita {lateRounds} rondas más.',
    ],
    pushTail: [
      'Push: los últimos 3 nodos esperan a ser elegidos.',
      'Push: los últimos 3 nodos deben esperar. Solo {useful} de {pushes} mensajes dan con ellos.',
    ],
    pushStart: [
      'Ahora, un clúster de solo 12 nodos.',
      'De cerca, con 12 nodos: cuantos más tienen el valor, más pushes son duplicados.',
    ],
    pullTail: [
      'Pull: los últimos 3 nodos piden el valor.',
      'Otra ejecución, con pull: los últimos 3 dan con nodos informados. Solo se dibujan sus pulls.',
    ],
    both: [
      'Otra ejecución, con push-pull.',
      'Push-pull: los informados envían y responden. Aquí el número se triplica: {counts}.',
    ],
    end: 'Push tarda {pushAll} rondas; pull, {pullAll}; y push-pull, solo {bothAll}.',
  },
  question: '¿Push o pull: cuál llega antes a los últimos nodos?',
  options: {
    push: 'Push',
    pull: 'Pull',
    same: 'Da igual',
  },
  why:
    'Al final, un push rara vez da con un nodo sin informar, pero un pull casi siempre da con uno informado. ' +
    'Push-pull hace ambos y arranca más rápido.',
  takeaway: 'A igual fanout, pull suele necesitar menos rondas que push.',
  labels: {
    push: 'Push',
    pull: 'Pull',
    main: 'Push-pull',
  },
  teacher:
    'Si falta una proporción p, una ronda de pull deja p² y una de push, al menos p/e (Demers et al. 1987, ' +
    'sección 1.3). Al principio ninguno destaca: push llegó antes a la mitad en el {start} de {runs} ' +
    'ejecuciones. Pull pregunta aunque no haya novedades. El tráfico fue de {pushBytes} con push, ' +
    '{pullBytes} con pull y {bothBytes} con push-pull.',
  slider: {
    label: 'Fanout de push',
    result:
      'Push con fanout {value} tarda {pushAll} rondas. Con fanout 1, pull tarda {pullAll} y push-pull, {bothAll}.',
  },
  next: 'Compara push y pull con un 30 % de pérdidas.',
};

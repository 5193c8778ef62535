export default {
  name: 'Cassandra',
  steps: {
    calm: 'Diez nodos de Cassandra. Cada segundo, cada uno compara con otro lo que sabe de los diez.',
    guess: 'El nodo 3 está a punto de caer. Nadie anuncia quién ha caído: cada nodo juzga por sí mismo.',
    crash: [
      'El nodo 3 ha caído. Los demás esperan su próximo latido.',
      'Tras {crashed}, todos dan por caído al nodo 3.',
    ],
    back: [
      'El nodo 3 arranca de nuevo y pregunta a una semilla quién está.',
      'Tras {back}, vuelve a contar para todos. Su nuevo arranque lleva un número mayor.',
    ],
    pause: 'El nodo 7 se queda parado diez segundos para limpiar su memoria. Nadie lo da por perdido.',
  },
  question: '¿Cuándo dan los nueve por caído al nodo 3?',
  options: {
    one: 'Tras un segundo',
    five: 'Tras 5 segundos',
    twenty: 'Tras unos 20 segundos',
    minute: 'Tras un minuto',
  },
  why: 'φ dice cuán improbable es un silencio. Con 8, una entre cien millones, el nodo cuenta como caído. Sus latidos llegan más o menos cada segundo, así que eso tarda de 18 a 25 segundos.',
  table: [
    ['phi_convict_threshold', 'todos notan la caída'],
    ['5', '{quick}'],
    ['8, el valor habitual', '{crashed}'],
    ['12', '{patient}'],
  ],
  teacher:
    'Cassandra puede permitirse ser lenta: para escribir bastan algunas de las copias, y el resto se recupera después. Quien se rinde antes toma cada pausa larga por una caída. ' +
    'Después sigue jugando y pulsa «¿Quién tiene una clave?»: un nodo responde con lo que ha oído, sin preguntar a nadie.',
  next: 'Deja parado al nodo 7 medio minuto. ¿Qué piensan de él los demás, y él de ellos?',
};

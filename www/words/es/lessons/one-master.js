export default {
  name: 'Servidor central o gossip',
  goal: 'Comparar el gossip con un servidor central en velocidad, carga y tolerancia a fallos.',
  setup:
    'Un clúster de 10.000 nodos no tiene servidor central. Cada segundo, cada nodo intercambia novedades con otro ' +
    'al azar, en ambos sentidos (push-pull). Un nodo escribe una actualización.',
  steps: {
    poll: [
      '10.000 nodos consultan un mismo servidor cada segundo.',
      'El nodo 1 es el servidor. En cada ronda (1 s), los demás lo consultan (líneas grises).',
    ],
    write: [
      'El nodo 2 envía una actualización al servidor.',
      'El nodo 2 escribe un valor. Las respuestas del servidor (azul) lo reparten en {fast} s.',
    ],
    dead: [
      'El servidor se cae, y el nodo 3 tiene un valor nuevo.',
      'El servidor ha caído. El nodo 3 escribe un valor nuevo, pero nadie lo recibe.',
    ],
    guess: 'Gossip push-pull: en cada ronda (1 s), cada nodo inicia un intercambio con otro al azar.',
    all: [
      'Ahora los 10.000 nodos usan gossip.',
      'Con gossip, ninguno de los 10.000 nodos recibió más de {busiest} mensajes en un segundo.',
    ],
    speed: 'El gossip es más lento: tarda {all} s en informar a todos. El servidor tarda {fast} s.',
    kill: [
      'El nodo 1 también se cae aquí, y el nodo 3 tiene un valor nuevo.',
      'El nodo 1 cae en ambos. Con gossip, los demás se avisan entre sí (líneas azules).',
    ],
    end: 'Una caída detiene el diseño central, pero no el gossip.',
  },
  question: 'Con 10.000 nodos, ¿cuántos mensajes/s recibe el más cargado?',
  options: {
    one: '1',
    tens: 'unos 10',
    hundreds: 'unos 100',
    thousands: '10.000',
  },
  result: '{busiest}',
  why:
    'Con servidor, todos dependen del mismo nodo. Con gossip, cada uno elige otro al azar cada segundo: la carga ' +
    'se reparte y ningún nodo es imprescindible.',
  takeaway: 'El gossip es más lento, pero sin cuello de botella ni punto único de fallo.',
  labels: {
    main: 'Servidor central',
    peers: 'Gossip',
    mainTime: 'Servidor: {fast} s',
    peersTime: 'Gossip: {all} s',
    received: 'Mensajes recibidos en 1 s',
    average: 'Gossip, media con todos informados: una petición y una respuesta a la suya',
    peak: 'Gossip, máximo: por azar, muchos eligieron el mismo nodo a la vez',
  },
  teacher:
    'El nodo más cargado marca el límite. Un servidor se puede ampliar, replicar o consultar menos, y ' +
    'muchos sistemas lo hacen con éxito. Aun así, su carga crece con el clúster; con gossip es casi ' +
    'constante. La figura dibuja una muestra de los nodos y 150 mensajes como máximo.',
  next: 'Apaga el 10 % de los nodos e inyecta un valor.',
};

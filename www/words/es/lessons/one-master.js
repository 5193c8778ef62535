export default {
  name: 'Servidor central o gossip',
  goal: 'Comparar el gossip con un servidor central en velocidad, carga y tolerancia a fallos.',
  setup:
    'Un clúster de 10.000 nodos no tiene servidor central. Cada segundo, cada nodo intercambia novedades con otro ' +
    'al azar, en ambos sentidos (push-pull). Un nodo escribe una actualización.',
  steps: {
    poll: '¿Por qué no un servidor central? Aquí todos consultan al nodo 1, el maestro, cada segundo.',
    write: [
      'El nodo 2 envía una actualización al maestro.',
      'El nodo 2 escribe en el maestro, y cada nodo recibe el valor en su siguiente consulta.',
    ],
    dead: [
      'El maestro se cae, y el nodo 3 tiene un valor nuevo.',
      'El maestro ha caído. El nodo 3 escribe un valor nuevo, pero nadie lo recibe.',
    ],
    kill: [
      'La misma caída con gossip: cada nodo intercambia novedades con otro al azar cada segundo.',
      'Con gossip, cada nodo intercambia con otro al azar, así que la misma caída no detiene nada.',
    ],
    guess: 'Cada nodo inicia un intercambio por segundo con otro al azar. Imagina ahora 10.000 nodos.',
    all: [
      'Ahora 10.000 nodos usan gossip.',
      'La carga de un maestro crece con el clúster. Con gossip, ni el más cargado tiene mucho trabajo.',
    ],
    end: 'El gossip tarda {all} s en informar a 10.000 nodos. El maestro tarda {fast} s.',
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
    'Un maestro recibe todas las peticiones. Con gossip, un nodo recibe dos mensajes por segundo de media. Como ' +
    'decide el azar, alguno recibe varias veces más.',
  takeaway: 'El gossip es más lento, pero sin cuello de botella ni punto único de fallo.',
  labels: {
    seconds: 'Segundos hasta que todos lo saben',
    master: 'maestro',
    swap: 'intercambio',
    central: 'Servidor central',
    gossip: 'Gossip',
    nodes: 'Nodos',
    received: 'Mensajes/s en el más cargado',
  },
  teacher:
    'El nodo más cargado marca el límite. Un maestro se puede ampliar, replicar o consultar menos, y muchos ' +
    'sistemas lo hacen con éxito. Aun así, su carga crece con el clúster; con gossip es casi constante. De media, ' +
    'un nodo recibe por segundo una petición y una respuesta a la suya.',
  next: 'El maestro está caído. Pulsa Encender: ¿llega ahora el valor del nodo 3?',
  nextAnswer:
    'Sí, en unos 2 s. El nodo 3 conserva la actualización y se la entrega al maestro, y los demás la reciben en su siguiente consulta.',
};

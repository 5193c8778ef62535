export default {
  name: 'Corrupción: Amazon S3',
  steps: {
    first: 'El nodo 1 escribe «{pizza}» como versión 1. Gana la versión más alta.',
    flip: [
      'Un solo bit cambia en un mensaje del nodo 1.',
      'Un bit alterado convierte la versión 1 en {high} en el nodo 2.',
    ],
    guess: 'Ahora un cliente escribe «{sushi}» en el nodo 3, como versión 2.',
    reject: [
      'El nodo 3 habla con el nodo 2.',
      'La versión 2 parece anterior: el nodo 2 rechaza {sushi} y lo sobrescribe.',
    ],
    change: 'La versión corrupta llega a todos los nodos, y {sushi} se pierde.',
    wipe: 'Un operador vacía el nodo 3. Por un momento, acepta {sushi}.',
    restart: [
      'El nodo 3 vuelve a hablar con los demás.',
      'Vaciar los nodos de uno en uno no sirve: los demás los reinfectan.',
    ],
    stop: 'Hay que parar todos los nodos a la vez, como en Amazon S3 en 2008.',
    begin: [
      'Todos arrancan vacíos, y el cliente vuelve a escribir «{sushi}».',
      'Tras vaciarlo y reiniciarlo todo, el clúster acepta {sushi}.',
    ],
    end: 'Una suma de verificación habría frenado el mensaje corrupto.',
  },
  question: '¿Qué acabarán diciendo los nodos?',
  options: {
    new: 'Todos, {sushi}',
    old: 'Todos, {pizza}',
    both: 'De todo un poco',
  },
  why:
    'Un nodo acepta lo que parece más nuevo y lo reenvía. En 2008, unos pocos mensajes con un bit alterado ' +
    'pararon Amazon S3 unas ocho horas.',
  takeaway: 'El gossip difunde los errores tan bien como los datos.',
  labels: {
    unsafe: 'Sin verificación',
    safe: 'Con verificación',
  },
  teacher:
    'El 20 de julio de 2008, algunos mensajes entre servidores de S3 tenían un bit erróneo, pero seguían ' +
    'siendo legibles. Los datos de clientes tenían sumas de verificación; este estado interno, no. Amazon ' +
    'tuvo que parar los servidores, borrar su estado y reiniciarlos. La versión corrupta es un ejemplo ' +
    'nuestro, no un detalle del incidente.',
  next: 'Reinicia todos los nodos. ¿Se conserva {sushi}?',
};

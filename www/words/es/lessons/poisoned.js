export default {
  name: 'Corrupción: Amazon S3',
  goal: 'Seguir un mensaje corrupto por un clúster y valorar las formas de recuperarse.',
  setup:
    'Tres nodos difunden un valor y guardan la versión más alta que ven. Todos tienen «{pizza}» como versión 1, ' +
    'hasta que un bit alterado sube la versión del nodo 2 a más de mil millones. Luego un cliente escribe ' +
    '«{sushi}» en el nodo 3 como versión 2.',
  steps: {
    first: 'En 2008, unos bits alterados pararon Amazon S3. Aquí, los nodos difunden un valor sin parar.',
    flip: [
      'Un solo bit cambia en un mensaje del nodo 1.',
      'Un bit alterado convierte la versión 1 en {high} de camino al nodo 2.',
    ],
    guess: 'Cada nodo guarda la versión más alta. El nodo 3, aún en la 1, escribe «{sushi}» como versión 2.',
    reject: [
      'El nodo 3 habla con el nodo 2.',
      'La versión 2 parece anterior: el nodo 2 ignora {sushi} y responde con la versión corrupta.',
    ],
    change: 'La versión corrupta llega a todos los nodos, y {sushi} se pierde.',
    restart: [
      'Un operador vacía el nodo 3.',
      'Vaciar solo el nodo 3 no sirve: los demás nunca dejan de enviar y lo reinfectan.',
    ],
    empty: 'El remedio es borrar el estado del gossip en todos a la vez: no queda copia corrupta.',
    checksum: [
      'De nuevo, con sumas de verificación. Cambia el mismo bit en el mismo mensaje al nodo 2.',
      'De nuevo, con sumas de verificación: cambia el mismo bit. El nodo 2 lo nota y lo descarta.',
    ],
    end: 'El nodo 3 vuelve a escribir {sushi}. No entró ninguna versión corrupta, y esta vez sobrevive.',
  },
  question: '¿Con qué valor acabarán los nodos?',
  options: {
    new: 'Todos, {sushi}',
    old: 'Todos, {pizza}',
    both: 'De todo un poco',
  },
  why:
    'Se reenvía lo que parece más nuevo. En 2008, bits alterados en el estado de los servidores pararon Amazon ' +
    'S3 durante horas. Nuestro ejemplo es simplificado.',
  takeaway: 'El gossip difunde los errores tan bien como los datos: verifica cada mensaje.',
  labels: {
    versioned: '{value} · v{version}',
    corrupt: 'mensaje corrupto',
    rejected: 'suma errónea: rechazado',
  },
  teacher:
    'El 20 de julio de 2008, algunos mensajes entre servidores de S3 tenían un bit erróneo, pero seguían siendo ' +
    'legibles. Los datos de clientes tenían sumas de verificación; este estado interno, no. Amazon tuvo que parar ' +
    'los servidores, borrar su estado y reiniciarlos. La versión corrupta es un ejemplo nuestro, no un detalle del ' +
    'incidente. El receptor descarta un datagrama con la suma errónea, así que se dibuja como un mensaje perdido. ' +
    'El gossip posterior lo compensa.',
  next: 'Otra vez sin verificación: apaga los tres nodos y enciéndelos. ¿Desaparece la versión corrupta?',
  nextAnswer:
    'No. Al reiniciarse, un nodo conserva sus datos, así que la versión corrupta vuelve. Solo desaparece si se vacían los tres nodos a la vez.',
};

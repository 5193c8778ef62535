export default {
  name: 'Dynamo: hinted handoff',
  goal: 'Seguir una escritura hasta las réplicas de Dynamo y deducir cuándo alcanza el cuórum.',
  setup:
    'La lista de preferencia de un carrito empieza con los nodos 2, 3, 4, 5 y 7, y los N = 3 primeros lo guardan. ' +
    'Una escritura tiene éxito cuando W = 2 nodos la han guardado. Caen los nodos 3 y 4, y el cliente añade sopa.',
  steps: {
    ring: 'Dynamo guarda un carrito en N = 3 nodos: los tres primeros de su lista de preferencia.',
    write: 'El nodo 2 añade pizza y responde al cliente cuando W = 2 la tienen: un cuórum de escritura.',
    read: 'Una lectura espera a R = 2 de los 3. Entre dos cualesquiera, uno tiene la escritura: R + W > N.',
    guess: 'Caen dos de las tres réplicas. Una escritura sigue necesitando W = 2 copias.',
    fallback: 'El cliente lee su carrito antes de añadir sopa. Sin 3 ni 4, el nodo 2 pregunta al 5 y al 7.',
    hint: '5 y 7 guardan la escritura para 3 y 4, como hints. Estos cuentan para W: un cuórum laxo.',
    stale: 'El precio: si ahora 3 y 4 se reinician y 2 se cae, el cliente lee un carrito sin la sopa.',
    handoff: 'Rebobinamos, con el nodo 2 aún activo. La entrega: 5 y 7 pasan sus hints y luego los borran.',
    end: 'Los nodos 3 y 4 tienen la sopa que se añadió mientras estaban caídos.',
  },
  question: 'El cliente añade sopa. ¿Qué pasa con la escritura?',
  options: {
    refused: 'Se rechaza',
    waits: 'Espera un reinicio',
    succeeds: 'Tiene éxito',
  },
  why:
    'Por gossip, cada nodo conoce el anillo y la lista de preferencia. Los hints en los siguientes nodos cuentan ' +
    'para W. Hasta la entrega, R + W > N ya no garantiza una lectura actual.',
  takeaway: 'Los hints permiten seguir escribiendo.',
  labels: {
    replica: 'réplica',
    fallback: 'suplente',
    omitted: 'los nodos 6 y 8 no intervienen',
    lost: 'perdido',
    read: 'lectura',
    forThree: 'hint para 3',
    forFour: 'hint para 4',
    retry: 'reintento',
    add: 'añadir',
    done: 'hecho',
    ack: 'ack',
    acks: 'Escritas',
    key: 'hash(carrito)',
    list: 'lista de preferencia',
    client: 'cliente',
    get: 'leer carrito',
    cart: 'carrito: {value}',
  },
  teacher:
    'Este es Dynamo, de Amazon (2007), con N = 3 y R = W = 2. Un hint cuenta para W, por lo que el cuórum es ' +
    '«laxo»: una lectura puede no ver una escritura reciente. La lectura obsoleta es una ejecución aparte en la que ' +
    'se cae el nodo 2. El nodo 1 representa al cliente: reenvía cada petición a la primera réplica que responde. ' +
    'También está en el anillo, como los nodos 6 y 8, pero ahí solo se dibuja la lista de preferencia, en orden ' +
    'aunque no a escala. Los nodos reales tienen muchos tokens cada uno. El gossip solo propaga la membresía del ' +
    'anillo, que no cambia con una caída. DynamoDB es otro sistema: elige líderes y no usa gossip.',
  next: '{click} el nodo 3 para apagarlo y pulsa «Añadir al carrito». ¿Quién guarda el hint?',
  nextAnswer:
    'El nodo 5. Es el primero tras las tres réplicas en la lista de preferencia, así que es el suplente del nodo 3.',
};

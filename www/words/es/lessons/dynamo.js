export default {
  name: 'Dynamo: hinted handoff',
  goal: 'Seguir una escritura por el anillo de Dynamo y deducir cuándo alcanza el cuórum.',
  setup:
    'Ocho nodos forman un anillo, y los nodos 2, 3 y 4 guardan un carrito. Una escritura tiene éxito cuando dos ' +
    'nodos la han guardado. Caen los nodos 3 y 4, y el cliente añade sopa.',
  steps: {
    ring: 'El hashing consistente asigna el carrito «lunch» a los tres nodos tras su hash.',
    write: 'El nodo 1 reenvía un pedido de pizza. El nodo 2 lo guarda y escribe en los nodos 3 y 4.',
    quorum: 'El nodo 2 responde tras el primer ack. Con su propia copia ya son dos: un cuórum.',
    read: 'El nodo 3 lee su copia y la primera respuesta. Como 2 + 2 > 3, los cuórums se solapan.',
    guess: 'Caen dos de las tres réplicas, y una escritura sigue necesitando dos copias.',
    hint: 'Los siguientes nodos vivos, 5 y 7, guardan la sopa como hints: copias para otro nodo.',
    sloppy: 'El hint del nodo 5 cuenta como segunda copia, y el nodo 2 responde: es un cuórum laxo.',
    rule: 'La regla: el nodo 5 no es la réplica prevista; guarda un hint para el nodo 3 y confirma.',
    back: 'Los nodos 3 y 4 se reinician. A sus carritos aún les falta la sopa.',
    stale: 'El precio: ahora los cuórums no se solapan. La sopa llega tarde para esta lectura.',
    handoff: 'La entrega: los nodos 5 y 7 pasan sus hints a los nodos 3 y 4.',
    end: 'Los nodos 3 y 4 tienen la sopa que se añadió mientras estaban caídos.',
  },
  question: 'El cliente añade sopa. ¿Qué pasa con la escritura?',
  options: {
    refused: 'Se rechaza',
    waits: 'Espera un reinicio',
    succeeds: 'Tiene éxito',
  },
  why: 'Los hints cuentan para el cuórum. El precio: hasta la entrega, leer de 3 y 4 puede omitir la sopa.',
  takeaway: 'Los hints permiten seguir escribiendo.',
  labels: {
    needed: 'Cuórum de escritura: 2 copias',
    handoff: 'entrega',
    read: 'leer',
    addPizza: '+ pizza',
    addSoup: '+ sopa',
    write: 'escribir',
    ack: 'ack',
    done: 'hecho',
    firstHint: 'escritura para el nodo 3',
    delivered: 'Hint entregado',
  },
  teacher:
    'Este es Dynamo, de Amazon (2007), con N = 3 y R = W = 2. Un hint cuenta para W, por lo que el cuórum es ' +
    '«laxo»: una lectura puede no ver una escritura reciente. La lectura obsoleta es una ejecución aparte que ' +
    'acaba justo antes de que la respuesta tardía del nodo 2 active la reparación en lectura. ' +
    'Aquí cada nodo tiene un token, dibujado en orden ' +
    'pero no a escala; los nodos reales tienen muchos. El gossip solo propaga la membresía del anillo, que no ' +
    'cambia con una caída. DynamoDB es otro sistema: elige líderes y no usa gossip.',
  next: 'Mata los nodos 2, 3 y 4. ¿Quién guarda ahora?',
};

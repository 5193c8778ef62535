export default {
  name: 'Dynamo: hinted handoff',
  steps: {
    ring: 'El hash de la clave sitúa un carrito en el anillo. Lo guardan los tres nodos siguientes.',
    write: 'Un cliente añade pizza. El nodo 2 la escribe en las tres réplicas.',
    quorum: 'El nodo 2 responde tras una confirmación: dos copias de tres forman cuórum.',
    guess: 'El nodo 3 ha caído y el cliente quiere añadir sopa.',
    hint: 'La escritura tiene éxito. El nodo 5 guarda la copia del nodo 3 como hint.',
    handoff: 'El nodo 3 se reinicia y el nodo 5 le entrega la escritura.',
    end: 'El nodo 3 tiene la sopa que se añadió mientras estaba caído.',
  },
  question: '¿Qué pasa con la escritura?',
  options: {
    refused: 'Se rechaza',
    waits: 'Espera al nodo 3',
    succeeds: 'Tiene éxito',
  },
  why: 'Si una réplica cae, el siguiente nodo del anillo guarda su copia y se la entrega después.',
  takeaway: 'Una réplica caída no bloquea escrituras.',
  teacher:
    'Este es Dynamo, de Amazon (2007), con N = 3 y R = W = 2. Un hint cuenta para W, por lo que el cuórum es ' +
    '«laxo»: una lectura puede no ver una escritura reciente. Aquí cada nodo tiene un token, dibujado en ' +
    'orden pero no a escala; los nodos reales tienen muchos. El gossip solo propaga la membresía del anillo, ' +
    'que no cambia con una caída. DynamoDB es otro sistema: elige líderes y no usa gossip.',
  next: 'Mata los nodos 3 y 4 y añade un artículo. ¿Qué nodos guardan hints?',
};

export default {
  name: 'El carrito de Dynamo',
  steps: {
    buy: 'Una clienta mete pizza en un carrito. Tres de los ocho nodos lo guardan.',
    crash: 'El nodo 3 se cae. Es uno de los tres.',
    guess: 'La clienta quiere meter también sopa.',
    more: 'El siguiente nodo del anillo guarda la pizza y la sopa por el nodo 3, y recuerda de quién son.',
    back: 'El nodo 3 ha vuelto, y ha recibido su carrito.',
    split: 'La red se parte en dos. En el mismo carrito, un lado mete ensalada y el otro, té.',
    heal: 'La red vuelve a estar entera, y alguien mira el carrito.',
    look: 'Está todo, lo de los dos lados: pizza, sopa, ensalada y té.',
  },
  question: 'Falta uno de los tres. ¿Qué pasa con el pedido?',
  options: { refused: 'Se rechaza', waits: 'Espera al nodo 3', other: 'Otro nodo lo sustituye', lost: 'Se pierde' },
  why: 'Un carrito es de los tres primeros nodos en la vuelta al anillo. Si uno no responde, el siguiente ocupa su lugar y se lo entrega después. Bastan dos respuestas de tres.',
  teacher:
    'Así lo describió Amazon en 2007. Quien lee después une las dos versiones de un carrito: lo que se metió nunca se pierde, pero lo que alguien sacó puede volver. ' +
    'El gossip solo dice quién pertenece al anillo, y eso solo lo cambia un administrador: una caída, no. El servicio DynamoDB de Amazon lleva el nombre, pero elige líderes y no usa gossip.',
  next: 'Separa los nodos 1 a 3, saca la pizza en el 2 y mete pan en el 7. ¿Qué hay en el carrito tras reparar la red?',
};

export default {
  name: 'Topología y conectividad',
  goal: 'Deducir de los enlaces de una red a qué nodos llega un valor tras varias caídas.',
  setup:
    'Doce nodos forman un anillo en orden numérico, y cada uno solo habla con sus dos vecinos. Los nodos 4 y 10 se ' +
    'caen. El nodo 1 tiene un valor nuevo, y el gossip nunca se detiene.',
  steps: {
    ring: 'Cada nodo solo llega a sus dos vecinos, y nunca para. ¿Y si algunos se caen?',
    guess: 'Los nodos 4 y 10 se han caído, y el nodo 1 tiene un valor nuevo.',
    stuck: [
      'El valor solo puede viajar por los enlaces.',
      'Dos caídas parten el anillo, y el valor solo llega a {reached} nodos.',
    ],
    more: 'Repetimos con las mismas caídas, pero con cuatro vecinos por nodo.',
    bypass: [
      'El valor viaja por los enlaces.',
      'Los enlaces 3–5 y 11–9 rodean las caídas, y el valor llega a los {live} nodos vivos.',
    ],
  },
  question: '¿Cuántos nodos vivos lo recibirán?',
  options: {
    all: 'Todos',
    half: 'La mitad',
    three: 'Solo tres',
  },
  result: 'La mitad: {reached} de {live}',
  why:
    'El gossip necesita un camino de nodos vivos; reintentar no lo sustituye. Con dos vecinos, dos caídas ' +
    'parten el anillo. Con cuatro, hacen falta cuatro.',
  takeaway: 'Más vecinos dan más caminos para rodear una caída.',
  teacher:
    'Cada nodo sigue contactando con un vecino por ronda, así que no hay más contactos. Un cortafuegos ' +
    'elimina caminos igual que una caída. Ningún número de vecinos salva una partición de red completa.',
  next: '{click} otros dos nodos para apagarlos y partir el anillo. Compruébalo con Contar.',
  nextAnswer:
    'Apaga un vecino de cada nodo muerto, como el 5 y el 11. Un enlace solo salta un nodo: dos huecos de dos parten el anillo, y la actualización se queda en su lado.',
};

export default {
  name: 'Antientropía con resúmenes',
  goal: 'Deducir qué deben comunicarse dos réplicas para hallar las entradas que le faltan a una.',
  setup:
    'Solo escribe el nodo 1. Numera sus entradas de forma consecutiva y siempre las envía en orden. El nodo 1 ' +
    'tiene siete entradas y el nodo 2 tiene cinco, pero el nodo 1 no sabe qué tiene el nodo 2.',
  steps: {
    start: [
      'El nodo 1 escribe cinco entradas, cada una con el siguiente número de versión.',
      'Dos réplicas tienen las mismas cinco entradas, numeradas por versión.',
    ],
    full: [
      'El nodo 1 añade dos entradas. Para reparar el nodo 2, podría enviarlo todo.',
      'El nodo 1 añadió dos entradas. Enviar las siete repara el nodo 2, pero cuesta {fullBytes}.',
    ],
    write: '¿Puede costar menos? El nodo 1, único escritor, tiene las versiones 1 a 7; el nodo 2, 1 a 5.',
    digest: 'El nodo 1 empieza con un resumen: su último número de versión.',
    request: 'Basta un número: «versión 5» significa que el nodo 2 tiene todas de la 1 a la 5.',
    delta: [
      'El nodo 1 envía las entradas que faltan.',
      'Un número de versión le indicó al nodo 1 qué dos entradas enviar.',
    ],
    end: 'La reparación necesitó tres mensajes, y {bytes} en vez de {fullBytes}.',
  },
  question: '¿Qué es lo mínimo que debe decir el nodo 2?',
  options: {
    one: 'Un número',
    bit: '«Voy atrasado»',
    five: 'Cinco números',
  },
  why:
    '«Voy atrasado» no dice cuánto. Cada escritor envía sus entradas en orden, así que un número por escritor lo ' +
    'describe todo.',
  takeaway: 'Compara primero las versiones y envía solo lo que falta.',
  teacher:
    'Cassandra llama a estos tres mensajes SYN, ACK y ACK2. Un resumen real lleva una versión por nodo, y el ' +
    'segundo mensaje también puede llevar datos (Scuttlebutt: van Renesse et al. 2008). Funciona porque cada ' +
    'entrada tiene un solo escritor. Aquí una entrada ocupa 1 kB y solo el nodo 1 inicia intercambios.',
  next: 'Pulsa Dividir, Contar dos veces y luego Reconectar. ¿Qué versión anuncia cada nodo?',
  nextAnswer:
    'El resumen del nodo 1 anuncia la versión 9, y el del nodo 2, la 7. Por eso el nodo 1 solo envía las dos entradas nuevas, la 8 y la 9.',
};

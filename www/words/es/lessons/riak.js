export default {
  name: 'Riak y árboles que sanan',
  steps: {
    first: [
      'El nodo 1 tiene noticias. Las cuenta enseguida a unos pocos, y ellos a otros.',
      'Los doce las saben, algunos por partida doble. Hicieron falta {first} mensajes.',
    ],
    second: [
      'El nodo 1 tiene noticias más nuevas.',
      'Ahora bastan {second} mensajes: los enlaces que no traían nada nuevo ya son finos.',
    ],
    guess: 'Los enlaces gruesos forman un árbol. El nodo 3 es una rama, y está a punto de caer.',
    crash: [
      'El nodo 3 ha caído, y el nodo 1 vuelve a tener noticias.',
      'Tras {mended} las saben los once: un enlace fino se ha vuelto grueso.',
    ],
  },
  question: '¿Quién se entera de las próximas noticias?',
  options: {
    some: 'No los de detrás del nodo 3',
    late: 'Todos, algunos algo después',
    same: 'Todos, tan rápido como antes',
    repair: 'Todos, tras repararlo a mano',
  },
  why: 'Por un enlace fino un nodo solo dice, una vez por segundo, que tiene noticias. A quien le faltan, las pide, y el enlace se vuelve grueso. Cuando algo llega dos veces, se vuelve fino el enlace que lo trajo en vano.',
  teacher:
    'Esto es Plumtree, de 2007, y Riak difunde así sus ajustes. De quién es cada clave está en otro documento, el anillo: quien tiene uno más nuevo lo envía a otros dos, 45 veces en diez segundos como mucho. ' +
    'Los valores guardados se comparan sin parar, partición por partición, con árboles de Merkle. Los colores del borde muestran quién responde por cada parte de las claves: por el nodo 3 responden otros.',
  next: 'Planea la salida del nodo 5 y empieza el plan; luego, la del nodo 6. ¿A qué espera esa? Marca el nodo 3 como caído e inténtalo otra vez.',
};

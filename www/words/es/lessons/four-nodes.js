export default {
  name: 'Cómo corre la noticia',
  steps: {
    talk: 'Cada segundo, cada nodo elige a otro al azar, y los dos comparan lo que saben.',
    guess: 'El nodo 1 oye «{pizza}». Nadie más lo sabe todavía.',
    spread: ['Quien lo ha oído lo cuenta.', 'Los cuatro dicen {pizza}.'],
    again: ['Cambia la comida: el nodo 2 oye «{sushi}».', 'Gana lo más nuevo: los cuatro dicen {sushi}.'],
  },
  question: '¿Cuántas rondas hasta que los cuatro digan {pizza}?',
  options: { one: '1 ronda', two: '2 rondas', three: '3 rondas', more: 'Más' },
  result: '{rounds}',
  why: 'Quien lo ha oído lo cuenta, así que corre cada vez más rápido. El resto lo decide el azar: bastaron 2 rondas en el {two} de {runs} pruebas.',
  teacher:
    'Nadie manda, y nadie tiene una lista de quién lo sabe. Pregunta a la clase: ¿cómo se entera el nodo 1 de que todos lo han oído? Nunca se entera. ' +
    'Con Mayúsculas y un clic en un nodo ves todo lo que sabe. Que alguien haga de nodo: solo puede mirar sus propias notas.',
  next: 'Apaga un nodo y cuéntale algo nuevo al nodo 1.',
};

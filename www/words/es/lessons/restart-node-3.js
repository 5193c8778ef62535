export default {
  name: 'El nodo 3 vuelve',
  steps: {
    know: ['El nodo 1 oye «{pizza}» y lo cuenta.', 'Los cuatro dicen {pizza}.'],
    miss: [
      'El nodo 3 se cae, y la comida cambia a {sushi}.',
      'Los demás dicen {sushi}. En el disco del nodo 3 sigue {pizza}.',
    ],
    guess: 'El nodo 3 está a punto de volver. Puede preguntar, o esperar a que se lo cuenten.',
    back: ['El nodo 3 ha vuelto, y todavía dice {pizza}.', 'El nodo 3 dice {sushi}: pregunta, y se lo cuentan.'],
    wipe: [
      'Otra vez, y peor: se pierde su disco. El nodo 3 vuelve sin nada.',
      'El nodo 3 se ha puesto al día desde cero.',
    ],
  },
  question: '¿Qué es rápido con seguridad?',
  options: { push: 'Esperar', pull: 'Preguntar', either: 'Las dos cosas', neither: 'Ninguna' },
  why: 'Quien pregunta tiene la respuesta en {bound} como mucho. Quien espera depende del azar: en el {late} de {runs} pruebas tardó más.',
  table: [
    ['El nodo 3 se puso al día', 'en'],
    ['preguntando', '{pull}'],
    ['esperando', '{push}'],
    ['con las dos cosas', '{both}'],
  ],
  teacher:
    'Los tres tiempos vienen de tres pruebas con los mismos dados hasta el reinicio. En los libros se llaman pull (preguntar) y push (contar). ' +
    'Es peor si los nodos dejan de contarlo al cabo de un rato: puede que nadie se lo diga nunca al nodo 3. Esa es la próxima lección, y la razón de la antientropía.',
  next: 'Apaga dos nodos, cambia la comida y enciéndelos otra vez.',
};

export default {
  name: '¿Contar o preguntar?',
  steps: {
    guess: '500 nodos, y uno dice {pizza}. En cada ronda, cada uno se encuentra con otro.',
    half: [
      'Aquí, en cada encuentro se hacen las dos cosas: contar y preguntar.',
      'La mitad lo dice. Hasta ahora, contar y preguntar iban más o menos igual.',
    ],
    all: [
      'A partir de ahora es mejor preguntar: casi todos saben la respuesta.',
      'Hacer las dos cosas llevó {bothAll} rondas. Solo preguntar lleva {pullAll}, solo contar {pushAll}.',
    ],
  },
  question: '¿Qué llega antes a los 500?',
  options: { push: 'Solo contar', pull: 'Solo preguntar', same: 'Da igual' },
  why: 'Al final, contar da casi siempre con nodos que ya lo sabían, y preguntar casi nunca falla. Hasta la mitad ninguna va claramente por delante: contar ganó en el {start} de {runs} pruebas.',
  table: [
    ['Rondas hasta', 'la mitad', 'todos'],
    ['solo contar', '{pushHalf}', '{pushAll}'],
    ['solo preguntar', '{pullHalf}', '{pullAll}'],
    ['ambas', '{bothHalf}', '{bothAll}'],
  ],
  teacher:
    'En los libros se llaman push (contar) y pull (preguntar). Si no lo sabe una parte p, una ronda de preguntas deja p², una de contar al menos p/e: ' +
    'cerca del final gana el cuadrado (Demers y otros 1987, sección 1.3). Preguntar no es gratis: se pregunta aunque no haya nada nuevo. ' +
    'Hasta que todos lo supieron, los nodos enviaron {bothBytes} con ambas, {pullBytes} preguntando, {pushBytes} contando.',
  next: 'Compara dos pruebas lado a lado: una que cuenta y otra que pregunta.',
};

export default {
  name: 'El dibujo del libro',
  steps: {
    guess: 'En los libros, 1 se lo dice a 2 y 3; luego 2 a 4, y 3 a 5. Aquí elige el azar.',
    first: ['El nodo 1 se lo dice a otros dos, elegidos al azar.', 'A los nodos 2 y 3: igual que en el libro.'],
    second: [
      'Ahora los nodos 2 y 3 se lo dicen a dos cada uno.',
      'Ahí está. Una de cada {rarity} pruebas dibuja esto.',
    ],
    again: ['Lo mismo con otros dados …', '… da otro dibujo.'],
  },
  question: '¿Cada cuánto sale el dibujo del libro?',
  options: { always: 'Siempre', half: '1 vez de cada 2', tenth: '1 vez de cada 10', rare: '1 vez de cada 50' },
  result: '1 de cada {rarity}',
  why: 'Hubo seis susurros, no cuatro: el libro se salta los {wasted} que no aportaron nada. En el {all} de {runs} pruebas, los cinco lo saben tras dos rondas.',
  teacher:
    'Los dados de esta prueba se buscaron: no hay otra forma de sacar el dibujo del libro con azar de verdad. ' +
    'Que la clase dibuje el árbol de la segunda prueba al lado del primero. ¿A quién se lo dijeron dos veces?',
  next: 'Empieza de nuevo, cuéntale algo al nodo 1 y dibuja quién se lo dice a quién.',
};

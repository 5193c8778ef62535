export default {
  name: 'Dos maestros mueren a la vez',
  steps: {
    calm: 'Seis maestros, cada uno con su réplica. Si muere uno, sus claves vuelven en 4 segundos.',
    guess: 'Ahora mueren los nodos 1 y 2 en el mismo segundo.',
    kill: [
      'Los nodos 1 y 2 han muerto.',
      'La mayoría de los maestros echa en falta a los dos. Sus réplicas, 7 y 8, van a pedir votos.',
    ],
    vote: [
      'Quien reúne la mayoría toma el relevo. Cada maestro vota solo por uno cada vez.',
      'Todas las claves vuelven tras {outage}. En otra prueba fueron {usual}.',
    ],
  },
  question: '¿Cuándo vuelven a servirse todas las claves?',
  options: {
    four: 'En 4 segundos, como siempre',
    eight: 'En 8: una tras otra',
    dozen: 'En más de 10',
    never: 'Nunca: han muerto demasiados',
  },
  why: 'Las dos réplicas pidieron votos con pocos milisegundos de diferencia, y los votos se repartieron. Quien reúne pocos espera cuatro plazos antes de volver a pedirlos. Pasa en el {collide} de {runs} caídas así.',
  teacher:
    'De 24 clústeres reales que perdieron a la vez dos de seis maestros, uno necesitó 13,2 segundos; los demás, de 3,7 a 4,7. ' +
    'Las réplicas esperan un tiempo al azar antes de pedir votos, como los candidatos de Raft, y así casi nunca coinciden. Cuanto más lejos están los nodos, más a menudo pasa: aquí un mensaje tarda de 5 a 15 ms.',
  next: 'Apaga tres de los seis maestros. ¿Cuántos votos puede reunir una réplica?',
};

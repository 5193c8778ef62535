export default {
  name: 'Un tercio muere de golpe',
  steps: {
    calm: 'Las claves se reparten en 15 shards. Cada uno tiene un maestro y una réplica.',
    guess: 'Van a morir diez de los 30 nodos, elegidos al azar.',
    kill: [
      'Han muerto diez nodos. Donde falta un maestro, su réplica pide votos.',
      '{down} shards no vuelven: murieron el maestro y su réplica.',
    ],
    apart: 'Otra vez, en tres edificios. Ninguna réplica está en el mismo que su maestro.',
    power: ['Un edificio se queda sin luz: de nuevo diez nodos.', 'Todos los shards vuelven tras {outage}.'],
  },
  question: '¿Cuántos de los 15 shards no vuelven?',
  options: { none: 'Ninguno: hay réplicas', few: 'De 1 a 3', many: '4 o más' },
  result: '{down} de 15',
  why: 'Muere un tercio de los maestros, y cerca de un tercio de ellos pierde también su réplica. Ninguna elección recupera un shard así. Se pierde al menos uno en el {loses} de {runs} caídas como esta.',
  teacher:
    'Doce clústeres reales de 30 nodos que perdieron diez nodos así se recuperaron en 3,6 a 5,5 segundos. Valkey aspira a 2000 nodos con un plazo de 15 segundos. ' +
    'Simulado a ese tamaño, un tercio al azar se lleva más o menos uno de cada nueve shards. Si cae un edificio vuelven todos, pero 333 réplicas piden votos a la vez, ' +
    'y la que pierde espera un minuto: dos minutos y medio en total.',
  next: 'Prueba con 45 nodos y dos réplicas por maestro. ¿Cuántos shards se lleva ahora un tercio?',
};

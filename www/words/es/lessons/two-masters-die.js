export default {
  name: 'Redis: un voto dividido',
  steps: {
    calm: 'Cinco maestros y cinco réplicas. Un relevo exige la mayoría de los cinco.',
    kill: ['Los maestros 1 y 2 se caen a la vez.', 'Los maestros 1 y 2 han caído. Quedan tres para votar.'],
    guess: 'Las réplicas 6 y 7 se presentan en la misma época. Cada maestro tiene un voto por época.',
    split: 'El nodo 6 recibe dos votos y el 7, uno. Cada uno necesitaba tres.',
    vote: [
      'Las dos réplicas dejan pasar cuatro tiempos de espera antes de reintentar.',
      'Reintentan en épocas distintas y ganan las dos réplicas.',
    ],
    end: 'El voto dividido alargó la interrupción a {outage}.',
  },
  question: 'Si los votos quedan dos a uno, ¿qué réplica gana?',
  options: {
    both: 'Las dos',
    one: 'La que tiene dos votos',
    neither: 'Ninguna',
  },
  why:
    'Cada réplica espera un tiempo al azar, así que rara vez coinciden: el {collide} de {runs} ejecuciones ' +
    'necesitó otro intento.',
  takeaway: 'Un voto por época es seguro, pero puede costar tiempo.',
  labels: {
    split: 'Época {splitEpoch}: ninguna réplica logra 3 votos',
    first: 'Época {firstEpoch}: gana el nodo 6',
    second: 'Época {secondEpoch}: gana el nodo 7',
    outage: 'Tiempo hasta servir todas las claves',
    usual: 'Sin colisión',
    main: 'Voto dividido',
  },
  teacher:
    'La semilla se eligió por su voto dividido. Los diagramas solo muestran los votos; cada maestro vota por la' +
    ' primera petición que recibe. De 24 clústeres reales que perdieron a la vez dos de seis maestros, uno ' +
    'necesitó 13,2 segundos y los demás, de 3,7 a 4,7. Raft usa una espera aleatoria por el mismo motivo. Más ' +
    'latencia causa más colisiones; aquí es de 5 a 15 ms.',
  next: 'Apaga tres de los cinco maestros. ¿Cuántos votos puede reunir una réplica?',
};

export default {
  name: 'Redis: un voto dividido',
  goal:
    'Aplicar la regla de la mayoría a dos elecciones simultáneas y explicar por qué se espera un tiempo al ' + 'azar.',
  setup:
    'Se caen dos de cinco maestros de Redis. Sus réplicas piden votos en la misma época (número de elección), y ' +
    'cada maestro vota una vez por época.',
  steps: {
    calm: 'Cinco maestros se reparten los slots (grupos de claves). Cada uno tiene una réplica.',
    kill: ['Los maestros 1 y 2 se caen a la vez.', 'Los maestros 1 y 2 caen y se dan por muertos: FAIL.'],
    rule: 'Si su maestro está en FAIL, una réplica espera primero un tiempo al azar.',
    ask: ['Las dos réplicas esperan.', 'Por azar, las dos esperas terminan casi a la vez.'],
    guess: 'Ninguna ha oído a la otra: ambas pasan de la época (número de elección) {oldEpoch} a la {splitEpoch}.',
    split: 'Cada maestro vota una vez por época, a la primera petición que llega. Nadie logra 3.',
    wait: 'Tras una elección fallida, una réplica debe esperar cuatro plazos.',
    redraw: ['Cada réplica sortea una nueva espera.', 'Cada réplica sortea otra espera. Esta vez no terminan juntas.'],
    hear: ['El nodo 6 pide primero.', 'Ahora el nodo 7 oye al 6 antes de pedir y adopta su época, más alta.'],
    vote: [
      'El nodo 7 sigue esperando.',
      'Así, el nodo 7 pide una época después. Los maestros votan en ambas y ganan los dos.',
    ],
    end: ['La misma ejecución, con un solo reloj.', 'Esperar al reintento ocupó la mayor parte de la interrupción.'],
  },
  question: '¿Cuántos votos necesita una réplica?',
  options: {
    two: 'Dos (de los vivos)',
    three: 'Tres (de los cinco)',
    five: 'Cinco (todos)',
  },
  why:
    'La mayoría cuenta también a los maestros caídos. Con la espera al azar, solo el {collide} de {runs} ' +
    'ejecuciones necesitó otro intento.',
  takeaway: 'Un voto dividido obliga a repetir la elección.',
  labels: {
    votes: 'Votos de cada réplica',
    clock: 'Tiempo desde la caída (plazo: 2 s)',
    detect: 'Hasta que el nodo 7 marca FAIL',
    delay6: 'El nodo 6 espera 0,5 s + azar y pide',
    delay7: 'El nodo 7 espera 0,5 s + azar y pide',
    backoff: 'Sin mayoría: espera 4 plazos',
    request: 'petición',
    firstRequests: 'Peticiones a todos (se muestra un maestro). El inicio usó las épocas 1 a {oldEpoch}',
    increment: 'época {oldEpoch} + 1 = {splitEpoch}',
    requests: 'Peticiones (se muestra un maestro)',
    retryClock: 'Tiempo desde el fin de los 4 plazos',
    master: 'maestro',
    retry: 'Espera 0,5 s + azar, pide y gana',
  },
  teacher:
    'La semilla se eligió por su voto dividido. De 24 clústeres reales que perdieron a la vez dos de seis ' +
    'maestros, uno necesitó 13,2 segundos y los demás, de 3,7 a 4,7 segundos. Raft usa una espera aleatoria por ' +
    'el mismo motivo. Más latencia causa más colisiones; aquí es de 5 a 15 ms.',
  next: '¿Cuántos maestros caídos impiden el relevo?',
};

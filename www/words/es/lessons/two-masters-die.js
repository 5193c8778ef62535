export default {
  name: 'Redis: un voto dividido',
  goal:
    'Aplicar la regla de la mayoría a dos elecciones simultáneas y explicar por qué se espera un tiempo al ' + 'azar.',
  setup:
    'Se caen dos de cinco maestros de Redis. Sus réplicas piden votos en la misma época (ronda electoral), y ' +
    'cada maestro vota una vez por época. Una réplica necesita la mayoría de los cinco maestros.',
  steps: {
    calm: 'Cinco maestros se reparten los slots (grupos de claves). Cada uno tiene una réplica.',
    kill: [
      'Los maestros 1 y 2 se caen a la vez.',
      'Los maestros 1 y 2 caen y se dan por muertos: FAIL. Quedan tres para votar.',
    ],
    rule: 'Cada réplica espera y pide votos en una nueva época, o ronda electoral.',
    ask: ['Las dos réplicas esperan.', 'Por azar, las dos esperas terminan casi a la vez.'],
    guess: 'Ambas piden en la época {splitEpoch}. Cada maestro tiene un voto por época en todo el clúster.',
    split: 'La primera petición se lleva el voto. Ninguna réplica llega a 3 de 5.',
    wait: 'Tras una elección fallida, una réplica debe esperar cuatro plazos.',
    vote: [
      'Cada réplica sortea una nueva espera.',
      'Ahora el nodo 7 oye antes al 6 y usa la época siguiente. Ganan los dos.',
    ],
    end: ['La misma ejecución, con un solo reloj.', 'Esperar al reintento ocupó la mayor parte de la interrupción.'],
  },
  question: 'Si los votos quedan dos a uno, ¿qué réplica gana?',
  options: {
    both: 'Las dos',
    one: 'La que tiene dos votos',
    neither: 'Ninguna',
  },
  why:
    'La mayoría cuenta también a los maestros caídos. Con la espera al azar, solo el {collide} de {runs} ' +
    'ejecuciones necesitó otro intento.',
  takeaway: 'Un voto por época es seguro, pero puede costar tiempo.',
  labels: {
    votes: 'Votos de cada réplica',
    clock: 'Tiempo desde la caída (plazo: 2 s)',
    detect: 'Hasta que el nodo 7 marca FAIL',
    delay6: 'El nodo 6 espera 0,5 s + azar y pide',
    delay7: 'El nodo 7 espera 0,5 s + azar y pide',
    backoff: 'Sin mayoría: espera 4 plazos',
    retry: 'Espera 0,5 s + azar, pide y gana',
  },
  teacher:
    'La semilla se eligió por su voto dividido. De 24 clústeres reales que perdieron a la vez dos de seis ' +
    'maestros, uno necesitó 13,2 segundos y los demás, de 3,7 a 4,7 segundos. Raft usa una espera aleatoria por ' +
    'el mismo motivo. Más latencia causa más colisiones; aquí es de 5 a 15 ms.',
  next: 'Apaga tres maestros. ¿Puede ganar alguna réplica?',
};

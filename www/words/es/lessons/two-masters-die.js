export default {
  name: 'Redis: un voto dividido',
  goal: 'Aplicar la regla de la mayoría a dos elecciones simultáneas y explicar por qué se espera un tiempo al azar.',
  setup:
    'Se caen dos de cinco maestros de Redis. Sus réplicas piden votos en la misma época (número de elección), y ' +
    'cada maestro vota una vez por época.',
  steps: {
    kill: [
      'Dos de cinco maestros se caen en el mismo instante.',
      'Caen dos maestros y hay claves sin dueño. Redis rechaza toda petición hasta relevar a ambos.',
    ],
    delay: [
      'Cada réplica espera un tiempo al azar antes de pedir votos.',
      'Cada réplica necesita votos para relevar a su maestro. Sus esperas al azar acaban a la vez.',
    ],
    guess: 'Las dos piden casi a la vez, en la misma época (número de elección).',
    split: [
      'Cada maestro vota por la petición que le llega primero.',
      'Un maestro tiene un voto por época, aunque haya dos relevos. Ninguna réplica logra tres.',
    ],
    wait: [
      'Nadie ha ganado. Cada réplica debe esperar cuatro plazos para reintentarlo.',
      'Tras cuatro plazos, cada una espera otro tiempo al azar. El nodo 6 acaba antes.',
    ],
    retry: ['Esta vez, el nodo 6 pide solo.', 'Esta vez, el nodo 6 pide solo. Logra tres votos y pasa a ser maestro.'],
    end: [
      'Ahora pide el nodo 7, en la época siguiente.',
      'En la época siguiente, el nodo 7 necesita tres votos y recibe cuatro: el 6 ya es maestro.',
    ],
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
    request: 'vótame, época {value}',
    outage: '{outage}',
    unavailable: 'de interrupción',
  },
  teacher:
    'La semilla se eligió por su voto dividido. De 24 clústeres reales que perdieron a la vez dos de seis ' +
    'maestros, uno necesitó 13,2 segundos y los demás, de 3,7 a 4,7 segundos. Raft usa una espera aleatoria por ' +
    'el mismo motivo. Más latencia causa más colisiones; aquí es de 5 a 15 ms, y el plazo, de 2 segundos. Las ' +
    'réplicas de los maestros 3 a 5 no votan y no se dibujan. Rechazar todas las peticiones es lo ' +
    'predeterminado (cluster-require-full-coverage).',
  next: 'Pausa, pulsa Apagar tres veces y sigue. ¿Pueden dos de cinco maestros elegir a alguien?',
  nextAnswer:
    'No. Una réplica necesita los votos de la mayoría de los cinco maestros, es decir, tres, y solo quedan dos.',
};

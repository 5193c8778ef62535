export default {
  name: 'Cassandra: phi accrual',
  goal:
    'Explicar cómo un detector phi accrual convierte el silencio en un veredicto y predecir cómo responde al ' +
    'jitter.',
  setup:
    'El nodo 1 mide su sospecha del nodo 3 con φ: el silencio actual en relación con el intervalo medio entre ' +
    'latidos. Lo declara muerto cuando φ supera 8, lo que tarda unos 19 s en una red estable. Con jitter los ' +
    'intervalos son más largos; supón que todos cuentan para la media.',
  steps: {
    calm: 'φ (phi) mide la sospecha. Crece con el silencio y vuelve a cero con cada latido nuevo.',
    gaps: 'El nodo 1 mide los intervalos entre los latidos del nodo 3 y calcula su media.',
    baseline: [
      'El nodo 3 se cae, y su silencio hace subir φ.',
      'El nodo 3 se cae. φ llega a 8 tras 8 × 2,3 = 18,4 intervalos medios de silencio.',
    ],
    jitter: 'De nuevo, con retardos aleatorios (jitter): muchos latidos son adelantados u omitidos.',
    guess: 'Con jitter, el intervalo medio es cerca del doble.',
    crash: [
      'El nodo 3 se cae en ambas redes.',
      'φ se ha adaptado: con cerca del doble de media, sube a la mitad de velocidad.',
    ],
    limit: 'Hasta aquí contaban todos los intervalos. Por defecto, Cassandra ignora los de más de 2 s.',
    end: 'Con umbral 8, el plazo es 8 × 2,3 = 18,4 veces el intervalo medio registrado.',
  },
  question: 'Con la media mayor, ¿cuándo se detecta una caída?',
  options: {
    sooner: 'Menos de 15 s',
    same: 'De 15 a 30 s',
    later: 'Más de 30 s',
  },
  why:
    'Con jitter, muchos latidos son adelantados u omitidos. Los nuevos escasean, así que la media crece y φ ' +
    'sube más despacio.',
  takeaway: 'Phi accrual adapta su plazo a los intervalos recientes.',
  labels: {
    sent: 'Latidos del nodo 3, uno por segundo',
    arrived: 'Llegadas al nodo 1',
    counted: 'contados',
    overtaken: 'rezagados: se ignoran',
    skipped: 'omitidos: el gossip solo lleva el último',
    formula: 'φ = silencio ÷ (2,3 × intervalo medio)',
    steady: 'Red estable',
    jittery: 'Red con jitter',
    raised: 'Jitter, cuentan todos',
    capped: 'Jitter, límite por defecto de 2 s',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10); el umbral es phi_convict_threshold, y el mayor' +
    ' intervalo que cuenta, cassandra.fd_max_interval_ms (aquí, 10 s). ' +
    'El nodo 1 se reinicia al empezar, así que su media ' +
    'abarca poco más que los intervalos mostrados. En Cassandra 5.0, un error desactiva ese ' +
    'límite. Los latidos viajan por gossip, así que alguno puede llegar después de la caída. Cada nodo revisa φ' +
    ' una vez por segundo y decide por sí mismo. Cassandra puede permitirse una detección lenta porque una ' +
    'escritura solo necesita algunas réplicas.',
  slider: {
    label: 'Retardo máximo',
    result: 'Retardos de hasta {value}: muerto {jittery} tras la caída. La curva parte del último latido.',
  },
  next: 'Pausa el nodo 2 durante 30 segundos. ¿Lo declaran muerto?',
};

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
    gaps: 'El nodo 1 anota cuándo llegan los latidos del nodo 3 y promedia los intervalos.',
    baseline: [
      'El nodo 3 se cae, y su silencio hace subir φ.',
      'Tras una caída, φ = silencio / (2,3 × media) llega a 8 en 18,4 intervalos medios.',
    ],
    jitter: 'Con jitter llegan menos latidos nuevos, así que los intervalos son más largos.',
    guess: 'Aquí cuenta para la media todo intervalo de hasta 10 s. El umbral sigue en 8.',
    crash: [
      'El nodo 3 se cae en ambas redes.',
      'φ se ha adaptado: con cerca del doble de media, sube a la mitad de velocidad.',
    ],
    limit: 'Por defecto, Cassandra ignora intervalos de más de 2 s y apenas se adapta a tanto jitter.',
    end: 'Si cuentan los intervalos largos, el mismo umbral espera más en una red peor.',
  },
  question: 'Con jitter, ¿cuándo se declara muerto al nodo 3 si cae?',
  options: {
    sooner: 'Antes',
    same: 'Más o menos a la vez',
    later: 'Después',
  },
  why:
    'Un umbral de 8 equivale a 18,4 intervalos medios de silencio. El jitter sube la media y el nodo 1 espera ' +
    'más. El límite por defecto de 2 s acota ese efecto.',
  takeaway: 'Phi accrual aprende su plazo de los intervalos que cuenta.',
  labels: {
    steady: 'Red estable',
    jittery: 'Red con jitter: retardos de hasta 4 s',
    raised: 'Jitter, intervalos de hasta 10 s',
    capped: 'Jitter, hasta 2 s (por defecto)',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10); el umbral es phi_convict_threshold, y el mayor' +
    ' intervalo que cuenta, cassandra.fd_max_interval_ms. El nodo 1 se reinicia al empezar, así que su media ' +
    'abarca poco más que los intervalos mostrados. En Cassandra 5.0, un error desactiva ese ' +
    'límite. Los latidos viajan por gossip, así que alguno puede llegar después de la caída. Cada nodo revisa φ' +
    ' una vez por segundo y decide por sí mismo. Cassandra puede permitirse una detección lenta porque una ' +
    'escritura solo necesita algunas réplicas.',
  slider: {
    label: 'Retardo máximo',
    result: 'Con retardos de hasta {value}, el nodo 1 detecta la caída tras {jittery}.',
  },
  next: 'Pausa el nodo 2 durante 30 segundos. ¿Lo declaran muerto?',
};

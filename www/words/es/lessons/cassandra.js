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
    gaps: 'El nodo 1 anota cuándo sube el contador de latidos del 3 y promedia los intervalos.',
    baseline: [
      'El nodo 3 se cae, y su silencio hace subir φ.',
      'El nodo 3 ha caído. φ sube 1 cada 2,3 intervalos medios de silencio: llega a 8 tras 18,4.',
    ],
    jitter: 'Con jitter, el nodo 1 cuenta menos de la mitad de los latidos.',
    guess: 'Menos latidos, intervalos más largos. Aquí cuentan todos; por defecto, solo los de hasta 2 s.',
    crash: [
      'El nodo 3 se cae en ambas redes.',
      'φ se ha adaptado: con cerca del doble de media, sube a la mitad de velocidad.',
    ],
    limit: 'Por defecto, Cassandra ignora intervalos de más de 2 s y apenas se adapta a tanto jitter.',
    end: 'El plazo es de 18,4 intervalos medios, duren lo que duren.',
  },
  question: 'Si cuentan todos, ¿cuándo se detecta la caída?',
  options: {
    sooner: 'Menos de 15 s',
    same: 'De 15 a 30 s',
    later: 'Más de 30 s',
  },
  why:
    'Con φ = 8, el detector estima que solo 1 de cada 100 millones de intervalos dura tanto. El jitter sube la ' +
    'media, y hace falta más silencio.',
  takeaway: 'Phi accrual aprende su plazo de los intervalos que cuenta.',
  labels: {
    model: 'φ = 8: 1 de cada 10⁸ intervalos dura tanto (si son exponenciales)',
    odds: 'GAPS × media: 1 de cada ODDS dura tanto',
    sent: 'Latidos del nodo 3, uno por segundo',
    arrived: 'Llegadas al nodo 1',
    counted: 'contados',
    overtaken: 'rezagados: se ignoran',
    skipped: 'omitidos: el gossip solo lleva el último',
    steady: 'Red estable',
    jittery: 'Red con jitter: retardos de hasta 4 s',
    raised: 'Jitter, cuentan todos (límite de 10 s)',
    capped: 'Jitter, límite por defecto de 2 s',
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
    result: 'Retardos de hasta {value}: muerto {jittery} tras la caída. La curva parte del último latido.',
  },
  next: 'Pausa el nodo 2 durante 30 segundos. ¿Lo declaran muerto?',
};

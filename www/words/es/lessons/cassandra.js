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
      'El nodo 3 ha caído. φ llega a 8 cuando el silencio es 18,4 veces el intervalo medio.',
    ],
    jitter: 'Con jitter, unos latidos adelantan a otros. El nodo 1 ignora los rezagados.',
    guess: 'Cuentan menos latidos, así que el intervalo medio es más largo.',
    crash: [
      'El nodo 3 se cae en ambas redes.',
      'φ se ha adaptado: con cerca del doble de media, sube a la mitad de velocidad.',
    ],
    limit: 'Por defecto, Cassandra ignora intervalos de más de 2 s y apenas se adapta a tanto jitter.',
    end: 'Si cuentan los intervalos largos, el nodo 1 espera más en una red peor.',
  },
  question: 'Con jitter, ¿cuánto se tarda en detectar una caída?',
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
    formula: 'φ = silencio / (media × ln 10), y 8 × ln 10 = 18,4',
    steady: 'Red estable',
    jittery: 'Red con jitter: retardos de hasta 4 s',
    raised: 'Jitter, límite de 10 s (como antes)',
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
    result: 'Con retardos de hasta {value}, el nodo 1 detecta la caída tras {jittery}.',
  },
  next: 'Pausa el nodo 2 durante 30 segundos. ¿Lo declaran muerto?',
};

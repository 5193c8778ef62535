export default {
  name: 'Cassandra: phi accrual',
  goal:
    'Explicar cómo un detector phi accrual convierte el silencio en un veredicto y predecir cómo responde al ' +
    'jitter.',
  setup:
    'El nodo 1 mide su sospecha del nodo 2 con φ: el silencio actual en relación con el intervalo medio entre ' +
    'latidos. Lo declara muerto cuando φ supera 8, lo que tarda unos 19 s en una red estable. Con jitter los ' +
    'intervalos son más largos; aquí cuentan todos, como en el algoritmo original.',
  steps: {
    calm: 'φ (phi) mide la sospecha. Crece con el silencio y vuelve a cero con cada latido nuevo.',
    gaps: 'El nodo 1 mide los intervalos entre los latidos del nodo 2 y calcula su media.',
    baseline: [
      'El nodo 2 se cae, y su silencio hace subir φ.',
      'El nodo 2 se cae. Cuando φ supera 8, el nodo 1 lo declara muerto.',
    ],
    odds: 'Cada 2,3 intervalos medios de silencio suman 1 a φ. Llega a 8 tras 18,4 intervalos.',
    jitter: 'Otra ejecución añade retardos aleatorios (jitter). Los latidos rezagados se ignoran.',
    guess: 'Sin límite para la duración de un intervalo, el jitter casi duplica la media.',
    crash: [
      'El nodo 2 se ha caído en ambas redes.',
      'φ se ha adaptado: con cerca del doble de media, sube a la mitad de velocidad.',
    ],
    limit: 'Por defecto, Por defecto, Cassandra ignora los intervalos de más de 2 s: plazo de {capped}, no {raised}.',
    end: 'El plazo no es fijo: es 18,4 veces la media de los intervalos que cuentan.',
  },
  question: 'Con jitter y sin límite, ¿cuándo se detecta una caída?',
  options: {
    sooner: 'Menos de 15 s',
    same: 'De 15 a 30 s',
    later: 'Más de 30 s',
  },
  why:
    'Con jitter se anotan menos latidos, y la media crece. Cassandra ignora los intervalos de más ' +
    'de 2 s para que un corte no retrase la detección.',
  takeaway: 'Phi accrual adapta su plazo; Cassandra limita cuánto.',
  labels: {
    sent: 'Diez latidos del nodo 2, cada 1 s',
    arrived: 'El nodo 1 los recibe',
    counted: 'nuevos: se anotan',
    overtaken: 'rezagados: se ignoran',
    odds:
      'φ = −log10(p), donde p es la probabilidad de que un nodo vivo calle tanto. ' +
      'Cassandra supone llegadas al azar: p = exp(−silencio / intervalo medio); ln 10 ≈ 2,3.',
    steady: 'Red estable',
    jittery: 'Jitter: retardos de hasta 6 s',
    raised: 'Jitter, sin límite (no es lo predeterminado)',
    capped: 'Por defecto: los cortes no inflan la media',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10); el umbral es phi_convict_threshold, y el mayor' +
    ' intervalo que cuenta, cassandra.fd_max_interval_ms (aquí, 10 s). ' +
    'El nodo 1 se reinicia al empezar, así que su media ' +
    'abarca poco más que los intervalos mostrados. En Cassandra 5.0, un error desactiva ese ' +
    'límite. Las respuestas de gossip solo llevan el último latido, así que con jitter cerca de un cuarto no se ' +
    'envía; los diez dibujados sí se enviaron. Cada nodo revisa φ' +
    ' una vez por segundo y decide por sí mismo. Cassandra puede permitirse una detección lenta porque una ' +
    'escritura solo necesita algunas réplicas.',
  slider: {
    label: 'Retardo máximo',
    result: 'Con retardos de hasta {value}, el intervalo medio es {mean}. El plazo es 18,4 veces eso.',
  },
  next: 'Reinicia el nodo 2, déjalo correr y luego páusalo 30 segundos. ¿Lo declaran muerto?',
};

export default {
  name: 'Cassandra: phi accrual',
  goal:
    'Explicar cómo un detector phi accrual convierte el silencio en un veredicto y predecir cómo responde a las ' +
    'pausas.',
  setup:
    'El nodo 1 mide su sospecha del nodo 2 con φ y lo declara muerto cuando φ supera 8: tras un silencio de 18 ' +
    'intervalos medios entre latidos. El nodo 2 está sobrecargado y se pausa una y otra vez, hasta 30 s. Por ' +
    'defecto, Cassandra excluye de la media los intervalos de más de 2 s.',
  steps: {
    calm: '¿Un nodo callado ha caído o llega tarde? φ (phi) mide el silencio, y cada latido lo reinicia.',
    baseline: [
      'El nodo 2 se cae, y su silencio hace subir φ.',
      'φ ≈ 0,43 × silencio ÷ intervalo medio entre latidos. Tras 18 intervalos caído, supera 8: muerto.',
    ],
    adapt: [
      'Ahora el nodo 2 está vivo, pero sobrecargado: se pausa una y otra vez.',
      'Con tantas pausas, el intervalo medio sube a {adapted}. φ crece más despacio: ningún falso positivo.',
    ],
    guess: 'La mayor pausa dura {longest}. Pero Cassandra excluye de su media los intervalos de más de 2 s.',
    verdict: 'La media de Cassandra se queda en {mean}, y φ supera 8 aunque el nodo 2 está vivo.',
    end: 'Con pausas tan largas, sube el umbral. El precio es una detección más lenta.',
  },
  question: '¿Declara Cassandra muerto al nodo que se pausa?',
  options: {
    never: 'No, se adapta',
    once: 'Sí, en las pausas más largas',
    always: 'Sí, en todas las de más de 2 s',
  },
  why:
    'Cassandra ignora los intervalos de más de 2 s para que un corte no retrase la detección. Así, φ pasa de 8 tras ' +
    'unos 18 s, y solo las pausas más largas duran tanto.',
  takeaway: 'Phi accrual adapta su plazo; Cassandra limita cuánto.',
  labels: {
    steady: 'Latidos regulares',
    original: 'Pausas repetidas: cuentan todos los intervalos, como en el algoritmo original',
    capped: 'Pausas repetidas: Cassandra',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10), así que φ = 8 requiere 18,4 intervalos medios. Si ' +
    'los latidos llegaran al azar, un nodo vivo callaría tanto una vez cada 10⁸ intervalos. El umbral es ' +
    'phi_convict_threshold, y el mayor intervalo que cuenta, cassandra.fd_max_interval_ms. De 5.0.0 a 5.0.6, un ' +
    'error hacía que contaran todos, y cada pausa retrasaba las detecciones siguientes. La media abarca los últimos ' +
    '1000 intervalos; este clúster es nuevo, así que se adapta rápido. La recolección de basura es una causa ' +
    'habitual de pausas. Cada nodo revisa φ una vez por segundo y decide por sí mismo. Solo vuelve a marcar a otro ' +
    'como activo cuando este responde a un eco. Cassandra puede permitirse una detección lenta porque una escritura ' +
    'solo necesita algunas réplicas.',
  slider: {
    label: 'Umbral de φ',
    result: 'Falsos positivos aquí: {mistakes}. Sin pausas, detectar una caída tarda {detection}.',
  },
  next: 'Busca con el deslizador el umbral más bajo sin falsos positivos.',
  nextAnswer:
    'Cesan con un umbral de 14, y la detección tarda 32 s en vez de 18 s. El umbral debe tolerar la pausa más larga, así que una caída tiene que durar aún más.',
};

export default {
  name: 'Cassandra: phi accrual',
  goal:
    'Explicar cómo un detector phi accrual convierte el silencio en un veredicto y predecir cómo responde a la ' +
    'congestión.',
  setup:
    'El nodo 1 mide su sospecha del nodo 2 con φ y lo declara muerto cuando φ supera 8: tras un silencio de 18 ' +
    'intervalos medios entre latidos. En una red congestionada, los intervalos duran varios segundos, y algunos más ' +
    'de 20 s. Por defecto, Cassandra excluye de la media los de más de 2 s.',
  steps: {
    calm: '¿Un nodo callado ha caído o llega tarde? φ (phi) mide el silencio, y cada latido lo reinicia.',
    baseline: [
      'El nodo 2 se cae, y su silencio hace subir φ.',
      'El nodo 2 se cae. φ supera 8 tras 18 veces el intervalo medio entre latidos.',
    ],
    adapt: 'Con congestión, el intervalo medio es {adapted}. φ sube despacio: ningún falso positivo.',
    guess: 'El mayor intervalo supera los 20 s. Pero Cassandra excluye de su media los de más de 2 s.',
    verdict: 'La media de Cassandra se queda en {mean}, y φ supera 8 aunque el nodo 2 está sano.',
    end: 'En una red así, sube el umbral. El precio es una detección más lenta.',
  },
  question: '¿Declara Cassandra muerto al nodo sano?',
  options: {
    never: 'No, se adapta',
    once: 'Sí, en los más largos',
    always: 'Sí, en todos los de más de 2 s',
  },
  why:
    'φ compara el silencio con el intervalo habitual, así que el plazo sigue a la red. Cassandra ignora los de más ' +
    'de 2 s para que un corte no retrase la detección. Eso limita cuánto se adapta.',
  takeaway: 'Phi accrual adapta su plazo; Cassandra limita cuánto.',
  labels: {
    steady: 'Red estable',
    original: 'Red congestionada: cuentan todos los intervalos, como en el algoritmo original',
    capped: 'Red congestionada: Cassandra',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10), así que φ = 8 requiere 18,4 intervalos medios. Si ' +
    'los latidos llegaran al azar, un nodo vivo callaría tanto una vez cada 10⁸ intervalos. El umbral es ' +
    'phi_convict_threshold, y el mayor intervalo que cuenta, cassandra.fd_max_interval_ms; en Cassandra 5.0, un ' +
    'error desactiva ese límite. La congestión es exagerada: los mensajes tardan hasta un minuto, y los latidos ' +
    'rezagados se ignoran. Cada nodo revisa φ una vez por segundo y decide por sí mismo. Cassandra puede permitirse ' +
    'una detección lenta porque una escritura solo necesita algunas réplicas.',
  slider: {
    label: 'Umbral de φ',
    result: 'Falsos positivos aquí: {mistakes}. En la red estable, detectar una caída tarda {detection}.',
  },
  next: 'Haz que la red vuelva a ser rápida y pausa el nodo 2 durante 30 s. ¿Lo declaran muerto?',
};

export default {
  name: 'Cassandra: phi accrual',
  steps: {
    calm: 'El nodo 1 mide su sospecha del nodo 3 con φ. Cada latido devuelve φ a 0.',
    pause: 'El nodo 3 se pausa 10 segundos. El silencio hace subir φ.',
    resume: 'El nodo 3 vuelve antes de que φ llegue a 8: no hay falso positivo.',
    guess: 'El nodo 3 está a punto de caer. Mira a qué ritmo subió φ durante la pausa.',
    crash: ['El nodo 3 cae y φ vuelve a subir.', 'Cuando φ supera 8, el nodo 1 declara muerto al nodo 3.'],
    tune: 'Un umbral más bajo detecta antes las caídas, pero tolera pausas más cortas.',
    end: 'Una pausa corta no alcanza el umbral. Una caída lo supera.',
  },
  question: '¿Cuánto tarda el nodo 1 en declararlo muerto?',
  options: {
    one: 'Cerca de 1 s',
    five: 'Unos 5 s',
    twenty: 'Unos 20 s',
    minute: 'Unos 60 s',
  },
  why:
    'φ compara el silencio actual con el intervalo habitual entre latidos. Un umbral de 8 equivale a unos 18 ' +
    'intervalos, así que el plazo se adapta a una red lenta.',
  takeaway: 'El umbral cambia rapidez de detección por menos falsos positivos.',
  labels: {
    detection: 'Tiempo hasta que todos detectan la caída',
    quick: 'umbral 5',
    main: 'umbral 8 (por defecto)',
    patient: 'umbral 12',
  },
  teacher:
    'Cassandra calcula φ = silencio / (intervalo medio × ln 10); el ajuste es phi_convict_threshold. Los ' +
    'latidos viajan por gossip, así que alguno puede llegar después de la caída. Los veredictos no se ' +
    'propagan: cada nodo decide por sí mismo. Cassandra puede permitirse una detección lenta porque una ' +
    'escritura solo necesita algunas réplicas.',
  next: 'Pausa el nodo 5 durante 30 segundos con el botón derecho. ¿Lo declaran muerto?',
};

export default {
  name: 'SWIM: refutar una sospecha',
  goal: 'Explicar cómo un nodo bajo una sospecha falsa convence al clúster de que está vivo.',
  setup:
    'El nodo 3 se pausa un momento y el nodo 1 sospecha de él. Pronto circulan a la vez «3 es sospechoso» y «3 está ' +
    'vivo», y cada nodo debe decidir qué creer. Los mensajes pueden retrasarse y cada máquina tiene su propio ' +
    'reloj.',
  steps: {
    pause: [
      'El nodo 3 se pausa, como en una recolección de basura larga.',
      'El nodo 3 solo está en pausa, pero el nodo 1 sospecha de él.',
    ],
    guess: 'El nodo 1 dice «3 es sospechoso». Al reanudarse, el nodo 3 dirá «3 está vivo».',
    spread: 'La sospecha se difunde con un contador del nodo 3: su número de encarnación, {before}.',
    refute: 'El nodo 3 se reanuda, ve la sospecha y pasa a la encarnación {after}.',
    rule: 'La regla: un nodo que se entera de que lo acusan sube su número de encarnación.',
    cleared: [
      'El nodo 3 difunde que está vivo.',
      '«Vivo» con encarnación {after} anula «sospechoso» con encarnación {before}.',
    ],
    end: 'El nodo 3 refutó la sospecha y nunca fue declarado muerto.',
  },
  question: '¿Qué indica con certeza cuál es más reciente?',
  options: {
    last: 'El orden de llegada',
    clock: 'El reloj de cada emisor',
    counter: 'Un contador del nodo 3',
  },
  why:
    'Los mensajes llegan desordenados y los relojes difieren. Pero solo el nodo 3 sube su número de ' +
    'encarnación: uno mayor es una señal de vida más reciente.',
  takeaway: 'Solo el nodo sospechoso puede limpiar su nombre.',
  teacher:
    'Con la misma encarnación, «sospechoso» anula «vivo», así que un ack tardío no levanta la sospecha. Los ' +
    'mensajes a un nodo pausado esperan en su cola; por eso sus flechas son empinadas. Una pausa más larga que ' +
    'la sospecha acaba en un falso positivo.',
  next: 'Pausa un nodo desde su menú. ¿Cuánto tardan en declararlo muerto?',
};

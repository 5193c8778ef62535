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
    spread: 'La sospecha se difunde por gossip, aquí al nodo 4.',
    guess: 'Ahora compiten dos afirmaciones sobre el nodo 3: «sospechoso» y «vivo».',
    compare: 'Cada una lleva el contador del nodo 3, su número de encarnación: {after} es más reciente que {before}.',
    refute: 'El nodo 3 pasó a la encarnación {after} al reanudarse y leer la sospecha.',
    cleared: [
      'El nodo 3 difunde que está vivo.',
      '«Vivo» con encarnación {after} anula «sospechoso» con encarnación {before}.',
    ],
    rule: 'La regla: un nodo bajo sospecha incrementa su encarnación y difunde «vivo».',
    late: [
      'Supongamos que el nodo 3 sigue en pausa.',
      'Si el nodo 3 hubiera seguido en pausa, el plazo habría vencido.',
    ],
    end: 'La refutación canceló el plazo del nodo 1.',
  },
  question: '¿Qué indica con certeza cuál es más reciente?',
  options: { clock: 'El reloj de cada emisor', accuser: 'Un contador del nodo 1', counter: 'Un contador del nodo 3' },
  labels: {
    unread: 'ping (sin leer)',
    lists: 'Dos listas de miembros, justo tras reanudarse el nodo 3',
    subject: 'nodo 3',
    incarnation: 'encarnación',
  },
  why:
    'Los mensajes se desordenan y los relojes difieren. Pero solo el nodo 3 sube su número: el mayor es más ' +
    'reciente. Si empatan, gana «sospechoso».',
  takeaway: 'Solo el nodo sospechoso puede limpiar su nombre.',
  teacher:
    'Con la misma encarnación, «sospechoso» anula «vivo», así que un ack tardío no levanta la sospecha. Los ' +
    'mensajes a un nodo pausado esperan en su cola. Una pausa más larga que ' +
    'la sospecha acaba en un falso positivo.',
  next: 'Pausa un nodo desde su menú. ¿Cuánto tardan en declararlo muerto?',
};

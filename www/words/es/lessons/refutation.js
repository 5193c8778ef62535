export default {
  name: 'SWIM: refutar una sospecha',
  goal: 'Explicar cómo un nodo bajo una sospecha falsa convence al clúster de que está vivo.',
  setup:
    'El nodo 3 se pausa un momento y los demás sospechan de él. Cada afirmación sobre el nodo 3 lleva un número, ' +
    'ahora 1. Gana el número mayor y, si empatan, «sospechoso» anula «vivo». El nodo 3 se reanuda y se entera de ' +
    'la sospecha.',
  steps: {
    pause: [
      'El nodo 3 se pausa, como en una recolección de basura larga.',
      'En pausa por recolección de basura, el nodo 3 no responde. El 1 sospecha e inicia un plazo.',
    ],
    spread: [
      'La sospecha se difunde en los pings y los acks.',
      'La sospecha se difunde: con el mismo número de encarnación, v{before}, gana «sospechoso».',
    ],
    guess: 'El nodo 3 va a reanudarse. Debe limpiar su nombre antes de que venza el plazo.',
    refute: [
      'El nodo 3 se reanuda, y un ack le informa de la sospecha.',
      'Un ack avisa al nodo 3 de la sospecha, y este sube su número de encarnación de v{before} a v{after}.',
    ],
    cleared: [
      'Los mensajes del nodo 3 llevan ahora la nueva afirmación.',
      '«Vivo, v{after}» anula «sospechoso, v{before}». La sospecha queda refutada y el plazo se cancela.',
    ],
    late: [
      'Supongamos que el nodo 3 sigue en pausa.',
      'Si el nodo 3 hubiera seguido en pausa, el plazo habría vencido: un falso positivo.',
    ],
    end: 'De vuelta al primer caso: todos dan al nodo 3 por vivo, con encarnación v{after}.',
  },
  question: '¿Cómo puede el nodo 3 acabar con la sospecha?',
  options: {
    ack: 'Responder los pings pendientes',
    repeat: 'Repetir «vivo»',
    counter: 'Decir «vivo» con un número mayor',
  },
  labels: {
    about: 'Sobre el nodo 3',
    claim: '3 {value}, v{version}',
  },
  why:
    'Los acks y otro «vivo» llevan el número antiguo, y si hay empate gana «sospechoso». Solo el nodo 3 lo sube: el ' +
    'mayor es más reciente.',
  takeaway: 'Solo el nodo sospechoso puede limpiar su nombre.',
  teacher:
    'Con la misma encarnación, «sospechoso» anula «vivo», así que los acks tardíos del nodo 3 no levantan la ' +
    'sospecha. Los mensajes a un nodo pausado esperan en su cola. Como en el artículo de SWIM, aquí las ' +
    'afirmaciones solo viajan adjuntas a pings y acks. memberlist envía además mensajes de gossip aparte, que las ' +
    'difunden más rápido.',
  next: '{openCard} el nodo 3, páusalo y reanúdalo cuando sospechen de él. ¿Qué número tiene ahora?',
  nextAnswer:
    'Su número de encarnación pasa de 2 a 3. Solo un número mayor anula la nueva sospecha, que se refiere a la encarnación 2.',
};

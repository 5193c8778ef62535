export default {
  name: 'Volvió a tiempo, y aun así tarde',
  steps: {
    calm: 'Tres maestros se reparten todas las claves. El nodo 1 tiene una réplica: el nodo 4.',
    cut: 'Durante tres segundos nada llega al nodo 1 ni sale de él. Vive, y la mayoría lo da por muerto.',
    guess: 'La red vuelve a estar entera, y el nodo 4 todavía no ha tomado el relevo.',
    heal: [
      'Todos vuelven a hablar con el nodo 1.',
      'El nodo 4 toma el relevo de todos modos, {late} después de que volviera el 1.',
    ],
    after: 'El nodo 1 oye que otro tiene sus claves, y se convierte en réplica.',
  },
  question: '¿Quién servirá las claves del nodo 1?',
  options: {
    master: 'El nodo 1: volvió a tiempo',
    replica: 'El nodo 4',
    both: 'Los dos',
    nobody: 'Nadie, hasta que alguien decida',
  },
  why: 'Que un maestro ha muerto vale durante dos plazos, aunque vuelva a contestar, y una votación empezada sigue adelante. En el {lost} de {runs} cortes así, el nodo 1 pierde su puesto.',
  teacher:
    'En seis de seis clústeres reales con los mismos ajustes, el maestro perdió su papel entre 0,5 y 1,3 segundos después de volver. ' +
    'Lo último que los clientes le escribieron solo a él se pierde: Redis copia después de contestar. Un plazo más largo lo hace más raro, y más cara cada caída de verdad.',
  next: 'Aísla el nodo 1 solo un segundo, o diez. ¿Qué cambia?',
};

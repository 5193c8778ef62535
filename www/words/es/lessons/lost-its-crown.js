export default {
  name: 'Redis: una partición breve',
  steps: {
    calm: 'El nodo 1 es maestro y el 4 es su réplica. El tiempo de espera es de 2 s.',
    cut: 'El nodo 1 queda aislado 3 s. Funciona, pero lo marcan como FAIL.',
    guess: 'La red se repara. La marca FAIL dura 4 s y la elección del nodo 4 empieza antes de 1 s.',
    heal: ['Todos vuelven a alcanzar al nodo 1.', 'El nodo 4 toma el relevo igualmente, {late} tras repararse la red.'],
    after: 'El nodo 1 ve que el nodo 4 tiene sus claves y pasa a ser réplica.',
    end: 'La partición terminó, pero el relevo siguió adelante.',
  },
  question: '¿Quién acabará sirviendo las claves del nodo 1?',
  options: {
    master: 'El nodo 1',
    replica: 'El nodo 4',
    both: 'Los dos',
    nobody: 'Ninguno',
  },
  why:
    'Un maestro sigue en FAIL dos tiempos de espera, aunque responda. El nodo 1 perdió su papel en el {lost} de' +
    ' {runs} ejecuciones.',
  takeaway: 'Una espera corta convierte un corte en un relevo.',
  teacher:
    'En seis de seis clústeres reales con los mismos ajustes, el maestro perdió su papel entre 0,5 y 1,3 ' +
    'segundos después de volver. Las escrituras que aceptó aislado se pierden, porque Redis replica de forma ' +
    'asíncrona. Una espera más larga lo hace más raro, pero alarga cada caída real.',
  next: 'Aísla un maestro un segundo, y luego diez. ¿Qué cambia?',
};

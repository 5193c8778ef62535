export default {
  name: 'Latidos y falsos positivos',
  steps: {
    beat: 'El nodo 3 envía un latido por segundo a los demás.',
    lost: 'La red pierde dos latidos seguidos hacia el nodo 1.',
    wrong: [
      'El nodo 1 tiene un tiempo de espera de 2 segundos.',
      'Un falso positivo: el nodo 1 declara muerto a un nodo vivo.',
    ],
    probe: 'SWIM, otro detector, hace ping a un nodo. Sin ack, pide a otros que prueben.',
    guess: '20 nodos, 20 % de pérdida. SWIM pide a otros tres que comprueben y espera 5 s o más.',
    calm: [
      'Cada detector funciona 30 segundos. Ningún nodo se cae.',
      'Esperar más ayuda. Una segunda opinión ayuda aún más.',
    ],
    kill: ['Ahora el nodo 7 se cae de verdad.', 'El detector más rápido es el que más se equivoca.'],
    pause: [
      'Con SWIM, el nodo 12 hace una pausa larga.',
      'SWIM también se equivoca: declara muerto al nodo 12, que está en pausa.',
    ],
    end: 'Ningún detector acierta siempre, pero esperar más ayuda.',
  },
  question: '¿Cuál da menos falsos positivos?',
  options: {
    short: 'Latidos, espera de 2 s',
    long: 'Latidos, espera de 5 s',
    swim: 'SWIM',
  },
  why:
    'Una caída y varios mensajes perdidos se ven igual: silencio. Reunir más pruebas reduce los errores, pero ' +
    'lleva tiempo.',
  takeaway: 'Todo detector elige entre rapidez y precisión.',
  labels: {
    short: 'Espera de 2 s',
    long: 'Espera de 5 s',
    swim: 'SWIM',
    mistakes: 'Falsos positivos en 30 s',
    detection: 'Tiempo de detección',
  },
  teacher:
    'Se cuenta un falso positivo cada vez que un nodo vivo declara muerto a otro. SWIM, aquí como en memberlist' +
    ' y con TCP de respaldo, también se equivoca con nodos pausados, saturados o aislados. Cada nodo envía ' +
    '{shortSent} mensajes por segundo con latidos y {swimSent} con SWIM, cuya carga por nodo no crece con el ' +
    'clúster (Das, Gupta, Motivala 2002).',
  next: 'Sube el tiempo de espera hasta que cesen los falsos positivos. Luego apaga un nodo.',
};

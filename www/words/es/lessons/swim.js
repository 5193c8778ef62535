export default {
  name: 'Detección de fallos con SWIM',
  goal: 'Seguir los pasos con los que SWIM pasa de una respuesta ausente a un veredicto.',
  setup:
    'Cinco nodos están enlazados entre sí. Cada segundo, cada uno envía un ping a otro y espera una respuesta, el ' +
    'ack. El nodo 1 no recibe ack del nodo 3: o el nodo 3 se ha caído, o el enlace entre ambos está roto.',
  steps: {
    calm: 'En SWIM, un nodo sondea a otro por segundo: envía un ping y recibe un ack.',
    ping: ['El nodo 3 se cae.', 'El nodo 3 se ha caído y el ping del nodo 1 no recibe ack.'],
    guess: '¿Una caída o un enlace roto? El nodo 1 solo ve que falta el ack.',
    request: 'Sin ack, el nodo 1 pide a otros dos que hagan ping al 3: es un ping-req.',
    detour: 'Si solo falla el enlace, un ayudante llega al nodo 3 y reenvía su ack.',
    indirect: 'Pero el nodo 3 se ha caído, y ningún ayudante recibe ack.',
    suspect: 'Sin ack por ninguna ruta, el nodo 1 sospecha del 3.',
    dead: [
      'El nodo 3 puede responder hasta que venza la sospecha.',
      'La sospecha vence y el nodo 1 declara muerto al nodo 3.',
    ],
    compare: 'Con 20 nodos, un latido va a todos los demás, y un sondeo de SWIM, a uno solo.',
    end: 'De vuelta al primer caso: el nodo 3 es declarado muerto {detected} después de caerse.',
  },
  question: '¿Cómo puede el nodo 1 descartar un enlace roto?',
  options: {
    again: 'Repetir el ping',
    others: 'Pedir a otros que hagan ping',
    wait: 'Esperar más',
  },
  why:
    'Un ack ausente prueba poco: SWIM intenta otras rutas y luego da tiempo al nodo. En un clúster grande con pocas ' +
    'pérdidas, envía mucho menos que los latidos.',
  takeaway: 'Pide una segunda opinión antes de declarar muerto a un nodo.',
  labels: {
    crashed: 'Si el nodo 3 se ha caído',
    broken: 'Si solo falla el enlace',
    delay: 'Caída detectada en',
    load: 'Mensajes/s por nodo (sin caídas ni pérdidas)',
    heartbeat: 'Latidos cada segundo, con plazo equivalente',
    swim: 'SWIM',
    heartbeatLoad: 'Latidos: uno a cada uno de los otros 19',
    swimLoad: 'SWIM: un ping y un ack',
  },
  teacher:
    'Es SWIM con sospecha (Das, Gupta, Motivala 2002). El diagrama solo muestra los eventos que llevan al veredicto ' +
    'del nodo 1; los demás también sondean. La semilla se eligió para que el nodo 1 sea el primero. Por defecto, ' +
    'memberlist pregunta a tres nodos, prueba también TCP y añade Lifeguard, cuya espera se acorta con cada ' +
    'confirmación. La comparación muestra la mediana del tiempo hasta el veredicto, con semillas en las que ambos ' +
    'empatan, y mantiene el plazo de sospecha cerca de 4 s. El plazo de los latidos, de {timeout} s, cuenta desde ' +
    'el último y se comprueba una vez por segundo. Sin pérdidas, SWIM envía un ping y un ack por segundo ' +
    'con cualquier tamaño de clúster. Con un 20 % de pérdida, los reintentos y las sospechas falsas lo elevan a ' +
    '{lossy} mensajes, y casi toda su ventaja desaparece.',
  slider: {
    label: 'Plazo de sospecha (s)',
    result: 'El nodo 3 tiene {value} s para responder y se declara muerto {detected} tras la caída.',
  },
  next: 'Abre el menú del nodo 5 y pregunta por qué cree que el nodo 3 está muerto.',
};

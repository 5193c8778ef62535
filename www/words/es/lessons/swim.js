export default {
  name: 'Detección de fallos con SWIM',
  goal: 'Seguir los pasos con los que SWIM pasa de una respuesta ausente a un veredicto.',
  setup:
    'Cinco nodos están enlazados entre sí. Cada segundo, cada uno envía un ping a otro y espera una respuesta, el ' +
    'ack. El nodo 1 no recibe ack del nodo 3: o el nodo 3 se ha caído, o el enlace entre ambos está roto.',
  steps: {
    calm: 'Latidos a todos son N² mensajes. En SWIM, un nodo hace ping a uno por segundo y espera un ack.',
    ping: ['El nodo 3 se cae.', 'El ping del nodo 1 no recibe ack. No puede distinguir una caída de un enlace roto.'],
    request: 'Sin ack, el nodo 1 pide a otros dos que hagan ping al 3: es un ping-req.',
    detour: 'Si solo falla el enlace, los ayudantes llegan al nodo 3 y reenvían su ack.',
    suspect: [
      'Pero el nodo 3 se ha caído, y ningún ayudante recibe ack.',
      'El nodo 3 se ha caído y ninguna ruta trae un ack. El nodo 1 sospecha de él e inicia un plazo.',
    ],
    spread: 'La sospecha no necesita mensaje propio: viaja adjunta a los pings y los acks.',
    dead: [
      'Los pings al nodo 3 también llevan la sospecha, para que pueda objetar.',
      'Los pings invitan al nodo 3 a objetar, pero calla. Vence el plazo y el 1 lo declara muerto.',
    ],
    end: [
      'Cada nodo que sospecha del 3 lleva su propio plazo. El veredicto también viaja adjunto.',
      'A 2 y 5 les vence su propio plazo, y el 4 oye el veredicto. Todos lo saben tras {detected}.',
    ],
  },
  question: '¿Cómo puede el nodo 1 descartar un enlace roto?',
  options: {
    again: 'Repetir el ping',
    others: 'Pedir a otros que hagan ping',
    wait: 'Esperar más',
  },
  why:
    'Repetir el ping o esperar prueba el mismo enlace, así que SWIM intenta otras rutas. Entre 20 nodos sanos, cada ' +
    'uno envía {swimLoad} mensajes por segundo; con latidos, {heartbeatLoad}.',
  takeaway: 'Pide una segunda opinión antes de declarar muerto a un nodo.',
  labels: {
    ping: 'ping + «3 {value}»',
    ack: 'ack + «3 {value}»',
  },
  teacher:
    'Es SWIM con sospecha (Das, Gupta, Motivala 2002), que solo adjunta sus novedades a otros mensajes ' +
    '(piggybacking). Los mensajes de gossip aparte son un añadido de memberlist. Por defecto, memberlist también ' +
    'pregunta a tres ayudantes, prueba TCP y añade Lifeguard, cuya espera se acorta con cada confirmación. El ' +
    'diagrama solo muestra los eventos que llevan al veredicto del nodo 1; los demás también sondean. La semilla ' +
    'se eligió para que el nodo 1 sea el primero.',
  next: '{click} el nodo 5 para apagarlo. ¿Cuánto tardan los demás en declararlo muerto?',
  nextAnswer:
    'Normalmente, de 5 a 7 s. Primero debe fallar un ping, y luego vencer un plazo de 4 s. Para ver cómo decidió un ' +
    'nodo, elige «¿Por qué?» en su ficha.',
};

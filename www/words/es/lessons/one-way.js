export default {
  name: 'Fallos de red en un solo sentido',
  goal: 'Predecir cómo se comporta SWIM cuando un enlace falla en un solo sentido.',
  setup:
    'Cinco nodos usan SWIM con un plazo fijo, y ninguno se cae. Una regla errónea del cortafuegos bloquea ' +
    'todo mensaje hacia el nodo 4, pero todo lo que este envía llega, incluidas sus sospechas de otros nodos.',
  steps: {
    pair: 'Una regla errónea del cortafuegos bloquea los mensajes del nodo 4 al 1.',
    detour: 'No pasa nada: el ping-req rodea el enlace bloqueado.',
    worse: 'Una regla peor bloquea todos los mensajes al nodo 4.',
    guess: 'Todos usan SWIM. El nodo 4 puede enviar, pero no recibe nada.',
    accuse: ['El nodo 4 sondea al nodo 1.', 'Ningún ack llega al nodo 4, que sospecha del nodo 1, sano.'],
    refute: 'El nodo 1 se entera de la sospecha y la refuta.',
    condemn: [
      'El plazo del nodo 4 sigue corriendo.',
      'El nodo 1 ha refutado, pero nada llega al nodo 4, que lo declara muerto.',
    ],
    ignore: 'El nodo 2 ignora ese veredicto, porque conoce una encarnación más reciente del nodo 1.',
    suspect: 'Mientras tanto, ningún ping llega al nodo 4, y el nodo 1 sospecha de él.',
    verdict: [
      'El nodo 1 difunde su sospecha.',
      'Ningún gossip llega al nodo 4, que no refuta nada. El nodo 1 lo declara muerto.',
    ],
    end: 'El nodo 4 da por muertos a todos los demás. El nodo 1, solo al nodo 4.',
  },
  question: 'Si «muerto» es refutable, ¿a quién declara muerto el nodo 1?',
  options: {
    none: 'A nadie',
    one: 'Solo al nodo 4',
    all: 'Al 4 y a quienes acuse',
  },
  why:
    'Solo el nodo 4 no puede refutar. En memberlist, una encarnación más reciente gana incluso a «muerto»; en el ' +
    'artículo de SWIM, «muerto» es definitivo.',
  takeaway: 'Para SWIM, un nodo al que nadie llega está muerto.',
  labels: {
    subject: 'nodo 1',
    incarnation: 'encarnación',
    lists: 'Listas de miembros',
    rule: 'Regla de memberlist, una biblioteca de SWIM: una encarnación más reciente gana incluso a «muerto»',
    verdict: 'veredicto (ignorado)',
  },
  teacher:
    'Con latidos ocurre lo contrario: los demás siguen oyendo al nodo 4 y lo conservan, mientras él declara ' +
    'muertos a los {heartbeat}. Con SWIM, el nodo 4 sigue acusando a nodos sanos; en la incidencia 5928 de ' +
    'Consul, un agente conectado a medias hizo fallar a otros sanos. Para simplificar, aquí un sondeo tiene un ' +
    'solo ayudante y no usa TCP. El plazo es fijo, de 4 s: en unas pocas ejecuciones, un nodo se pierde una ' +
    'refutación y declara muerto a uno sano. Por eso Lifeguard, que Consul usa, espera más ante una sospecha sin confirmar.',
  next: 'Repara la red. ¿Cómo vuelve a entrar el nodo 4?',
};

export default {
  name: 'Fallos de red en un solo sentido',
  goal: 'Predecir cómo se comporta SWIM cuando un enlace falla en un solo sentido.',
  setup:
    'Cinco nodos usan el SWIM de memberlist, donde hasta «muerto» es refutable, y ninguno se cae. Una regla errónea ' +
    'del cortafuegos bloquea todo mensaje hacia el nodo 4, pero todo lo que este envía llega, incluidas sus ' +
    'sospechas de otros nodos.',
  steps: {
    block: 'El protocolo SWIM detecta caídas con pings. Un cortafuegos deja al nodo 4 enviar, no recibir.',
    accuse: [
      'El nodo 4 envía un ping al nodo 1 y espera la respuesta.',
      'El ack queda bloqueado. Al nodo 4 le vence su propio plazo y sospecha del nodo 1, que está sano.',
    ],
    guess: 'Al nodo 4 no le llega ningún ping, así que sospecharán de él. Pero aún difunde sus sospechas.',
    refute: [
      'El nodo 1 se entera de la sospecha y la refuta: anuncia que está vivo.',
      'El nodo 1 sube su versión, llamada encarnación: «vivo v2» refuta «sospechoso v1».',
    ],
    verdict: [
      'Los demás sospechan del nodo 4, y corren sus plazos de sospecha.',
      'El nodo 4 nunca se entera de la sospecha y no puede refutarla. Lo declaran muerto.',
    ],
    end: 'El nodo 4 da por muertos a todos los demás. Ellos, solo al nodo 4.',
    relay: [
      'De nuevo, pero solo está bloqueado el enlace del nodo 1 al nodo 4.',
      'El remedio si solo fallan algunos enlaces: en un sondeo indirecto, otro nodo reenvía ping y ack.',
    ],
  },
  question: '¿A quién acabarán declarando muerto los demás?',
  options: {
    none: 'A nadie',
    one: 'Solo al nodo 4',
    all: 'Al 4 y a quienes acuse',
  },
  why:
    'Solo el nodo 4 no puede refutar. En memberlist, una encarnación más reciente gana incluso a «muerto»; en el ' +
    'artículo de SWIM, «muerto» es definitivo.',
  takeaway: 'SWIM sortea un enlace bloqueado, pero un nodo al que nadie llega está muerto.',
  labels: {
    list: 'Lista de miembros',
    aboutOne: '1: {value}',
    aboutFour: '4: {value}',
  },
  teacher:
    'Con latidos ocurre lo contrario: los demás siguen oyendo al nodo 4 y lo conservan, mientras él declara muertos ' +
    'a los {heartbeat}. Con SWIM, el nodo 4 sigue acusando a nodos sanos; en la incidencia 5928 de Consul, un agente ' +
    'conectado a medias hizo fallar a otros sanos. Para simplificar, aquí un sondeo tiene un solo ayudante y no usa ' +
    'TCP. El plazo es fijo, de 4 s: en unas pocas ejecuciones, un nodo se pierde una refutación y declara muerto a ' +
    'uno sano. Por eso Lifeguard, que Consul usa, espera más ante una sospecha sin confirmar.',
  next: 'El nodo 4 está bloqueado y lo dan por muerto. Pulsa Reconectar: ¿basta para que vuelva?',
  nextAnswer:
    'No. El nodo 4 y los demás se han declarado muertos mutuamente, y nadie sondea a un nodo muerto, así que tiene que volver a unirse. Serf y Consul lo reintentan solos.',
};

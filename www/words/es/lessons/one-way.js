export default {
  name: 'Fallos de red en un solo sentido',
  goal: 'Predecir cómo se comporta SWIM cuando un enlace falla en un solo sentido.',
  setup:
    'Cinco nodos usan SWIM y ninguno se cae. Una regla errónea del cortafuegos bloquea todo mensaje hacia el nodo ' +
    '4, pero todo lo que este envía llega, incluidas sus sospechas de otros nodos.',
  steps: {
    pair: 'Una regla errónea del cortafuegos bloquea los mensajes del nodo 4 al 1.',
    detour: 'No pasa nada: el ping-req rodea el enlace bloqueado.',
    worse: 'Una regla peor bloquea todos los mensajes al nodo 4.',
    guess: 'El nodo 4 puede enviar, pero no recibe nada.',
    accuse: ['El nodo 4 sondea al nodo 1.', 'Ningún ack llega al nodo 4, que sospecha del nodo 1, sano.'],
    refute: 'El nodo 1 se entera de la sospecha y la refuta.',
    suspect: 'Mientras tanto, ningún ping llega al nodo 4, y el nodo 1 sospecha de él.',
    verdict: [
      'El nodo 1 difunde su sospecha.',
      'El nodo 4 no se entera de la sospecha, no puede refutarla y es declarado muerto.',
    ],
    end: 'El nodo 4 sigue funcionando, pero figura como muerto en las demás listas de miembros.',
  },
  question: '¿A quién declararán muerto los otros cuatro?',
  options: {
    none: 'A nadie',
    one: 'Solo al nodo 4',
    all: 'Unos a otros',
  },
  why:
    'Los nodos sanos se enteran de la sospecha y la refutan. El nodo 4 no recibe nada. Con latidos seguiría en el ' +
    'clúster, porque solo comprueban si puede enviar.',
  takeaway: 'Para SWIM, inalcanzable significa muerto.',
  teacher:
    'Con latidos ocurre lo contrario: los demás siguen oyendo al nodo 4 y lo conservan, mientras él declara ' +
    'muertos a los {heartbeat}. Con SWIM, el nodo 4 sigue acusando a nodos sanos; en la incidencia 5928 de ' +
    'Consul, un agente conectado a medias hizo fallar a otros sanos. Para simplificar, aquí un sondeo tiene un ' +
    'solo ayudante y no usa TCP.',
  next: 'Repara la red. ¿Cómo vuelve a entrar el nodo 4?',
};

export default {
  name: 'Redis: una partición breve',
  goal: 'Predecir cómo interactúan los temporizadores de un detector de fallos con una partición breve.',
  setup:
    'El maestro 1 de Redis queda aislado 3 s. El plazo es de 2 s, así que los demás lo marcan como FAIL. La ' +
    'red se repara y el nodo 1 vuelve a responder antes de que su réplica, el nodo 4, pida votos.',
  steps: {
    calm: 'El maestro 1 tiene un tercio de los slots (grupos de claves). El nodo 4 es su réplica.',
    cut: 'Una partición aísla al nodo 1 de todos los demás.',
    heal: 'El nodo 1 responde (PONG), pero el FAIL sigue: la réplica 4 puede pedir votos.',
    guess: 'Vence el plazo, y los maestros 2 y 3 marcan FAIL (muerto) al nodo 1.',
    ask: [
      'La réplica 4 sigue esperando.',
      'La réplica 4 pide votos en una época (número de elección) nueva y más alta.',
    ],
    vote: 'Los maestros 2 y 3 mantienen el FAIL, así que el nodo 4 gana la época {newEpoch}.',
    claim: [
      'El nodo 4 anuncia que los slots son suyos.',
      'Dos maestros reclaman los mismos slots. Gana la época más alta, y el nodo 1 cede.',
    ],
    clear: ['El nodo 2 envía otro PING al nodo 1.', 'El nodo 1 ya no tiene slots, y su siguiente PONG anula el FAIL.'],
    after: 'El nodo 1 nunca se cayó, pero ahora es réplica del nodo 4.',
    end: 'La partición terminó antes de la votación, pero la marca FAIL no.',
  },
  question: 'Si el corte acaba ahora, ¿quién tendrá sus claves?',
  options: {
    master: 'El nodo 1',
    replica: 'El nodo 4',
    both: 'Los dos',
    nobody: 'Ninguno',
  },
  why: 'El FAIL dura para dar tiempo a la réplica. El nodo 1 fue relevado en el {lost} de {runs} ejecuciones.',
  takeaway: 'Una espera corta puede causar un relevo innecesario.',
  labels: {
    clock: 'Tiempo desde el corte',
    cut: 'El nodo 1 está aislado',
    timeout: 'Tiempo desde el corte (plazo: 2 s)',
    silence: 'Plazo: PING del maestro 2 sin respuesta',
    agree: 'Espera a que haya mayoría',
    fail2: 'El maestro 2 marca FAIL al nodo 1',
    fail3: 'El maestro 3 marca FAIL al nodo 1',
    delay: 'La réplica 4 espera para pedir',
    mark: 'Nodo 2: FAIL durante 2 plazos',
    held: 'El nodo 2 mantiene FAIL',
    other: 'El nodo 3 también',
    kept: 'PONG del 1: sigue el FAIL',
    election: 'Votación: gana el nodo 4',
    cleared: 'PONG, sin slots: fin del FAIL',
    votes: 'Votos para la réplica 4',
    epochs: 'El inicio usó las épocas 1 a {oldEpoch}. El nodo 4 suma 1 a la más alta',
    request: 'vótame: época {oldEpoch} + 1 = {newEpoch}',
    oldClaim: 'Antes: el nodo 1 reclama los slots {slots}, con la época {firstEpoch} del inicio',
    newClaim: 'El 4 reclama tras la elección',
    role: 'Rol',
    claim: 'Mis slots: {slots}',
    epoch: 'Época',
  },
  teacher:
    'En los seis clústeres reales probados con estos ajustes, el maestro perdió su papel entre 0,5 y 1,3 ' +
    'segundos después de repararse la red. Las escrituras que aceptó aislado se pierden, porque Redis replica ' +
    'de forma asíncrona. Una espera más larga lo hace más raro, pero alarga cada caída real. ' +
    'Cada PING y PONG lleva los slots y su época (configEpoch).',
  slider: {
    label: 'Tiempo de espera',
    result: 'Con una espera de {value}, el nodo {owner} tiene las claves tras 3 s de partición.',
  },
  next: 'Aísla un maestro un segundo, y luego diez. ¿Qué cambia?',
};

export default {
  name: 'Dividido y curado',
  steps: {
    cut: [
      'Se rompe un enlace: los nodos 1 a 8 no llegan a los nodos 9 a 16.',
      'Los dos lados siguen hablando, pero nada pasa al otro.',
    ],
    write: [
      'El nodo 1 oye «{pizza}». Al otro lado, el nodo 9 oye «{sushi}», que es más nuevo.',
      'Un lado dice {pizza}, el otro {sushi}. Ya nadie lo cuenta.',
    ],
    guess: 'Ahora se va a reparar el enlace.',
    heal: ['La red vuelve a estar entera.', 'Siguen siendo {healed} de 16. La red está curada; los datos, no.'],
    repair: ['Antientropía: parejas al azar comparan lo que tienen.', 'Los 16 dicen {sushi}, {repaired} después.'],
    value: ['Un peligro más. El nodo 1 escribe un valor, y se difunde.', 'Lo tienen los 16.'],
    delete: [
      'El nodo 16 queda aislado, y el nodo 1 borra el valor.',
      'Los demás guardan una nota en su lugar: «borrado». Se llama lápida.',
    ],
    forget: [
      'Para ahorrar espacio, se tiran las lápidas viejas.',
      'Las notas ya no están. Solo el nodo 16 tiene aún el valor.',
    ],
    zombie: ['El nodo 16 ha vuelto.', 'Y el valor borrado también: lo tienen otra vez los 16.'],
  },
  question: '¿Cuántos de los 16 dicen {sushi} ocho rondas después?',
  options: { none: '8, como antes', some: 'De 9 a 15', all: 'Los 16' },
  result: '{healed} de 16',
  why: 'Un rumor solo se cuenta mientras es nuevo. Los dos lados habían perdido el interés antes de que volviera el enlace. Si nadie dejara nunca de contarlo, {never} de 16 dirían {sushi}.',
  teacher:
    'Cassandra, Consul y Riak hacen por eso una comparación lenta además de los rumores. ' +
    'La comparación no tiene la culpa de que volviera el valor: sin lápida, «borrado» y «nunca oído» parecen lo mismo. ' +
    'Así que una lápida tiene que durar más que cualquier ausencia: Cassandra la guarda diez días, y quiere una reparación en ese plazo.',
  next: 'Divide el clúster con la antientropía en marcha. ¿Puede salvar el corte?',
};

export default {
  name: 'Llegar e irse',
  steps: {
    meet: 'Once nodos se conocen. Del nodo 12 nadie ha oído hablar todavía.',
    guess: 'El nodo 12 está a punto de arrancar. Conoce una sola dirección: la del nodo 1.',
    join: ['El nodo 12 arranca y llama al nodo 1.', 'A los {joined}, todos conocen al nodo 12.'],
    leave: ['El nodo 3 se despide y se para.', 'A los {left}, todos saben que el nodo 3 se ha ido.'],
    crash: ['El nodo 5 se cae y no dice nada.', 'Hasta los {crashed} no saben todos que el nodo 5 ha muerto.'],
    back: ['El nodo 5 arranca de nuevo y entra por el nodo 1.', 'Para todos, el nodo 5 vuelve a estar vivo.'],
  },
  question: '¿Quién avisa a los otros diez de que está el nodo 12?',
  options: {
    self: 'El nodo 12 llama a todos',
    seed: 'El nodo 1 llama a todos',
    gossip: 'Quien lo sabe avisa a unos pocos',
    poll: 'Preguntan al nodo 1',
  },
  why: 'Los nodos 1 y 12 se cuentan todo lo que saben, una vez. A partir de ahí es un rumor como cualquier otro, que pasa cada vez a unos pocos.',
  teacher:
    'Una despedida es una noticia, y tarda {left}. Una caída se deduce del silencio, y tarda {crashed}: primero tiene que fallar una llamada, y luego el nodo está un rato bajo sospecha. ' +
    'Quien para máquinas sin despedirse paga una caída cada vez. Como primera dirección sirve cualquier nodo vivo; los sistemas reales nombran varios.',
  next: 'Apaga un nodo y deja que otro se vaya. ¿A cuál echan antes de menos?',
};

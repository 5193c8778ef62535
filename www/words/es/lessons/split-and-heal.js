export default {
  name: 'Particiones de red',
  goal: 'Predecir qué pasa con una actualización durante una partición de red y después de ella.',
  setup:
    'Una partición separa los nodos 1–4 de los nodos 5–8. El nodo 5 escribe {sushi}. Un nodo envía un valor nuevo a ' +
    'otro al azar en cada ronda y para tras cuatro envíos. La partición acaba tras 20 rondas.',
  steps: {
    write: [
      'La red se parte, y el nodo 5 escribe «{sushi}». Cada nodo para tras cuatro envíos.',
      'Una partición de red impide que el valor del nodo 5, {sushi}, llegue a los nodos 1–4.',
    ],
    guess: 'Cada nodo reenvía un valor nuevo, un rumor, cuatro rondas. La partición acaba en la ronda 20.',
    stop: [
      'Cada nodo agota sus cuatro envíos.',
      'En la ronda {last} se agotan los cuatro envíos de {sushi}, mucho antes de que acabe la partición.',
    ],
    heal: [
      'Los mensajes vuelven a pasar.',
      'Ya no hay partición, pero nadie envía nada: los nodos 1–4 nunca reciben {sushi}.',
    ],
    repair: [
      'Antientropía: parejas al azar comparan todos sus datos.',
      'Con antientropía, parejas al azar comparan sus datos, y {sushi} llega a los 8 nodos.',
    ],
  },
  question: '¿Cuántos tienen {sushi} diez rondas después?',
  options: {
    none: 'Siguen siendo 4',
    some: 'De 5 a 7',
    all: 'Los 8',
  },
  result: '{healed} de 8',
  why:
    'Un rumor solo circula un tiempo. Los nodos 5–8 pararon antes de acabar la partición. La antientropía nunca se ' +
    'detiene.',
  takeaway: 'Una partición puede durar más que un rumor: usa antientropía.',
  teacher:
    'Por eso Cassandra, Consul y Riak tienen antientropía. Si los nodos nunca dejaran de reenviar, {never} ' +
    'de 8 dirían {sushi} tras diez rondas, a costa de duplicados sin fin.',
  next: 'Deja desactualizada a la mitad de los nodos, incluso tras reparar una partición.',
  nextAnswer:
    'Desactiva Antientropía. Luego pulsa Dividir y Contar, y reconecta solo cuando todos los nodos hayan agotado sus ' +
    'envíos.',
};

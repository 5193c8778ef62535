export default {
  name: 'Gossip y convergencia',
  goal: 'Explicar cómo se ponen de acuerdo los nodos sin que ninguno mande.',
  setup:
    'En cada ronda, cada nodo que tiene una actualización la envía a uno de los otros tres, al azar. El nodo 1 ' +
    'acaba de escribir «{pizza}».',
  steps: {
    talk: 'Cuatro nodos eligen comida. Envían a la vez, sin parar. El 1 escribe una actualización: «{pizza}».',
    guess: 'Nadie manda. Una vez por ronda, cada nodo con la actualización la envía a otro al azar.',
    second: [
      'Ahora envían dos nodos.',
      'En la ronda 2 envían los dos. Para el nodo 4 es una novedad, pero el nodo 1 ya la tiene.',
    ],
    spread: [
      'Ahora envían tres nodos.',
      'En la ronda 3, el nodo 4 se lo cuenta al 2. Los cuatro coinciden: el clúster ha convergido.',
    ],
    write: [
      'Cambio de menú: el nodo 3 escribe «{sushi}» y el simulador le asigna la versión 2.',
      'El nodo 3 escribió «{sushi}» y avisa al 2. Gana el número de versión mayor.',
    ],
    end: [
      'Cada nodo que tiene «{sushi}» lo reenvía.',
      'Por azar, la ronda {idle} no sumó a nadie, y tardó {again}. Bastan tres el {three} de las veces.',
    ],
  },
  question: '¿Cuántas rondas tardará, probablemente, en llegar a todos?',
  options: {
    few: 'De 1 a 3',
    some: 'De 4 a 9',
    many: '10 o más',
  },
  result: '{rounds}',
  so: 'Bastan tres el {three} de las veces.',
  why:
    'Cualquier nodo puede escribir, y quien tiene el valor ayuda a difundirlo. El tiempo depende del azar: tres ' +
    'rondas bastaron en el {three} de {runs} ejecuciones.',
  takeaway: 'Los mensajes al azar llegan a todos sin coordinador.',
  teacher:
    'Ningún nodo registra quién tiene la actualización. Pregunta cómo sabe el nodo 1 que el clúster ha convergido: ' +
    'nunca lo sabe. Haz clic derecho en un nodo para ver su estado. Pide a alguien que haga de nodo usando solo ' +
    'ese estado. Las versiones salen de un contador del simulador, como si un solo cliente numerara sus escrituras; ' +
    'la de un nodo en pausa se numera al reanudarlo. Los nodos no comparten tal contador, así que los escritores ' +
    'independientes necesitan una regla de fusión.',
  next: 'Pulsa Contar hasta que un valor llegue a los cuatro nodos en el mínimo posible de rondas.',
  nextAnswer:
    'Dos rondas, más o menos en un intento de cada cinco. Los informados como mucho se duplican por ronda, así que ' +
    'los dos mensajes de la ronda 2 deben llegar a nodos nuevos.',
};

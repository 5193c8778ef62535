export default {
  name: 'Fanout: rapidez y tráfico',
  goal: 'Describir cómo influye el fanout en el tiempo y el tráfico.',
  setup:
    'En cada ronda, cada nodo informado envía el valor por push a otros tres al azar: el fanout es 3. Así llega a ' +
    '1000 nodos en unas 8 rondas. Ahora se duplica el fanout a 6.',
  steps: {
    spread: [
      '¿Se puede acelerar el gossip? Aquí cada nodo informado avisa a 3 por ronda, sin parar.',
      'Cada nodo informado avisa a 3 por ronda: el fanout es 3. Los 1000 lo saben en {rounds}.',
    ],
    guess: 'Para acelerarlo, duplicamos el fanout: cada nodo informado avisará a 6.',
    double: [
      'Fanout 6: un nodo avisa a seis; luego, siete avisan a seis cada uno.',
      'Para tardar la mitad, una ronda con fanout 6 ({first} informados) debería igualar a dos con 3 ({second}).',
    ],
    cost: 'Estos nodos nunca paran, así que el tráfico se duplica: {load} mensajes por ronda en vez de {mainLoad}.',
    end: 'Pasar de fanout 3 a 6 ahorra {saved}, pero duplica el tráfico por ronda.',
  },
  question: '¿Cuánto tiempo ahorra el fanout 6?',
  options: {
    less: 'Menos de la mitad',
    half: 'La mitad',
    more: 'Más de la mitad',
  },
  so: '{doubleRounds} en vez de {mainRounds}.',
  why:
    'Una ronda con fanout 6 (×7) logra menos que dos con 3 (×16). Ningún nodo sabe cuándo lo tienen todos, así que ' +
    'siguen enviando.',
  takeaway: 'Más fanout acelera cada vez menos, pero el tráfico sigue creciendo.',
  labels: {
    round: 'Ronda',
    informed: 'Nodos informados (escala log.)',
    fanout: 'Fanout',
    load: '{load}',
    perRound: 'mensajes por ronda',
  },
  teacher:
    'Con fanout k, diez veces más nodos añaden ln 10 / ln(k + 1) + (ln 10)/k rondas: 5,6 para k = 1, 2,4 para k = 3 ' +
    'y 1,6 para k = 6 (Pittel 1987; Doerr y Kostrygin 2017). Estos nodos nunca paran; una regla de parada acabaría ' +
    'con el tráfico. Hasta que todos lo supieron, el fanout 3 envió aquí {mainTotal} mensajes, y el fanout 6, ' +
    '{total}. La mitad de intervalo también duplica el tráfico, pero reduce el tiempo a la mitad. Para que una ' +
    'ronda valga por dos de fanout 3 hace falta fanout 15.',
  slider: {
    label: 'Fanout',
    result: 'El fanout {value} suele tardar {typical} y envía {load} mensajes por ronda.',
  },
  next: 'Busca con el deslizador el menor fanout que reduce a la mitad las 8 rondas del fanout 3.',
  nextAnswer:
    '12 en este deslizador: 4 rondas en vez de 8, con el cuádruple de mensajes por ronda. Cada destinatario ' +
    'adicional ahorra menos.',
};

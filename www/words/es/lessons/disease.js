export default {
  name: 'Protocolos epidémicos',
  goal: 'Modelar un rumor como una epidemia y relacionar su alcance con la regla de parada.',
  setup:
    'Uno de 1000 nodos tiene un valor nuevo. Cada nodo informado lo envía a otro al azar en cada ronda. Se detiene ' +
    'para siempre en cuanto elige a uno que ya lo tiene.',
  steps: {
    close: [
      '¿Cuándo debe parar un nodo? Una idea: en cuanto dé con otro que ya tiene el valor.',
      'El nodo {stopper} envió un duplicado, así que da el valor por conocido y se detiene.',
    ],
    guess: 'Ahora 1000 nodos. Cada uno difunde el valor hasta dar con otro que ya lo tiene.',
    half: [
      'El valor se propaga como una infección.',
      'Como en una epidemia: susceptibles (no saben), infecciosos (difunden) y retirados (pararon).',
    ],
    quiet: [
      'Ahora la mayoría de los mensajes son duplicados: paran más nodos de los que empiezan.',
      'Ya casi todo son duplicados, así que todos dejan de enviar. {missing} nodos nunca reciben el valor.',
    ],
    end: 'Los infecciosos se agotan cuando {missing} nodos ({share}) aún son susceptibles.',
  },
  question: '¿Qué parte de los nodos lo recibe?',
  options: {
    all: '100 %',
    nearly: 'un 99 %',
    most: 'un 80 %',
    half: 'un 50 %',
  },
  result: '{reached}',
  why:
    'Al principio hay pocos duplicados, así que el rumor pasa de sobra de la mitad. Luego paran más nodos de los que ' +
    'empiezan, y se extingue.',
  takeaway: 'Los duplicados indican cuándo parar, pero algunos nodos quedan fuera.',
  labels: {
    rounds: 'Rondas',
    nodes: 'Nodos',
    susceptible: 'susceptibles',
    infective: 'infecciosos',
    removed: 'retirados',
    missed: '{share} omitidos',
  },
  teacher:
    'En el modelo SIR, los nodos son susceptibles (sin informar), infecciosos (difunden) o retirados. Véanse ' +
    'Kermack y McKendrick 1927 y Demers et al. 1987, sección 1.4. Cada nodo elige entre 999: por ronda se infectan ' +
    's·(1 − (1 − 1/999)^i) de los s susceptibles y se retiran i·(1 − s/999) de los i infecciosos. Con proporciones ' +
    'y tiempo continuo, ds/dt = −s·i y dr/dt = (1 − s)·i/k, y la proporción omitida cumple s = e^(−(k+1)(1−s)): 20 ' +
    '% para k = 1 y 6 % para k = 2. Con rondas es algo menor, porque dos emisores que llegan a la vez a un nodo ' +
    'sin informar siguen ambos. Esta ejecución duró {rounds} rondas.',
  slider: {
    label: 'Duplicados hasta parar, de media:',
    result: 'Si se para 1 vez de cada {value}, {sent} mensajes omiten {missing} de {nodes} nodos.',
  },
  next: 'Ajusta el deslizador para que falten menos de 100 nodos, con el mínimo de mensajes.',
  nextAnswer:
    'Con 2, unos 6000 mensajes dejan fuera a unos 45 nodos. Subir a 3 cuesta 2000 mensajes más, y aún faltan unos 15.',
};

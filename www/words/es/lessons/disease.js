export default {
  name: 'Protocolos epidémicos',
  goal: 'Modelar un rumor como una epidemia y relacionar su alcance con la regla de parada.',
  setup:
    'Uno de 1000 nodos tiene un valor nuevo. Cada nodo informado lo envía a otro al azar en cada ronda. Se detiene ' +
    'para siempre en cuanto elige a uno que ya lo tiene.',
  steps: {
    guess: 'Cada nodo difunde el valor hasta dar con otro que ya lo tiene.',
    quiet: [
      'El valor se propaga como una infección.',
      'La difusión ha cesado, y {missing} de {nodes} nodos siguen sin el valor.',
    ],
    close: [
      'Ahora, un clúster de solo 6 nodos.',
      '6 nodos al unísono: quien envía un duplicado se detiene. Nadie elige al nodo {missed}.',
    ],
    states: 'De nuevo 1000 nodos: como en una epidemia, cada uno es susceptible, infeccioso o retirado.',
    model: 'Un modelo epidémico (a trazos) reproduce las curvas, incluido el {theory} omitido.',
    end: 'Los infecciosos se agotan cuando el {share} de los nodos aún es susceptible.',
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
    'Cuantos menos susceptibles hay, más mensajes son duplicados. Pronto paran más nodos de los que empiezan, y ' +
    'el rumor se extingue.',
  takeaway: 'Si los nodos paran pronto, el rumor no llega a todos.',
  labels: { timing: 'Sin sincronía: cada nodo envía en momentos al azar, de media una vez por intervalo' },
  teacher:
    'En el modelo SIR, los nodos son susceptibles (sin informar), infecciosos (difunden) o retirados. ' +
    'Véanse Kermack y McKendrick 1927 y Demers et al. 1987, sección 1.4. La proporción omitida cumple s = ' +
    'e^(−(k+1)(1−s)): 20 % para k = 1, 6 % para k = 2 y 2 % para k = 3. Las ecuaciones son deterministas y ' +
    'una ejecución despega antes o después, por lo que las curvas se alinean al 30 % de su altura final. ' +
    'Esta duró {rounds} rondas.',
  slider: {
    label: 'Duplicados que detienen: 1 de cada',
    result: 'Si se para 1 vez de cada {value}, el rumor omite {missing} de {nodes} nodos.',
  },
  next: 'Sube el fanout. ¿Cuántos nodos siguen faltando?',
};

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
      'Con 6 nodos: quien envía un duplicado se detiene, y nadie elige al nodo {missed}.',
    ],
    states: 'De nuevo 1000 nodos: como en una epidemia, cada uno es susceptible, infeccioso o retirado.',
    model: 'Dos ecuaciones (a trazos) predicen estas curvas y que se omite el {theory}.',
    end: 'Los infecciosos se agotan cuando el {share} de los nodos aún es susceptible.',
  },
  question: '¿Cuántos nodos no lo reciben nunca?',
  options: {
    none: 'Ninguno',
    fifth: 'Una minoría notable',
    most: 'La mayoría',
  },
  result: '{share}',
  why:
    'Cuantos menos susceptibles hay, más mensajes son duplicados. Pronto paran más nodos de los que empiezan, y ' +
    'el rumor se extingue.',
  takeaway: 'La regla de parada decide hasta dónde llega un rumor.',
  teacher:
    'En el modelo SIR, los nodos son susceptibles (sin informar), infecciosos (difunden) o retirados. ' +
    'Véanse Kermack y McKendrick 1927 y Demers et al. 1987, sección 1.4. La proporción omitida cumple s = ' +
    'e^(−(k+1)(1−s)): 20 % para k = 1, 6 % para k = 2 y 2 % para k = 3. Las ecuaciones son deterministas y ' +
    'una ejecución despega antes o después, por lo que las curvas se alinean al 30 % de su altura final. ' +
    'Esta duró {rounds} rondas.',
  slider: {
    label: 'Media de duplicados antes de parar',
    result: 'Si los nodos paran de media en el duplicado número {value}, el rumor omite {missing} de {nodes} nodos.',
  },
  next: 'Sube el fanout. ¿Cuántos nodos siguen faltando?',
};

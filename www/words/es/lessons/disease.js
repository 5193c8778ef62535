export default {
  name: 'Protocolos epidémicos',
  steps: {
    guess: 'Cada nodo difunde el valor hasta dar con otro que ya lo tiene.',
    quiet: [
      'El valor se propaga como una infección.',
      'La difusión ha cesado, y {missing} de {nodes} nodos siguen sin el valor.',
    ],
    model: 'Las ecuaciones de una epidemia predicen toda la curva.',
    end: 'Como una epidemia, el rumor acaba antes de llegar a todos.',
  },
  question: '¿Cuántos nodos no lo reciben nunca?',
  options: {
    none: 'Ninguno',
    fifth: 'Una minoría notable',
    most: 'La mayoría',
  },
  result: '{share}',
  so: 'El modelo predice el {theory}.',
  why:
    'Un nodo informado envía de media dos mensajes: uno útil y un duplicado que lo detiene. Así queda fuera ' +
    'una quinta parte de cualquier clúster grande.',
  takeaway: 'La regla de parada decide hasta dónde llega un rumor.',
  teacher:
    'En el modelo SIR, los nodos son susceptibles (sin informar), infecciosos (difunden) o retirados. ' +
    'Véanse Kermack y McKendrick 1927 y Demers et al. 1987, sección 1.4. La proporción omitida cumple s = ' +
    'e^(−(k+1)(1−s)): 20 % para k = 1, 6 % para k = 2 y 2 % para k = 3. Las ecuaciones son deterministas y ' +
    'una ejecución despega antes o después, por lo que las curvas se alinean al 30 % de su altura final. ' +
    'Esta duró {rounds} rondas.',
  next: 'Vuelve un paso. ¿Qué ajustes llegan a todos?',
};

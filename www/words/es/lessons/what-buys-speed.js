export default {
  name: '¿Qué da velocidad?',
  steps: {
    guess: '1000 nodos, y quien lo sabe se lo cuenta a 3 por ronda. ¿Y si fueran 10, o 10 000?',
    all: ['Primero, una prueba con 1000 nodos.', 'Ahora lo mismo con otros tamaños, muchas veces.'],
    sweep: 'De {small} rondas a {large}: por diez veces más nodos, {step} rondas más.',
    end: 'El tamaño cuesta poco tiempo. Contárselo a más nodos ahorra algo, y cuesta bytes.',
  },
  question: 'De 10 nodos a 10 000: ¿cuánto más tarda?',
  options: { thousand: '1000 veces', hundred: '100 veces', ten: '10 veces', few: '4 veces' },
  so: '{large} rondas en vez de {small}.',
  why:
    'Cada línea es a cuántos se lo cuenta cada uno por ronda, de uno a cinco. Con cinco en vez de uno, 10 000 nodos tardan {large5} rondas en lugar de {large1}, ' +
    'pero envían {times} veces más bytes por segundo.',
  teacher:
    'Diez veces más nodos añaden ln 10 / ln(k + 1) + (ln 10)/k rondas si cada uno se lo cuenta a k: 5,6 con uno, 2,4 con tres, 1,7 con cinco (Pittel 1987; Doerr y Kostrygin 2017). ' +
    'La palanca más simple es el intervalo: medio intervalo es medio tiempo, con el doble de bytes por segundo ({bytes1} con uno, {bytes5} con cinco). ' +
    'A rayas está la teoría exacta; a puntos, sus términos principales.',
  next: 'Abre la figura en el laboratorio y sube las pérdidas de 0 a 50 %.',
};

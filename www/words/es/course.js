/** The text around the lessons: menu, player, figures and speaker's view. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('es-ES');

export default {
  course: {
    title: 'Lecciones',
    done: (/** @type {number} */ done, /** @type {number} */ all) =>
      `${count(done)} de ${count(all)} ${all === 1 ? 'lección hecha' : 'lecciones hechas'}`,
    minutes: (/** @type {number} */ minutes) => `${count(minutes)} min`,
    finished: 'hecha',
    continue: (/** @type {string} */ name) => `Seguir: ${name}`,
    resume: (/** @type {string} */ name, /** @type {number} */ step) => `Continuar: ${name}, paso ${count(step)}`,
    begin: (/** @type {string} */ name) => `Empezar: ${name}`,
    groups: {
      four: 'Fundamentos',
      speed: 'Velocidad y coste',
      use: 'Para qué sirve',
      wrong: 'Cuando algo falla',
      systems: 'Sistemas reales',
      further: 'Para ampliar: Redis',
    },
    forget: 'Empezar de cero',
    confirmForget: '¿Borrar tu progreso, con las lecciones terminadas y las predicciones?',
    unknown: (/** @type {string} */ id) =>
      `No hay ninguna lección «${id}». Todas las que hay están arriba, en «Lecciones».`,
  },
  review: {
    title: 'Repaso',
    hint: 'Abre una lección e intenta responder a su pregunta antes de desplegar la respuesta.',
    missed: 'Predicciones falladas',
    others: 'Otras lecciones terminadas',
    finished: 'Lecciones terminadas',
    prediction: 'Tu predicción',
    answer: 'Respuesta',
    replay: 'Repetir la lección',
  },

  lesson: {
    step: (/** @type {number} */ step, /** @type {number} */ steps) => `Paso ${count(step)} de ${count(steps)}`,
    oneRun: '(Una\u00a0ejecución.)',
    medians: (/** @type {number} */ runs) => `(Mediana de ${runs} ejecuciones; se ve una.)`,
    preparing: 'Un momento …',
    previous: 'Anterior',
    next: 'Siguiente',
    nextLesson: 'Otra lección',
    allDone: 'Todas las lecciones',
    write: 'Escribe tú el nodo',
    leave: 'Salir',
    playOn: 'Ahora tú',
    return: 'Volver a la lección',
    strayed: 'Ahora vas por tu cuenta. La lección espera.',
    held: 'Primero elige una respuesta y confírmala.',
    clusterSize: 'Nodos',
    lock: 'Confirmar',
    incorrect: 'Incorrecto:',
    answer: 'Respuesta:',
    originalAnswer: 'Respuesta para la ejecución original:',
    correct: 'Correcto:',
    seeWhy: 'Ver por qué',
    mispredicted: (/** @type {string} */ guess, /** @type {string} */ answer) =>
      `Predijiste «${guess}», pero la respuesta es «${answer}».`,
    showAnswer: 'Ver la respuesta',
    hideAnswer: 'Ocultar respuesta',
    challenge: 'Reto: escríbelo tú en Python',
    summary: 'Resumen',
    steps: 'Pasos',
    why: 'Por qué',
    takeaway: 'Idea clave',
    legend: 'Leyenda',
    terms: (/** @type {number} */ terms) => plural(terms, { one: 'Término técnico', other: 'Términos técnicos' }),
    gestures: { click: ['Haz clic en', 'Toca'], openCard: ['Haz clic derecho en', 'Mantén pulsado'] },
    tryNext: (/** @type {string} */ next) => `Ahora tú: ${next}`,
    done: (/** @type {string} */ task) => `✓ Hecho: ${task}`,
    reached: '✓ Objetivo cumplido.',
    round: (/** @type {number} */ round) => `Ronda ${count(round)}`,
    between: (/** @type {number} */ from, /** @type {number} */ to) =>
      from === to ? `${decimal(to, 1, 0)} rondas` : `de ${decimal(from, 1, 0)} a ${decimal(to, 1, 0)} rondas`,
  },

  speaker: {
    title: 'Vista del presentador',
    blocked:
      'El navegador no ha dejado abrir otra ventana. Permite las ventanas emergentes para esta página e inténtalo otra vez.',
    now: 'En la pantalla',
    next: 'A continuación',
    notes: 'Notas',
    answer: 'Respuesta',
    end: 'Fin de la lección',
    nextLesson: (/** @type {string} */ name) => `Siguiente lección: ${name}`,
    endOfPlan: 'Este es el último paso. «Anterior» vuelve al previo.',
    blank: 'La imagen está oculta. Cualquier tecla o botón la recupera.',
    inWhatIf: '«¿Y si…?» está abierto. Re Pág elige, y Av Pág cambia o pulsa. Esc lo cierra.',
    options: 'Opciones',
    guess: (/** @type {string} */ guess) => `La clase eligió: ${guess}`,
    choose: 'Re Pág elige una respuesta y Av Pág la confirma. Para saltar la pregunta, pulsa Av Pág dos veces.',
    goBack: '¿Volver? Av Pág confirma; Re Pág regresa a la respuesta A.',
    noLesson: 'Abre una lección para ver aquí sus notas.',
  },

  figures: {
    informed: 'Nodos informados',
    columns: (/** @type {readonly number[]} */ counts) =>
      `Nodos informados tras cada ronda: ${counts.map(count).join(', ')}`,
    duplicates: (/** @type {number} */ n) => plural(n, { one: '# duplicado', other: '# duplicados' }),
    unreached: (/** @type {number} */ n) => plural(n, { one: '# nodo sin informar', other: '# nodos sin informar' }),
    shard: 'Shard',
    zone: (/** @type {number} */ zone) => `Zona ${zone}`,
    roles: {
      master: 'maestro',
      replica: 'réplica',
      promoted: 'promovida',
      crashed: 'caído',
      down: 'shard caído',
      dark: 'sin energía',
    },
    serves: '¿Sirve?',
    no: 'no',
    rejecting: (/** @type {number} */ nodes) => `${count(nodes)} nodos activos rechazan toda petición`,
    shardsUp: (/** @type {number} */ up, /** @type {number} */ all) =>
      `${count(up)} de ${count(all)} shards tienen maestro`,
  },
};

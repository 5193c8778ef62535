/** The Lab: its questions, its form, and what it says about a result. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('es-ES');

/**
 * Names a point. The title's colon, as in «fanout: 3», would break the sentence.
 * @param {string} where
 */
const point = (where) => where.replaceAll(': ', ' ');
/**
 * Begins a headline. `shared` is the value that its points have on the other axis, or ''.
 * @param {string} where
 * @param {string} shared
 */
const at = (where, shared) => `Con ${shared && `${point(shared)} y `}${point(where)}`;

export const lab = {
  title: 'Laboratorio',
  questions: 'Preguntas',
  ready: {
    size: 'Más nodos: ¿cuánto más tarda?',
    crash: 'Más nodos: ¿detección más lenta?',
    requests: 'Más nodos: ¿peticiones más lentas?',
    shape: 'Topología: ¿cuánto más tarda?',
    latency: 'Red lenta: ¿cuánto más tarda?',
    loss: 'Pérdidas: ¿a cuántos no llega?',
    lossTime: 'Pérdidas: ¿cuánto más tarda?',
    falseAlarms: 'Pérdidas: ¿cuántos falsos positivos?',
    failures: 'Pérdidas: ¿cuántas peticiones fallan?',
    error: 'Pérdidas: ¿cuánto error?',
    price: 'Más fanout: ¿cuánto cuesta?',
    run: 'Mis comandos, con otros tamaños',
  },
  points: 'Todos los puntos',
  done: 'Pruebas hechas',
  /** @type {(runs: number) => string} */
  running: (runs) => `Ejecutando ${plural(runs, { one: '# simulación', other: '# simulaciones' })}…`,
  cancel: 'Cancelar',
  broken: (/** @type {string} */ why) => `La serie se ha cortado: ${why}.`,
  cancelled: (/** @type {number} */ done, /** @type {number} */ all) =>
    `Cancelado tras ${count(done)} de ${count(all)} pruebas. Se muestran resultados parciales.`,
  answer: {
    /** @type {Record<string, (amount: string) => string>} */
    leads: {
      'spread-time': (amount) => `llegar a todos lleva ${amount}`,
      'estimate-time': (amount) => `estimar el promedio con un error del 1 % lleva ${amount}`,
      'estimate-error': (amount) => `el error de la estimación es ${amount}`,
      'detection-time': (amount) => `detectar el fallo lleva ${amount}`,
      silence: (amount) => `detectar los nodos que no responden lleva ${amount}`,
      missed: (amount) => `queda sin alcanzar el ${amount} de los nodos`,
      'false-alarms': (amount) => `hay ${amount} ${amount === '1' ? 'falso positivo' : 'falsos positivos'} por minuto`,
      'request-latency': (amount) => `una petición típica tarda ${amount}`,
      'failed-requests': (amount) => `falla el ${amount} de las peticiones`,
      messages: (amount) => `el clúster envía ${amount} mensajes por segundo`,
      'busiest-node': (amount) => `el nodo más cargado maneja hasta ${amount} mensajes por segundo`,
      'total-messages': (amount) => `una actualización cuesta ${amount} mensajes`,
    },
    /** @type {(command: string, time: string, runs: number, all: number) => string} */
    laterCommand: (command, time, runs, all) =>
      `«${command}» a los ${time} cae dentro del tiempo medido en ${count(runs)} de ${count(all)} pruebas, así que el resultado también depende de cuándo llega.`,
    /** @type {(label: string, amount: string) => string} */
    otherLead: (label, amount) => `la mediana de «${label}» es ${amount}`,
    /** @type {(lead: string, where: string, shared: string) => string} */
    one: (lead, where, shared) => `${at(where, shared)}, ${lead}.`,
    /** @type {(lead: string, where: string, amount: string, elsewhere: string, shared: string) => string} */
    two: (lead, where, amount, elsewhere, shared) =>
      `${at(where, shared)}, ${lead}; con ${point(elsewhere)}, ${amount}.`,
    /** @type {(lead: string, where: string, elsewhere: string, shared: string) => string} */
    same: (lead, where, elsewhere, shared) => `${at(where, shared)}, ${lead}, igual que con ${point(elsewhere)}.`,
    /** @type {(lead: string, where: string, runs: string, elsewhere: string, shared: string) => string} */
    fails: (lead, where, runs, elsewhere, shared) =>
      `${at(where, shared)}, ${lead}, pero con ${point(elsewhere)}, ${runs}.`,
    /** @type {(where: string, runs: string, shared: string) => string} */
    none: (where, runs, shared) => `${at(where, shared)}, ${runs}.`,
    /** @type {(runs: number, all: number, within: string) => string} */
    unreached: (runs, all, within) =>
      `${runs} de ${all} pruebas no ${runs === 1 ? 'llegó' : 'llegaron'} a todos los nodos${within && ` en ${within}`}`,
    /** @type {(runs: number, all: number, within: string) => string} */
    unfinished: (runs, all, within) =>
      `${runs} de ${all} pruebas no ${runs === 1 ? 'terminó' : 'terminaron'}${within && ` en ${within}`}`,
  },
  /** @type {(shape: string) => string} */
  topology: (shape) => `topología «${shape}»`,
  /** @type {(range: string) => string} */
  sends: (range) => `los nodos paran tras ${range} envíos`,
  neverStop: 'los nodos nunca paran',
  inRounds: 'rondas síncronas',
  /** @type {(axis: string) => string} */
  logScale: (axis) => `${axis}, escala logarítmica`,
  units: {
    rounds: 'rondas',
    seconds: 'segundos',
  },
  did: {
    update: 'Una actualización en el nodo 1.',
    crash: 'Un nodo al azar se cae a los 10 s.',
    /** @type {(writes: number, reads: number) => string} */
    requests: (writes, reads) => `${writes} escrituras y luego ${reads} lecturas a través de nodos al azar`,
    /** @type {(commands: string) => string} */
    commands: (commands) => `Comandos: ${commands}.`,
    /** @type {(nodes: string, commands: string) => string} */
    adapted: (nodes, commands) => `Comandos para ${nodes}, adaptados a cada tamaño: ${commands}.`,
    /** @type {(command: string, time: string) => string} */
    at: (command, time) => `${command} a los ${time}`,
    /** @type {(commands: number) => string} */
    more: (commands) => `y ${count(commands)} más`,
    /** @type {(action: string) => string} */
    added: (action) => `El Laboratorio añadió ${action} para tener algo que medir.`,
  },
  actions: {
    inject: 'la actualización',
    crash: 'la caída',
    requests: 'las lecturas y escrituras',
  },
  /** @type {(runs: string) => string} */
  medians: (runs) => `Medianas de ${runs} ${runs === '1' ? 'prueba' : 'pruebas'}; las bandas abarcan el 90 % central.`,
  slowest: 'Una prueba sin terminar cuenta como la más lenta.',
  losses: {
    /** @type {(runs: number, all: number) => string} */
    unfinished: (runs, all) => `${runs} de ${all} sin terminar`,
    /** @type {(runs: number, all: number) => string} */
    tooLarge: (runs, all) => `${runs} de ${all} sin medir por su tamaño`,
    /** @type {(runs: number, all: number) => string} */
    empty: (runs, all) => `${runs} de ${all} sin valor`,
    /** @type {(runs: string, where: string) => string} */
    at: (runs, where) => `Con ${point(where)}: ${runs}.`,
    /** @type {(points: number, all: number) => string} */
    many: (points, all) => `En ${points} de ${all} puntos, algunas pruebas no terminaron o no dieron ningún valor.`,
  },
  copy: 'Copiar la orden',
  outdated: 'Este resultado está desactualizado. Pulsa Empezar para usar tus cambios.',
  byHand: 'Selecciona la orden y cópiala',
  details: 'Tabla y teoría',
  saveTable: 'Guardar la tabla (CSV)',
  savePicture: 'Guardar la gráfica (PNG)',
  axes: { logarithmic: 'logarítmico', linear: 'lineal' },
  noLogScale: 'Un eje logarítmico no puede mostrar el 0.',
  fixed: [
    'Ajustes fijos, uno por línea',
    'Por ejemplo, k=7. Los demás toman el valor predefinido para cada tamaño, como en la escena.',
  ],
  actionsField: ['Comandos, uno por línea', 'Empieza cada línea con un tiempo, como en «10s kill 1».'],
  horizon: [
    'Límite de tiempo',
    'Cuánto espera cada prueba tras su último comando, como 10m. Déjalo vacío para usar el predeterminado.',
  ],
  onlySize: 'Solo el tamaño',
  until: [
    'Condición de parada',
    'En un momento como 60s, en all (todos los nodos vivos lo saben) o en quiet (nadie lo cuenta). Vacío: quiet si hay una regla para parar; si no, all.',
  ],
  vary: 'Variar',
  values: 'Valores',
  sizes: ['Tamaños del clúster', 'Uno, o varios como 10, 100, 1000.'],
  runs: 'Semillas por punto',
  measure: 'Medir',
  groups: {
    measures: 'Como en «¿Y si…?»',
    metrics: 'Todas las métricas',
  },
  options: 'Más opciones',
  axis: 'Eje horizontal',
  run: 'Empezar',
  each: (/** @type {string} */ allowed) => `Valores: ${allowed}.`,
  refused: {
    repeated: (/** @type {string} */ value) => `«${value}» aparece dos veces en la lista.`,
    /** @type {(given: string) => string} */
    ambiguous: (given) =>
      `«${given}» es ambiguo. Pon un espacio tras cada coma entre valores y escribe los números como 1500 o 0.5.`,
    runs: (/** @type {number} */ least, /** @type {number} */ most, /** @type {string} */ given) =>
      `Las semillas por punto deben ser un número entero de ${least} a ${count(most)}, no «${given}». La línea de órdenes admite más.`,
    seeds: (/** @type {number} */ seed) => `No quedan suficientes semillas después de ${seed}. Empieza por una menor.`,
    points: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Serían ${count(wanted)} puntos; en una figura caben ${most}.`,
    lines: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Serían ${wanted} líneas; más de ${most} no se distinguen.`,
    work: (/** @type {number} */ wanted, /** @type {number} */ most) =>
      `Son ${count(wanted)} nodos entre todos los puntos y semillas; la página admite ${count(most)}. Usa menos semillas, clústeres más pequeños o la línea de órdenes.`,
    /** @type {(line: string) => string} */
    setting: (line) => `Se esperaba un nombre y un valor, como k=7, no «${line}».`,
    /** @type {(given: string) => string} */
    horizon: (given) => `Se esperaba un tiempo como 90s, 10m o 1h, no «${given}».`,
  },
  heads: ['Mediana', 'Percentil 5', 'Percentil 95', 'Media', 'Pruebas', 'Teoría'],
  leading: 'Términos principales',
  shell: 'Esta orden imprime el CSV:',
  /** @type {(placeholder: string) => string} */
  replace: (placeholder) => `Sustituye ${placeholder} por la ruta de tu programa o lista de aristas.`,
  plot: {
    empty: (/** @type {string} */ line) => `${line ? `${line}: ` : ''}aún sin valor`,
    line: (/** @type {string} */ line, /** @type {string} */ from, /** @type {string} */ to) =>
      `${line ? `${line}: ` : ''}mediana de ${from} a ${to}`,
    whole: (/** @type {string} */ y, /** @type {string} */ x, /** @type {string} */ lines) =>
      `${y} según ${x.toLowerCase()}. ${lines}. La tabla tiene todos los números.`,
  },
  theoryKey: {
    mean: 'Teoría',
    neverStop: 'Media si nunca paran',
  },
  theory: {
    dashed: 'A rayas, la teoría:',
    neverStop: 'A rayas, la teoría para nodos que nunca paran:',
    dotted:
      'A puntos, los términos principales de la fórmula publicada, sin su constante; para push con fanout k, log(k+1) n + (ln n)/k.',
    elsewhere: 'En lo demás no hay teoría:',
    none: 'No se dibuja la teoría:',
  },
};

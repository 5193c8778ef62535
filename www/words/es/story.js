/** Free play: the story of a run, with one line for each action or consequence. */
import { numbersIn } from '../numbers.js';
import { counterTotal, mergedWrites } from './merge.js';

/** @import { ActionFacts, CountFacts, Nodes } from '../../captions/story-lines.js' */

const { count, list } = numbersIn('es-ES');

const NODE = ['nodo', 'nodos'];
const ROLES = { leader: ['líder', 'líderes'], master: ['maestro', 'maestros'], hub: ['servidor', 'servidores'] };
/** @type {Record<string, { only: string, article: string, plural: string }>} */
const NOUNS = {
  nodes: { only: 'el único nodo', article: 'los', plural: 'nodos' },
  servers: { only: 'el único servidor', article: 'los', plural: 'servidores' },
  shards: { only: 'el único shard', article: 'los', plural: 'shards' },
  replicas: { only: 'la única réplica', article: 'las', plural: 'réplicas' },
};
/** @type {Record<string, string>} */
const ATTEMPTS = {
  inject: 'contar algo en',
  remove: 'borrar el valor en',
  kill: 'apagar',
  restart: 'reiniciar',
  rolling: 'reiniciar',
  freeze: 'pausar',
  thaw: 'reanudar',
  'add-node': 'añadir',
  drop: 'descartar un mensaje desde',
};

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const upper = (/** @type {string} */ text) => text.charAt(0).toUpperCase() + text.slice(1);
/** @type {(nodes: Nodes, noun?: string[]) => string} */
const named = ({ ids, size }, [one, several] = NODE) =>
  ids ? `${by(size, one, several)} ${ids}` : `${count(size)} ${several}`;
/** @type {(nodes: Nodes) => string} */
const withArticle = (nodes) => `${nodes.ids ? by(nodes.size, 'el ', 'los ') : ''}${named(nodes)}`;
const place = (/** @type {ActionFacts} */ { nodes }) => `en ${withArticle(nodes)}`;
/** @type {(participle: string) => (action: ActionFacts) => string} */
const done =
  (participle) =>
  ({ nodes, role }) =>
    `${upper(named(nodes, role ? ROLES[role] : NODE))} ${participle}${by(nodes.size, '', 's')}`;

/** @param {CountFacts} facts */
function who({ yes, total, noun, hasNoun }) {
  const { only, article, plural } = NOUNS[noun] ?? NOUNS.nodes;
  if (yes < total) return `${count(yes)} de ${count(total)}${hasNoun ? ` ${plural}` : ''}`;
  return total === 1 ? only : `${article} ${count(total)}${hasNoun ? ` ${plural}` : ''}`;
}

/** @type {(present: string, past: string) => (facts: CountFacts) => string} */
const verb = (present, past) => (facts) => `${facts.isPast ? past : present}${by(facts.yes, '', 'n')}`;
const have = verb('tiene', 'tenía');
const consider = verb('da', 'daba');
const are = verb('está', 'estaba');

/** @param {CountFacts} facts */
function held(facts) {
  const { value, writes, isRemoval, merge } = facts;
  if (merge) {
    const isAgreed = merge.total !== null && facts.yes === facts.total;
    if (isAgreed) return `${who(facts)} ${have(facts)} ${counterTotal(merge)}`;
    // A node that lacks this write may show the same word from another one.
    const isBrief = merge.count === 1 && facts.yes < facts.total;
    const hold = merge.keeps_all ? have : verb('conoce', 'conocía');
    return `${who(facts)} ${hold(facts)} ${mergedWrites(merge, isBrief)}`;
  }
  if (isRemoval) return `${who(facts)} ${verb('ha', 'había')(facts)} borrado ${value || 'el valor'}`;
  if (facts.hasSeveralKeys) return `${who(facts)} ${have(facts)} su parte de ${count(writes)} escrituras`;
  const several = writes === 2 ? 'ambos' : `las ${count(writes)} escrituras`;
  return `${who(facts)} ${have(facts)} ${writes > 1 ? several : value || 'la actualización'}`;
}

/** @type {(belief: string) => (facts: CountFacts) => string} */
const marked = (belief) => (facts) => {
  const { subjects, namesSubjects } = facts;
  const verdict = `${consider(facts)} por ${belief}${by(subjects.size, '', 's')}`;
  if (!namesSubjects) return `${who(facts)} ${by(subjects.size, 'lo', 'los')} ${verdict}`;
  return `${who(facts)} ${verdict} ${subjects.size === 1 ? `al ${named(subjects)}` : `a ${withArticle(subjects)}`}`;
};

/** @param {CountFacts} facts */
function detected(facts) {
  const subjects = facts.namesSubjects ? ` de ${withArticle(facts.subjects)}` : '';
  return `${who(facts)} ${verb('ha', 'había')(facts)} detectado el fallo${subjects}`;
}

/** @type {import('../fallback.js').Translation<typeof import('../en/story.js').storyLines>} */
export const storyLines = {
  title: 'Historia de la simulación',
  open: 'Mostrar la historia de la simulación',

  actions: {
    inject: (a) => `Se contó ${a.value || 'algo'} ${place(a)}`,
    write: (a) => `${a.isItem ? 'Se añadió' : 'Se escribió'} ${a.value || 'un valor'} ${place(a)}`,
    remove: (a) => `Se borró ${a.value || 'el valor'} ${place(a)}`,
    read: (a) => `Lectura ${place(a)}`,
    kill: done('apagado'),
    restart: (a) => `${done('reiniciado')(a)}${a.isEmpty ? ' sin datos' : ''}`,
    pause: done('pausado'),
    resume: done('reanudado'),
    partition({ sides }) {
      if (sides.length < 2) return 'Algunos mensajes bloqueados';
      const [one, other] = sides.map((side) => side.ids || named(side));
      return sides.length === 2 ? `Partición entre ${one} y ${other}` : `Partición en ${count(sides.length)} grupos`;
    },
    heal: (a) => (a.isPartial ? 'Algunos enlaces restablecidos' : 'Red reconectada'),
    join: (a) => (a.isNew ? done('añadido')(a) : `Entrada pedida ${place(a)}`),
    leave: (a) => `Salida pedida ${place(a)}`,
    rolling: (a) => `Reinicio escalonado iniciado${a.isEmpty ? ' con discos vacíos' : ''}`,
    failover: (a) => `Failover pedido ${place(a)}`,
    forcedFailover: (a) => `Failover forzado ${place(a)}`,
    takeover: (a) => `Relevo sin votación ${place(a)}`,
    repair: (_action) => 'Reparación iniciada',
    'speed-up': (a) => `Fin de la ralentización en ${withArticle(a.nodes)}`,
  },
  observed: {
    inject: (a) =>
      `${upper(withArticle(a.nodes))} ${by(a.nodes.size, 'escribió', 'escribieron')} ${a.value || 'una actualización'}`,
    kill: (a) => `${upper(withArticle(a.nodes))} se ${by(a.nodes.size, 'detuvo', 'detuvieron')}`,
    restart: (a) => `${upper(withArticle(a.nodes))} se ${by(a.nodes.size, 'reinició', 'reiniciaron')}`,
    join: (a) => `${upper(withArticle(a.nodes))} se ${by(a.nodes.size, 'unió', 'unieron')}`,
  },
  cutLink: (link) => `Enlace ${link} cortado`,
  restoredLink: (link) => `Enlace ${link} restablecido`,
  switched: (label, isOn) => `Se ${isOn ? 'activó' : 'desactivó'} «${label}»`,
  set: (label, value) => `«${label}» pasa a ${value}`,
  ownCommand: (label, nodes) => `${label} en ${withArticle(nodes)}`,
  commandFor: (label, nodes) => `«${label}» para ${nodes.size ? withArticle(nodes) : 'un nodo'}`,
  eviction: {
    removed: (nodes, total, members) =>
      `${count(nodes)} de ${count(total)} ${by(members, 'lo', 'los')} ${by(nodes, 'quitó', 'quitaron')}`,
    addedBack: (nodes, total, members) =>
      `${count(nodes)} de ${count(total)} ${by(members, 'lo', 'los')} ${by(nodes, 'readmitió', 'readmitieron')}`,
    stays: (members) => by(members, 'está activo y sigue como miembro', 'están activos y siguen como miembros'),
  },
  missing: (nodes) => `${withArticle(nodes)} no ${by(nodes.size, 'existe', 'existen')}`,
  commands: {
    drop: (a) => `Se descartó ${a.value ? `«${a.value}»` : 'el mensaje'} de ${a.nodes.ids} a ${a.peers.ids}`,
    delay: (a) => `La latencia desde ${withArticle(a.nodes)} hasta ${withArticle(a.peers)} pasa a ${a.value}`,
    slow: (a) => `Demora de ${a.value} por mensaje en ${withArticle(a.nodes)}`,
    clock: (a) => `Cambio de reloj de ${a.value} en ${withArticle(a.nodes)}`,
    drift: (a) => `Deriva de reloj de ${a.value} en ${withArticle(a.nodes)}`,
    corrupt: (a) => `Se corrompió la próxima actualización desde ${withArticle(a.nodes)}`,
  },
  tried: (kind, nodes) => `Se intentó ${ATTEMPTS[kind] ?? 'modificar'} ${nodes.size ? withArticle(nodes) : 'un nodo'}`,
  refused: (cause) => `rechazado, ${cause}`,
  refusalCauses: {
    'no-node': 'el nodo no existe',
    down: 'fuera de servicio',
    paused: 'ya en pausa',
    'not-paused': 'no había pausa',
    'not-down': 'no había caída',
    'no-contact': 'su contacto está apagado',
    'no-message': 'no está en camino',
  },
  deadEnd: (/** @type {string} */ reply) => `falló, sin respuesta tras «${reply}»`,
  refusedWith: (reply) => `rechazado con «${reply}»`,
  redirected: (node, reply) => `redirigido al nodo ${node}, «${reply}»`,
  noFalseAlarm: (time) => `ningún falso positivo en ${time}`,
  noFalseDeath: (time) => `ningún nodo vivo dado por muerto en ${time}`,
  clockStopped: (time) => `se detuvo en cero, solo ${time} atrás; adelanta los demás`,
  during: (action, state) => `${action} cuando ${state}`,

  states: {
    update: held,
    replicas: held,
    average: (c) => `${who(c)} ${are(c)} a menos del 1 %`,
    dead: (c) => (c.subjects.size > 1 ? detected(c) : marked('muerto')(c)),
    left: (c) => (c.hasLeft ? `${who(c)} ${verb('sabe', 'sabía')(c)} de la salida` : marked('retirado')(c)),
    back: (c) => (c.countsRings ? `${who(c)} ${verb('tiene', 'tenía')(c)} el nuevo anillo` : marked('vivo')(c)),
    split: (c) => `${who(c)} ${consider(c)} por muerto al otro lado`,
    members: (c) => `${who(c)} ${verb('ve', 'veía')(c)} todos los nodos en marcha`,
    service: (c) => `${who(c)} ${are(c)} en servicio`,
    leader: (c) => `${who(c)} ${have(c)} líder`,
  },
  who,
  within: (state, time) => `${state} en ${time}`,
  stuckAt: (tally) => `se queda en ${tally}`,
  stuck: (state) => `sin avance, ${state}`,
  caughtUp: (nodes) => `${withArticle(nodes)} se ${by(nodes.size, 'puso', 'pusieron')} al día`,
  stillDown: (nodes) => `${withArticle(nodes)} ${by(nodes.size, 'sigue apagado', 'siguen apagados')}`,
  unwatched: (nodes) => `ningún nodo vivo vigila ${withArticle(nodes)}`,
  obstacles: {
    'no-live-nodes': 'no hay nodos vivos',
    'update-lost': 'ningún nodo vivo la tiene',
    'no-majority': 'sin mayoría',
    'too-few-masters': 'faltan maestros con slots',
    'no-replica': 'sin réplica',
    'replica-not-synced': 'réplica sin sincronizar',
    'replica-too-old': 'réplica demasiado antigua',
    'failover-disabled': 'relevo desactivado',
    'mass-lost': 'se perdió peso',
    overwritten: 'sobrescrito',
    'not-staged': 'no está en el plan',
    'tombstones-expired': 'las lápidas caducaron',
    'no-link': 'ningún enlace lleva más allá',
    'one-way': 'los enlaces son de un solo sentido',
    'dead-node': 'un nodo muerto bloquea el paso',
    'cut-link': 'un enlace cortado bloquea el paso',
    join: 'debe unirse de nuevo',
    commit: 'falta confirmar el plan',
  },
  outcomes: {
    refused: 'falló',
    unnoticed: 'nadie notó la ausencia',
    'timed-out': 'plazo agotado',
    unaffected: 'sin cambios',
  },
  downtime: (/** @type {string} */ time) => `${time} sin servicio`,
  unaffected: { leader: 'no afectó al líder', service: 'no afectó a los maestros' },
  takeover({ node, replaced, role }) {
    if (role === 'leader') return `nodo ${node} ${node === replaced ? 'reelegido' : 'elegido'}`;
    return replaced ? `el nodo ${node} sustituye al ${replaced}` : `el nodo ${node} toma el relevo`;
  },

  requests: {
    verdicts: {
      waiting: 'en espera',
      acknowledged: 'con éxito',
      fresh: 'al día',
      stale: 'con datos obsoletos',
      failed: 'con error',
    },
    failedAfter: (time) => `falló tras ${time}`,
    nothing: 'nada',
    stale: (values, isPartial) => `${isPartial ? 'solo ' : ''}${values}, obsoleta`,
    values: (number) => `${count(number)} valores`,
  },

  falseDeath: (nodes) =>
    `${withArticle(nodes)} ${by(nodes.size, 'fue dado por muerto estando vivo', 'fueron dados por muertos estando vivos')}`,
  tookOver({ node, replaced, role }) {
    if (role === 'leader') return `El nodo ${node} fue ${node === replaced ? 'reelegido' : 'elegido'} líder`;
    return replaced ? `El nodo ${node} sustituyó al maestro ${replaced}` : `El nodo ${node} pasó a ser maestro`;
  },
  lastTakeover: (latest, takeovers) => `${latest}, el último de ${count(takeovers)} relevos`,
  valueLost: (value, winner) => `Se perdió ${value}: queda ${winner}`,
  lostWrites(values) {
    if (values.length > 3) return `Se perdieron ${count(values.length)} escrituras.`;
    return values.length === 1
      ? `Se perdió la escritura de ${values[0]}.`
      : `Se perdieron las escrituras de ${list(values)}.`;
  },
  lossCaptions: {
    version: (value, winner) => `Gana la escritura posterior, ${winner}, y se pierde ${value}.`,
    timestamp: (value, winner) => `Gana la marca de tiempo posterior: queda ${winner} y se pierde ${value}.`,
    tie: (value, winner) => `Dos escrituras chocan: prevalece ${winner} y se pierde ${value}.`,
  },
  after: (state, time) => `${state} tras ${time}`,
  joinStalled: (node, source) => `el nodo ${node} no puede terminar de unirse hasta que alcance al nodo ${source}`,
  ringBlocked: (member) => `el anillo no puede cambiar hasta que vuelva el nodo ${member}`,
  joined: (nodes) => `${withArticle(nodes)} se ${by(nodes.size, 'unió', 'unieron')} al anillo`,
  markedCritical: (leader, nodes) =>
    `el líder ${leader} registró estado crítico para ${withArticle(nodes)} en el catálogo`,
  tombstonesExpired: (/** @type {Nodes} */ nodes) => `las lápidas caducaron en ${withArticle(nodes)}`,
  valueReturned: (value) => `Reaparece ${value}, que se había borrado`,
  stopped: (nodes) => `${withArticle(nodes)} se ${by(nodes.size, 'detuvo', 'detuvieron')}`,
};

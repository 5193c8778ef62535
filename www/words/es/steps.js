/** Free play: the steps from an action to its answer. */
import { numbersIn } from '../numbers.js';

/** @import { Step, Teller, Tellers } from '../en/steps.js' */

const { count, list } = numbersIn('es-ES');

/** @type {Record<string, string>} */
const BELIEFS = { alive: 'vivo', suspect: 'sospechoso', dead: 'muerto', left: 'retirado' };
/** @type {Record<string, string>} */
const RESULTS = { acknowledged: 'confirmada', fresh: 'actual', stale: 'obsoleta', failed: 'fallida' };
const CONFIRMING = 'Cada nuevo sondeo fallido confirma la sospecha y acorta los plazos.';

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) => (ids.length > 4 ? `${count(ids.length)} nodos` : list(ids));
const verdict = (/** @type {Step} */ { belief }) => `da por ${BELIEFS[belief ?? 'dead']}`;
const tally = (/** @type {Step} */ s) => `${s.nodes.length} de ${s.needed} ${by(s.needed, 'respuesta', 'respuestas')}`;
const means = (/** @type {Step} */ s) => `${s.message}${s.timer && `, temporizador «${s.timer}»`}`;
const effect = (/** @type {Step} */ s) => (s.belief ? ` El nodo ${s.node} ${verdict(s)} al ${s.peer}.` : '');
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => {
  const way = s.count > 1 ? `a ${s.count} réplicas` : `del nodo ${s.from} al ${s.node}`;
  return { entry: `${name} ${way}`, caption: `${name}: el valor llegó ${way}.` };
};

/** @type {Partial<Tellers>} */
const tellers = {
  'first-told': (s) => ({
    entry: `El nodo ${s.from} avisó al ${s.node}`,
    caption: `El nodo ${s.node} lo recibió del nodo ${s.from} (${means(s)})${s.peer ? ', cuya copia ya cuenta' : ''}.`,
  }),
  noticed: (s) => {
    const source = s.from ? `oye al nodo ${s.from} (${s.message}) y ` : '';
    const result = `${verdict(s)} al ${s.peer}`;
    return { entry: `El nodo ${s.node} ${result}`, caption: `El nodo ${s.node} ${source}${result}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? ' con ayudantes' : '';
    return {
      during: `El nodo ${s.node} sondea al nodo ${s.peer}${helpers && `,${helpers} si hace falta`}.`,
      entry: `Falló el sondeo del nodo ${s.node}`,
      caption: `El nodo ${s.node} no recibió ack del ${s.peer}${helpers && `, ni${helpers},`} y lo ${verdict(s)}.`,
    };
  },
  unanswered: (s) => ({
    during: `El nodo ${s.node} espera la respuesta del nodo ${s.peer} (${s.message}).`,
    entry: `El nodo ${s.peer} no respondió al ${s.node}`,
    caption: `El nodo ${s.node} no tuvo respuesta del nodo ${s.peer} y lo ${verdict(s)}.`,
  }),
  silence: (s) => ({
    entry: `Venció el plazo del nodo ${s.node}`,
    caption: `El nodo ${s.node} no oyó nada nuevo del nodo ${s.peer}, y venció su plazo.`,
  }),
  phi: (s) => ({
    entry: `φ del nodo ${s.node} llegó al umbral`,
    caption: `Sin nuevos latidos del nodo ${s.peer}, φ llegó al umbral en el nodo ${s.node}.`,
  }),
  'connection-closed': (s) => ({
    entry: `Se cerró la conexión del nodo ${s.node}`,
    caption: `El nodo ${s.node} perdió la conexión con el nodo ${s.peer} y lo ${verdict(s)}.`,
  }),
  'connection-refused': (s) => ({
    during: `El nodo ${s.node} intenta contactar con el nodo ${s.peer}.`,
    entry: `El nodo ${s.node} no alcanzó al ${s.peer}`,
    caption: `El nodo ${s.node} no pudo contactar con el nodo ${s.peer} y lo ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, _question) => ({
    during: 'La sospecha se difunde por gossip.',
    entry: `${count(s.count)} tienen una sospecha`,
    caption: `${count(s.count)} tienen una sospecha. Las confirmaciones pueden acortar sus plazos.`,
  }),
  confirmed: (s) => ({
    during: CONFIRMING,
    entry: `Confirmada por ${named(s.nodes)}`,
    caption: `La confirmación de ${named(s.nodes)} acortó el plazo del nodo ${s.node} a ${s.time}.`,
  }),
  'suspicion-expired': (s) => {
    const [entry, result] = [`Venció el plazo del nodo ${s.node}`, `Da por muerto al nodo ${s.peer}.`];
    if (s.nodes.length === 0) return { entry, caption: `El plazo del nodo ${s.node} venció primero. ${result}` };
    const caption = `La confirmación de ${named(s.nodes)} agotó el plazo del nodo ${s.node}. ${result}`;
    return { during: CONFIRMING, entry, caption };
  },
  reported: (s) => ({
    during: `El nodo ${s.node} cuenta los maestros que informan del fallo del nodo ${s.peer}.`,
    entry: `${s.nodes.length} maestros coinciden: falló el ${s.peer}`,
    caption: `Los informes de ${named(s.nodes)} son mayoría: el nodo ${s.node} da por muerto al ${s.peer}.`,
  }),
  'verdict-spread': (s) => ({
    entry: `El nodo ${s.from} avisó a ${count(s.count)} más`,
    caption: `El nodo ${s.from} envía ${s.message} a todos. Mientras falte un shard, rechazan a los clientes.`,
  }),
  'stepped-down': (s, { kind }) => {
    const result = kind === 'leader' ? 'deja de liderar' : 'deja de atender';
    return { entry: `El nodo ${s.node} ${result}`, caption: `El nodo ${s.node} ya no oye a la mayoría y ${result}.` };
  },
  demoted: (s) => ({
    entry: `El nodo ${s.node} pasó a réplica`,
    caption: `El nodo ${s.node} sabe por el ${s.from} (${s.message}) que fue sustituido, y pasa a réplica.`,
  }),
  rejoined: (s) => ({
    entry: `El nodo ${s.node} alcanzó a la mayoría`,
    caption: `El nodo ${s.node} vuelve a oír a la mayoría de los maestros${s.nodes.length > 0 ? `, con ${named(s.nodes)}` : ''}.`,
  }),
  'election-timeout': (s) => ({
    entry: `Timeout de elección del nodo ${s.node}`,
    caption: `El nodo ${s.node} no oyó a ningún líder antes de su timeout de elección, y pide votos.`,
  }),
  'vote-refused': (s) => ({
    during: 'Un servidor niega su voto si aún sigue al antiguo líder o ya ha votado.',
    entry: s.count > 1 ? `${s.count} votos denegados` : `El nodo ${s.from} negó su voto`,
    caption: `El nodo ${s.from} negó su voto al nodo ${s.node}${s.peer ? `: aún sigue al ${s.peer}` : ''}.`,
  }),
  elected: (s, { kind }) => {
    const result = `El nodo ${s.node} ${kind === 'leader' ? 'lidera' : `sustituye al nodo ${s.peer}`}`;
    if (s.nodes.length === 0) return { entry: `El nodo ${s.node} tomó el relevo`, caption: `${result}.` };
    return {
      during: `El nodo ${s.node} pide votos y necesita ${s.needed}.`,
      entry: `El nodo ${s.node} ganó la votación`,
      caption: `${result}, elegido por ${named(s.nodes)}.`,
    };
  },
  'first-message': (s) => ({
    entry: `El nodo ${s.from} contactó con el ${s.node}`,
    caption: `El nodo ${s.from} contactó con el nodo ${s.node} (${s.message}).`,
  }),
  crossed: (s) => ({
    entry: `El nodo ${s.from} llegó al ${s.node}`,
    caption: `El nodo ${s.from} llegó al ${s.node} (${means(s)}).${effect(s)}`,
  }),
  resent: (s) => ({
    entry: `TCP llegó del nodo ${s.from} al ${s.node}`,
    caption: `El siguiente intento de TCP llegó del nodo ${s.from} al ${s.node} (${s.message}).${effect(s)}`,
  }),
  answered: (s) => ({
    during: `El nodo ${s.node} llama por su cuenta al nodo ${s.peer} y espera respuesta.`,
    entry: `El nodo ${s.peer} respondió al ${s.node}`,
    caption: `El nodo ${s.node} tuvo respuesta del nodo ${s.peer} (${s.message}) y lo da por vivo.`,
  }),
  followed: (s) => ({
    entry: `El nodo ${s.node} supo que lidera el ${s.peer}`,
    caption: `El nodo ${s.node} supo que lidera el nodo ${s.peer}, y puede reintentar allí su escritura.`,
  }),
  refuted: (s) => ({
    entry: `El nodo ${s.node} lo desmintió`,
    caption: `El nodo ${s.node} oye lo que el nodo ${s.from} cree de él, y lo desmiente con una encarnación mayor.`,
  }),
  verified: (s) => ({
    entry: `El nodo ${s.node} comprobó al ${s.peer}`,
    caption: `El nodo ${s.node} supo del nodo ${s.peer} por gossip, y ${s.message} confirmó que vive.`,
  }),
  forwarded: (s) => ({
    entry: `El nodo ${s.from} la pasó al ${s.node}`,
    caption: `El nodo ${s.from} pasó la petición a su coordinador, el nodo ${s.node}.`,
  }),
  'read-first': (s) => {
    const caption = `El nodo ${s.node} lee primero las versiones actuales de las réplicas.`;
    return { during: caption, entry: `El nodo ${s.node} leyó las versiones`, caption };
  },
  asked: (s) => {
    const caption = `El nodo ${s.node} ${s.needed ? 'coordina y ' : ''}consulta a ${named(s.nodes)} (${s.message}).`;
    return { during: caption, entry: `El nodo ${s.node} consulta a ${named(s.nodes)}`, caption };
  },
  hinted: (s) => {
    const entry =
      s.count > 1 ? `Hay hints para ${named(s.nodes)}` : `El nodo ${s.node} guarda un hint para el ${s.peer}`;
    return { entry, caption: `${entry}, que no ${by(s.nodes.length, 'estaba accesible', 'estaban accesibles')}.` };
  },
  quorum: (s, _question) => ({ entry: `Quórum: ${tally(s)}`, caption: `El nodo ${s.node} tiene quórum: ${tally(s)}.` }),
  replied: (s, { store }) => {
    const outcome = `${store?.client?.is_write ? 'Escritura' : 'Lectura'} ${RESULTS[store?.client?.verdict ?? '']}`;
    return { entry: s.needed > 0 ? `${outcome}: ${tally(s)}` : outcome };
  },
  'handed-off': remedy('Entrega de hint'),
  'read-repaired': remedy('Reparación en lectura'),
  repaired: (s, question) =>
    question.kind === 'update'
      ? {
          during: 'El gossip no lo lleva a los demás. Esperan la sincronización periódica.',
          entry: `La antientropía llegó a ${count(s.count)} más`,
          caption: 'Solo la antientropía lo llevó a los demás.',
        }
      : remedy('Antientropía')(s, question),
};

/** @type {import('../fallback.js').Translation<typeof import('../en/steps.js').steps>} */
export const steps = {
  steps: tellers,
  arrows: {
    steps: {
      reported: 'informe de fallo',
      'vote-refused': 'voto denegado',
      'handed-off': 'entrega de hint',
      'read-repaired': 'reparación en lectura',
      repaired: 'antientropía',
    },
    confirmedBy: (ids) => `confirmada por ${list(ids)}`,
    tookOver: (node) => `${node} tomó el relevo`,
    beliefs: {
      alive: (node) => `${node} vive`,
      suspect: (node) => `${node} es sospechoso`,
      dead: (node) => `${node} está muerto`,
      left: (node) => `${node} se retiró`,
    },
  },
  first: 'primero',
  noticedFirst: 'lo notó primero',
  due: 'en la próxima revisión',
  kept: 'Lo guardado se conserva.',
  nodes: (n) => `${n} ${by(n, 'nodo', 'nodos')}`,
  by: { timer: 'Plazo propio', disconnect: 'Conexión propia', subject: 'Directamente', message: 'Por otros' },
};

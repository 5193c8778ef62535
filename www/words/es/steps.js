/** Free play: the steps from an action to its answer. */
import { numbersIn } from '../numbers.js';

/** @import { Step, Teller, Tellers } from '../en/steps.js' */

const { count, list } = numbersIn('es-ES');

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) =>
  ids.length > 4 ? `${count(ids.length)} nodos` : `${by(ids.length, 'el nodo', 'los nodos')} ${list(ids)}`;
const toNamed = (/** @type {number[]} */ ids) => (ids.length === 1 ? `al nodo ${ids[0]}` : `a ${named(ids)}`);
/** @type {(step: Step, namesPeer?: boolean) => string} */
function verdict({ belief, peer }, namesPeer = false) {
  if (belief === 'suspect') return namesPeer ? `sospecha del ${peer}` : 'sospecha de él';
  const verb = belief === 'left' ? 've salir' : `da por ${belief === 'alive' ? 'vivo' : 'muerto'}`;
  return namesPeer ? `${verb} al ${peer}` : `lo ${verb}`;
}
/** @type {(step: Step, question: import('../../engine/types.js').ActionQuestion) => string} */
function tally({ nodes, needed }, { store }) {
  const areAcks = store?.client?.is_write && store.client.verdict !== 'failed';
  const senders = [...new Set(nodes)];
  if (nodes.length > needed) return `${nodes.length} ${areAcks ? 'acks' : 'respuestas'} desde ${named(senders)}`;
  return `${nodes.length} de ${needed} ${areAcks ? by(needed, 'ack', 'acks') : by(needed, 'respuesta', 'respuestas')}`;
}
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => ({
  entry: `${name} llegó ${s.count > 1 ? `a ${s.count} réplicas` : `al nodo ${s.node}`}`,
  caption: `${name} lleva el dato ${s.count > 1 ? `a ${s.count} réplicas` : `del nodo ${s.from} al ${s.node}`}.`,
});
/** @type {Teller} */
const contact = (s) =>
  s.isPoll
    ? { entry: `El nodo ${s.from} consultó al ${s.node}`, caption: `El nodo ${s.from} consulta al ${s.node}.` }
    : {
        entry: `El nodo ${s.node} recibió un mensaje del ${s.from}`,
        caption: `Un mensaje del nodo ${s.from} llega al ${s.node}${s.belief && s.belief !== 'dead' && s.peer === s.from ? `, que ${verdict(s)}` : ''}.`,
      };
const RESULTS = {
  waiting: 'pendiente',
  acknowledged: 'confirmada',
  fresh: 'al día',
  stale: 'obsoleta',
  failed: 'fallida',
};

/** @type {Partial<Tellers>} */
const tellers = {
  'first-told': (s) => {
    if (s.request === null) {
      return {
        entry: `El nodo ${s.from} avisó al ${s.node}`,
        caption: `El nodo ${s.from} envía ${s.peer ? 'su escritura pendiente' : 'el dato'} al ${s.node}.`,
      };
    }
    return {
      entry: `El nodo ${s.node} lo obtuvo del ${s.from}`,
      caption: `El nodo ${s.node} ${s.isPoll ? 'consulta' : 'pregunta'} al ${s.from} y recibe el dato.`,
    };
  },
  noticed: (s) => {
    const entry = `El nodo ${s.node} ${verdict(s, true)}`;
    const result = verdict(s, s.from !== s.peer);
    return { entry, caption: s.from ? `El nodo ${s.node} oye al ${s.from} y ${result}.` : `${entry}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? `, también con ${by(s.nodes.length, 'un ayudante', 'ayudantes')}` : '';
    return {
      entry: `Falló el sondeo del nodo ${s.node}`,
      caption: `El nodo ${s.node} sondea al ${s.peer}${helpers}. Sin ack, ${s.belief === 'dead' ? 'lo da por caído' : 'sospecha'}.`,
    };
  },
  unanswered: (s) => ({
    entry: `El nodo ${s.node} no tuvo respuesta`,
    caption: `El nodo ${s.node} espera en vano al ${s.peer} y ${verdict(s)}.`,
  }),
  silence: (s) => ({
    entry: `El nodo ${s.node} vio vencido su plazo`,
    caption: `Sin noticias del nodo ${s.peer}, vence el plazo del nodo ${s.node}.`,
  }),
  phi: (s) => ({
    entry: `El nodo ${s.node} vio φ demasiado alto`,
    caption: `Sin latidos del nodo ${s.peer}, φ sube hasta el umbral en el nodo ${s.node}.`,
  }),
  'own-verdict': () => ({
    entry: 'Cada nodo decide por su cuenta',
    caption: 'Nadie difunde el veredicto. Cada nodo espera a su temporizador.',
  }),
  'connection-closed': (s) => ({
    entry: `El nodo ${s.node} perdió contacto con el ${s.peer}`,
    caption: `Se cierra la conexión del nodo ${s.peer}, y el ${s.node} ${verdict(s)}.`,
  }),
  'connection-refused': (s) => ({
    entry: `El nodo ${s.node} perdió contacto con el ${s.peer}`,
    caption: `El nodo ${s.node} no alcanza al ${s.peer}, así que ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, { kind, subjects, total }) => {
    const suspect = kind === 'split' ? 'de un nodo vivo' : subjects.length === 1 ? `del nodo ${s.peer}` : 'de alguien';
    return {
      entry: `${s.count === s.needed && s.count >= total ? 'Todos' : `${count(s.count)} nodos`} sospechan ${suspect}`,
      caption: 'El gossip propaga sospechas. Quien sospecha inicia un plazo.',
    };
  },
  confirmed: (s) => ({
    entry: `El nodo ${s.node} cuenta ${by(s.nodes.length, 'una confirmación', `${s.nodes.length} confirmaciones`)}`,
    caption: `${by(s.nodes.length, 'Otro nodo confirma', 'Otros nodos confirman')} una sospecha, y el nodo ${s.node} acorta su plazo.`,
  }),
  'suspicion-expired': (s) =>
    s.nodes.length > 0
      ? {
          entry: `El plazo del nodo ${s.node} bajó a cero`,
          caption: `${by(s.nodes.length, 'Una confirmación agota', 'Las confirmaciones agotan')} el plazo del nodo ${s.node}, que declara muerto al ${s.peer}.`,
        }
      : {
          entry: `Venció el plazo del nodo ${s.node}`,
          caption: `Vence el plazo del nodo ${s.node}, que declara muerto al ${s.peer}.`,
        },
  reported: (s) => ({
    entry: `Mayoría: el nodo ${s.peer} ha caído`,
    caption: `Con suficientes maestros, el nodo ${s.node} da por muerto al ${s.peer}.`,
  }),
  'verdict-spread': (s) => ({
    entry: `Llegó el aviso del nodo ${s.from}`,
    caption: `El nodo ${s.from} difunde el fallo, y los nodos empiezan a rechazar clientes.`,
  }),
  'stepped-down': (s, { kind }) => ({
    entry: `El nodo ${s.node} ${kind === 'leader' ? 'renunció' : 'dejó de atender'}`,
    caption: `El nodo ${s.node} no oye a una mayoría y ${kind === 'leader' ? 'renuncia' : 'deja de atender'}.`,
  }),
  demoted: (s) => ({
    entry: `El nodo ${s.node} pasó a ser réplica`,
    caption: `El nodo ${s.node} descubre que lo relevaron y pasa a ser réplica.`,
  }),
  rejoined: (s) => ({
    entry: `El nodo ${s.node} alcanzó a la mayoría`,
    caption: `El nodo ${s.node} se reconecta con la mayoría de los maestros.`,
  }),
  'election-timeout': (s) => ({
    entry: `Nodo ${s.node}: venció el plazo de elección`,
    caption: `El nodo ${s.node} no oye a ningún líder e inicia una elección.`,
  }),
  'vote-refused': (s) => ({
    entry: s.count > 1 ? `Llegaron ${s.count} negativas` : `Llegó la negativa del nodo ${s.from}`,
    caption:
      s.peer && s.count === 1
        ? `El nodo ${s.from} niega su voto: aún ${s.peer === s.from ? 'era el líder' : `seguía al ${s.peer}`}.`
        : 'Se niega quien ya votó, conoce a un líder o tiene datos más recientes.',
  }),
  elected: (s, { kind }) => {
    const result = kind === 'leader' ? 'pasa a ser líder' : `releva al ${s.peer}`;
    return s.nodes.length === 0
      ? { entry: `El nodo ${s.node} tomó el relevo`, caption: `El nodo ${s.node} ${result}.` }
      : {
          entry: `El nodo ${s.node} ganó la votación`,
          caption: `El nodo ${s.node} reúne votos suficientes y ${result}.`,
        };
  },
  'first-message': contact,
  crossed: contact,
  resent: (s) => ({
    entry: `Un reintento llegó al nodo ${s.node}`,
    caption: `Un reintento entrega al nodo ${s.node} el mensaje pendiente del ${s.from}.`,
  }),
  answered: (s) => ({
    entry: `El nodo ${s.peer} respondió al ${s.node}`,
    caption: `Cuando el nodo ${s.peer} responde, el ${s.node} lo da por vivo.`,
  }),
  followed: (s) => ({
    entry: `El nodo ${s.node} sigue al ${s.peer}`,
    caption: `El nodo ${s.node} se entera de que ahora lidera el ${s.peer}.`,
  }),
  refuted: (s) => ({
    entry: `El nodo ${s.node} refutó con un «vivo» más nuevo`,
    caption: `El nodo ${s.node} sube su encarnación y refuta lo que se decía de él.`,
  }),
  verified: (s) => ({
    entry: `El nodo ${s.node} comprobó si el ${s.peer} vive`,
    caption: `Según el gossip, el nodo ${s.peer} vive; el ${s.node} lo comprueba.`,
  }),
  forwarded: (s) => ({
    entry: `La solicitud llegó al nodo ${s.node}`,
    caption: `El nodo ${s.from} pasa la solicitud al coordinador, el nodo ${s.node}.`,
  }),
  'read-first': (s) => ({
    entry: `El nodo ${s.node} leyó las versiones`,
    caption: `El nodo ${s.node} lee primero las versiones de las réplicas.`,
  }),
  asked: (s) => ({
    entry: `El nodo ${s.node} consultó ${toNamed(s.nodes)}`,
    caption: `El nodo ${s.node} envía la solicitud ${toNamed(s.nodes)}.`,
  }),
  hinted: (s) => {
    const [keeper, owners] =
      s.count > 1 ? ['Se guardan hints', s.nodes] : [`El nodo ${s.node} guarda un hint`, [s.peer]];
    const entry = `${keeper} para ${named(owners)}`;
    return { entry, caption: `${entry}, que no ${by(owners.length, 'respondía', 'respondían')}.` };
  },
  quorum: (s, q) => ({
    entry: `Cuórum: ${tally(s, q)}`,
    caption: `El nodo ${s.node} reúne su cuórum de ${s.needed} ${by(s.needed, 'respuesta', 'respuestas')}.`,
  }),
  replied: (s, q) => {
    const { verdict: result = 'waiting', is_write: isWrite } = q.store?.client ?? {};
    return {
      entry: `${isWrite ? 'Escritura' : 'Lectura'} ${RESULTS[result]}${s.needed > 0 ? `: ${tally(s, q)}` : ''}`,
    };
  },
  'handed-off': remedy('El hinted handoff'),
  'read-repaired': remedy('La reparación en lectura'),
  repaired: (s, question) =>
    question.kind === 'update'
      ? {
          entry: `La antientropía llegó a ${count(s.count)} ${by(s.count, 'nodo', 'nodos')}`,
          caption: 'Al resto solo le llega por antientropía, no por gossip.',
        }
      : remedy('La antientropía')(s, question),
  blocked: (s) => ({
    entry: `${s.isPing ? 'Ping' : 'Mensaje'} del nodo ${s.node} bloqueado`,
    caption: `El corte detiene el ${s.isPing ? 'ping' : 'mensaje'} del nodo ${s.node} al ${s.peer}.`,
  }),
  'helpers-asked': (s) => {
    const helpers = by(s.nodes.length, 'un ayudante', `${s.nodes.length} ayudantes`);
    return {
      entry: `El nodo ${s.node} acudió a ${helpers}`,
      caption: `Sin ack, el nodo ${s.node} pide a ${helpers} que ${by(s.nodes.length, 'sondee', 'sondeen')} al nodo ${s.peer}.`,
    };
  },
  'ack-relayed': (s) => ({
    entry: `El ack llegó por el nodo ${s.from}`,
    caption: `El nodo ${s.from} reenvía el ack, y el sondeo del ${s.node} tiene éxito.`,
  }),
  tolerated: (s) => ({
    entry: 'Aún sin falsos positivos',
    caption: `Sin falso positivo: otros pasan los latidos del nodo ${s.peer} al ${s.node}.`,
  }),
  admitted: (s) => ({
    entry: `El nodo ${s.node} admitió al ${s.peer}`,
    caption: `El nodo ${s.node} es el primero en admitir al ${s.peer}.`,
  }),
  announced: (s) => ({
    entry: `El nodo ${s.peer} avisó al ${s.node}`,
    caption: `El nodo ${s.peer} avisa al ${s.node} de que está aquí.`,
  }),
  introduced: (s) =>
    s.from === s.peer
      ? {
          entry: `El nodo ${s.node} conoció al ${s.peer}`,
          caption: `El nodo ${s.node} recibe un mensaje directo del ${s.peer}.`,
        }
      : {
          entry: `El nodo ${s.from} avisó al ${s.node}`,
          caption: `El nodo ${s.from} le habla al ${s.node} del nodo ${s.peer}.`,
        },
  committed: (s) => ({
    entry: s.from ? `El nodo ${s.from} asigna una parte al ${s.node}` : `El nodo ${s.node} recibirá una parte`,
    caption: `Se confirma el plan, que asigna particiones al nodo ${s.node}.`,
  }),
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
    isHere: (node) => `${node} está aquí`,
    andMore: (claim, others) => `${claim} + ${others} más`,
    ringWith: (node) => `nuevo anillo, con ${node}`,
    heartbeatOf: (node, counter) => `latido #${counter} de ${node}`,
    earlierWrite: 'escritura anterior',
    oldNews: (node) => `dato viejo de ${node}`,
    tookOver: (node) => `${node} tomó el relevo`,
    beliefs: {
      alive: (node) => `${node} vive`,
      suspect: (node) => `${node} es sospechoso`,
      dead: (node) => `${node} está muerto`,
      left: (node) => `${node} se retiró`,
    },
  },
  due: 'vence en la próxima revisión',
  isSilent: (node) => `${node} calla`,
  lastHeartbeat: (counter) => (counter > 0 ? `último latido: #${counter}` : 'aún sin latidos'),
  silentFor: (time) => `${time} sin latidos`,
  blame: (s) =>
    s.belief === 'dead' ? `El nodo ${s.node} declaró muerto al ${s.peer}` : `El nodo ${s.node} sospechó del ${s.peer}`,
  kept: 'Lo guardado se conserva.',
};

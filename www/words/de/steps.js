/** Free play: the steps from an action to its answer. */
import { numbersIn } from '../numbers.js';

/** @import { Step, Teller, Tellers } from '../en/steps.js' */

const { count, list } = numbersIn('de-DE');

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) => (ids.length > 4 ? `${count(ids.length)} Knoten` : `Knoten ${list(ids)}`);
/** @type {(step: Step, object?: string) => string} */
function verdict({ belief }, object = 'ihn') {
  if (belief === 'suspect') return `verdächtigt ${object}`;
  return belief === 'left' ? `sieht ${object} gehen` : `führt ${object} als ${belief === 'alive' ? 'lebend' : 'tot'}`;
}
/** @type {(step: Step, question: import('../../engine/types.js').ActionQuestion) => string} */
function tally({ nodes, needed }, { store }) {
  const areAcks = store?.client?.is_write && store.client.verdict !== 'failed';
  const senders = [...new Set(nodes)];
  if (nodes.length > needed) return `${nodes.length} ${areAcks ? 'Acks' : 'Antworten'} von ${named(senders)}`;
  return `${nodes.length} von ${needed} ${areAcks ? by(needed, 'Ack', 'Acks') : by(needed, 'Antwort', 'Antworten')}`;
}
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => ({
  entry: `${name} erreichte ${s.count > 1 ? `${s.count} Repliken` : `Knoten ${s.node}`}`,
  caption: `${name} bringt es ${s.count > 1 ? `zu ${s.count} Repliken` : `von Knoten ${s.from} zu Knoten ${s.node}`}.`,
});
/** @type {Teller} */
const contact = (s) =>
  s.isPoll
    ? { entry: `Knoten ${s.from} fragte Knoten ${s.node} ab`, caption: `Knoten ${s.from} fragt Knoten ${s.node} ab.` }
    : {
        entry: `Knoten ${s.node} hörte von Knoten ${s.from}`,
        caption: `Eine Nachricht von Knoten ${s.from} erreicht Knoten ${s.node}${s.belief && s.belief !== 'dead' && s.peer === s.from ? `; der ${verdict(s)}` : ''}.`,
      };
const RESULTS = {
  waiting: 'offen',
  acknowledged: 'bestätigt',
  fresh: 'aktuell',
  stale: 'veraltet',
  failed: 'gescheitert',
};

/** @type {Partial<Tellers>} */
const tellers = {
  'first-told': (s) => {
    if (s.request === null) {
      return {
        entry: `Knoten ${s.from} sagte es Knoten ${s.node}`,
        caption: `Knoten ${s.from} sendet ${s.peer ? 'seinen offenen Schreibzugriff' : 'es'} an Knoten ${s.node}.`,
      };
    }
    return {
      entry: `Knoten ${s.node} holte es von Knoten ${s.from}`,
      caption: `Knoten ${s.node} fragt Knoten ${s.from}${s.isPoll ? ' ab' : ''} und erhält es.`,
    };
  },
  noticed: (s) => {
    const entry = `Knoten ${s.node} ${verdict(s, `Knoten ${s.peer}`)}`;
    const result = s.from === s.peer ? verdict(s) : verdict(s, `Knoten ${s.peer}`);
    return { entry, caption: s.from ? `Knoten ${s.node} hört von Knoten ${s.from} und ${result}.` : `${entry}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? `, auch über ${by(s.nodes.length, 'einen Helfer', 'Helfer')}` : '';
    return {
      entry: `Probe von Knoten ${s.node} scheiterte`,
      caption: `Knoten ${s.node} pingt Knoten ${s.peer} an${helpers}. Kein Ack ${s.belief === 'dead' ? 'gilt als Absturz' : 'heißt Verdacht'}.`,
    };
  },
  unanswered: (s) => ({
    entry: `Knoten ${s.node} bekam keine Antwort`,
    caption: `Knoten ${s.node} wartet vergeblich auf Knoten ${s.peer} und ${verdict(s)}.`,
  }),
  silence: (s) => ({
    entry: `Knoten ${s.node} fand den Timer abgelaufen`,
    caption: `Ohne Neues von Knoten ${s.peer} läuft bei Knoten ${s.node} der Timer ab.`,
  }),
  phi: (s) => ({
    entry: `Knoten ${s.node}: φ ist zu hoch`,
    caption: `Ohne Heartbeats von Knoten ${s.peer} steigt φ bei Knoten ${s.node} zur Schwelle.`,
  }),
  'own-verdict': () => ({
    entry: 'Jeder Knoten entscheidet selbst',
    caption: 'Keiner gibt das Urteil weiter. Jeder wartet auf seinen Timer.',
  }),
  'connection-closed': (s) => ({
    entry: `Knoten ${s.node} verlor Kontakt zu Knoten ${s.peer}`,
    caption: `Die Verbindung zu Knoten ${s.peer} endet; Knoten ${s.node} ${verdict(s)}.`,
  }),
  'connection-refused': (s) => ({
    entry: `Knoten ${s.node} verlor Kontakt zu Knoten ${s.peer}`,
    caption: `Knoten ${s.node} erreicht Knoten ${s.peer} nicht und ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, { kind, subjects, total }) => {
    const suspect = kind === 'split' ? 'einen lebenden' : subjects.length === 1 ? `Knoten ${s.peer}` : 'jemanden';
    return {
      entry: `${s.count === s.needed && s.count >= total ? 'Alle' : `${count(s.count)} Knoten`} verdächtigen ${suspect}`,
      caption: 'Verdacht verbreitet sich per Gossip. Wer verdächtigt, startet einen Timer.',
    };
  },
  confirmed: (s) => ({
    entry: `Knoten ${s.node} zählt ${by(s.nodes.length, 'eine Bestätigung', `${s.nodes.length} Bestätigungen`)}`,
    caption: `${by(s.nodes.length, 'Ein weiterer Knoten bestätigt', 'Weitere Knoten bestätigen')} einen Verdacht: Knoten ${s.node} kürzt seinen Timer.`,
  }),
  'suspicion-expired': (s) =>
    s.nodes.length > 0
      ? {
          entry: `Timer von Knoten ${s.node} fiel auf null`,
          caption: `${by(s.nodes.length, 'Eine Bestätigung beendet', 'Bestätigungen beenden')} den Timer: Knoten ${s.node} erklärt Knoten ${s.peer} für tot.`,
        }
      : {
          entry: `Timer von Knoten ${s.node} lief ab`,
          caption: `Der Timer läuft ab: Knoten ${s.node} erklärt Knoten ${s.peer} für tot.`,
        },
  reported: (s) => ({
    entry: `Mehrheit: Knoten ${s.peer} ist tot`,
    caption: `Genug Master stimmen zu: Knoten ${s.node} erklärt Knoten ${s.peer} für tot.`,
  }),
  'verdict-spread': (s) => ({
    entry: `Meldung von Knoten ${s.from} kam an`,
    caption: `Knoten ${s.from} meldet den Ausfall, und Knoten weisen nun Clients ab.`,
  }),
  'stepped-down': (s, { kind }) => ({
    entry: `Knoten ${s.node} ${kind === 'leader' ? 'trat zurück' : 'bedient nicht mehr'}`,
    caption: `Knoten ${s.node} erreicht keine Mehrheit und ${kind === 'leader' ? 'tritt zurück' : 'weist Clients ab'}.`,
  }),
  demoted: (s) => ({
    entry: `Knoten ${s.node} wurde zur Replik`,
    caption: `Knoten ${s.node} erfährt von seiner Ablösung und wird zur Replik.`,
  }),
  rejoined: (s) => ({
    entry: `Knoten ${s.node} erreichte die Mehrheit`,
    caption: `Knoten ${s.node} erreicht wieder die Mehrheit der Master.`,
  }),
  'election-timeout': (s) => ({
    entry: `Wahl-Timer von Knoten ${s.node} lief ab`,
    caption: `Knoten ${s.node} hört keinen Leader und startet eine Wahl.`,
  }),
  'vote-refused': (s) => ({
    entry: s.count > 1 ? `${s.count} Absagen kamen an` : `Absage von Knoten ${s.from} kam an`,
    caption:
      s.peer && s.count === 1
        ? `Knoten ${s.from} verweigert die Stimme: Er ${s.peer === s.from ? 'war noch Leader' : `folgte noch Knoten ${s.peer}`}.`
        : 'Wer schon gewählt hat, einen Leader kennt oder neuere Daten hat, lehnt ab.',
  }),
  elected: (s, { kind }) => {
    const result = kind === 'leader' ? 'wird Leader' : `ersetzt Knoten ${s.peer}`;
    return s.nodes.length === 0
      ? { entry: `Knoten ${s.node} übernahm`, caption: `Knoten ${s.node} ${result}.` }
      : { entry: `Knoten ${s.node} gewann die Wahl`, caption: `Knoten ${s.node} sammelt genug Stimmen und ${result}.` };
  },
  'first-message': contact,
  crossed: contact,
  resent: (s) => ({
    entry: `Neuer Versuch erreichte Knoten ${s.node}`,
    caption: `Ein neuer Versuch bringt die Nachricht von Knoten ${s.from} zu Knoten ${s.node}.`,
  }),
  answered: (s) => ({
    entry: `Knoten ${s.peer} antwortete Knoten ${s.node}`,
    caption: `Sobald Knoten ${s.peer} antwortet, führt ihn Knoten ${s.node} als lebend.`,
  }),
  followed: (s) => ({
    entry: `Knoten ${s.node} folgt Knoten ${s.peer}`,
    caption: `Knoten ${s.node} erfährt, dass jetzt Knoten ${s.peer} führt.`,
  }),
  refuted: (s) => ({
    entry: `Knoten ${s.node} widersprach mit neuerem „lebt“`,
    caption: `Knoten ${s.node} erhöht seine Inkarnation und widerlegt so eine Meldung.`,
  }),
  verified: (s) => ({
    entry: `Knoten ${s.node} prüfte Knoten ${s.peer}`,
    caption: `Laut Gossip lebt Knoten ${s.peer}; Knoten ${s.node} prüft das nach.`,
  }),
  forwarded: (s) => ({
    entry: `Anfrage erreichte Knoten ${s.node}`,
    caption: `Knoten ${s.from} gibt die Anfrage an den Koordinator, Knoten ${s.node}.`,
  }),
  'read-first': (s) => ({
    entry: `Knoten ${s.node} las die alten Versionen`,
    caption: `Knoten ${s.node} liest zuerst die Versionen der Repliken.`,
  }),
  asked: (s) => ({
    entry: `Knoten ${s.node} fragte ${named(s.nodes)}`,
    caption: `Knoten ${s.node} sendet die Anfrage an ${named(s.nodes)}.`,
  }),
  hinted: (s) => {
    const [keeper, owners] = s.count > 1 ? ['Es gibt Hints', s.nodes] : [`Knoten ${s.node} hält einen Hint`, [s.peer]];
    const entry = `${keeper} für ${named(owners)}`;
    return {
      entry,
      caption: `${entry}, ${by(owners.length, 'der unerreichbar schien', 'die unerreichbar schienen')}.`,
    };
  },
  quorum: (s, q) => ({
    entry: `Quorum: ${tally(s, q)}`,
    caption: `Knoten ${s.node} sammelt sein Quorum: ${s.needed} ${by(s.needed, 'Antwort', 'Antworten')}.`,
  }),
  replied: (s, q) => {
    const { verdict: result = 'waiting', is_write: isWrite } = q.store?.client ?? {};
    return {
      entry: `${isWrite ? 'Schreiben' : 'Lesezugriff'} ${RESULTS[result]}${s.needed > 0 ? `: ${tally(s, q)}` : ''}`,
    };
  },
  'handed-off': remedy('Hinted Handoff'),
  'read-repaired': remedy('Read Repair'),
  repaired: (s, question) =>
    question.kind === 'update'
      ? {
          entry: `Anti-Entropie erreichte ${by(s.count, 'einen', count(s.count))} Knoten`,
          caption: 'Den Rest erreicht nur die Anti-Entropie, nicht der Gossip.',
        }
      : remedy('Anti-Entropie')(s, question),
  blocked: (s) => ({
    entry: `${s.isPing ? 'Ping' : 'Nachricht'} von Knoten ${s.node} blockiert`,
    caption: `Der Schnitt stoppt ${s.isPing ? 'den Ping' : 'die Nachricht'} von Knoten ${s.node} an Knoten ${s.peer}.`,
  }),
  'helpers-asked': (s) => {
    const helpers = by(s.nodes.length, 'einen Helfer', `${s.nodes.length} Helfer`);
    return {
      entry: `Knoten ${s.node} fragte ${helpers}`,
      caption: `Kein Ack: Knoten ${s.node} bittet ${helpers}, Knoten ${s.peer} anzupingen.`,
    };
  },
  'ack-relayed': (s) => ({
    entry: `Das Ack kam über Knoten ${s.from}`,
    caption: `Knoten ${s.from} gibt das Ack weiter: Die Probe von Knoten ${s.node} gelingt.`,
  }),
  tolerated: (s) => ({
    entry: 'Bisher kein Fehlalarm',
    caption: `Kein Fehlalarm: Andere bringen Knoten ${s.node} die Heartbeats von Knoten ${s.peer}.`,
  }),
  admitted: (s) => ({
    entry: `Knoten ${s.node} nahm Knoten ${s.peer} auf`,
    caption: `Knoten ${s.node} nimmt Knoten ${s.peer} als Erster auf.`,
  }),
  announced: (s) => ({
    entry: `Knoten ${s.peer} informierte Knoten ${s.node}`,
    caption: `Knoten ${s.peer} sagt Knoten ${s.node}, dass er da ist.`,
  }),
  introduced: (s) =>
    s.from === s.peer
      ? {
          entry: `Knoten ${s.node} traf Knoten ${s.peer}`,
          caption: `Knoten ${s.node} hört direkt von Knoten ${s.peer}.`,
        }
      : {
          entry: `Knoten ${s.from} sagte es Knoten ${s.node}`,
          caption: `Knoten ${s.from} erzählt Knoten ${s.node} von Knoten ${s.peer}.`,
        },
  committed: (s) => ({
    entry: s.from ? `Knoten ${s.from} teilt ${s.node} einen Anteil zu` : `Knoten ${s.node} erhält einen Anteil`,
    caption: `Der Plan wird bestätigt. Er teilt Knoten ${s.node} Partitionen zu.`,
  }),
};

/** @type {import('../fallback.js').Translation<typeof import('../en/steps.js').steps>} */
export const steps = {
  steps: tellers,
  arrows: {
    steps: {
      reported: 'Ausfallmeldung',
      'vote-refused': 'Stimme verweigert',
      'handed-off': 'Hinted Handoff',
      'read-repaired': 'Read Repair',
      repaired: 'Anti-Entropie',
    },
    isHere: (node) => `${node} ist da`,
    andMore: (claim, others) => `${claim} + ${others} weitere`,
    ringWith: (node) => `neuer Ring, mit ${node}`,
    heartbeatOf: (node, counter) => `Heartbeat #${counter} von ${node}`,
    earlierWrite: 'früherer Schreibzugriff',
    oldNews: (node) => `alter Stand von ${node}`,
    tookOver: (node) => `${node} hat übernommen`,
    beliefs: {
      alive: (node) => `${node} lebt`,
      suspect: (node) => `${node} ist verdächtig`,
      dead: (node) => `${node} ist tot`,
      left: (node) => `${node} ist ausgetreten`,
    },
  },
  due: 'bei nächster Prüfung fällig',
  isSilent: (node) => `${node} schweigt`,
  lastHeartbeat: (counter) => (counter > 0 ? `letzter Heartbeat: #${counter}` : 'noch kein Heartbeat'),
  silentFor: (time) => `${time} ohne Heartbeat`,
  blame: (s) =>
    s.belief === 'dead' ? `Knoten ${s.node} erklärte ${s.peer} für tot` : `Knoten ${s.node} verdächtigte ${s.peer}`,
  kept: 'Gespeichertes ist noch da.',
};

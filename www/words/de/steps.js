/** Free play: the steps from an action to its answer. */
import { numbersIn } from '../numbers.js';

/** @import { Step, Teller, Tellers } from '../en/steps.js' */

const { count, list } = numbersIn('de-DE');

/** @type {Record<string, string>} */
const BELIEFS = { alive: 'lebendig', suspect: 'verdächtig', dead: 'tot', left: 'ausgetreten' };
/** @type {Record<string, string>} */
const RESULTS = { acknowledged: 'bestätigt', fresh: 'aktuell', stale: 'veraltet', failed: 'gescheitert' };

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) => (ids.length > 4 ? `${count(ids.length)} Knoten` : `Knoten ${list(ids)}`);
/** @type {(step: Step, object?: string) => string} */
const verdict = ({ belief }, object = 'ihn') => `hält ${object} für ${BELIEFS[belief ?? 'dead']}`;
const tally = (/** @type {Step} */ s) => `${s.nodes.length} von ${s.needed} ${by(s.needed, 'Antwort', 'Antworten')}`;
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => {
  const way = s.count > 1 ? `zu ${s.count} Repliken` : `von Knoten ${s.from} zu ${s.node}`;
  return { entry: `${name} ${way}`, caption: `${name} brachte den Wert ${way}.` };
};

/** @type {Tellers} */
const tellers = {
  'first-told': (s) => ({
    entry: `Knoten ${s.from} sagte es Knoten ${s.node}`,
    caption: `Knoten ${s.node} hat es von Knoten ${s.from} (${s.message}).`,
  }),
  noticed: (s) => {
    const source = s.from ? `hört von Knoten ${s.from} (${s.message}) und ` : '';
    const result = verdict(s, String(s.peer));
    return { entry: `Knoten ${s.node} ${result}`, caption: `Knoten ${s.node} ${source}${result}.` };
  },
  'probe-failed': (s) => {
    const helpers = s.nodes.length > 0 ? ' auch über Helfer' : '';
    return {
      during: `Knoten ${s.node} prüft Knoten ${s.peer}${helpers && `, notfalls${helpers}`}.`,
      entry: `Probe von Knoten ${s.node} gescheitert`,
      caption: `Knoten ${s.node} bekam${helpers} kein Ack von Knoten ${s.peer} und ${verdict(s)}.`,
    };
  },
  unanswered: (s) => ({
    during: `Knoten ${s.node} wartet auf Antwort von Knoten ${s.peer} (${s.message}).`,
    entry: `Keine Antwort von ${s.peer} an ${s.node}`,
    caption: `Knoten ${s.node} bekam keine Antwort von Knoten ${s.peer} und ${verdict(s)}.`,
  }),
  silence: (s) => ({
    entry: `Timer von Knoten ${s.node} lief ab`,
    caption: `Knoten ${s.node} hörte nichts Neues von Knoten ${s.peer}, also lief sein Timer ab.`,
  }),
  phi: (s) => ({
    entry: `φ von Knoten ${s.node} an der Schwelle`,
    caption: `Ohne neuen Heartbeat von Knoten ${s.peer} erreichte φ bei Knoten ${s.node} die Schwelle.`,
  }),
  'connection-closed': (s) => ({
    entry: `Verbindung von Knoten ${s.node} brach ab`,
    caption: `Knoten ${s.node} verlor die Verbindung zu Knoten ${s.peer} und ${verdict(s)}.`,
  }),
  'connection-refused': (s) => ({
    during: `Knoten ${s.node} versucht, Knoten ${s.peer} zu erreichen.`,
    entry: `Knoten ${s.node} erreichte ${s.peer} nicht`,
    caption: `Knoten ${s.node} konnte Knoten ${s.peer} selbst nicht erreichen und ${verdict(s)}.`,
  }),
  'suspicion-spread': (s, _question) => ({
    during: 'Der Verdacht verbreitet sich per Gossip.',
    entry: `${count(s.count)} haben einen Verdacht`,
    caption: `${count(s.count)} haben einen Verdacht. Bestätigungen können ihre Timer kürzen.`,
  }),
  confirmed: (s) => {
    const shortened = `${s.count} ${by(s.count, 'Bestätigung kürzte', 'Bestätigungen kürzten')} den Timer`;
    return {
      during: 'Jede weitere gescheiterte Probe bestätigt den Verdacht und kürzt die Timer.',
      entry: shortened,
      caption: `${shortened} von Knoten ${s.node} auf ${s.time}.`,
    };
  },
  'suspicion-expired': (s) => ({
    entry: `Timer von Knoten ${s.node} lief ab`,
    caption: `Bei Knoten ${s.node} lief der Timer zuerst ab. Er erklärt Knoten ${s.peer} für tot.`,
  }),
  reported: (s) => ({
    during: `Knoten ${s.node} zählt die Master, die Knoten ${s.peer} als ausgefallen melden.`,
    entry: `${s.nodes.length} Master einig: ${s.peer} ist ausgefallen`,
    caption: `Die Meldungen von ${named(s.nodes)} sind die Mehrheit: Knoten ${s.node} erklärt ${s.peer} für tot.`,
  }),
  'verdict-spread': (s) => ({
    entry: `Knoten ${s.from} sagte es ${count(s.count)} anderen`,
    caption: `Knoten ${s.from} sendet ${s.message} an alle. Solange ein Shard fehlt, weisen sie Clients ab.`,
  }),
  'stepped-down': (s, { kind }) => {
    const result = kind === 'leader' ? 'tritt zurück' : 'weist Clients ab';
    return { entry: `Knoten ${s.node} ${result}`, caption: `Knoten ${s.node} hört keine Mehrheit mehr und ${result}.` };
  },
  demoted: (s) => ({
    entry: `Knoten ${s.node} wurde Replik`,
    caption: `Knoten ${s.node} erfährt von ${s.from} (${s.message}), dass er ersetzt wurde, und wird Replik.`,
  }),
  rejoined: (s) => ({
    entry: `Knoten ${s.node} erreichte die Mehrheit`,
    caption: `Knoten ${s.node} hört wieder die Mehrheit der Master.`,
  }),
  'election-timeout': (s) => ({
    entry: `Wahl-Timeout bei Knoten ${s.node}`,
    caption: `Knoten ${s.node} hörte bis zum Wahl-Timeout keinen Leader und bittet um Stimmen.`,
  }),
  'vote-refused': (s) => ({
    during: 'Wer noch dem alten Leader folgt oder schon gewählt hat, verweigert seine Stimme.',
    entry: s.count > 1 ? `${s.count} Stimmen verweigert` : `Knoten ${s.from} verweigerte die Stimme`,
    caption: `Knoten ${s.from} verweigerte Knoten ${s.node} seine Stimme${s.peer ? `: Er folgt noch ${s.peer}` : ''}.`,
  }),
  elected: (s, { kind }) => {
    const result = `Knoten ${s.node} ${kind === 'leader' ? 'führt' : `ersetzt Knoten ${s.peer}`}`;
    if (s.nodes.length === 0) return { entry: `Knoten ${s.node} übernahm`, caption: `${result}.` };
    return {
      during: `Knoten ${s.node} bittet um Stimmen und braucht ${s.needed}.`,
      entry: `Knoten ${s.node} gewann die Wahl`,
      caption: `${result}, gewählt von ${named(s.nodes)}.`,
    };
  },
  'first-message': (s) => ({
    entry: `Knoten ${s.from} erreichte Knoten ${s.node}`,
    caption: `Knoten ${s.from} erreichte zuerst Knoten ${s.node} (${s.message}).`,
  }),
  crossed: (s) => ({
    entry: `Zuerst hinüber: ${s.from} an ${s.node}`,
    caption: `Zuerst hinüber: ${s.message} von Knoten ${s.from} an ${s.node}${s.timer && ` (Timer „${s.timer}“)`}.`,
  }),
  resent: (s) => ({
    entry: `TCP kam von ${s.from} zu ${s.node} durch`,
    caption: `TCPs nächster Versuch brachte eine wartende Nachricht (${s.message}) von Knoten ${s.from} zu ${s.node}.`,
  }),
  refuted: (s) => ({
    entry: `Knoten ${s.node} widersprach`,
    caption: `Knoten ${s.node} hört, was Knoten ${s.from} über ihn glaubt, und widerspricht mit höherer Inkarnation.`,
  }),
  verified: (s) => ({
    entry: `Knoten ${s.node} fragte bei ${s.peer} nach`,
    caption: `Knoten ${s.node} hörte per Gossip von Knoten ${s.peer}; ${s.message} bestätigte, dass er lebt.`,
  }),
  forwarded: (s) => ({
    entry: `Knoten ${s.from} gab an ${s.node} weiter`,
    caption: `Knoten ${s.from} gab die Anfrage an ihren Koordinator weiter, Knoten ${s.node}.`,
  }),
  'read-first': (s) => {
    const caption = `Knoten ${s.node} liest zuerst die aktuellen Versionen von den Repliken.`;
    return { during: caption, entry: `Knoten ${s.node} las die alten Versionen`, caption };
  },
  asked: (s) => {
    const caption = `Knoten ${s.node} ${s.needed ? 'koordiniert und ' : ''}fragt ${named(s.nodes)} (${s.message}).`;
    return { during: caption, entry: `Knoten ${s.node} fragt ${named(s.nodes)}`, caption };
  },
  hinted: (s) => {
    const entry = s.count > 1 ? `Es gibt Hints für ${named(s.nodes)}` : `Knoten ${s.node} hat einen Hint für ${s.peer}`;
    return { entry, caption: `${entry}, ${by(s.nodes.length, 'der unerreichbar war', 'die unerreichbar waren')}.` };
  },
  quorum: (s, _question) => ({
    entry: `Quorum: ${tally(s)}`,
    caption: `Knoten ${s.node} hat sein Quorum: ${tally(s)}.`,
  }),
  replied: (s, { store }) => {
    const outcome = `${store?.client?.is_write ? 'Schreiben' : 'Lesen'} ${RESULTS[store?.client?.verdict ?? '']}`;
    return { entry: s.needed > 0 ? `${outcome}: ${tally(s)}` : outcome };
  },
  'handed-off': remedy('Hinted Handoff'),
  'read-repaired': remedy('Read Repair'),
  repaired: remedy('Anti-Entropie'),
};

/** @type {typeof import('../en/steps.js').steps} */
export const steps = {
  steps: tellers,
  arrows: {
    steps: {
      confirmed: 'gibt Bestätigung weiter',
      reported: 'Ausfallmeldung',
      'vote-refused': 'Stimme verweigert',
      'handed-off': 'Hinted Handoff',
      'read-repaired': 'Read Repair',
      repaired: 'Anti-Entropie',
    },
    tookOver: (node) => `${node} hat übernommen`,
    beliefs: {
      alive: (node) => `${node} lebt`,
      suspect: (node) => `${node} ist verdächtig`,
      dead: (node) => `${node} ist tot`,
      left: (node) => `${node} ist ausgetreten`,
    },
  },
  first: 'zuerst',
  due: 'bei der nächsten Prüfung',
  kept: 'Gespeichertes ist noch da.',
  by: { timer: 'Eigener Timer', disconnect: 'Eigene Verbindung', subject: 'Direkt gehört', message: 'Von anderen' },
};

/** Free play: the steps from an action to its answer. */
import { numbersIn } from '../numbers.js';

/** @import { Step, Teller, Tellers } from '../en/steps.js' */

const { count, list } = numbersIn('de-DE');

/** @type {Record<string, string>} */
const BELIEFS = { alive: 'lebendig', suspect: 'verdächtig', dead: 'tot', left: 'ausgetreten' };
/** @type {Record<string, string>} */
const RESULTS = { acknowledged: 'bestätigt', fresh: 'aktuell', stale: 'veraltet', failed: 'gescheitert' };
const CONFIRMING = 'Jede weitere gescheiterte Probe bestätigt den Verdacht und kürzt die Timer.';

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
const named = (/** @type {number[]} */ ids) => (ids.length > 4 ? `${count(ids.length)} Knoten` : `Knoten ${list(ids)}`);
/** @type {(step: Step, object?: string) => string} */
const verdict = ({ belief }, object = 'ihn') => `hält ${object} für ${BELIEFS[belief ?? 'dead']}`;
const tally = (/** @type {Step} */ s) => `${s.nodes.length} von ${s.needed} ${by(s.needed, 'Antwort', 'Antworten')}`;
const means = (/** @type {Step} */ s) => `${s.message}${s.timer && `, Timer „${s.timer}“`}`;
const effect = (/** @type {Step} */ s) => (s.belief ? ` Knoten ${s.node} ${verdict(s, String(s.peer))}.` : '');
/** @type {(name: string) => Teller} */
const remedy = (name) => (s) => {
  const way = s.count > 1 ? `zu ${s.count} Repliken` : `von Knoten ${s.from} zu ${s.node}`;
  return { entry: `${name} ${way}`, caption: `${name} brachte den Wert ${way}.` };
};

/** @type {Partial<Tellers>} */
const tellers = {
  'first-told': (s) => ({
    entry: `Knoten ${s.from} sagte es Knoten ${s.node}`,
    caption: `Knoten ${s.node} hat es von Knoten ${s.from} (${means(s)})${s.peer ? ', dessen Kopie nun auch zählt' : ''}.`,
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
  confirmed: (s) => ({
    during: CONFIRMING,
    entry: `Bestätigt von ${named(s.nodes)}`,
    caption: `Die Bestätigung von ${named(s.nodes)} kürzte den Timer von Knoten ${s.node} auf ${s.time}.`,
  }),
  'suspicion-expired': (s) => {
    const [entry, result] = [`Timer von Knoten ${s.node} lief ab`, `Er erklärt Knoten ${s.peer} für tot.`];
    if (s.nodes.length === 0) return { entry, caption: `Bei Knoten ${s.node} lief der Timer zuerst ab. ${result}` };
    const caption = `Die Bestätigung von ${named(s.nodes)} beendete den Timer von Knoten ${s.node}. ${result}`;
    return { during: CONFIRMING, entry, caption };
  },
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
    caption: `Knoten ${s.node} hört ${s.nodes.length > 0 ? `mit ${named(s.nodes)} ` : ''}wieder die Mehrheit der Master.`,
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
    caption: `Knoten ${s.from} meldete sich bei Knoten ${s.node} (${s.message}).`,
  }),
  crossed: (s) => ({
    entry: `Knoten ${s.from} erreichte Knoten ${s.node}`,
    caption: `Knoten ${s.from} erreichte Knoten ${s.node} (${means(s)}).${effect(s)}`,
  }),
  resent: (s) => ({
    entry: `TCP kam von ${s.from} zu ${s.node} durch`,
    caption: `TCPs nächster Versuch kam von Knoten ${s.from} zu ${s.node} durch (${s.message}).${effect(s)}`,
  }),
  answered: (s) => ({
    during: `Knoten ${s.node} fragt selbst bei Knoten ${s.peer} an und wartet auf Antwort.`,
    entry: `Knoten ${s.peer} antwortete Knoten ${s.node}`,
    caption: `Knoten ${s.node} bekam Antwort von Knoten ${s.peer} (${s.message}) und hält ihn für lebendig.`,
  }),
  followed: (s) => ({
    entry: `Knoten ${s.node} erfuhr, dass ${s.peer} führt`,
    caption: `Knoten ${s.node} erfuhr, dass Knoten ${s.peer} führt, und kann es dort erneut versuchen.`,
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
  repaired: (s, question) =>
    question.kind === 'update'
      ? {
          during: 'Gossip bringt es den übrigen nicht. Sie warten auf den regelmäßigen Abgleich.',
          entry: `Anti-Entropie erreichte ${count(s.count)} Knoten`,
          caption: 'Erst Anti-Entropie brachte es den übrigen.',
        }
      : remedy('Anti-Entropie')(s, question),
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
    confirmedBy: (ids) => `bestätigt von ${list(ids)}`,
    tookOver: (node) => `${node} hat übernommen`,
    beliefs: {
      alive: (node) => `${node} lebt`,
      suspect: (node) => `${node} ist verdächtig`,
      dead: (node) => `${node} ist tot`,
      left: (node) => `${node} ist ausgetreten`,
    },
  },
  first: 'zuerst',
  noticedFirst: 'merkte es zuerst',
  due: 'bei der nächsten Prüfung',
  kept: 'Gespeichertes ist noch da.',
  nodes: (n) => `${n} Knoten`,
  by: { timer: 'Eigener Timer', disconnect: 'Eigene Verbindung', subject: 'Direkt gehört', message: 'Von anderen' },
};

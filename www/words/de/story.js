/** Free play: the story of a run, with one line for each action or consequence. */
import { numbersIn } from '../numbers.js';
import { counterTotal, mergedWrites } from './merge.js';

/** @import { ActionFacts, CountFacts, Nodes } from '../../captions/story-lines.js' */

const { count, list } = numbersIn('de-DE');

const ROLES = { leader: 'Leader', master: 'Master', hub: 'Server' };
/** @type {Record<string, { only: string, plural: string, dative: string }>} */
const NOUNS = {
  nodes: { only: 'der einzige Knoten', plural: 'Knoten', dative: 'Knoten' },
  servers: { only: 'der einzige Server', plural: 'Server', dative: 'Servern' },
  shards: { only: 'der einzige Shard', plural: 'Shards', dative: 'Shards' },
  replicas: { only: 'die einzige Replik', plural: 'Repliken', dative: 'Repliken' },
};
/** @type {Record<string, string>} */
const ATTEMPTS = {
  inject: 'Eingeben',
  remove: 'Löschen',
  kill: 'Ausschalten',
  restart: 'Neustart',
  rolling: 'Neustart',
  freeze: 'Anhalten',
  thaw: 'Fortsetzen',
  'add-node': 'Hinzufügen',
  drop: 'Verwerfen einer Nachricht',
};

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
/** @type {(nodes: Nodes, noun?: string) => string} */
const named = ({ ids, size }, noun = 'Knoten') => (ids ? `${noun} ${ids}` : `${count(size)} ${noun}`);
const subject = (/** @type {ActionFacts} */ { nodes, role }) => named(nodes, role ? ROLES[role] : undefined);
const place = (/** @type {ActionFacts} */ { nodes }) => `an ${named(nodes)}`;

/** @param {CountFacts} facts */
function who({ yes, total, noun, hasNoun }) {
  const { only, plural, dative } = NOUNS[noun] ?? NOUNS.nodes;
  if (yes < total) return `${count(yes)} von ${count(total)}${hasNoun ? ` ${dative}` : ''}`;
  if (total === 1) return only;
  return `${total === 2 ? 'beide' : `alle ${count(total)}`}${hasNoun ? ` ${plural}` : ''}`;
}

const have = (/** @type {CountFacts} */ { yes, isPast }) =>
  isPast ? by(yes, 'hatte', 'hatten') : by(yes, 'hat', 'haben');
const were = (/** @type {CountFacts} */ { yes, isPast }) => (isPast ? `${by(yes, 'war', 'waren')} ` : '');
const consider = (/** @type {CountFacts} */ { yes, isPast }) =>
  isPast ? by(yes, 'hielt', 'hielten') : by(yes, 'hält', 'halten');

/** @param {CountFacts} facts */
function held(facts) {
  const { value, writes, isRemoval, merge } = facts;
  if (merge) {
    const isAgreed = merge.total !== null && facts.yes === facts.total;
    if (isAgreed) return `${who(facts)} ${have(facts)} ${counterTotal(merge)}`;
    // A node that lacks this write may show the same word from another one.
    const isBrief = merge.count === 1 && facts.yes < facts.total;
    return `${who(facts)} ${have(facts)} ${mergedWrites(merge, isBrief)}`;
  }
  if (isRemoval) return `${who(facts)} ${have(facts)} ${value || 'es'} gelöscht`;
  if (facts.hasSeveralKeys) return `${who(facts)} ${have(facts)} den eigenen Teil von ${count(writes)} Änderungen`;
  const several = writes === 2 ? 'beides' : `alle ${count(writes)} Änderungen`;
  return `${who(facts)} ${have(facts)} ${writes > 1 ? several : value || 'das Update'}`;
}

/** @type {(belief: string) => (facts: CountFacts) => string} */
const marked = (belief) => (facts) => {
  const subjects = facts.namesSubjects ? named(facts.subjects) : by(facts.subjects.size, 'ihn', 'sie');
  return `${who(facts)} ${consider(facts)} ${subjects} für ${belief}`;
};

const detected = (/** @type {CountFacts} */ facts) =>
  `${who(facts)} ${have(facts)} den Ausfall${facts.namesSubjects ? ` von ${named(facts.subjects)}` : ''} erkannt`;

/** @type {import('../fallback.js').Translation<typeof import('../en/story.js').storyLines>} */
export const storyLines = {
  title: 'Verlauf',
  open: 'Den Verlauf anzeigen',

  actions: {
    inject: (a) => `${a.value || 'Update'} ${place(a)} eingegeben`,
    write: (a) => `${a.value || 'Wert'} ${place(a)} ${a.isItem ? 'hinzugefügt' : 'geschrieben'}`,
    remove: (a) => `${a.value || 'Wert'} ${place(a)} gelöscht`,
    read: (a) => `Gelesen ${place(a)}`,
    kill: (a) => `${subject(a)} ausgeschaltet`,
    restart: (a) => `${subject(a)} ${a.isEmpty ? 'leer ' : ''}neu gestartet`,
    pause: (a) => `${subject(a)} angehalten`,
    resume: (a) => `${subject(a)} fortgesetzt`,
    partition({ sides }) {
      if (sides.length < 2) return 'Einige Nachrichten blockiert';
      const [one, other] = sides.map((side) => side.ids || named(side));
      return sides.length === 2 ? `${one} von ${other} getrennt` : `In ${count(sides.length)} Gruppen getrennt`;
    },
    heal: (a) => (a.isPartial ? 'Einige Verbindungen wiederhergestellt' : 'Netz wieder verbunden'),
    join: (a) => `${subject(a)} ${a.isNew ? 'hinzugefügt' : 'dazugeholt'}`,
    leave: (a) => `${subject(a)} abgemeldet`,
    rolling: (a) => `Rolling Restart${a.isEmpty ? ' mit leeren Platten' : ''} begonnen`,
    failover: (a) => `Failover ${place(a)} angefordert`,
    forcedFailover: (a) => `Erzwungenes Failover ${place(a)}`,
    takeover: (a) => `Übernahme ohne Wahl ${place(a)}`,
    repair: (_action) => 'Reparatur gestartet',
    'speed-up': (a) => `${named(a.nodes)} wieder beschleunigt`,
  },
  observed: {
    inject: (a) => `${named(a.nodes)} ${by(a.nodes.size, 'hat', 'haben')} ${a.value || 'ein Update'} geschrieben`,
    kill: (a) => `${named(a.nodes)} ausgefallen`,
    restart: (a) => `${named(a.nodes)} neu gestartet`,
    join: (a) => `${named(a.nodes)} beigetreten`,
  },
  cutLink: (link) => `Verbindung ${link} getrennt`,
  restoredLink: (link) => `Verbindung ${link} wiederhergestellt`,
  switched: (label, isOn) => `${label} ${isOn ? 'an' : 'aus'}`,
  set: (label, value) => `${label} auf ${value} gesetzt`,
  ownCommand: (label, nodes) => `${label} an ${named(nodes)}`,
  commandFor: (label, nodes) => `„${label}“ für ${nodes.size ? named(nodes) : 'einen Knoten'}`,
  eviction: {
    removed: (nodes, total, members) =>
      `${count(nodes)} von ${count(total)} ${by(nodes, 'entfernte', 'entfernten')} ${by(members, 'ihn', 'sie')}`,
    addedBack: (nodes, total, members) =>
      `${count(nodes)} von ${count(total)} ${by(nodes, 'nahm', 'nahmen')} ${by(members, 'ihn', 'sie')} wieder auf`,
    stays: (members) => by(members, 'er läuft und bleibt Mitglied', 'sie laufen und bleiben Mitglieder'),
  },
  missing: (nodes) => `${named(nodes)} ${by(nodes.size, 'existiert', 'existieren')} nicht`,
  commands: {
    drop: (a) => `${a.value ? `„${a.value}“` : 'Nachricht'} von ${a.nodes.ids} an ${a.peers.ids} verworfen`,
    delay: (a) => `Latenz von ${named(a.nodes)} zu ${named(a.peers)} auf ${a.value} gesetzt`,
    slow: (a) => `${named(a.nodes)} auf ${a.value} pro Nachricht gesetzt`,
    clock: (a) => `Uhrzeitänderung um ${a.value} an ${named(a.nodes)}`,
    drift: (a) => `Uhrendrift von ${a.value} an ${named(a.nodes)}`,
    corrupt: (a) => `Nächstes Update von ${named(a.nodes)} verfälscht`,
  },
  tried: (kind, nodes) => `${ATTEMPTS[kind] ?? 'Änderung'} versucht${nodes.size ? ` (${named(nodes)})` : ''}`,
  refused: (cause) => `abgelehnt, ${cause}`,
  refusalCauses: {
    'no-node': 'Knoten existiert nicht',
    down: 'nicht in Betrieb',
    paused: 'schon angehalten',
    'not-paused': 'nicht angehalten',
    'not-down': 'nicht ausgeschaltet',
    'no-contact': 'der Kontaktknoten ist aus',
    'no-message': 'nicht unterwegs',
  },
  deadEnd: (/** @type {string} */ reply) => `fehlgeschlagen, keine Antwort nach „${reply}“`,
  refusedWith: (reply) => `abgelehnt mit „${reply}“`,
  redirected: (node, reply) => `an Knoten ${node} umgeleitet, „${reply}“`,
  noFalseAlarm: (time) => `kein Fehlalarm in ${time}`,
  noFalseDeath: (time) => `kein laufender Knoten für tot erklärt in ${time}`,
  clockStopped: (time) => `bei null gestoppt, nur ${time} zurück; stell stattdessen die anderen vor`,
  during: (action, state) => `${action} (${state})`,

  states: {
    update: held,
    replicas: held,
    average: (c) => `${who(c)} ${were(c)}auf 1 % genau`,
    dead: (c) => (c.subjects.size > 1 ? detected(c) : marked('tot')(c)),
    left: (c) => (c.hasLeft ? `${who(c)} ${have(c)} vom Austritt erfahren` : marked('ausgeschieden')(c)),
    back: (c) => (c.countsRings ? `${who(c)} ${have(c)} den neuen Ring` : marked('lebendig')(c)),
    split: (c) => `${who(c)} ${consider(c)} die andere Seite für tot`,
    members: (c) =>
      `${who(c)} ${c.isPast ? by(c.yes, 'sah', 'sahen') : by(c.yes, 'sieht', 'sehen')} alle laufenden Knoten`,
    service: (c) => `${who(c)} ${were(c)}verfügbar`,
    leader: (c) => `${who(c)} ${have(c)} einen Leader`,
  },
  who,
  within: (state, time) => `${state} nach ${time}`,
  stuckAt: (tally) => `stockt bei ${tally}`,
  stuck: (state) => `stockt, ${state}`,
  caughtUp: (nodes) => `${named(nodes)} ${by(nodes.size, 'hat', 'haben')} aufgeholt`,
  stillDown: (nodes) => `${named(nodes)} ${by(nodes.size, 'ist', 'sind')} noch aus`,
  unwatched: (nodes) => `kein laufender Knoten überwacht ${named(nodes)}`,
  obstacles: {
    'no-live-nodes': 'kein Knoten läuft',
    'update-lost': 'kein laufender Knoten hat es',
    'no-majority': 'keine Mehrheit',
    'too-few-masters': 'zu wenige Master mit Slots',
    'no-replica': 'keine Replik',
    'replica-not-synced': 'Replik nicht synchron',
    'replica-too-old': 'Replik zu alt',
    'failover-disabled': 'Failover ist aus',
    'mass-lost': 'Gewicht ging verloren',
    overwritten: 'überschrieben',
    'not-staged': 'nicht im Plan',
    'tombstones-expired': 'Tombstones abgelaufen',
    'no-link': 'keine Verbindung führt weiter',
    'one-way': 'die Verbindungen sind einseitig',
    'dead-node': 'ein toter Knoten versperrt den Weg',
    'cut-link': 'eine getrennte Verbindung versperrt den Weg',
    join: 'neuer Beitritt nötig',
    commit: 'Commit nötig',
  },
  outcomes: {
    refused: 'fehlgeschlagen',
    unnoticed: 'unbemerkt',
    'timed-out': 'Zeit abgelaufen',
    unaffected: 'keine Änderung',
  },
  downtime: (/** @type {string} */ time) => `${time} Ausfallzeit`,
  unaffected: { leader: 'der Leader war nicht betroffen', service: 'die Master waren nicht betroffen' },
  takeover({ node, replaced, role }) {
    if (role === 'leader') return `Knoten ${node} ${node === replaced ? 'wiedergewählt' : 'gewählt'}`;
    return replaced ? `Knoten ${node} ersetzt ${replaced}` : `Knoten ${node} übernimmt`;
  },

  requests: {
    verdicts: {
      waiting: 'wartet',
      acknowledged: 'angenommen',
      fresh: 'aktuell',
      stale: 'veraltet',
      failed: 'fehlgeschlagen',
    },
    failedAfter: (time) => `nach ${time} fehlgeschlagen`,
    nothing: 'nichts',
    stale: (values, isPartial) => `${isPartial ? 'nur ' : ''}${values}, veraltet`,
    values: (number) => `${count(number)} Werte`,
  },

  falseDeath: (nodes) => `${named(nodes)} ${by(nodes.size, 'lief, wurde', 'liefen, wurden')} aber für tot erklärt`,
  tookOver({ node, replaced, role }) {
    if (role === 'leader') return `Knoten ${node} wurde ${node === replaced ? 'erneut ' : ''}zum Leader gewählt`;
    return replaced ? `Knoten ${node} hat Master ${replaced} ersetzt` : `Knoten ${node} wurde Master`;
  },
  lastTakeover: (latest, takeovers) => `${latest}, die letzte von ${count(takeovers)} Übernahmen`,
  valueLost: (value, winner) => `Verloren: ${value}, es bleibt ${winner}`,
  lostWrites(values) {
    if (values.length > 3) return `${count(values.length)} Schreibvorgänge sind verloren.`;
    return values.length === 1 ? `Der Wert ${values[0]} ist verloren.` : `Die Werte ${list(values)} sind verloren.`;
  },
  lossCaptions: {
    version: (value, winner) => `Der spätere Wert, ${winner}, hat gewonnen, und ${value} ist verloren.`,
    timestamp: (value, winner) => `Der spätere Zeitstempel gewinnt: ${winner} bleibt, ${value} ist verloren.`,
    tie: (value, winner) => `Zwei Werte im Konflikt: ${winner} hat Vorrang, ${value} ist verloren.`,
  },
  after: (state, time) => `${state} nach ${time}`,
  joinStalled: (node, source) => `Knoten ${node} kann erst fertig beitreten, wenn er Knoten ${source} erreicht`,
  ringBlocked: (member) => `Der Ring kann sich erst ändern, wenn Knoten ${member} zurück ist`,
  joined: (nodes) => `${named(nodes)} ${by(nodes.size, 'ist', 'sind')} dem Ring beigetreten`,
  markedCritical: (leader, nodes) => `Leader ${leader} hat ${named(nodes)} im Katalog als kritisch markiert`,
  tombstonesExpired: (/** @type {Nodes} */ nodes) => `Tombstones an ${named(nodes)} abgelaufen`,
  valueReturned: (value) => `Gelöscht, aber wieder da: ${value}`,
  stopped: (nodes) => `${named(nodes)} ${by(nodes.size, 'hat', 'haben')} sich beendet`,
};

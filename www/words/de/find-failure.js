/** Find a failure: its actions, its choices, and the steps of a failure. */
import { numbersIn } from '../numbers.js';

/** @import { FailureStep, FaultKind } from '../../engine/generated.js' */

const { count, list, plural } = numbersIn('de-DE');

/** @param {number[]} ids */
const named = (ids) => `Knoten ${list(ids)}`;
/** @type {(ids: number[], one: string, many: string) => string} */
const subject = (ids, one, many) => `${named(ids)} ${ids.length === 1 ? one : many}`;

export const findFailureActions = {
  findFailure: ['Fehler finden', 'einen kurzen Lauf suchen, der eine Zusage dieses Protokolls bricht'],
  startSearch: ['Suchen', 'zufällige Abläufe mit diesen Störungen ausprobieren'],
  cancelSearch: ['Abbrechen', 'die Suche beenden'],
  keepFailure: ['Lauf behalten', 'mit diesem Lauf statt des eigenen weitermachen'],
  closeSearch: ['Schließen', '„Fehler finden“ schließen'],
};

const faults = {
  crash: 'Abstürze',
  partition: 'Partitionen',
  loss: 'Paketverlust',
  pause: 'Pausen',
  clock: 'Uhrsprünge',
};

/** @param {FaultKind[]} kinds */
const faultList = (kinds) => list(kinds.map((kind) => faults[kind]));

/** @param {FailureStep} step */
const faultSteps = ({ nodes, amount }) => ({
  crash: [`${subject(nodes, 'stürzt', 'stürzen')} ab`, `${subject(nodes, 'startet', 'starten')} neu`],
  partition: [`Eine Partition trennt ${named(nodes)} ab`, 'Die Partition endet'],
  loss: [`Das Netz verliert ${amount}\u00a0% der Pakete`, 'Der zusätzliche Paketverlust endet'],
  pause: [subject(nodes, 'pausiert', 'pausieren'), `${subject(nodes, 'läuft', 'laufen')} weiter`],
  clock: [
    `Auf ${named(nodes)} springt die Uhr ${Number(amount) / 60}\u00a0min vor`,
    `Auf ${named(nodes)} springt die Uhr zurück`,
  ],
});

/** @type {import('../fallback.js').Translation<typeof import('../en/find-failure.js').findFailure>} */
export const findFailure = {
  promise: 'Zu brechende Zusage',
  promises: {
    'fresh-reads': 'Lesen liefert den letzten bestätigten Wert',
    'no-false-death': 'Nur abgestürzte Knoten werden für tot erklärt',
    delivery: 'Jeder aktive Knoten erhält das Update',
  },
  faultsToTry: 'Erlaubte Störungen',
  faults,
  noPromise: 'Dieses Protokoll macht keine der Zusagen, die die Suche prüfen kann.',
  noFaults: 'Wähle mindestens eine Art von Störung.',
  resized: (nodes) => `Die Suche nutzt einen kleineren Cluster mit ${count(nodes)} Knoten.`,
  progress: (tried, all) => `${count(tried)} von ${count(all)} Abläufen geprüft`,
  nothing: (schedules, kinds) =>
    `Kein Fehler in ${count(schedules)} Abläufen (${faultList(kinds)}). Das ist kein Beweis.`,
  searchWith: (kinds) => `${faultList(kinds)} hinzunehmen`,

  title: (steps) =>
    steps.some(({ fault }) => fault)
      ? `Ein Fehler in ${plural(steps.length, { one: '# Befehl', other: '# Befehlen' })}`
      : 'Ein Fehler ohne zusätzliche Störung',
  confirmed: 'Diese Befehle führen auch mit den nächsten zwei Seeds zum Fehler.',
  rare: 'Dieser Fehler hängt vom Seed ab.',
  step(step) {
    const { action, fault, nodes, value } = step;
    if (fault) return faultSteps(step)[fault][action === 'begin' ? 0 : 1];
    if (action === 'inject') return `${named(nodes)} erhält ein Update`;
    return `Ein Client ${action === 'read' ? 'liest' : `schreibt ${value ?? 'einen Wert'}`} über ${named(nodes)}`;
  },
  stored: ({ nodes, value }, holders) =>
    `${named(nodes)} bestätigt ${value ?? 'den Wert'}${holders.length > 0 ? `, gespeichert auf ${named(holders)}` : ''}`,
  stamped: ({ nodes, value }, time) => `${named(nodes)} schreibt ${value} mit Zeitstempel ${time}`,
  laterTimestamp: (winner, loser) =>
    `Der höchste Zeitstempel gewinnt: ${winner.time} (${winner.value}) schlägt ${loser.time}.`,
  believesDown: (node, ids) => `Knoten ${node} hält ${named(ids)} für ausgefallen.`,
  repliers: (ids) => `Antworten kamen nur von ${named(ids)}.`,
  fallbacks: (ids) => `Nur Ersatzreplikate auf ${named(ids)} haben geantwortet.`,
  notes: { clock: (minutes) => `Uhr +${minutes} min`, unread: 'nicht gelesen' },
  intro: (promise) => `Dieser Lauf bricht eine Zusage: „${promise}.“`,
  altered: 'Du hast den Lauf verändert. Diese Befehle folgen noch:',
  unexplained: 'Die Suche findet diesen Lauf nicht wieder. Er öffnet sich ohne Erklärung.',
  limited: 'Einige Läufe haben eine Grenze des Simulators erreicht.',
  violation({ steps, violation: { nodes, accuser, missed_write: write, is_timeout: isTimeout } }) {
    if (write !== null) {
      return `Beim Lesen über ${named(nodes)} fehlt ${steps[write].value ?? 'ein Wert'}, obwohl das Schreiben bestätigt war`;
    }
    if (steps.some(({ action }) => action === 'inject')) {
      return isTimeout
        ? `Das Update hat ${named(nodes)} noch immer nicht erreicht`
        : `Das Update verbreitet sich nicht mehr und hat ${named(nodes)} nie erreicht`;
    }
    return `${accuser ? `Knoten ${accuser}` : 'Ein Knoten'} erklärt ${named(nodes)} für tot, doch der ist nie abgestürzt`;
  },
};

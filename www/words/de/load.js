/** Where traffic is the lesson: the central server, the links' queues, and a rolling restart. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('de-DE');

const MAX_RANGES = 4;

/** @param {number} nodes */
const victims = (nodes) =>
  nodes === 0
    ? 'galt kein laufender Knoten'
    : plural(nodes, { one: 'galt # laufender Knoten', other: 'galten # laufende Knoten' });

export const loadActions = {
  rollingRestart: ['Rolling Restart…', 'die Knoten nacheinander neu starten oder einen Gossip-Sturm auslösen'],
  restartSlowly: ['Langsam probieren', 'diesen Lauf mit langsamen Neustarts wiederholen'],
  restartFast: ['Schnell probieren', 'diesen Lauf mit schnellen Neustarts wiederholen'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/load.js').load>} */
export const load = {
  slow: 'langsam',
  waiting: (/** @type {number} */ messages) => `${count(messages)} im Eingang`,
  hub: {
    invitation: 'Alle fragen den Master nach Neuem. Gib ein Update ein oder schalte ihn aus.',
    labels: ['Anfragen pro Sekunde am Master', 'Anfragen/s am Master'],
    rate: (rate) => `Anfragen pro Sekunde am Master: ${rate}`,
    isDown: 'Der Master ist aus',
  },
  queues: {
    longest: (time) => `Längste Schlange: ${time}`,
    deadlineAt: (time) => `Frist für Acks: ${time}`,
    chart: 'Knoten mit zu späten Acks durch Stau',
    peak: (pace, nodes) => `${pace}: bis zu ${count(nodes)}`,
    bar: 'Schlange',
    tooLong: (late, all, time) => `${count(late)} von ${count(all)} Schlangen zu lang, bis ${time}`,
  },
  rolling: {
    labels: (nodes) => [
      nodes === 1 ? 'laufender Knoten galt als tot' : 'laufende Knoten galten als tot',
      'zu Unrecht totgesagt',
    ],
    elapsed: (seconds) => [`${count(seconds)} s nach Beginn der Neustarts`, `nach ${count(seconds)} s`],
    recovered: ['Jetzt keiner: Alle sind erholt', 'alle erholt'],
    fast: ['Schnelle Neustarts', 'Schnell'],
    slow: ['Langsame Neustarts', 'Langsam'],
    pace(gap) {
      if (gap === 0) return 'alle zugleich';
      return `einer alle ${decimal(gap, 3, 0)}\u00a0s`;
    },
    progress: (restarted, total, pace) => `${count(restarted)} von ${count(total)} neu gestartet, ${pace}`,
    marker: 'Neustart',
    upcoming: 'Gleich beginnt ein Rolling Restart.',
    restarting: (pace) => `Knoten starten neu, ${pace}. Gossip meldet jede Rückkehr.`,
    storm: 'Nachrichten stauen sich, und laufende Knoten werden für tot erklärt.',
    result: (time, nodes) => `Die Neustarts dauerten ${time}. Bisher ${victims(nodes)} als tot.`,
    recovery: (nodes) => `Zeitweise ${victims(nodes)} als tot, jetzt keiner mehr.`,
    menu: {
      title: 'Rolling Restart',
      here: 'In diesem Cluster',
      scope(nodes, ranges) {
        const which = ranges.length > MAX_RANGES ? `${count(nodes)} Knoten` : `Knoten ${ranges.join(', ')}`;
        return `Startet ${which} neu. Sollen es andere sein, wähle sie vorher aus.`;
      },
      storm: 'Ein Gossip-Sturm',
      start: 'Sturm auslösen',
      preset: (nodes, kilobytes) =>
        `Ein neuer Lauf: ${count(nodes)} Knoten mit je ${count(kilobytes)} kB/s. Echte Verbindungen sind weit schneller; so zeigt schon ein kleiner Cluster den Effekt.`,
      cancel: 'Abbrechen',
    },
  },
};

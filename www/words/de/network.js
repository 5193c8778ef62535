/** Free play: cut links, added nodes, and what the network's shape does to a spread. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';

/** @import { QuestionLink } from '../../engine/generated.js' */

const { count, decimal } = numbersIn('de-DE');

const linkName = (/** @type {QuestionLink} */ { ends: [a, b], is_one_way: isOneWay }) =>
  isOneWay ? `die Verbindung von ${a} nach ${b}` : `Verbindung ${a}–${b}`;

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').link>} */
export const link = {
  cut: (one) => `Du hast ${linkName(one)} gekappt.`,
  restored: (one) => `Du hast ${linkName(one)} repariert.`,
  unused: {
    'not-neighbors': 'Das ändert nichts: Sie sind keine Nachbarn.',
    'not-hub': 'Das ändert nichts: Alle reden nur mit dem Master.',
    'node-down': 'Das ändert nichts, solange ein Ende tot ist.',
    partitioned: 'Das ändert nichts, solange die Partition besteht.',
  },
  rarelyProbed: (period) => `Proben nutzen sie nur etwa alle ${period}.`,
  tryInject: 'Gib etwas ein: Wen erreicht es?',
  losesShares: 'Dort gehen Summe und Gewicht verloren.',
  falseAlarm: 'Ein Fehlalarm.',
  stillSee: 'sehen noch alle',
};

const percent = (/** @type {number} */ share) => `${share < 0.01 ? '<1' : count(Math.round(100 * share))}\u00a0%`;

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').newcomer>} */
export const newcomer = {
  added: (node) => `Du hast Knoten ${node} hinzugefügt.`,
  givenAddress: 'Die anderen bekamen einfach seine Adresse.',
  startsEmpty: 'Er startet leer; alle haben seine Adresse.',
  needsRepair: (node) => `Die Adresse von Knoten ${node} kam zu spät. Er braucht Anti-Entropie.`,
  caughtUp: (node) => `Knoten ${node} hat aufgeholt.`,
  movesAverage: (value, average) => `Mit seiner Zahl ${value} ist der Mittelwert ${average}.`,
  contacts: (contact) => `Er kontaktiert Knoten ${contact}.`,
  ownSeed: (contact) => `Er bekam Knoten ${contact} als eigenen Seed.`,
  gets: (node, share) => `${node} erhält ${percent(share)}`,
  confirmed: (confirmed, required) => `${confirmed} von ${required} bestätigt`,
  hasStopped: (node) => `Knoten ${node} läuft nicht mehr.`,
  contactIsDown: (contact) => `Sein Kontakt, Knoten ${contact}, läuft nicht.`,
  noSlots: 'Slots muss ihm erst ein Admin zuweisen.',
  awaitsRing: 'Sein Beitritt zum Ring läuft noch.',
  blockedBy: (node) => `Der Ring ändert sich erst, wenn Knoten ${node} zurück ist.`,
  serves: (share) => `Er bedient jetzt ${percent(share)} des Rings.`,
  share: (share) => [`${percent(share)} des`, 'Rings'],
  gave: (share) => ['gab', `${share < 0.001 ? '<' : ''}${decimal(Math.max(0.1, 100 * share), 1)}\u00a0%`],
  notAdded: 'Kein Knoten kam dazu: Es fehlte ein aktiver Kontakt.',
};

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').shape>} */
export const shape = {
  gaps: {
    'no-link': 'Keine Verbindung führt zum Rest.',
    'one-way': 'Keine der einseitigen Verbindungen führt zum Rest.',
    'dead-node': 'Jeder Weg zum Rest führt über einen toten Knoten.',
    'cut-link': 'Jeder Weg zum Rest ist gekappt.',
  },
  stoppedToo: 'Auch der Gossip ist verstummt.',
  deadNode: (node) => `Der einzige Weg zum Rest führt über den toten Knoten ${node}.`,
  bottlenecks: {
    line: 'Das Update muss von Nachbar zu Nachbar.',
    ring: 'Das Update muss Schritt für Schritt um den Ring.',
    star: 'Nur die Mitte kann es weitersagen.',
    tree: 'Zu jedem Knoten führt nur ein Weg.',
    grid: 'Nur die Wellenfront erreicht neue Knoten.',
    cube: 'Nur die Wellenfront erreicht neue Knoten.',
  },
  tryPushPull: 'Probier Push-Pull.',
};

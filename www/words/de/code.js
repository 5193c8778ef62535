/** The Code view. */
import { numbersIn } from '../numbers.js';

const { count, decimal } = numbersIn('de-DE');
const MAX_LISTED_NODES = 4;
/** @param {number} us */
const seconds = (us) => `${decimal(us / 1e6, 1)} s`;

export const code = {
  title: 'Code',
  runningOn: (/** @type {number} */ node) => `läuft auf Knoten ${node}`,
  notRunning: (/** @type {number} */ node) => `Knoten ${node} läuft nicht`,
  edit: 'In Python bearbeiten',
  current: 'Aktuelle Zeile:',
  none: 'Zu diesem Lauf gibt es keinen Pseudocode.',
  unknown: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `Dieses Protokoll hat kein Listing „${id}“. Es hat: ${ids}.`,
  unknownBlock: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `Dieses Listing hat keinen Block „${id}“. Es hat: ${ids}.`,
  tooFast: 'Halte den Lauf an, um die aktuelle Zeile zu sehen.',
  sameRule: (/** @type {number} */ node) => `Jeder Knoten folgt derselben Regel. Hier läuft sie auf Knoten ${node}.`,
  example: 'Dieses Programm folgt derselben Regel. Ändere es und prüfe mit den Tests, welche Fehler es übersteht.',
  // The outcome of the rule for vector clocks.
  siblings: {
    kept: 'Siblings: Beide bleiben',
  },
  off: 'aus',
  isOff: (/** @type {string} */ setting) => `${setting} ist aus`,

  // The values beside lines. `news` and `old` name updates, and may be empty.
  nodes: (/** @type {number[]} */ ids) =>
    ids.length > MAX_LISTED_NODES ? `${count(ids.length)} Knoten` : `Knoten ${ids.join(', ')}`,
  from: (/** @type {string} */ news, /** @type {string} */ sender) => `${news && `${news}, `}von ${sender}`,
  to: (/** @type {string} */ news, /** @type {string} */ receivers) => `${news && `${news} `}an ${receivers}`,
  newer: (/** @type {string} */ news, /** @type {string} */ old) =>
    old ? `${news} ist neuer als ${old}` : `${news} ist neu`,
  notNewer: (/** @type {string} */ news) => (news ? `${news} ist nicht neuer` : 'nichts Neueres'),
  number: (/** @type {number} */ value, decimals = 2) => decimal(value, decimals, 0),
  failed: (/** @type {string} */ values) => (values ? `nein: ${values}` : 'nein'),
  share: (/** @type {number} */ part, /** @type {number} */ whole) => `${count(part)} von ${count(whole)}`,
  elapsed: (/** @type {number} */ us) => `nach ${seconds(us)}`,
  timeLeft: (/** @type {number} */ us) => `noch ${seconds(us)}`,
  beliefs: { unknown: 'vergessen', alive: 'lebt', suspect: 'verdächtig', dead: 'tot', left: 'ausgetreten' },
};

export const codeActions = {
  showRule: ['Regel zeigen', 'den Code, den jeder Knoten ausführt, zeigen oder ausblenden'],
  hideRule: ['Regel ausblenden', 'den Code, den jeder Knoten ausführt, zeigen oder ausblenden'],
};

/** The titles of listings. */
export const codeEngine = {
  Probe: 'Probe',
  Answer: 'Antwort',
  Gossip: 'Gossip',
  Catalog: 'Katalog',
  'Failure detection': 'Ausfallerkennung',
  Failover: 'Failover',
  'Clearing FAIL': 'FAIL aufheben',
  Quorum: 'Quorum',
  'Hinted handoff': 'Hinted Handoff',
  'Vector clocks': 'Vektoruhren',
  'Ring gossip': 'Ring-Gossip',
};

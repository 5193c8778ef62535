/** The Code view. */
import { numbersIn } from '../numbers.js';

const { count, decimal } = numbersIn('en-US');
const MAX_LISTED_NODES = 4;
/** @param {number} us */
const seconds = (us) => `${decimal(us / 1e6, 1)} s`;

export const code = {
  title: 'Code',
  runningOn: (/** @type {number} */ node) => `running on node ${node}`,
  notRunning: (/** @type {number} */ node) => `node ${node} is not running`,
  edit: 'Edit this in Python',
  current: 'Current line:',
  none: 'This run has no pseudocode.',
  unknown: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `This protocol has no listing “${id}”. It has: ${ids}.`,
  unknownBlock: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `This listing has no block “${id}”. It has: ${ids}.`,
  tooFast: 'Pause the run to see the current line.',
  sameRule: (/** @type {number} */ node) => `Every node runs the same rule. Here it is on node ${node}.`,
  example: 'This program follows the same rule. Change it, and run the tests to see which faults it survives.',
  // The outcome of the rule for vector clocks.
  siblings: {
    kept: 'siblings: both are kept',
  },
  off: 'off',
  isOff: (/** @type {string} */ setting) => `${setting} is off`,

  // The values beside lines. `news` and `old` name updates, and may be empty.
  nodes: (/** @type {number[]} */ ids) =>
    ids.length > MAX_LISTED_NODES
      ? `${count(ids.length)} nodes`
      : `${ids.length === 1 ? 'node' : 'nodes'} ${ids.join(', ')}`,
  from: (/** @type {string} */ news, /** @type {string} */ sender) => `${news && `${news}, `}from ${sender}`,
  to: (/** @type {string} */ news, /** @type {string} */ receivers) => `${news && `${news} `}to ${receivers}`,
  newer: (/** @type {string} */ news, /** @type {string} */ old) =>
    old ? `${news} is newer than ${old}` : `${news} is new`,
  notNewer: (/** @type {string} */ news) => (news ? `${news} is not newer` : 'nothing newer'),
  number: (/** @type {number} */ value, decimals = 2) => decimal(value, decimals, 0),
  failed: (/** @type {string} */ values) => (values ? `no: ${values}` : 'no'),
  share: (/** @type {number} */ part, /** @type {number} */ whole) => `${count(part)} of ${count(whole)}`,
  elapsed: (/** @type {number} */ us) => `after ${seconds(us)}`,
  timeLeft: (/** @type {number} */ us) => `${seconds(us)} left`,
  beliefs: { unknown: 'forgotten', alive: 'alive', suspect: 'suspect', dead: 'dead', left: 'left' },
};

export const codeActions = {
  showRule: ['Show the rule', 'show or hide the code that every node runs'],
  hideRule: ['Hide the rule', 'show or hide the code that every node runs'],
};

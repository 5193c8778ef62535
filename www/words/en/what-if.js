/** What if…: its actions, and what it says about a change and its result. */

/** @param {string[]} commands */
const quoted = (commands) => commands.map((command) => `“${command}”`).join(', ');

export const whatIfActions = {
  whatIf: ['What if…', 'change a main setting, and replay the same commands'],
  closeWhatIf: ['Close What if', 'hide these controls'],
  undoChange: ['Undo', 'return to the run before this change'],
  goBack: ['Previous run', 'return to the run that was on screen before this one'],
  heal: ['Heal', 'end the partition'],
};

export const whatIf = {
  on: 'On',
  off: 'Off',
  setting: (/** @type {string} */ label, /** @type {string} */ value) =>
    `${label.replace(/^\p{Lu}(?=\p{Ll})/u, (letter) => letter.toLowerCase())} ${value.toLowerCase()}`,
  replaying: (/** @type {string} */ setting) => `The same commands with ${setting}.`,
  complete: (
    /** @type {'spread' | 'detection' | 'estimate'} */ kind,
    /** @type {string} */ setting,
    /** @type {string} */ amount,
  ) => {
    if (kind === 'spread') return `With ${setting}, every live node has the update after ${amount}.`;
    if (kind === 'detection') return `With ${setting}, every live node knows of the crash after ${amount}.`;
    return `With ${setting}, every estimate is within 1% after ${amount}.`;
  },
  incomplete: (
    /** @type {'spread' | 'detection' | 'estimate'} */ kind,
    /** @type {string} */ setting,
    /** @type {string} */ amount,
  ) =>
    kind === 'spread'
      ? `With ${setting}, the update reaches only ${amount} live nodes.`
      : `With ${setting}, the nodes agree on a value that is ${amount}.`,
  error: (/** @type {string} */ share) => `${share} off`,
  before: (/** @type {string} */ setting, /** @type {string} */ amount) => `With ${setting}: ${amount}.`,
  was: (/** @type {string} */ amount, /** @type {string} */ setting) => `was ${amount} with ${setting}`,
  with: (/** @type {string} */ setting) => `with ${setting}`,
  skipped: (/** @type {string[]} */ commands, /** @type {number} */ more) =>
    `Skipped, because ${commands.length > 1 ? 'they no longer apply' : 'it no longer applies'}: ${quoted(commands)}${more > 0 ? ` and ${more} more` : ''}`,
};

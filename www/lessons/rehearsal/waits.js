/** What a step may wait for: words on the left, a question to the engine on the right. */
import { parseDuration } from '../../engine/duration.js';
import { NODE, others } from '../../engine/frame.js';
import { orphansIn } from '../../engine/orphans.js';

/** @import { Frame, Workshop } from '../../engine/types.js' */
/** @import { EventWait } from '../types.js' */
/** Whether it has come. @typedef {(engine: Workshop) => boolean} Wait */

/**
 * Returns a wait that reads the frame. A frame costs far more than an event, and a wait may be asked after each.
 * @param {(frame: Frame) => boolean} test
 * @returns {Wait}
 */
const inFrame = (test) => (engine) => test(engine.frame(engine.now()));

/** @type {readonly { form: RegExp, says: string, wait: (number: number, word: string) => Wait }[]} */
const WAITS = [
  { form: /^all know$/, says: 'all know', wait: () => (engine) => engine.ending('all') === 'all' },
  // A step also waits for the stage, which shows a message in the instant of its arrival.
  { form: /^quiet$/, says: 'quiet', wait: () => (engine) => engine.ending('quiet') !== null && !engine.frame(engine.now()).carries.includes(1) },
  { form: /^half know$/, says: 'half know', wait: () => inFrame((frame) => frame.updates > 0 && 2 * frame.knows >= frame.up) },
  { form: /^(\d+) know$/, says: '2 know', wait: (number) => inFrame((frame) => frame.knows >= number) },
  { form: /^node (\d+) knows$/, says: 'node 3 knows', wait: (number) => inFrame((frame) => (frame.state[number - 1] & NODE.KNOWS) !== 0) },
  { form: /^all keys are served$/, says: 'all keys are served', wait: () => inFrame((frame) => orphansIn(frame).length === 0 && frame.refusing === 0) },
  {
    form: /^node (\d+) serves keys$/,
    says: 'node 3 serves keys',
    wait: (number) => inFrame(({ range_node: nodes, range_answers: answers }) => nodes.some((node, k) => node === number && answers[k] === 1)),
  },
  {
    form: /^node (\d+) counts as (alive|dead|left)$/,
    says: 'node 3 counts as dead',
    wait: (number, word) => {
      const belief = /** @type {'alive' | 'dead' | 'left'} */ (word);
      return inFrame((frame) => frame[belief][number - 1] === others(frame, number - 1));
    },
  },
];

const BELIEFS = /** @type {const} */ (['accused', 'belief']);
/**
 * The entries of the event list, in the present or as the list words them. `N` is the node that an event happens at,
 * and `P` the node that it is about.
 * @type {readonly [example: string, form: string, wait: EventWait][]}
 */
const EVENTS = [
  ['node 3 is suspected', 'P (?:is|was) suspected|(?:the )?first suspicion', { event: BELIEFS, belief: 'suspect' }],
  ['node 1 suspects node 3', 'N suspect(?:s|ed) P', { event: BELIEFS, belief: 'suspect' }],
  ['node 3 is declared dead', 'P (?:is|was) declared dead', { event: BELIEFS, belief: 'dead' }],
  ['node 1 declares node 3 dead', 'N declare[sd] P dead', { event: BELIEFS, belief: 'dead' }],
  ['node 3 is marked alive', 'P (?:is|was) marked alive(?: again)?', { event: BELIEFS, belief: 'alive' }],
  ['node 3 goes down', 'N (?:goes down|went down|crashe[sd]|leaves|left)', { event: 'down' }],
  ['node 3 starts', 'N (?:(?:re)?start(?:s|ed)|join(?:s|ed))', { event: 'up' }],
  ['node 3 writes', 'N (?:writes|wrote)', { event: 'wrote' }],
  ['node 3 receives an update', 'N receive[sd] (?:an|the) update', { event: ['learned', 'repaired'] }],
  ['node 3 is repaired', 'N (?:is|was) repaired', { event: 'repaired' }],
  ['node 3 is promoted', 'N (?:(?:is|was) promoted|takes over)', { event: 'takeover' }],
  ['node 3 replies', 'N replie[sd]', { event: 'said' }],
  ['node 3 purges a tombstone', 'N purge[sd] (?:a|the) tombstone', { event: 'forgot' }],
];
export const WAIT_EXAMPLES = ['5 rounds', '300 ms', '2 s', ...WAITS.map(({ says }) => says), ...EVENTS.map(([says]) => says)];
const ROUNDS = /^(\d+) rounds?$/;

/** @param {string} text */
export const nodesIn = (text) => [...text.matchAll(/node (\d+)/g)].map(([, node]) => Number(node));

/**
 * @param {string} text
 * @returns {EventWait | undefined}
 */
function eventFor(text) {
  for (const [, form, wait] of EVENTS) {
    const pattern = form.replace(/[NP]/g, (role) => `(?:node (?<${role}>\\d+)|a node|any node)`);
    const groups = new RegExp(`^(?:${pattern})$`).exec(text)?.groups;
    if (groups) return { ...wait, node: Number(groups.N) || undefined, peer: Number(groups.P) || undefined };
  }
  return undefined;
}

/**
 * Returns a state to reach, an event to wait for, or a time that passes.
 * @param {string} text
 * @returns {Wait | EventWait | { rounds: number, us: number }}
 */
export function waitFor(text) {
  const rounds = ROUNDS.exec(text);
  if (rounds) return { rounds: Number(rounds[1]), us: 0 };
  const us = parseDuration(text);
  if (us >= 0) return { rounds: 0, us };
  for (const { form, wait } of WAITS) {
    const found = form.exec(text);
    if (found) return wait(Number(found[1]), found[2]);
  }
  const event = eventFor(text);
  if (event) return event;
  throw new Error(`Cannot wait for “${text}”. Use one of: ${WAIT_EXAMPLES.map((says) => `“${says}”`).join(', ')}`);
}

/** Where traffic is the lesson: the central server, the links' queues, and a rolling restart. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('en-US');

const MAX_RANGES = 4;

/** @param {number} nodes */
const victims = (nodes) =>
  nodes === 0 ? 'no running node was' : plural(nodes, { one: '# running node was', other: '# running nodes were' });

export const loadActions = {
  rollingRestart: ['Rolling restart…', 'restart the nodes one after another, or start a gossip storm'],
  restartSlowly: ['Try slow restarts', 'start this run again, with slow restarts'],
  restartFast: ['Try fast restarts', 'start this run again, with fast restarts'],
};

export const load = {
  slow: 'slow',
  waiting: (/** @type {number} */ messages) => `${count(messages)} in its inbox`,
  hub: {
    invitation: 'Every node asks the master for news. Inject an update, or kill the master.',
    /** From the full wording to the shortest. */
    labels: ['requests per second at the master', 'requests/s at the master'],
    rate: (/** @type {string} */ rate) => `Requests per second at the master: ${rate}`,
    isDown: 'The master is down',
  },
  queues: {
    longest: (/** @type {string} */ time) => `Longest queue: ${time}`,
    deadlineAt: (/** @type {string} */ time) => `acks are due in ${time}`,
    chart: 'Nodes whose queue makes acks late',
    /** @type {(pace: string, nodes: number) => string} */
    peak: (pace, nodes) => `${pace}: up to ${count(nodes)}`,
    bar: 'queue',
    /** @type {(late: number, all: number, time: string) => string} */
    tooLong: (late, all, time) => `${count(late)} of ${count(all)} queues too long, up to ${time}`,
  },
  rolling: {
    labels: (/** @type {number} */ nodes) => [
      `running ${nodes === 1 ? 'node was' : 'nodes were'} marked dead`,
      'wrongly marked dead',
    ],
    elapsed: (/** @type {number} */ seconds) => [
      `${count(seconds)} s after the restarts began`,
      `after ${count(seconds)} s`,
    ],
    /** Replaces `elapsed` while no victim is marked dead anymore. */
    recovered: ['None now: all have recovered', 'all recovered'],
    fast: ['Fast restarts', 'Fast'],
    slow: ['Slow restarts', 'Slow'],
    /** @param {number} gap In seconds. */
    pace(gap) {
      if (gap === 0) return 'all at once';
      return `${decimal(gap, 3, 0)}\u00a0s apart`;
    },
    /** @type {(restarted: number, total: number, pace: string) => string} */
    progress: (restarted, total, pace) => `Restarted ${count(restarted)} of ${count(total)} nodes, ${pace}`,
    marker: 'restart',
    upcoming: 'A rolling restart is about to begin.',
    restarting: (/** @type {string} */ pace) => `Nodes restart, ${pace}, and gossip spreads each return.`,
    storm: 'Messages wait in long queues, and running nodes are marked dead.',
    /** @type {(time: string, nodes: number) => string} */
    result: (time, nodes) => `The restarts took ${time}. So far, ${victims(nodes)} marked dead.`,
    recovery: (/** @type {number} */ nodes) =>
      `${victims(nodes)} marked dead, but ${nodes === 1 ? 'it has' : 'all have'} recovered.`,
    menu: {
      title: 'Rolling restart',
      here: 'In this cluster',
      /** @type {(nodes: number, ranges: string[]) => string} */
      scope(nodes, ranges) {
        const listed = `${nodes === 1 ? 'node' : 'nodes'} ${ranges.join(', ')}`;
        const which = ranges.length > MAX_RANGES ? `${count(nodes)} nodes` : listed;
        return `Restarts ${which}. To restart others, select them first.`;
      },
      storm: 'A gossip storm',
      start: 'Start a storm',
      /** @type {(nodes: number, kilobytes: number) => string} */
      preset: (nodes, kilobytes) =>
        `A new run: ${count(nodes)} nodes on links of ${count(kilobytes)} kB/s. Real links are far wider; these let a small cluster show the effect.`,
      cancel: 'Cancel',
    },
  },
};

/** The Lab: its questions, its form, and what it says about a result. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('en-US');

/**
 * Ends a headline. `shared` is the value that its points have on the other axis, or ''.
 * @param {string} sentence
 * @param {string} shared
 */
const at = (sentence, shared) =>
  shared ? `At ${shared}, ${sentence}.` : `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}.`;

export const lab = {
  title: 'Lab',
  questions: 'Questions',
  ready: {
    size: 'More nodes: how much longer?',
    crash: 'More nodes: slower to detect a crash?',
    requests: 'More nodes: slower requests?',
    shape: 'Topology: how much longer?',
    latency: 'A slow network: how much longer?',
    loss: 'Packet loss: how many miss out?',
    lossTime: 'Packet loss: how much longer?',
    falseAlarms: 'Packet loss: how many false alarms?',
    failures: 'Packet loss: how many requests fail?',
    error: 'Packet loss: how large an error?',
    price: 'Higher fanout: what does it cost?',
    run: 'My commands, at other sizes',
  },

  vary: 'Vary',
  onlySize: 'Cluster size only',
  values: 'Values',
  /** @type {(allowed: string) => string} */
  each: (allowed) => `Allowed values: ${allowed}.`,
  sizes: ['Cluster sizes', 'One or more sizes, such as 10, 100, 1000.'],
  measure: 'Measure',
  groups: { measures: 'As in What if', metrics: 'All metrics' },
  options: 'More options',
  runs: 'Seeds per point',
  axis: 'Horizontal axis',
  axes: { logarithmic: 'logarithmic', linear: 'linear' },
  noLogScale: 'A logarithmic axis cannot show 0.',
  fixed: ['Fixed settings, one per line', 'Such as k=7. The others follow the preset for each size, as on the stage.'],
  actionsField: ['Commands, one per line', 'Start each line with a time, as in “10s kill 1”.'],
  horizon: [
    'Time limit',
    'How long each run waits after its last command, such as 10m. Leave it empty for the default.',
  ],
  until: [
    'Run until',
    'Enter a time such as 60s, “all” (every live node has the update), or “quiet” (no node is spreading it). The default is “quiet” if there is a stop rule, and “all” otherwise.',
  ],
  run: 'Run the sweep',
  cancel: 'Cancel the sweep',
  refused: {
    repeated: (/** @type {string} */ value) => `“${value}” is in the list twice.`,
    /** @type {(given: string) => string} */
    ambiguous: (given) =>
      `“${given}” is ambiguous. Put a space after each comma between values, and write numbers as in 1500 or 0.5.`,
    /** @type {(least: number, most: number, given: string) => string} */
    runs: (least, most, given) =>
      `Seeds per point must be a whole number from ${least} to ${count(most)}, not “${given}”. Use the command line for more.`,
    /** @type {(seed: number) => string} */
    seeds: (seed) => `There are not enough seeds after ${seed}. Start from a lower seed.`,
    /** @type {(wanted: number, most: number) => string} */
    points: (wanted, most) => `That would be ${count(wanted)} points; the limit is ${most}.`,
    /** @type {(wanted: number, most: number) => string} */
    lines: (wanted, most) => `That would be ${wanted} lines; the limit is ${most}.`,
    /** @type {(wanted: number, most: number) => string} */
    work: (wanted, most) =>
      `This sweep would simulate ${count(wanted)} nodes in total; the limit is ${count(most)}. Use fewer seeds, smaller clusters, or the command line.`,
    /** @type {(line: string) => string} */
    setting: (line) => `Expected a name and one value, such as k=7, not “${line}”.`,
    /** @type {(given: string) => string} */
    horizon: (given) => `Expected a time such as 90s, 10m or 1h, not “${given}”.`,
  },

  done: 'Runs done',
  /** @type {(runs: number) => string} */
  running: (runs) => `Running ${plural(runs, { one: '# simulation', other: '# simulations' })}…`,
  /** @type {(why: string) => string} */
  broken: (why) => `The sweep failed: ${why}.`,
  /** @type {(done: number, all: number) => string} */
  cancelled: (done, all) => `Canceled after ${count(done)} of ${count(all)} runs. Showing partial results.`,

  /** The headline. A lead is a clause with the first figure; `where` is a point, such as “10 nodes” or “fanout 3”. */
  answer: {
    /** @type {Record<string, ((amount: string) => string) | undefined>} */
    leads: {
      'spread-time': (amount) => `reaching every node takes ${amount}`,
      'estimate-time': (amount) => `getting within 1% of the average takes ${amount}`,
      'estimate-error': (amount) => `the estimate is off by ${amount}`,
      'detection-time': (amount) => `detecting the failure takes ${amount}`,
      silence: (amount) => `noticing the silent nodes takes ${amount}`,
      missed: (amount) => `the update misses ${amount} of the nodes`,
      'false-alarms': (amount) =>
        `there ${amount === '1' ? 'is 1 false alarm' : `are ${amount} false alarms`} per minute`,
      'request-latency': (amount) => `a typical request takes ${amount}`,
      'failed-requests': (amount) => `${amount} of the requests fail`,
      messages: (amount) => `the cluster sends ${amount} messages per second`,
      'busiest-node': (amount) => `the busiest node handles up to ${amount} messages per second`,
      'total-messages': (amount) => `one update costs ${amount} messages`,
    },
    /** @type {(command: string, time: string, runs: number, all: number) => string} */
    laterCommand: (command, time, runs, all) =>
      `“${command}” at ${time} falls within the measured time in ${count(runs)} of ${count(all)} runs, so the result also depends on when it comes.`,
    /** @type {(label: string, amount: string) => string} */
    otherLead: (label, amount) => `the median of “${label}” is ${amount}`,
    /** @type {(lead: string, where: string, shared: string) => string} */
    one: (lead, where, shared) => at(`${lead} with ${where}`, shared),
    /** @type {(lead: string, where: string, amount: string, elsewhere: string, shared: string) => string} */
    two: (lead, where, amount, elsewhere, shared) =>
      at(`${lead} with ${where}, and ${amount} with ${elsewhere}`, shared),
    /** @type {(lead: string, where: string, elsewhere: string, shared: string) => string} */
    same: (lead, where, elsewhere, shared) => at(`${lead}, with ${where} as with ${elsewhere}`, shared),
    /** @type {(lead: string, where: string, runs: string, elsewhere: string, shared: string) => string} */
    fails: (lead, where, runs, elsewhere, shared) =>
      at(`${lead} with ${where}, but with ${elsewhere}, ${runs}`, shared),
    /** @type {(where: string, runs: string, shared: string) => string} */
    none: (where, runs, shared) => at(`${runs} with ${where}`, shared),
    /** @type {(runs: number, all: number, within: string) => string} */
    unreached: (runs, all, within) => `${runs} of ${all} runs did not reach every node${within && ` within ${within}`}`,
    /** @type {(runs: number, all: number, within: string) => string} */
    unfinished: (runs, all, within) => `${runs} of ${all} runs did not finish${within && ` within ${within}`}`,
  },

  /** @type {(shape: string) => string} */
  topology: (shape) => `${/^[aeiou]/.test(shape) ? 'an' : 'a'} ${shape}`,
  /** @type {(range: string) => string} */
  sends: (range) => `nodes stop after ${range} sends`,
  neverStop: 'nodes never stop',
  inRounds: 'synchronous rounds',
  /** @type {(axis: string) => string} */
  logScale: (axis) => `${axis}, log scale`,
  units: { rounds: 'rounds', seconds: 'seconds' },
  did: {
    update: 'One update at node 1.',
    crash: 'One random node crashes at 10 s.',
    /** @type {(writes: number, reads: number) => string} */
    requests: (writes, reads) => `${writes} writes and then ${reads} reads through random nodes`,
    /** @type {(commands: string) => string} */
    commands: (commands) => `Commands: ${commands}.`,
    /** @type {(nodes: string, commands: string) => string} */
    adapted: (nodes, commands) => `Commands for ${nodes}, adapted to each size: ${commands}.`,
    /** @type {(command: string, time: string) => string} */
    at: (command, time) => `${command} at ${time}`,
    /** @type {(commands: number) => string} */
    more: (commands) => `and ${count(commands)} more`,
    /** @type {(action: string) => string} */
    added: (action) => `The Lab added ${action}, to have something to measure.`,
  },
  /** By the engine's ids. */
  actions: /** @type {Record<string, string>} */ ({
    inject: 'the update',
    crash: 'the crash',
    requests: 'the reads and writes',
  }),
  /** @type {(runs: string) => string} */
  medians: (runs) => `Medians of ${runs} ${runs === '1' ? 'run' : 'runs'}; bands hold the middle 90%.`,
  slowest: 'An unfinished run counts as the slowest.',
  losses: {
    /** @type {(runs: number, all: number) => string} */
    unfinished: (runs, all) => `${runs} of ${all} did not finish`,
    /** @type {(runs: number, all: number) => string} */
    tooLarge: (runs, all) => `${runs} of ${all} too large to measure`,
    /** @type {(runs: number, all: number) => string} */
    empty: (runs, all) => `${runs} of ${all} had no value`,
    /** @type {(runs: string, where: string) => string} */
    at: (runs, where) => `With ${where}, ${runs}.`,
    /** @type {(points: number, all: number) => string} */
    many: (points, all) => `At ${points} of ${all} points, some runs did not finish or had no value.`,
  },

  savePicture: 'Save the chart (PNG)',
  saveTable: 'Save the table (CSV)',
  copy: 'Copy the command',
  outdated: 'This result is outdated. Run the sweep to use your changes.',
  byHand: 'Select the command and copy it',
  details: 'Table and theory',
  points: 'All points',
  heads: ['Median', '5th percentile', '95th percentile', 'Mean', 'Runs', 'Theory'],
  leading: 'Leading terms',
  shell: 'This command prints the CSV:',
  /** @type {(placeholder: string) => string} */
  replace: (placeholder) => `Replace ${placeholder} with the path of your program or edge list.`,
  plot: {
    /** @type {(line: string) => string} */
    empty: (line) => `${line ? `${line}: ` : ''}no value yet`,
    /** @type {(line: string, from: string, to: string) => string} */
    line: (line, from, to) => `${line ? `${line}: ` : ''}median from ${from} to ${to}`,
    /** @type {(y: string, x: string, lines: string) => string} */
    whole: (y, x, lines) => `${y} versus ${x.toLowerCase()}. ${lines}. The table lists every value.`,
  },
  theoryKey: { mean: 'Theory', neverStop: 'Mean if nodes never stop' },
  theory: {
    dashed: 'Dashed lines show the theory:',
    neverStop: 'Dashed lines show the theory for nodes that never stop:',
    dotted:
      'Dotted lines show the leading terms of the published formula, without its constant. For push with fanout k, that is log(k+1) n + (ln n)/k.',
    elsewhere: 'No theory applies to the other points:',
    none: 'No theory applies:',
  },
};

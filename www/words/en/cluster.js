/** My cluster. Numbers arrive formatted. */

/** @typedef {(...parts: string[]) => string} Phrase */

export default {
  title: 'My cluster',
  settings: 'Settings',
  paste: 'Paste your configuration, or drop its files here',
  change: 'Change the configuration',
  openFiles: 'Open files …',
  usual: 'Or see the defaults of',
  used: 'used',
  unknown: 'unknown',
  /** @type {Phrase} */
  ignored: (why) => `ignored: ${why}`,
  /** @type {Phrase} */
  near: (key) => `Did you mean ${key}?`,
  /** @type {Phrase} */
  others: (number) => `Other settings, not used: ${number}`,
  /** @type {Phrase} */
  own: (product) => `Also assumed for ${product}`,
  many: 'Members',
  other: 'other',
  alone: 'A single member has no peer to gossip with. This is the answer for two.',
  where: 'Network',
  busy: 'Pauses',
  stays: 'Nothing you paste leaves this browser.',
  nothing: 'What would your cluster do?',
  promise: 'How soon is a crash detected? How much traffic is gossip? Which setting matters most?',
  which: 'Which product is this for?',
  off: 'Gossip is off or does not decide failover',
  refused: 'No answer for this input',
  /** @type {Phrase} */
  anyway: (product) => `Simulate ${product} with gossip anyway`,
  /** @type {Phrase} */
  modeled: (product, version) => `${product}, modeled on version ${version}.`,
  /** @type {Phrase} */
  evidence: (evidence) => `Evidence: ${evidence}.`,
  chosen: 'Selected by you or by the link.',
  /** @type {Phrase} */
  readAs: (product) => `Read as ${product}`,
  warnings: 'Warnings',
  dependsOn: 'The answer depends on',
  fromFile: 'From your file',
  fromLink: 'From the link',
  assumed: 'Assumed',
  linkNotFinal: 'This link was made from input for a deployment tool, such as Helm, not from the final configuration.',
  corrected:
    'The model was corrected after this link was made, so the figures may differ. Check that the product is right.',
  /** @type {Phrase} */
  noComparison: (why) => `The comparison in this link could not be opened. ${why}`,
  working: 'Simulating crashes …',
  /** @type {Phrase} */
  all: (nodes, time) => `All ${nodes} members detect a crash after ${time} s.`,
  /** @type {Phrase} */
  never: (nodes) => `No crash was detected by all ${nodes} members.`,
  /** @type {Phrase} */
  takeover: (time) => `A replica takes over ${time} s after a primary crashes.`,
  /** @type {Phrase} */
  takeoverIfReplica: (time) => `If a primary has a replica, it takes over ${time} s after a crash.`,
  noTakeover: 'There is no automatic failover.',
  /** @type {Phrase} */
  ring: (component, low, high) => `The ring marks a crashed ${component} unhealthy after ${low} to ${high} s.`,
  ringZero:
    'heartbeat_timeout is 0: older releases never mark an instance unhealthy, and current ones do not support 0.',
  ringIgnores: 'The ring uses heartbeat_timeout and ignores memberlist’s failure detector, which works as follows.',
  ringAdvice: 'Keep it several times as long as heartbeat_period.',
  /** @type {Phrase} */
  spread: (low, high, runs) => `In 90% of ${runs} runs, it took ${low} to ${high} s.`,
  /** @type {Phrase} */
  unfinished: (some, all) => `In ${some} of ${all} runs, it never happened.`,
  /** @type {Phrase} */
  rareTakeover: (some, all) => `A replica takes over after only ${some} of ${all} crashes.`,
  /** @type {Phrase} */
  rareAll: (nodes, some, all) => `All ${nodes} members detect only ${some} of ${all} crashes.`,
  neverCell: 'never',
  /** @type {Phrase} */
  sends: (bytes) => `Each idle member sends ${bytes} B/s of gossip.`,
  /** @type {Phrase} */
  update: (time) => `An update, such as a graceful leave, reaches every member after ${time} s.`,
  /** @type {Phrase} */
  paused: (pause, some, all) => `A member that pauses for ${pause} was declared dead in ${some} of ${all} runs.`,
  dots: 'Seconds until all members detect a crash; each dot is 5% of the runs',
  now: 'current',
  before: 'before',
  trying: 'Trying other values for each setting …',
  none: 'No tested setting makes detection 10% faster without more false positives.',
  /** @type {Phrase} */
  hardCoded: (product) => `No setting makes detection faster: the timing is hard-coded in ${product}.`,
  /** @type {Phrase} */
  matters: (key) => `${key} matters most.`,
  /** @type {Phrase} */
  would: (value, then, now, bytes) => `At ${value}, it takes ${then} s instead of ${now} s, for ${bytes} B/s.`,
  /** @type {Phrase} */
  spares: (some, all) => `A paused member is then declared dead in ${some} of ${all} runs.`,
  ringColumn: 'unhealthy after',
  takeoverColumn: 'failover after',
  knownColumn: 'detection time',
  spreadColumn: '90% of runs',
  trafficColumn: 'traffic per member',
  /** @type {Phrase} */
  pauseColumn: (pause) => `declared dead after pausing ${pause}`,
  runsColumn: 'runs',
  /** @type {Phrase} */
  of: (some, all) => `${some} of ${all}`,
  command: 'Run this on the command line',
  watch: 'Watch it happen',
  copy: 'Copy link',
  copied: 'Copied',
  keep: 'Keep for comparison',
  example: 'gossip_lan {\n  probe_interval = "1s"\n}',
  places: { rack: 'one rack', zones: '3 zones', continents: '2 continents' },
};

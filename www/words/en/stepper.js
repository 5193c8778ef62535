/** Stepping through a student's program. */
export const stepper = {
  open: 'Step through',
  openFailure: 'Show the line',
  openRun: 'Step through this run',
  noLine: 'The line at fault was not found.',
  source: 'Your program',
  failed: (/** @type {string} */ test) => `Test failed: ${test}`,
  topLevel: 'Startup',
  call: (/** @type {string} */ handler, /** @type {number} */ node, /** @type {string} */ time) =>
    `${handler} on node ${node}, at ${time}`,
  noCall: (/** @type {number} */ node) => `Node ${node} has not started yet.`,
  message: 'Incoming message',
  write: 'Client write',
  variables: (/** @type {number} */ node) => `Variables on node ${node}`,
  beforeCall: 'The nodes before this handler ran',
  back: 'Step back',
  step: 'Step',
  nextEvent: 'Next event',
  node: 'Node',
  edit: 'Edit',
  marks: { ran: 'has run', current: 'current line' },
  notes: {
    condition: (/** @type {string} */ test, /** @type {string} */ result) => `${test} is ${result}`,
    set: (/** @type {string} */ name, /** @type {string} */ value) => `${name} becomes ${value}`,
    changed: (/** @type {string} */ name, /** @type {string} */ before, /** @type {string} */ after) =>
      `${name} goes from ${before} to ${after}`,
    removed: (/** @type {string} */ name) => `${name} is removed`,
    sends: (/** @type {string} */ message, /** @type {number} */ to) => `sends ${message} to node ${to}`,
    prints: (/** @type {string} */ line) => `prints ${line}`,
    returned: (/** @type {string} */ name, /** @type {string} */ value) => `${name}() returned ${value}`,
  },
  captions: {
    start: (/** @type {number} */ node) => `Node ${node} starts the program.`,
    on_write: (/** @type {number} */ node) => `A client writes to node ${node}.`,
    on_message: (/** @type {number} */ node) => `Node ${node} receives a message.`,
    on_tick: (/** @type {number} */ node) => `Node ${node}’s timer fires.`,
    runs: (/** @type {number} */ node, /** @type {number} */ line) => `Node ${node} is about to run line ${line}.`,
    changes: (/** @type {number} */ node, /** @type {string} */ name) =>
      `Node ${node} is about to change the variable ${name}.`,
    regresses: (/** @type {number} */ node) => `Node ${node} is about to replace a newer value with an older one.`,
    sends: (/** @type {number} */ node, /** @type {number} */ to) =>
      `Node ${node} is about to send a message to node ${to}.`,
    sendsSeveral: (/** @type {number} */ node) => `Node ${node} is about to send several messages.`,
    crashes: (/** @type {number} */ node, /** @type {number} */ line) =>
      `Node ${node} is about to crash on line ${line}.`,
    crashed: (/** @type {number} */ node) => `Node ${node} has crashed.`,
    finished: (/** @type {number} */ node) => `Node ${node} has finished handling this event.`,
    noEarlierCall: (/** @type {number} */ node) => `Node ${node} has no earlier event.`,
    noLaterCall: (/** @type {number} */ node) => `Node ${node} has no further events.`,
  },
};

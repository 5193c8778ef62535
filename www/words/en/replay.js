/** Undo and redo, replays, and the playback speed. */
export const replayActions = {
  undo: ['Undo action', 'take back your last action'],
  redo: ['Redo', 'bring back the action that you undid'],
  replay: ['Replay', 'play this run again, with the same seed and actions'],
  sameAsBefore: ['Replay the previous run', 'replay the previous run, with its seed and actions'],
  slower: ['Slower', 'halve the playback speed'],
  faster: ['Faster', 'double the playback speed'],
};

export const replay = {
  undo: (/** @type {string} */ action) => `Undo: ${action}`,
  redo: (/** @type {string} */ action) => `Redo: ${action}`,
  undone: (/** @type {string} */ action) => `Undone: ${action}.`,
  /** What a command is called after “Undo:”. Any other keeps its own name in every language. */
  verbs: /** @type {Record<string, string>} */ ({
    inject: 'inject at',
    kill: 'kill',
    restart: 'restart',
    partition: 'partition',
    cut: 'cut',
    heal: 'heal',
    join: 'join',
    leave: 'leave',
    freeze: 'pause',
    thaw: 'resume',
    isolate: 'cut off',
    put: 'write at',
    get: 'read at',
    ask: 'look up at',
    rolling: 'rolling restart of',
    'add-node': 'add a node',
    'block-udp': 'block UDP',
  }),
  restore: 'restore',
  switchBranch: 'switch branch',
  newRun: 'new run',
  speed: (/** @type {string} */ factor) => `Playback speed: ${factor}×.`,
  seeking: 'Replaying to that moment…',
  stop: 'Stop here',
  idle: {
    undo: 'You have no action to undo in this run.',
    redo: 'There is nothing to redo.',
    replay: 'There is nothing to replay yet.',
    slower: 'Playback cannot go any slower.',
    faster: 'Playback cannot go any faster.',
  },
  real: 'Real nodes run in real time, and their actions cannot be undone.',
};

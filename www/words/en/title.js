/** The title, which names the system, its size and its shape, and its menu. */
export const titleActions = {
  title: ['Protocol and size', 'choose the protocol and the number of nodes'],
};

export const title = {
  /** The names of runs whose nodes never stop, by their mode. */
  endlessGossip: /** @type {Record<string, string>} */ ({
    push: 'Push gossip',
    pull: 'Pull gossip',
    'push-pull': 'Push-pull gossip',
  }),
  nodes: 'Nodes',
  otherSize: 'other',
  otherSizeLabel: 'Other number of nodes',
  network: 'Topology',
  moreShapes: 'More…',
  reset: 'Reset settings',
  /** By the engine's names, as they read within a sentence. */
  shapes: /** @type {Record<string, string>} */ ({
    mesh: 'mesh',
    ring: 'ring',
    line: 'line',
    star: 'star',
    tree: 'tree',
    grid: 'grid',
    cube: 'cube',
    'imperfect grid': 'imperfect grid',
    'imperfect cube': 'imperfect cube',
    random: 'random graph',
    lists: 'custom graph',
  }),
  /** @type {(label: string, value: string) => string} */
  setting: (label, value) => {
    const name = label.replace(/^[A-Z][a-z]/, (start) => start.toLowerCase());
    return `${name} ${{ true: 'on', false: 'off' }[value] ?? value.replace('..', '–')}`;
  },
  /** For values that `setting` would leave obscure. */
  phrases: /** @type {Record<string, string>} */ ({
    'stop never': 'never stops',
    'clock timers': 'timers',
    'clock rounds': 'synchronous rounds',
  }),
  /** @type {(settings: number) => string} */
  more: (settings) => `${settings} more`,
  graphDropped: 'This run cannot use your graph or its names. The browser’s Back button returns to them.',
  nowRounds: 'Nodes now send all at once, in synchronous rounds without latency, so that rounds are easy to count.',
  nowTimers: 'Each node now sends on its own timer, and messages take time.',
  /** @type {(result: string) => string} */
  previous: (result) => `Previous run: ${result}`,
  /** @type {(shape: string, rounds: string) => string} */
  previousShape: (shape, rounds) => `Previous run: the ${shape} took ${rounds}`,
  /** By the engine's ids, in the menu's order. */
  groups: {
    spread: 'Spread an update',
    detect: 'Detect failures',
    failover: 'Fail over',
    store: 'Store data',
  },
  note: 'Another size, topology or protocol starts a new run.',
};

/** The Help dialog. */
export const help = {
  tabs: { basics: 'Basics', keys: 'Keys', address: 'URL parameters', model: 'How it works' },
  picture:
    'Each circle is a node, and each arrow is a message. Click the title to change the protocol, size or topology.',
  pointing: 'Point at it, and act',
  /** The words before the colon are set in bold. */
  gestures: [
    'A node: click it to kill it, and again to restart it. Press its “⋯” button, right-click or long-press it to inject your own word, cut it off, or pause it.',
    'Several nodes: drag a rectangle, Ctrl-click them (Cmd on a Mac), or choose “Select more…” on a node’s card.',
    'A link: drag from one node to another to cut it. Click a cut link to restore it.',
    'A message: click its arrow to see its contents, or to drop it.',
    'Empty space: right-click, long-press or double-click it to add a node, or to heal the network.',
  ],
  toolsTitle: 'Tools',
  /** By the name of the action that opens each one. */
  tools: {
    lessons: 'Follow a short lesson, or plan a class.',
    presenter: 'Fill a projector, and use a remote.',
    whatIf: 'Try packet loss, more nodes or another protocol.',
    lab: 'Chart the effect of a setting over many runs.',
    findFailure: 'Search for faults that break the protocol.',
    workbench: 'See all settings, the code and diagrams.',
    cluster: 'Check your own cluster’s configuration.',
    program: 'Program a node in Python, and test it.',
    share: 'Send a run to students, or save a picture.',
    glossary: 'Look up a term.',
  },
  real: {
    title: 'Real nodes and phones',
    about:
      'A separate program runs these protocols on a real network. To install it, see docs/real-nodes.md in the source code.',
    up: 'starts four nodes on your computer.',
    class: 'makes each student’s phone a node.',
  },
  keyGroups: { time: 'Play and step', act: 'Act on the cluster', nodes: 'Nodes', view: 'View', tools: 'Open a tool' },
  nodeKeys: {
    reach: 'reach the nodes',
    move: 'move between the nodes',
    strike: 'kill or restart the focused node',
  },
  remote:
    'In Present, ← and → act as Page Up and Page Down, because some remotes send these keys. With Shift, they step back and forward as usual. In full screen, the first Esc only leaves the full screen.',
  parametersAbout: 'Add these to the page’s address. Combine them with &, as in the first example.',
  parameters: {
    run: 'Starts a run. Any setting can be given by name.',
    lesson: 'Opens a lesson.',
    present: 'Uses the layout for a projector.',
    embed: 'Uses the layout for a frame inside another page.',
    only: 'Allows only these actions.',
    lock: 'Locks these settings. Use “all” to lock every one.',
    hide: (/** @type {string} */ parts) => `Hides parts of the page: ${parts}.`,
    theme: 'Sets the theme: light or dark.',
    text: 'Scales the text.',
    lang: (/** @type {string} */ languages) => `Sets the language: ${languages}.`,
  },
  reading: 'Reading the picture',
  question:
    'Each action raises a question, and a node turns blue when its answer is yes. A badge shows what other nodes believe about it. Undo takes back your last action.',
  zooming: 'Looking closer',
  zoom: 'Scroll or pinch to zoom, and Shift-drag to pan.',
  rewinding: 'Going back in time',
  timeline: 'In the Workbench, drag the timeline to rewind. An action in the past starts a new branch.',
  simplified: 'What is simplified',
  ofTruth:
    'Time is simulated. By default, nodes run on independent timers, each message takes a random time within the latency range, and processing is instantaneous. The same settings and seed give the same run on any machine.',
};

// Random setups and commands. Many commands are invalid for their run, which must then refuse them.

const PROGRAM = `known = {}
def on_write(key, value):
    known[key] = value
    for peer in random_peers(3):
        send(peer, known)
def on_message(sender, message):
    known.update(message)
`;

const WORDS = ['tea', '考试', '"Oak St"', '"<b>x</b>"', '=1+1', '🍕', 'שלום', '7'];

/** Values for the settings that are neither a choice nor a switch. */
const VALUES = {
  absent: '1',
  cleanup: '3',
  duplication: '20%',
  fanout: '2',
  handling: '20ms',
  inbox: '2',
  latency: '700ms..900ms',
  loss: '10%',
  preload: '5',
  servers: '1',
  zones: '2',
};

/** The commands of every protocol, written like the catalog's `usage`. Repeated ones are drawn more often. */
const USAGES = [
  'add-node [via NODE]',
  'add-node [via NODE]',
  'anti-entropy off',
  'anti-entropy on',
  'block-udp NODES',
  'clock NODE +5s',
  'corrupt NODE',
  'cut NODE > NODE',
  'cut NODES | NODES',
  'delay NODES > NODES 300ms',
  'drift NODE +5%',
  'freeze NODE',
  'heal',
  'heal NODE > NODE',
  'heal NODES | NODES',
  'inject NODE [ITEM]',
  'inject NODES ITEM',
  'isolate NODE',
  'kill NODE',
  'kill NODES',
  'partition NODES | NODES',
  'remove NODE',
  'restart NODE [empty]',
  'restart all',
  'rolling NODES 1 2s 1s',
  'set loss 0%',
  'set loss 20%',
  'slow NODE 200ms',
  'thaw all',
];

/** Returns a setting of the protocol and a value for it, which may be invalid in combination. */
export function randomSetting(random, protocol) {
  const valuesOf = (knob) => {
    if (knob.name in VALUES) return [VALUES[knob.name]];
    return knob.kind === 'switch' ? ['true', 'false'] : knob.choices;
  };
  // A large ring takes seconds, and plays no differently.
  const knobs = protocol.knobs.filter((knob) => knob.name !== 'ring-size' && valuesOf(knob).length > 0);
  const knob = random.pick(knobs);
  return [knob.name, random.pick(valuesOf(knob))];
}

/** Returns a valid setup with a few nodes, a shape and up to four settings. */
export function randomSetup(random, glue, protocol) {
  let setup = {
    protocol: protocol.name,
    nodes: '6',
    seed: String(random.below(1e6)),
    topology: '',
    knobs: {},
    commands: [],
    branches: [],
    program: protocol.name === 'program' ? PROGRAM : '',
  };
  const changeIfValid = (change) => {
    const changed = { ...setup, ...change };
    if (glue.check(changed).length === 0) setup = changed;
  };
  const nodes = random.chance(10) ? random.pick([1, 2, 12, 24]) : random.between(3, 8);
  changeIfValid({ nodes: String(nodes) });
  if (random.chance(60)) changeIfValid({ topology: random.pick(glue.catalog().topologies).name });
  for (let left = random.below(5); left > 0; left--) {
    const [name, value] = randomSetting(random, protocol);
    changeIfValid({ knobs: { ...setup.knobs, [name]: value } });
  }
  return setup;
}

/** Returns a node's number. The last node is favored, because it may have been added. */
export function randomNode(random, nodes) {
  return random.chance(35) ? nodes : random.between(1, nodes);
}

export function randomCommand(random, protocol, nodes) {
  const node = () => randomNode(random, nodes);
  const values = {
    NODE: node,
    NODES: () => random.pick([node(), node(), node(), `${node()},${node()}`, `1-${node()}`, 'random', '30%', 'all']),
    ITEM: () => random.pick(WORDS),
    SLOTS: () => '0-99',
  };
  const isOwn = protocol.deeds.length > 0 && random.chance(30);
  const usage = isOwn ? random.pick(protocol.deeds).usage : random.pick(USAGES);
  const withOptions = usage.replace(/ \[(.*?)\]/g, (_, option) => (random.chance(50) ? ` ${option}` : ''));
  return withOptions.replace(/\b[A-Z]+\b/g, (name) => values[name]?.() ?? '1');
}

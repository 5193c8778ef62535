// Plays seeded random actions on the real engine, as a lecturer might.
import { NODE } from '../../../www/engine/frame.js';
import { glue } from '../views/render.js';

export const PROTOCOLS = glue
  .catalog()
  .protocols.filter(({ category }) => category !== 'other')
  .map(({ name }) => name);

/** From two actions in quick succession to a wait that outlasts most timeouts. */
const GAPS_US = [1e3, 3e5, 4e6, 25e6];

/** Returns a function that picks from a list, by a linear congruential generator. */
export function pickerOf(seed) {
  let state = seed * 7919;
  return (items) => {
    state = (state * 48_271) % 2_147_483_647;
    return items[(state >> 4) % items.length];
  };
}

/** Returns the commands that apply now, each with the action that its question must name, or null if it raises none. */
export function choicesOf(engine, pick, turn) {
  const { state, cut } = engine.frame(engine.now());
  const nodes = (mask, bits) => [...state.keys()].filter((i) => (state[i] & mask) === bits).map((i) => i + 1);
  const running = nodes(NODE.UP | NODE.FROZEN, NODE.UP);
  const paused = nodes(NODE.UP | NODE.FROZEN, NODE.UP | NODE.FROZEN);
  const down = nodes(NODE.UP, 0);
  const has = (deed) => engine.protocol().deeds.some(({ name }) => name === deed);
  const node = pick(running);
  const choices = [
    node && [`inject ${node}`, 'inject'],
    node && has('put') && [`put ${node}`, 'write'],
    node && has('put') && [`put ${node}`, 'write'],
    node && has('put') && [`get ${node}`, 'read'],
    node && !has('put') && has('get') && [`get ${node}`, null],
    running.length > 2 && [`kill ${node}`, 'kill'],
    running.length > 4 && [`kill ${running.slice(-2)}`, 'kill'],
    running.length > 2 && [`freeze ${node}`, 'pause'],
    running.length > 4 && has('leave') && [`leave ${node}`, 'leave'],
    down.length > 0 && [`restart ${pick(down)}`, 'restart'],
    paused.length > 0 && [`thaw ${pick(paused)}`, 'resume'],
    cut ? ['heal', 'heal'] : [pick(['partition 1-3 | 4-6', 'partition 1 | 2-6']), 'partition'],
    cut ? ['heal', 'heal'] : [`isolate ${pick([1, 2, 5])}`, 'isolate'],
    node && has('take') && [`take ${node}`, 'remove'],
    node && has('join') && down.length > 0 && [`join ${pick(down)} via ${node}`, 'join'],
    paused.length > 0 && (has('put') ? [`put ${paused[0]}`, 'write'] : [`inject ${paused[0]}`, 'inject']),
    running.length > 4 && [`rolling ${node} 1 100us 50us`, 'rolling'],
    running.length > 1 && !cut && has('join') && [`cut ${running[0]} > ${running[1]}`, 'cut'],
    [`set loss ${turn % 2}%`, null],
  ];
  return choices.filter(Boolean);
}

/** Yields after each action, and at two moments before the next. `raised` is the latest action with a question. */
export function* moments(protocol, seed, actions) {
  const engine = new glue.Workshop({ protocol, nodes: 6, seed, topology: 'mesh', knobs: {}, commands: [] });
  const pick = pickerOf(seed + protocol.length);
  let raised = null;
  engine.advance(1e6, Infinity);
  for (let turn = 0; turn < actions; turn += 1) {
    const choices = choicesOf(engine, pick, turn);
    const [command, action] = turn === 1 ? choices[0] : pick(choices);
    const at = engine.now();
    engine.command(command);
    if (action) raised = { action, command, at };
    const gap = pick(GAPS_US);
    for (const share of [0, 0.1, 1]) {
      engine.advance(at + share * gap, Infinity);
      const where = `${protocol}, seed ${seed}, at ${engine.now()} us: ${engine.setup().commands.join('; ')}`;
      yield { engine, raised, where, isLast: share === 1 };
    }
  }
  engine.free();
}

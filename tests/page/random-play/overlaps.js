// Plays a few random actions, each of which may come before the last has had its result, and records the reports.
import { NODE } from '../../../www/engine/frame.js';
import { durationUs } from '../../../www/engine/pace.js';
import { stageQuestions } from '../../../www/engine/questions.js';
import { unlessRefused } from './player.js';
import { Random } from './random.js';

const SECOND = 1_000_000;
/** The pauses between actions, in seconds: within a spread, within a failover, and after either. */
const PAUSES = [0.2, 1, 3, 6, 10, 15, 25];
/** The waits after the last action, in seconds. */
const FINAL_WAITS = [5, 25, 60];

/**
 * @typedef {object} Moment
 * @property {number} now
 * @property {import('../../../www/engine/types.js').Frame} frame
 * @property {number[]} commandTimes The times of the commands so far.
 * @property {import('../../../www/engine/generated.js').StoryLine[]} lines
 * @property {import('../../../www/engine/types.js').ActionQuestion[]} questions
 */

/** Returns a fault, a repair or a write that suits the cluster's state. */
function chooseCommand(random, engine, deeds) {
  const { state, cut, nodes } = engine.frame(engine.now());
  // In Redis and Consul, the first three nodes begin as masters or servers.
  const node = random.between(1, random.chance(50) ? 3 : nodes);
  const last = Math.min(node, nodes - 1);
  if (!(state[node - 1] & NODE.UP)) return `restart ${node}`;
  if (state[node - 1] & NODE.FROZEN && random.chance(70)) return `resume ${node}`;
  if (cut && random.chance(40)) return 'heal';
  const write = deeds.includes('put') ? `put ${node}` : `inject ${node} ${random.pick(['pizza', 'sushi', 'soup'])}`;
  const own = ['leave', 'failover', 'get'].filter((name) => deeds.includes(name)).map((name) => `${name} ${node}`);
  const kills = [`kill ${node}`, `kill ${node}`, `kill ${node}`, `kill ${last + 1}-${Math.min(last + 2, nodes)}`];
  const splits = [`isolate ${node}`, `partition 1-${last} | ${last + 1}-${nodes}`];
  return random.pick([...kills, ...splits, `pause ${node}`, write, write, write, ...own]);
}

/** @returns {Moment} */
const momentOf = (engine, commandTimes) => ({
  frame: Object.assign(engine.frame(engine.now()), { questions: stageQuestions(engine) }),
  now: engine.now(),
  commandTimes: [...commandTimes],
  lines: engine.story().lines,
  questions: engine.questions().questions,
});

/**
 * Returns a scenario of two to five random actions.
 * @param {import('../../../www/engine/types.js').Glue} glue
 * @param {string} system The statements before the commands, such as `protocol redis; nodes 6`.
 * @param {number} seed
 */
export function randomScenario(glue, system, seed) {
  const random = new Random(seed);
  const start = `gossip 8; ${system}; seed ${seed}`;
  const engine = new glue.Workshop(glue.parse_scenario(start));
  const deeds = engine.protocol().deeds.map(({ name }) => name);
  const commands = [];
  const count = random.between(2, 5);
  engine.advance(SECOND, Infinity);
  while (commands.length < count) {
    const command = chooseCommand(random, engine, deeds);
    // Not every protocol has every command.
    const isAccepted = unlessRefused(() => {
      engine.command(command);
      return true;
    });
    if (!isAccepted) continue;
    commands.push(`at ${engine.now() / SECOND}s ${command}`);
    if (commands.length < count) engine.advance(engine.now() + random.pick(PAUSES) * SECOND, Infinity);
  }
  engine.free();
  return [start, ...commands].join('; ');
}

/**
 * Plays a scenario, and returns the reports just before and after each command, and several times after the last.
 * @param {import('../../../www/engine/types.js').Glue} glue
 * @param {string} scenario
 * @returns {Moment[]}
 */
export function momentsOf(glue, scenario) {
  const setup = glue.parse_scenario(scenario);
  const engine = new glue.Workshop({ ...setup, commands: [] });
  const moments = [];
  const commandTimes = [];
  for (const timed of setup.commands) {
    const [, time, command] = /^(\S+) (.*)$/.exec(timed);
    engine.advance(durationUs(time), Infinity);
    moments.push(momentOf(engine, commandTimes));
    engine.command(command);
    commandTimes.push(engine.now());
    moments.push(momentOf(engine, commandTimes));
  }
  for (const wait of FINAL_WAITS) {
    engine.advance(engine.now() + wait * SECOND, Infinity);
    moments.push(momentOf(engine, commandTimes));
  }
  engine.free();
  return moments;
}

// Seeded random play in every protocol: nothing panics or hangs, and the way to a run does not change it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import { loadEngine } from '../lessons/engine.js';
import { randomSetting, randomSetup } from '../random-play/inputs.js';
import { Player, unlessRefused } from '../random-play/player.js';
import { Random } from '../random-play/random.js';
import { EXHAUSTIVE } from '../sampling.js';

const glue = await loadEngine();
const { protocols } = glue.catalog();

const SEEDS_PER_PROTOCOL = EXHAUSTIVE ? 40 : 2;
/** A run takes about a second at most. This only turns an endless loop into a failure that names its seed. */
const HANG_TIMEOUT_MS = 300_000;
/** Measuring a run that spans more simulated time than this, in microseconds, takes seconds. */
const MAX_MEASURED_HORIZON = 2e9;

/** Returns what must not depend on rewinds, undo steps or reports. A question's revision counts those. */
function stateOf(engine) {
  const questions = engine.questions().questions.map(({ revision, ...question }) => question);
  return { digest: engine.digest(), questions, story: engine.story() };
}

function assertSavedRunMatches(random, player) {
  const { scenario, at } = player.api.share();
  const expected = stateOf(player.engine);
  const reopened = new glue.Workshop(glue.parse_scenario(scenario));
  reopened.seek(at);
  assert.deepEqual(stateOf(reopened), expected, 'played straight');
  reopened.seek(random.between(0, at));
  reopened.seek(at);
  assert.deepEqual(stateOf(reopened), expected, 'after a rewind');
  reopened.free();
}

/** Asks What if about one change, and the Lab about the run. Each may refuse, but must return. */
function askWhatIf(random, protocol, setup) {
  const [name, value] = random.chance(25) ? ['nodes', random.pick(['3', '9'])] : randomSetting(random, protocol);
  unlessRefused(() => glue.forecast(setup));
  unlessRefused(() => glue.trials(setup, '30s', 1, 1));
  unlessRefused(() => glue.change(setup, 'protocol', random.pick(protocols).name));
  const changed = unlessRefused(() => glue.with_setting(setup, name, value));
  const question = changed && unlessRefused(() => glue.question(setup, changed, name));
  if (question?.scope.horizon < MAX_MEASURED_HORIZON) unlessRefused(() => glue.measure(changed, question.scope, 1, 1));
}

function playSeed(protocol, seed) {
  const random = new Random(seed);
  const player = new Player(random, glue, protocol, randomSetup(random, glue, protocol));
  const play = () => {
    player.play(random.between(10, 30));
    assertSavedRunMatches(random, player);
    askWhatIf(random, protocol, player.engine.setup());
  };
  try {
    // Unlike a test's timeout, this one can interrupt WebAssembly.
    runInNewContext('play()', { play }, { timeout: HANG_TIMEOUT_MS });
  } catch (cause) {
    throw new Error(`Seed ${seed} failed after these requests:\n${player.trace.join('\n')}`, { cause });
  }
}

for (const [index, protocol] of protocols.entries()) {
  test(`random play in ${protocol.name} ends in the run that its saved file replays`, () => {
    for (let i = 1; i <= SEEDS_PER_PROTOCOL; i++) playSeed(protocol, 1000 * index + i);
  });
}

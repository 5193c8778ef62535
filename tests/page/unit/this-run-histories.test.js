// Every number of This run is true of its side, in chosen and in random histories.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { randomScenario } from '../random-play/overlaps.js';
import { Random } from '../random-play/random.js';
import { EXHAUSTIVE, everyNth } from '../sampling.js';
import { HISTORIES } from '../this-run/histories.js';
import { checkScreen } from '../this-run/oracle.js';
import { app, openThisRun, parse, readScreen, seekBoth, showResults } from '../this-run/screen.js';
import { glue } from '../views/render.js';

/** Checks the screen after Show the results, and then at an earlier moment. Returns the screen with the results. */
async function check(setup, name, value) {
  await openThisRun(setup, name, value);
  const runs = [app.run, app.beside.run];
  await showResults();
  const screen = await readScreen();
  assert.ok(screen.rows.length > 0, 'there is no chart');
  checkScreen(runs, screen, { isEnding: true });
  await seekBoth(Math.round(0.7 * app.run.shown.now));
  checkScreen(runs, await readScreen(), { isEnding: false });
  return screen;
}

for (const [title, name, value, scenario] of everyNth(2, HISTORIES)) {
  test(`${title}, with ${name} ${value}`, () => check(parse(scenario), name, value));
}

test('Redis’s shards are timed although a node hears of the failover much later', async () => {
  const { rows } = await check(parse('redis; seed 73; nodes 12; at 1s kill 1'), 'loss', '20%');
  const [{ periods }] = rows;
  assert.match(periods[0].values.join(' → '), /^[\d.]+ s → [\d.]+ s$/);
});

/** Each system, with the changes to choose from. */
const SYSTEMS = [
  ['rumor; nodes 12; set stop sends; set k 6; set clock rounds', ['fanout 3', 'k 20', 'nodes 40', 'interval 2s']],
  ['anti-entropy; nodes 8', ['mode push', 'loss 30%', 'topology ring']],
  ['heartbeats; nodes 6', ['timeout 3s', 'loss 30%', 'protocol swim']],
  ['swim; nodes 8', ['indirect false', 'loss 30%', 'profile local', 'protocol redis', 'protocol consul']],
  ['consul; nodes 7', ['servers 5', 'loss 10%']],
  ['redis; nodes 6', ['node-timeout 3s', 'replicas 2']],
  ['dynamo; nodes 6; set retry-interval 1s', ['w 3', 'hinted-handoff false']],
  ['cassandra; nodes 6', ['consistency all', 'phi-convict-threshold 5']],
];

for (const [index, [system, changes]] of SYSTEMS.entries()) {
  for (let seed = index + 1; seed <= SYSTEMS.length * (EXHAUSTIVE ? 25 : 1); seed += SYSTEMS.length) {
    // A rumor has nothing to count until there is an update.
    const update = /^(rumor|anti-entropy)/.test(system) ? '; at 0.5s inject 4 tea' : '';
    const scenario = randomScenario(glue, `protocol ${system}${update}`, seed);
    const change = new Random(seed).pick(changes);
    test(`${change} after “${scenario}”`, () => check(glue.parse_scenario(scenario), ...change.split(' ')));
  }
}

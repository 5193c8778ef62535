// The engine's table of ignored settings is both true and complete, as far as a rough run can tell.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';
import { EXHAUSTIVE } from '../sampling.js';

const glue = await loadEngine();
const PROTOCOLS = glue.catalog().protocols.filter(({ name }) => name !== 'program');

/** Faults under which members are suspected, wrongly declared dead, and repaired. */
const ROUGH_RUN = {
  ...{ nodes: 9, seed: 1, topology: 'mesh' },
  commands: ['1s inject 1', '2s kill 3', '3s partition 1-4 | 5-9', '25s heal', '26s restart 3', '27s inject 2'],
};

/** Returns a setting's values to try: all of a choice or a switch, and otherwise some on both sides of the default. */
function valuesOf({ kind, choices, range }) {
  if (kind === 'choice') return choices;
  if (kind === 'int') return ['1', '2', '3'].filter((value) => Number(value) >= range[0]);
  return { switch: ['false', 'true'], share: ['50%'] }[kind] ?? ['1700ms'];
}

/** Under these, the settings that the defaults ignore count, so that each condition is the only unmet one somewhere. */
const USED = { stop: 'counter', 'anti-entropy': 'true', compare: 'merkle', zones: '2', merge: 'tombstones' };

const usedIn = ({ knobs }) =>
  Object.fromEntries(Object.entries(USED).filter(([name]) => knobs.some((one) => one.name === name)));
const settingsOf = (knobs) => knobs.flatMap((knob) => valuesOf(knob).map((one) => ({ [knob.name]: one })));
const runOf = ({ name }, settings) => ({ ...ROUGH_RUN, protocol: name, knobs: { loss: '25%', ...settings } });
const ignoredIn = (protocol, settings) => glue.ignored_settings(runOf(protocol, settings));

test('a setting that the engine calls ignored changes no metric of a rough run, in any protocol', () => {
  for (const protocol of PROTOCOLS) {
    const { name, knobs } = protocol;
    const metricsWith = (settings) => glue.trials(runOf(protocol, settings), '60s', 1, 2);
    const using = usedIn(protocol);
    const usual = ignoredIn(protocol, using);
    const cases = [[{}, ignoredIn(protocol, {})]];
    for (const change of settingsOf(knobs)) {
      const condition = { ...using, ...change };
      cases.push([condition, ignoredIn(protocol, condition).filter((one) => !usual.includes(one))]);
    }
    assert.ok(cases[0][1].includes('buffer'), name);
    for (const [condition, ignored] of cases.filter(([, names]) => names.length > 0)) {
      const expected = metricsWith(condition);
      for (const setting of settingsOf(knobs.filter((knob) => ignored.includes(knob.name)))) {
        const label = `${name}: ${JSON.stringify([setting, condition])}`;
        assert.deepEqual(metricsWith({ ...condition, ...setting }), expected, label);
      }
    }
  }
});

/** Returns whether some value of a setting changes a metric of the rough run, or is refused for all to see. */
function hasEffect(protocol, knob, settings) {
  const changed = settingsOf([knob]).map((setting) => runOf(protocol, { ...settings, ...setting }));
  const accepted = changed.filter((run) => glue.check(run).length === 0);
  const metrics = (run, seed) => glue.trials(run, '60s', seed, 1).join();
  if (accepted.length === 0) return true;
  return [1, 2, 3].some((seed) => {
    const usual = metrics(runOf(protocol, settings), seed);
    return accepted.some((run) => metrics(run, seed) !== usual);
  });
}

/** Returns the names of those `knobs` that have no effect, although the engine does not call them ignored. */
function unlisted(protocol, knobs, settings) {
  const ignored = ignoredIn(protocol, settings);
  const idle = knobs.filter((knob) => !ignored.includes(knob.name) && !hasEffect(protocol, knob, settings));
  return idle.map(({ name }) => name);
}

const effectiveIn = (protocol) => protocol.knobs.filter((knob) => hasEffect(protocol, knob, usedIn(protocol)));

test('a setting of all protocols that counts in the first counts in each, or is called ignored there', () => {
  const isCommon = ({ name }) => PROTOCOLS.every(({ knobs }) => knobs.some((knob) => knob.name === name));
  const common = effectiveIn(PROTOCOLS[0]).filter(isCommon);
  assert.ok(common.some(({ name }) => name === 'duplication'));
  for (const protocol of PROTOCOLS) assert.deepEqual(unlisted(protocol, common, usedIn(protocol)), [], protocol.name);
});

/** These count only in a situation that the rough run reaches by luck, so their idleness proves nothing. */
const RARELY_REACHED = {
  budget: 'more differences than fit into one exchange',
  'gossip-to-the-dead': 'news for a member that was just declared dead',
  'suspicion-mult': 'without suspicion, a push-pull that reports a live node as dead',
  'suspicion-max-mult': 'a suspicion that nobody confirms',
  'reconnect-timeout': 'a member that stays failed',
  'tombstone-timeout': 'a member that has left',
  'cleanup-dead-servers': 'a server that stays failed',
  'target-n-val': 'a claim with room to choose',
};

// Serf and Consul take long, and share most of SWIM's settings.
for (const protocol of PROTOCOLS.filter(({ name }) => EXHAUSTIVE || !['serf', 'consul'].includes(name))) {
  test(`a setting that a choice or a switch turns off is called ignored: ${protocol.name}`, () => {
    const effective = effectiveIn(protocol).filter(({ name }) => !(name in RARELY_REACHED));
    assert.ok(effective.length > 0);
    for (const change of settingsOf(protocol.knobs.filter(({ kind }) => kind === 'choice' || kind === 'switch'))) {
      const others = effective.filter(({ name }) => !(name in change));
      assert.deepEqual(unlisted(protocol, others, { ...usedIn(protocol), ...change }), [], JSON.stringify(change));
    }
  });
}

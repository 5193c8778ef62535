import assert from 'node:assert/strict';
import { test } from 'node:test';
import { playFor } from '../../../www/engine/play.js';
import { Playback } from '../../../www/session/playback.js';
import { Run } from '../../../www/session/run.js';
import { loadEngine } from '../lessons/engine.js';

const story = { lines: [], open_until: null };

test('frames tell what the stage needs, and the engine is asked only for what differs', async () => {
  /** @type {string[]} */
  const asked = [];
  const sides = { sides: [1, 1, 2, 2], one_way: [] };
  const frame = { now: 5, nodes: 4, cut: true, story };
  const answers = { look: [], cuts: sides };
  const ask = async (name, ...args) => {
    asked.push([name, ...args.filter((arg) => typeof arg !== 'object')].join(' '));
    return answers[name] ?? { frame, tables: [], zones: Uint16Array.of(1, 1, 1, 1), history: { commands: ['0s partition 1,2 | 3,4'], branches: [] } };
  };
  const run = new Run(/** @type {any} */ ({ ask }));
  await run.create(/** @type {any} */ ({}));
  asked.length = 0;
  const needs = { endings: false, tables: [], eyes: 0, about: 0 };
  run.subscriptions.heed(needs);
  await new Promise(setImmediate);
  assert.deepEqual(asked, ['cuts']);
  assert.equal(run.cuts, sides);
  run.subscriptions.heed(needs);
  run.subscriptions.heed({ ...needs, eyes: 2 });
  run.subscriptions.heed({ ...needs, eyes: 2, tables: [3, 4] });
  await new Promise(setImmediate);
  assert.deepEqual(asked.slice(1).map((one) => one.split(' ')[0]), ['regard', 'look']);
});

test('a run at rest asks once for the story that its frame lacks', async () => {
  const asked = [];
  const ask = async (name) => {
    asked.push(name);
    return name === 'story' ? story : { frame: { now: 0, nodes: 4 }, tables: [] };
  };
  const run = new Run({ ask });
  await run.create({});
  for (const _ of [1, 2]) await run.subscriptions.heed({ endings: false, tables: [], eyes: 0, about: 0 });
  assert.deepEqual(asked, ['create', 'story']);
  assert.equal(run.shown.story, story);
});

test('while one of two new runs has opened, the other is not asked about its nodes', async () => {
  const asked = [];
  const ask = (name) => new Promise((resolve) => asked.push({ name, resolve }));
  const run = new Run({ ask });
  const needs = { endings: false, tables: [1, 2, 3, 4], eyes: 0, about: 0 };
  const [first, second] = [run.create({}), run.create({})];
  asked[0].resolve({ frame: { now: 0, nodes: 4, story }, tables: [] });
  await first;
  run.subscriptions.heed(needs);
  asked[1].resolve({ frame: { now: 0, nodes: 3, story }, tables: [] });
  await second;
  assert.deepEqual(asked.map(({ name }) => name), ['create', 'create']);
  run.subscriptions.heed({ ...needs, tables: [1, 2, 3] });
  assert.equal(asked.at(-1).name, 'look');
});

test('the engine is asked for moments that it can reach, and left alone once the run is paused', async () => {
  /** @type {number[]} */
  const asked = [];
  const frame = { now: 0, nodes: 4 };
  const ask = async (/** @type {string} */ name, /** @type {number} */ until) => {
    if (name === 'advance') asked.push(until);
    return { frame: { ...frame, now: name === 'advance' ? Math.floor(until) : 0 }, tables: [] };
  };
  const playback = Object.assign(new Playback(), { speed: 0.727, playing: true });
  const run = new Run({ ask }, playback);
  await run.create({});
  const tick = async () => {
    run.tick(16.7);
    await new Promise(setImmediate);
  };
  for (let i = 0; i < 5; i += 1) await tick();
  playback.playing = false;
  await tick();
  assert.equal(asked.length, 5);
  assert.deepEqual(asked, asked.map(Math.floor));
  assert.ok(asked[4] > 4.9 * 16.7 * 727);
});

test('only whoever made a run can move its clock', () => {
  const run = new Run({});
  for (const field of ['playing', 'speed', 'tempo']) assert.throws(() => Object.assign(run, { [field]: 2 }), TypeError);
});

test('an engine that lags behind is asked again at once, until it has caught up', async () => {
  let now = 0;
  const ask = async (/** @type {string} */ name, /** @type {number} */ until) => {
    if (name === 'advance') now = Math.min(until, now + 3000);
    return { frame: { now, nodes: 4 }, tables: [], amid: now < until };
  };
  const run = new Run({ ask }, Object.assign(new Playback(), { playing: true }));
  await run.create({});
  run.tick(16);
  await new Promise(setImmediate);
  assert.equal(run.frame.now, 16_000);
});

test('a round in which hundreds hear at once is played to its end, in as many requests as it takes', async () => {
  const { Workshop } = await loadEngine();
  const setup = { protocol: 'rumor', nodes: 500, seed: 1, topology: 'mesh', knobs: { clock: 'rounds', fanout: '3' }, commands: ['0s inject 1'] };
  const heardAfter = (/** @type {(engine: import('../../../www/engine/types.js').Workshop, until: number) => void} */ play) => {
    const engine = new Workshop(setup);
    play(engine, 4e6);
    const { knows } = engine.frame(engine.now());
    engine.free();
    return knows;
  };
  const whole = heardAfter((engine, until) => engine.seek(until));
  assert.ok(whole > 40);
  assert.equal(heardAfter((engine, until) => assert.ok(playFor(engine, until, 1000))), whole);
  let requests = 0;
  assert.equal(heardAfter((engine, until) => {
    do requests += 1; while (!playFor(engine, until, 0));
  }), whole);
  assert.ok(requests > 100);
});

// Drives the page's clock through every lesson step and through seeded free play, and holds frames against the engine.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resolveSpec } from '../../../www/lessons/board/view-specs.js';
import { COURSE } from '../../../www/lessons/course.js';
import { scriptsOf, takesOf } from '../../../www/lessons/takes.js';
import { Track } from '../../../www/lessons/track.js';
import { VIEW_KINDS } from '../../../www/views/kinds.js';
import { Page, settle, startEngine, textsOf } from '../frames/page.js';
import { Record } from '../frames/record.js';
import { counts, faultsOfCauses, TextWatch } from '../frames/step-rules.js';
import { isSelected } from '../lessons/selected.js';
import { everyNth } from '../sampling.js';
import { glue, markupOf, PROJECTOR } from '../views/render.js';

const TICK_MS = 100;
/** A step that would take longer is played faster. */
const MAX_TICKS = 30;
/** When a step is looked at, as shares of its length. */
const SHARES = [0, 0.3, 0.7, 1];
const MOVES = 60;
const VALUES = ['pizza', 'sushi', 'soup', 'salad'];

const page = new Page(await startEngine());
const record = new Record();
const rehearse = (script) => page.client.ask('rehearse', script);

/** Results over many seeds are not on the stage, so one run stands for them. */
async function trackOf(lesson) {
  const once = (plan) => plan && { ...plan, runs: 1 };
  const steps = lesson.steps.map((step) => ({ ...step, watches: once(step.watches) }));
  const short = { ...lesson, steps, slider: once(lesson.slider) };
  const scripts = scriptsOf(short, glue.parse_scenario(lesson.scenario));
  const played = await Promise.all(scripts.map(async ([name, script]) => [name, await rehearse(script)]));
  const player = { run: page.run, open: (setup) => page.open(setup), playTo: (us) => page.playTo(us) };
  return new Track(short, scripts, takesOf(played), player);
}

/** Returns the faults of what the step shows now, and where each picture has its nodes. */
async function look(track, textWatch = new TextWatch()) {
  const faults = [];
  const places = new Map();
  for (const [index, shown] of track.shows.entries()) {
    if (shown === 'stage') {
      const scene = await page.draw();
      faults.push(...record.faultsOfScene(scene, page.setup), ...textWatch.faultsOf(scene, textsOf(scene)));
      if (!track.runs) faults.push(...faultsOfCauses(scene, textsOf(scene), page.setup));
    } else if (shown.kind !== 'text') {
      const spec = resolveSpec(shown, track);
      const kind = track.lesson.views?.[spec.kind] ?? VIEW_KINDS[spec.kind];
      const drawing = kind.draw(await kind.load(page, spec), spec, { ...PROJECTOR, clock: page.run.clock });
      const markup = markupOf(drawing.body);
      faults.push(...record.faultsOfView(markup, page.setup, page.run).map((fault) => `${spec.kind}: ${fault}`));
      const discs = markup.matchAll(/data-node="(\d+)"[^>]*>\s*<circle cx="([\d.-]+)" cy="([\d.-]+)"/g);
      for (const [, node, x, y] of discs) places.set(`${spec.kind} ${index}: node ${node}`, [Number(x), Number(y)]);
    }
  }
  if (/\{\w+\}|NaN|undefined/.test(track.sentence + track.result)) faults.push(`“${track.sentence} ${track.result}”`);
  return { faults, places };
}

/** Plays the step that has just begun. */
async function watch(track) {
  const { run } = page;
  const { from, at } = track.moment;
  const seconds = Math.min(track.step.duration ?? (at - from) / 1e6 / run.speed, (MAX_TICKS * TICK_MS) / 1000);
  const { speed } = run;
  if (at > from) page.playback.speed = (at - from) / 1e6 / seconds;
  const faults = [];
  const textWatch = new TextWatch();
  let first;
  for (const share of at > from ? SHARES : [1]) {
    while (run.playing && (share === 1 || run.shown.now < from + share * (at - from))) await page.tick(TICK_MS);
    if (share === 1) page.playback.speed = speed;
    const { faults: found, places } = await look(track, textWatch);
    first ??= places;
    const hasJumped = ([name, [x, y]]) =>
      first.has(name) && Math.hypot(x - first.get(name)[0], y - first.get(name)[1]) > 40;
    found.push(...[...places].filter(hasJumped).map(([name]) => `${name} has jumped`));
    faults.push(...found.map((fault) => `step ${track.place + 1} at ${run.shown.now}: ${fault}`));
  }
  assert.equal(run.shown.now, at);
  return faults;
}

for (const lesson of everyNth(
  process.env.LESSON ? 1 : 3,
  COURSE.filter(({ id }) => isSelected(id)),
)) {
  test(`every frame of ${lesson.id} is true`, async () => {
    const track = await trackOf(lesson);
    const faults = [];
    page.view.stage(track.view);
    for (const place of lesson.steps.keys()) {
      await (place === 0 ? track.start() : track.next());
      page.view.stage(track.view);
      faults.push(...(await watch(track)));
    }
    if (lesson.slider) {
      await track.vary(lesson.slider.values[0] === lesson.slider.initial ? 1 : 0, (script) =>
        page.client.ask('rehearse', { ...script, keep: true }),
      );
      page.view.stage(track.view);
      faults.push(...(await look(track)).faults.map((fault) => `with the slider at ${track.value}: ${fault}`));
    }
    assert.deepEqual(faults, []);
  });
}

/** A linear congruential generator of whole numbers below `limit`. */
const randomOf = (seed) => (limit) => {
  seed = (Math.imul(seed, 1_103_515_245) + 12_345) >>> 0;
  return (seed >>> 8) % limit;
};

for (const [index, { name }] of glue.catalog().protocols.entries()) {
  test(`every frame of free play is true: ${name}`, { skip: !isSelected(name) }, async () => {
    const random = randomOf(index + 1);
    const { run } = page;
    page.view.stage({});
    await page.open(glue.parse_scenario(`gossip 8; protocol ${name}; nodes 6; seed ${index + 1}; set loss 10%`));
    const node = () => 1 + random(6);
    // The engine refuses what makes no sense, such as a value for a protocol without values.
    const command = (text) =>
      run.command(text).catch(() => text.startsWith('inject') && run.command(`inject ${node()}`).catch(() => {}));
    // The speed of each tick in the last second of play.
    let speeds = Array(1000 / TICK_MS).fill(run.speed);
    const play = async () => {
      page.playback.playing = true;
      for (let ticks = 1 + random(12); ticks > 0; ticks -= 1) {
        speeds = [...speeds.slice(1), run.speed];
        await page.tick(TICK_MS);
      }
    };
    const pause = async () => {
      page.playback.playing = false;
      await page.tick(TICK_MS);
    };
    const inject = () => command(`inject ${node()} ${VALUES[random(VALUES.length)]}`);
    const rewind = () => {
      speeds.fill(run.speed);
      return run.seek(Math.max(0, run.clock - random(2 * run.shown.interval)));
    };
    const strike = () => command(`${['kill', 'restart', 'restart', 'freeze', 'thaw'][random(5)]} ${node()}`);
    const hurry = () => {
      page.playback.speed = [0.1, 0.5, 2][random(3)];
    };
    const moves = [
      hurry,
      play,
      play,
      play,
      play,
      pause,
      inject,
      inject,
      () => command(`inject ${node()}`),
      rewind,
      strike,
    ];
    const faults = [];
    const { arrows } = record.counts;
    for (let move = 0; move < MOVES; move += 1) {
      await moves[random(moves.length)]();
      await settle();
      const lingerUs = speeds.reduce((us, speed) => us + 1000 * TICK_MS * speed, 0);
      const found = record.faultsOfScene(await page.draw(), page.setup, lingerUs);
      faults.push(...found.map((fault) => `move ${move} at ${run.shown.now}: ${fault}`));
    }
    assert.deepEqual(faults, []);
    assert.ok(record.counts.arrows > arrows, 'no arrow was drawn');
  });
}

test('the frames had something to check', { skip: Boolean(process.env.LESSON) }, (t) => {
  t.diagnostic(JSON.stringify({ ...record.counts, ...counts }));
  for (const [name, count] of Object.entries({ ...record.counts, ...counts })) assert.ok(count > 0, name);
});

test('a slider shows the run that it rehearsed, and does not simulate it again', async () => {
  const setup = glue.parse_scenario('gossip 8; protocol swim; nodes 8');
  const steps = [{ name: 'crash', does: ['kill 3'], until: '5 s' }];
  const [{ commands, at }] = await page.client.ask('rehearse', { setup, steps, keep: true });
  await page.open({ ...setup, commands });
  assert.equal(page.run.shown.now, at);
  assert.equal((await page.client.ask('share')).digest, record.at(page.setup, page.run).digest());
  await page.open({ ...setup, commands });
  assert.equal(page.run.shown.now, 0);
});

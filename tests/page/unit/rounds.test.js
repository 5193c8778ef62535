// The stopwatch, the bars, Chart and the story count the same rounds.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { currentRound, usesRounds } from '../../../www/engine/rounds.js';
import { Column } from '../../../www/overlays/events/column.js';
import { roundsTaken, stopwatchOf } from '../../../www/stage/question.js';
import { SpreadView } from '../../../www/tools/workbench/spread.js';
import { FreePlay } from '../frames/free-play.js';
import { glue, markupOf, WORKBENCH } from '../views/render.js';

const SECOND = 1e6;

/** Returns the latest round that the page shows at a time, after checking that it is the same everywhere. */
async function roundAt(page, at) {
  await page.run.seek(at);
  await page.tick(0);
  const { question, run } = page;
  const column = new Column(page);
  column.update();
  const { current } = await new SpreadView(page).load();
  const bar = column.stops.at(-1);
  const isOpen = question.state === 'open';
  const rounds = [
    roundsTaken(question, run.shown),
    isOpen ? current.round.at(-1) : current.answeredIn,
    ...(isOpen ? [currentRound(run.shown)] : []),
  ];
  const inRounds = usesRounds(page.setup.knobs);
  const { time } = stopwatchOf(question, run.shown, inRounds);
  if (inRounds) rounds.push(Number(/^(\d+) rounds?$/.exec(time)[1]));
  if (!isOpen) assert.ok(page.lines[0].endsWith(` in ${time}`), `${page.lines[0]} has the stopwatch's ${time}`);
  assert.deepEqual(rounds, Array(rounds.length).fill(bar.round), `${JSON.stringify(page.setup)} at ${at}`);
  assert.equal(current.knows.at(-1), bar.yes / run.shown.nodes);
  return bar.round;
}

test('a round has one number, with loss and with a click at any moment of a round', async () => {
  for (const clock of ['rounds', 'timers']) {
    for (const [seed, ms] of [0, 1, 250, 999, 3000, 4500, 7830].entries()) {
      const settings = `nodes 12; seed ${seed + 1}; set clock ${clock}; set loss 60%`;
      const page = await FreePlay.start(`protocol rumor; ${settings}; at ${ms}ms inject 1 pizza`);
      const start = 1000 * ms;
      let round;
      for (let at = start; page.question?.state !== 'answered'; at += 0.7 * SECOND) {
        round = await roundAt(page, at);
        if (page.question.state === 'open') assert.ok(Math.abs(round - (at - start) / SECOND) < 1, 'it never stalls');
      }
      // Synchronous rounds happen at each full second.
      if (clock === 'rounds') assert.equal(round, page.question.end / SECOND - Math.floor(start / SECOND));
    }
  }
});

test('Chart counts from the update, and says so when it cannot', async () => {
  const file = new URL('../../fixtures/cases/rounds/chart-rounds-differ.gossip', import.meta.url);
  const page = await FreePlay.start(glue.parse_scenario(readFileSync(file, 'utf8')));
  const chart = new SpreadView(page);
  const drawn = async () => markupOf(chart.draw(await chart.load(), {}, WORKBENCH).body);
  assert.match(await drawn(), /rounds since the run began/);
  const round = await roundAt(page, 30 * SECOND);
  assert.match(await drawn(), new RegExp(`rounds since the update.*>${round}\\srounds<`, 's'));
  await page.run.command('kill 3');
  assert.equal((await chart.load()).current.answeredIn, round, 'a later crash does not prolong the spread');
});

test('a late restart does not move Chart’s mark away from the story’s rounds', async () => {
  const page = await FreePlay.start('nodes 12; set clock rounds; at 1s kill 3; at 2s inject 1; at 30s restart 3');
  await page.run.seek(60 * SECOND);
  const { current, rounds } = await new SpreadView(page).load();
  assert.equal(current.answeredIn, Number(/(\d+) round/.exec(page.lines[1])[1]));
  assert.ok(rounds > 28, 'the axis includes the restart');
});

test('Chart’s axis includes an earlier run with longer rounds', async () => {
  const [slow, fast] = await Promise.all(
    ['5s', '1s'].map((interval) => FreePlay.start(`nodes 12; set interval ${interval}; at 0s inject 1`)),
  );
  for (const page of [slow, fast]) await page.run.seek(100 * SECOND);
  const app = Object.assign(Object.create(slow), { catalog: { protocols: [slow.protocol] } });
  const chart = new SpreadView(app);
  await chart.record();
  Object.setPrototypeOf(app, fast);
  chart.nextRun();
  const { rounds, earlier } = await chart.load();
  const end = earlier[0].x[earlier[0].y.indexOf(100)];
  assert.ok(end > 12 && rounds >= end, `the curve ends at ${end}, and the axis at ${rounds}`);
});

test('the same synchronous run shows the same stopwatch, whenever Inject is pressed', async () => {
  // With two sends, the rumor dies down before it has reached everyone.
  for (const limit of [2, 10]) {
    const readings = [];
    for (const ms of [1001, 1300, 1999]) {
      const settings = `nodes 50; seed 1; set clock rounds; set stop sends; set k ${limit}`;
      const page = await FreePlay.start(`protocol rumor; ${settings}; at ${ms}ms inject 1 pizza`);
      const times = [];
      for (const seconds of [3, 5, 40]) {
        await page.run.seek(seconds * SECOND);
        await page.tick(0);
        times.push(stopwatchOf(page.question, page.run.shown, true).time);
      }
      readings.push(times);
    }
    assert.deepEqual(readings[0].slice(0, 2), ['2 rounds', '4 rounds']);
    assert.match(readings[0][2], /^\d+ rounds$/);
    assert.deepEqual(readings, Array(3).fill(readings[0]));
  }
});

// The story's lines in words, and the captions that they take.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lineCaption } from '../../../www/captions/story-lines.js';
import { actsOf } from '../../../www/engine/acts.js';
import { News } from '../../../www/overlays/events/news.js';
import { OpenResults } from '../../../www/overlays/handover/open-results.js';
import { stopwatchOf } from '../../../www/stage/question.js';
import { loadLanguage, speak } from '../../../www/words/words.js';
import { FreePlay } from '../frames/free-play.js';
import { at } from '../frames/moment.js';
import { moments, PROTOCOLS } from '../questions/play.js';

const EXERCISE = `rumor; nodes 6; seed 1; set stop sends; set k 8; set latency 700ms..900ms; set clock rounds;
  at 1.490885s inject 1 pizza; at 4.472252s kill 3; at 6.072213s inject 1 sushi; at 24.896351s restart 3;
  at 111.053558s anti-entropy on`;
const CONFLICT = `anti-entropy; nodes 6; seed 1; at 0.311685s partition 1-3 | 4-6; at 0.861652s inject 5 pizza;
  at 1.82652s inject 2 sushi; at 5.704252s heal`;

/** Each scenario with its lines. The figures were read from the log that `gossip-lab replay` prints. */
const STORIES = [
  [
    EXERCISE,
    'Injected pizza at 1: all 6 in 3 rounds',
    'Killed node 3',
    'Injected sushi at 1: all 5 in 4 rounds',
    'Restarted 3: stuck at 5 of 6',
    'Anti-entropy on: all 6 in 10 rounds',
  ],
  [
    'central; nodes 6; seed 1; at 0.355228s inject 4 pizza; at 1.836504s kill 1; at 2.207769s inject 4 sushi; at 3.071755s restart 1',
    'Injected pizza at 4: all 6 in 0.80 s',
    'Killed server 1',
    'Injected sushi at 4: stuck at 1 of 5',
    'Restarted 1: all 6 have sushi in 1.6 s',
  ],
  [
    'rumor; nodes 6; seed 1; at 0.3667s inject 1 pizza; at 1.640163s kill 1; at 4.210079s restart 1',
    'Injected pizza at 1: all 5 in 3 rounds',
    'Killed 1 while 2 of 6 had pizza',
    'Restarted node 1',
  ],
  [
    'swim; nodes 4; seed 1; at 0.359855s cut 1 | 2; at 4.001857s kill 3; at 9.989571s kill 4',
    'Cut link 1–2',
    'Killed 3: all 3 marked it dead in 5.3 s',
    'Killed 4: both marked it dead in 27.6 s',
    'Live nodes 1 and 2 were marked dead',
  ],
  [
    'consul; nodes 6; seed 1; at 0.297927s kill 1; at 5.290637s inject 5; at 17.631706s restart 1',
    'Killed leader 1: node 3 elected in 15.9 s',
    'Injected A at 5: both servers in 11.7 s',
    'Restarted 1: all 3 servers have A in 0.65 s',
  ],
  [
    'consul; nodes 6; seed 1; at 0.330039s kill 3; at 0.843019s kill 2; at 3.277097s inject 5; at 4.051831s restart 2',
    'Killed 2 and 3: stuck, no majority',
    'Injected A at 5: stuck, no majority',
    'Restarted 2: node 1 re-elected in 4.1 s',
    'Both servers have A after 5.1 s',
  ],
  [
    'cassandra; nodes 6; seed 1; at 1s partition 1-3 | 4-6; at 1.1s put 1 item tea; at 1.2s put 5 item rice',
    'Split 1–3 from 4–6: all 6 marked the other side dead in 22.6 s',
    'Wrote tea at 1: failed after 2.0 s',
    'Wrote rice at 5: accepted',
  ],
];

for (const [scenario, ...lines] of STORIES) {
  test(`the story of ${scenario.split(';')[0]}: ${lines[0]}`, async () => {
    assert.deepEqual((await at(150, scenario)).lines, lines);
  });
}

test('the caption and the stopwatch name the setting that freed a stuck update', async () => {
  const { page, question, frame } = await at(150, EXERCISE);
  const { time, label } = stopwatchOf(question, frame);
  assert.match(`${time} ${label}`, /^9\.9\ss after anti-entropy began$/);
  assert.equal(page.caption, 'You turned anti-entropy on. All six say sushi.');
});

test('any line of a random run has words in every language', async (context) => {
  context.after(() => speak('en'));
  await Promise.all(['de', 'es'].map(loadLanguage));
  let checked = 0;
  for (const protocol of PROTOCOLS) {
    for (const { engine, where, isLast } of moments(protocol, 1, 6)) {
      if (!isLast) continue;
      const acts = actsOf({ commands: engine.setup().commands, decoded: engine.commands() });
      const app = { run: { acts }, protocol: engine.protocol() };
      for (const line of engine.story().lines) {
        const captions = ['en', 'de', 'es'].map((language) => {
          speak(language);
          return lineCaption(app, line);
        });
        assert.doesNotMatch(captions.join(' '), /undefined|NaN|null|\b0 nodes| {2}| [,:.]/, where);
        assert.equal(new Set(captions).size, 3, `${captions} (${where})`);
        checked += 1;
      }
    }
  }
  assert.ok(checked > 10 * PROTOCOLS.length, String(checked));
});

/** Plays with the story's news and its hurry, and returns what the news said. */
async function newsWithin(page, seconds) {
  const [news, openResults, paced] = [new News(page), new OpenResults(), page.playback.pacer];
  page.playback.pacer = (ms) =>
    news.isPending ? { clock: page.run.clock, tempo: 1 } : (paced(ms) ?? openResults.move(page.run, ms, 3000));
  const told = [];
  for (let ms = 0, before = ''; ms < seconds * 1000; ms += 200) {
    await page.tick(200);
    news.update(200, page.caption);
    if (news.text && news.text !== before) told.push(news.text.replaceAll('\u00a0', ' '));
    before = news.text;
  }
  return told;
}

test('a consequence takes the caption once, and is no news after a jump in time', async () => {
  const page = await FreePlay.start(`protocol ${CONFLICT}`);
  await page.run.seek(5.7e6);
  assert.deepEqual(await newsWithin(page, 30), ['The later write, sushi, has won, and pizza is lost.']);
  assert.deepEqual(await newsWithin((await at(20, CONFLICT)).page, 6), []);
});

test('after the latest answer, playback hurries to an earlier line’s result, which takes the caption once', async () => {
  const page = await FreePlay.start('protocol cassandra; nodes 6; seed 1; at 1s partition 1-3 | 4-6');
  await page.run.seek(1.2e6);
  await page.run.command('put 5 item rice');
  const told = await newsWithin(page, 40);
  assert.equal(told.length, 1, String(told));
  assert.match(told[0], /^Split 1–3 from 4–6: all 6 marked the other side dead in 2\d\.\d s\.$/);
  assert.ok(40 * page.run.speed < 20, 'the usual speed would not have got there');
});

test('a large cluster’s story is read only now and then, but has a result as soon as the stage does', async () => {
  const page = await FreePlay.start('protocol rumor; nodes 4000; set fanout 8; seed 1');
  await page.run.command('inject 1');
  const stories = [];
  while (page.question.state === 'open') {
    await page.tick(50);
    stories.push(page.run.shown.story);
  }
  assert.ok(new Set(stories).size < stories.length / 2, `${new Set(stories).size} of ${stories.length}`);
  assert.match(page.lines[0], /all 4,000 in \d+ rounds$/);
});

test('a long story is complete once playback rests', async () => {
  const script = Array.from({ length: 70 }, (_, i) => `at ${i + 1}ms set loss ${i % 2}%`).join('; ');
  const page = await FreePlay.start(`protocol rumor; nodes 4; ${script}`);
  await page.run.seek(68_000);
  page.playback.playing = false;
  await page.run.replay(69_000, () => {});
  await page.tick(0);
  assert.equal(page.lines.length, 69);
});

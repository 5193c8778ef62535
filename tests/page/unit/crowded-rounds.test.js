// The arrows and the stopwatch of a rumor among a thousand nodes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopwatchOf } from '../../../www/stage/question.js';
import { roundArrows } from '../../../www/stage/traffic/round.js';
import { at } from '../frames/moment.js';

test('the stopwatch of an action in mid-spread gains a round with each bar', async () => {
  const scenario = 'rumor; nodes 1000; set clock rounds; at 0.3s inject 1 pizza; at 8.6s partition 1-500 | 501-1000';
  const { question, frame: shown } = await at(11.1, scenario);
  assert.equal(shown.summaries[question.id].rounds.at(-1).round, 11);
  assert.equal(stopwatchOf(question, shown, true).time, '3 rounds');
});

test('the news of a crowded round shares the ink of 12 arrows', async () => {
  const counts = [];
  for (const round of [3, 5, 6, 7]) {
    const { page } = await at(round + 0.1, 'rumor; nodes 1000; set clock rounds; at 0s inject 1 pizza');
    const news = roundArrows(await page.draw()).filter(({ variant }) => variant === 'news');
    const ink = news.reduce((sum, { opacity = 1 }) => sum + opacity, 0);
    assert.equal(Math.round(ink), Math.min(12, news.length), `round ${round}`);
    counts.push(news.length);
  }
  assert.ok(Math.min(...counts) < 12 && Math.max(...counts) > 24, `${counts}`);
});

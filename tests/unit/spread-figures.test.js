// The reach figure and the epidemic lesson's counts, against runs of the engine.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rehearse } from '../../www/lessons/rehearse.js';
import { glue, markupOf } from '../views/render.js';

const { roundsIn } = await import('../../www/lessons/figures/rounds-data.js');
const { turnover } = await import('../../www/lessons/course/disease.js');
const { reach } = await import('../../www/lessons/figures/reach.js');

function play(scenario, does, until) {
  return rehearse(glue, { setup: glue.parse_scenario(`gossip 1; ${scenario}`), steps: [{ does, until }] })[0];
}

function drawReach(moment, hub) {
  const track = { takes: { main: { step: moment } }, label: (name) => name };
  const draw = reach({ step: 'step', cast: 'main', title: 'Title', hub }, { track });
  const markup = markupOf(draw({ width: 600, height: 500, em: 20 }));
  const all = (pattern) => [...markup.matchAll(pattern)].map((match) => match[1]);
  return {
    summary: all(/aria-label="([^"]*)"/g)[0],
    lineStarts: all(/M([\d.,]+)L/g),
    writes: all(/>(write)</g).length,
    lost: all(/data-arrow="(lost)"/g).length,
    discs: all(/<circle class="(\w+)"/g),
    numbers: all(/class="on-disc"[^>]*>(\d+)</g),
  };
}

test('reach draws a line from the server to each sampled node, and numbers the server and the writer', () => {
  const drawn = drawReach(play('protocol central; nodes 1000', ['inject 3'], 'all know'), 1);
  assert.equal(drawn.summary, 'Title: 1,000 of 1,000 informed');
  assert.deepEqual([drawn.lineStarts.length, new Set(drawn.lineStarts)], [500, new Set(['300,200'])]);
  assert.deepEqual(drawn.numbers, ['1', '3']);
  assert.deepEqual([drawn.writes, drawn.lost], [1, 0]);
});

test('reach draws no lines when the server has crashed', () => {
  const drawn = drawReach(play('protocol central; nodes 1000', ['kill 1', 'inject 3'], '5 rounds'), 1);
  const summary = 'Title: 1 of 999 informed';
  assert.deepEqual(drawn, {
    summary,
    lineStarts: [],
    writes: 1,
    lost: 1,
    discs: ['crashed', 'current'],
    numbers: ['3'],
  });
});

test('reach draws gossip from many senders around a crashed node', () => {
  const drawn = drawReach(play('protocol rumor; nodes 1000; set mode push-pull', ['kill 1', 'inject 3'], 'all know'));
  assert.equal(drawn.summary, 'Title: 999 of 999 informed');
  assert.deepEqual(drawn.discs, ['crashed', 'current']);
  assert.equal(drawn.writes, 1);
  assert.ok(new Set(drawn.lineStarts).size > 100);
});

const PUSH_PULL = 'protocol rumor; nodes 12; set mode push-pull; set clock rounds';

test('rounds pairs each request with a reply once every node has the update', () => {
  const [{ messages }] = roundsIn(play(PUSH_PULL, ['inject 1'], '9 rounds'), { last: 1, load: true });
  const of = (role) => messages.filter((one) => one.role === role);
  assert.equal(of('request').length, 12);
  assert.deepEqual(
    new Set(of('reply').map(({ from, to }) => `${to} ${from}`)),
    new Set(of('request').map(({ from, to }) => `${from} ${to}`)),
  );
});

test('rounds can hide the requests that get no answer', () => {
  const moment = play(PUSH_PULL, ['inject 1'], '1 round');
  const [[all], [answered]] = [roundsIn(moment, {}), roundsIn(moment, { answered: true })];
  assert.deepEqual(
    answered.messages,
    all.messages.filter(({ from, to }) => from === 1 || to === 1),
  );
  assert.ok(answered.messages.length < all.messages.length);
});

test('every node that starts spreading a rumor is counted once as starting and once as stopping', () => {
  const scenario = 'protocol rumor; nodes 1000; set mode push; set clock rounds; set stop coin; set k 1';
  const moment = play(scenario, ['inject 1'], 'quiet');
  const rounds = turnover(moment);
  const total = (name) => rounds.reduce((sum, round) => sum + round[name], 0);
  assert.deepEqual(rounds[0], { round: 1, sent: 1, started: 1, stopped: 0 });
  assert.deepEqual([1 + total('started'), total('stopped')], [moment.frame.knows, moment.frame.knows]);
  assert.ok(rounds.every(({ sent, started, stopped }) => stopped >= 0 && started + stopped <= sent));
});

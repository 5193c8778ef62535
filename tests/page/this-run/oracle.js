// Checks every number of This run against a replay of each side that shares no code with the chart.
import assert from 'node:assert/strict';
import { readAct } from '../../../www/engine/acts.js';
import { glue } from '../views/render.js';

const MAX_WAIT_US = 120e6;
/** The commands that a time's origin may name. */
const ORIGINS = {
  'the update': /^inject/,
  'the removal': /^(remove|take)/,
  'the write': /^put/,
  'the read': /^get/,
  'the kill': /^kill/,
  'the restart': /^restart/,
  'the pause': /^(pause|freeze)/,
  resuming: /^(resume|thaw)/,
  'the partition': /^(partition|isolate)/,
  'the cut': /^cut/,
  healing: /^heal/,
  'the join': /^(add-node|join)/,
  leaving: /^leave/,
  'the start': /^rolling/,
  'the command': /^failover/,
  'anti-entropy began': /^anti-entropy on/,
};

const numberOf = (text) => Number(text.replaceAll(',', ''));

class Replay {
  constructor({ setup, history, shown }) {
    this.engine = new glue.Workshop({ ...setup, commands: history.commands, branches: [] });
    this.acts = history.commands.map(readAct);
    this.now = shown.now;
    this.engine.seek(this.now);
    this.frame = this.engine.frame(this.now);
    this.lines = this.engine.story().lines;
    this.load = this.engine.load();
  }

  questionsAt(at) {
    this.engine.seek(Math.round(at));
    return this.engine.questions().questions.map((one) => one.rumor ?? one);
  }

  countAt(kind, at) {
    return this.questionsAt(at).find((one) => one.kind === kind && one.total > 0 && one.reason !== 'no-update');
  }
}

/** Checks that a count is incomplete just before the span that a rounded time stands for, and complete at its end. */
function checkTime(side, kind, { origin, until }, text) {
  const [, whole, decimals = '', unit] = /^([\d,]+)(?:\.(\d+))? (s|rounds?)$/.exec(text);
  const amount = numberOf(`${whole}.${decimals || 0}`);
  const step = unit === 's' ? 1e6 / 10 ** decimals.length : side.frame.interval;
  const last = unit === 's' ? origin + 1e6 * amount + step / 2 : origin + amount * step;
  const isComplete = (at) => {
    const count = side.countAt(kind, Math.max(origin, Math.min(at, until)));
    return count && count.yes === count.total;
  };
  // A later action may undo the count, or end its tracking, within that span.
  const actions = side.acts.map(({ at }) => at - 1).filter((at) => at > last - step && at < last);
  assert.ok([...actions, last].some(isComplete), `${kind} is not complete after ${text}`);
  if (last - step > origin) assert.ok(!isComplete(last - step - 1), `${kind} is complete before ${text}`);
}

function checkPeriod(sides, kind, period) {
  const { origin, until, values, since } = period;
  for (const [i, text] of values.entries()) {
    const side = sides[i];
    if (text.includes(' of ')) {
      const { yes, total } = side.countAt(kind, until);
      assert.deepEqual(text.split(' of ').map(numberOf), [yes, total], `${kind}, side ${i}`);
    } else if (text === 'unaffected') {
      for (let at = origin; at <= until; at += 1e5) {
        const count = side.countAt(kind, at);
        assert.equal(count?.yes, count?.total, `${kind} is affected at ${at}`);
      }
    } else if (!['…', '–'].includes(text)) {
      const event = /^after (.+?)(?: \(#\d+\))?$/.exec(since)?.[1];
      const isNamed = ({ acts }) => acts.some((act) => act.at === origin && ORIGINS[event].test(act.text));
      // A side without the count, such as Consul beside SWIM's updates, has no time to name.
      const counted = sides.filter((_, k) => values[k] !== '–');
      assert.ok((event === 'the start' && origin === 0) || counted.every(isNamed), `no command is “${since}”`);
      if (text.includes('round')) assert.equal(sides[0].frame.interval, sides[1].frame.interval);
      checkTime(side, kind, period, text);
    }
  }
}

function checkStage(side, texts) {
  assert.ok(texts.length > 0, 'the stage has drawn nothing');
  // A stopwatch's label names an event.
  const stopwatch = texts.filter((text) => /^(after|since|until) \D/.test(text));
  assert.deepEqual(stopwatch, []);
  const questions = side.questionsAt(side.now);
  const counts = questions.flatMap((one) => [one, ...one.sides]).map(({ yes, total }) => `${yes} of ${total}`);
  // A node's face can read “sees 5 of 6”, and a rolling restart has a count of its own.
  const shown = texts.filter((text, i) => /^[\d,]+ of [\d,]+$/.test(text) && texts[i - 1] !== 'sees');
  const { rolling, lookup } = side.engine.questions();
  if (rolling || lookup) return;
  if (questions[0]?.total > 0 && questions[0].reason !== 'no-update') assert.ok(shown.length > 0, 'there is no count');
  for (const text of shown) assert.ok(counts.includes(text.replaceAll(',', '')), `the stage says ${text}`);
}

function truthsOf({ frame, lines, load }) {
  const results = lines.flatMap(({ result }) => result?.clients ?? result ?? []);
  const events = (type) => lines.filter(({ event }) => event.type === type).length;
  return {
    messages: frame.sent / frame.nodes,
    bytes: frame.bytes / frame.nodes,
    hub: load.hub?.requests_per_second ?? 0,
    failed: results.filter((one) => one.verdict === 'failed' || one.is_refusal || one.is_dead_end).length,
    stale: results.filter(({ verdict }) => verdict === 'stale').length,
    lost: events('value-lost'),
    returned: events('value-returned'),
    suspicions: frame.false_suspicions,
    accused: frame.falsely_accused,
  };
}

function checkTotals(sides, totals) {
  const truths = sides.map(truthsOf);
  for (const id of Object.keys(truths[0])) {
    const pair = truths.map((one) => one[id]);
    if (!totals[id]) {
      assert.ok(!['messages', 'bytes'].includes(id), `${id} is missing`);
      assert.equal(Math.round(pair[0]), Math.round(pair[1]), `${id} differs, but is not shown`);
    }
    for (const [i, text] of (totals[id] ?? []).entries()) {
      const [, digits, decimals = '', prefix] = /([\d,]+(?:\.(\d+))?) ?([kMG]?)/.exec(text) ?? [];
      const unit = { k: 1e3, M: 1e6, G: 1e9 }[prefix] ?? 1;
      if (text === '–') assert.equal(pair[i], 0);
      else assert.ok(Math.abs(numberOf(digits) * unit - pair[i]) <= (0.501 * unit) / 10 ** decimals.length, id);
    }
  }
}

/** Checks that the curves end at the engine's counts, and that no count was about to change. */
function checkEnding(sides, rows) {
  for (const [i, side] of sides.entries()) {
    for (const { kind, shares, periods } of rows) {
      const counts = sides.map((one) => one.countAt(kind, one.now));
      if (!counts.every(Boolean)) continue;
      assert.ok(Math.abs(shares[i] - counts[i].yes / counts[i].total) < 1e-9, kind);
      const latest = periods.find(({ until }) => until === side.now);
      assert.notEqual(latest?.values[i], '…', `${kind} has no label at the end`);
    }
    const [latest] = side.questionsAt(side.now);
    const hasWaited = side.now >= (side.acts.at(-1)?.at ?? 0) + MAX_WAIT_US;
    // A false alarm may come at any time, or never.
    if (latest?.state !== 'open' || latest.waiting === 'false-alarm' || hasWaited) continue;
    assert.equal(side.questionsAt(side.now + 30e6)[0]?.yes, latest.yes, 'Show the results stopped early');
  }
}

/**
 * Checks a screen from `readScreen` against two runs.
 * @param {{ isEnding: boolean }} options Whether the runs stand where Show the results has left them.
 */
export function checkScreen(runs, { caption, stages, rows, totals }, { isEnding }) {
  const sides = runs.map((run) => new Replay(run));
  try {
    assert.equal(sides[0].now, sides[1].now);
    // The answer to a client's read has the caption for a while, and names its side.
    if (caption.startsWith('Left: The read'))
      assert.equal(sides[0].acts.findLast(({ at }) => at <= sides[0].now).verb, 'get');
    else assert.match(caption, /^[^.]+(\.\d[^.]*)* versus [^.]+(\.\d[^.]*)*\.$/);
    assert.ok(rows.length <= 2);
    for (const [i, side] of sides.entries()) checkStage(side, stages[i]);
    for (const { kind, periods } of rows) for (const period of periods) checkPeriod(sides, kind, period);
    checkTotals(sides, totals);
    if (isEnding) checkEnding(sides, rows);
  } finally {
    for (const { engine } of sides) engine.free();
  }
}

// No sequence of experiments, commands and moves through the history loses a run of the user's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { Page } from '../app/fake-page.js';

const MAX_EVENTS = 5;
const STATE_EVENTS = ['choose', 'change', 'plan', 'search', 'find', 'explain', 'compare', 'keep', 'close'];

/** The page, and beside it what the user believes: a list of runs, as in the browser's history. */
class Lecture {
  runs = [];
  place = 0;
  #steps = 0;

  /** Starts on the second of three runs, so that both Back and Forward have one to lose. */
  async start() {
    this.page = new Page();
    await settle();
    this.runs.push(this.shown);
    for (const name of ['mine', 'later']) {
      await this.page.open({ name });
      this.#act();
      this.runs.push(this.shown);
    }
    this.place = 2;
    await this.#go(-1);
    return this;
  }

  get state() {
    return this.page.navigation.experiment;
  }

  get shown() {
    return `${this.page.screen} [${this.page.run.history.commands}]`;
  }

  get events() {
    return [
      ...STATE_EVENTS.filter((event) => this.state.accepts(event)),
      ...(this.state.isHolding ? [] : ['command']),
      ...(this.place > 0 || this.state.isOpen ? ['back'] : []),
      ...(this.place < this.runs.length - 1 ? ['forward'] : []),
    ];
  }

  #act() {
    const { run } = this.page;
    this.#steps += 1;
    run.history = { commands: [...run.history.commands, `kill ${this.#steps}`], branches: [] };
    run.frame.now += 1;
  }

  async #go(steps) {
    await this.page.history.go(steps);
    this.place += steps;
  }

  async play(event) {
    // Back closes an open experiment, and stays with the run.
    if (event === 'back' && this.state.isOpen) return this.page.history.go(-1);
    if (event === 'back' || event === 'forward') return this.#go(event === 'back' ? -1 : 1);
    if (event === 'command') {
      this.#act();
      this.runs[this.place] = this.shown;
      return;
    }
    await this.state.send(event);
    // Like any new history entry, the experiment's drops those ahead.
    if (this.state.isOpen) this.runs.length = this.place + 1;
    if (event === 'change' || event === 'find') await this.page.navigation.openExperiment({ name: event });
    // The clock runs on during a search, and This run rewinds it.
    if (event === 'search' || event === 'compare') this.page.run.frame.now = 99;
    if (event !== 'keep') return;
    this.place += 1;
    this.runs.splice(this.place, Infinity, this.shown);
  }

  /** What a reload would bring back. */
  get saved() {
    const { activity, setup, at } = this.page.keeper.snapshot();
    return `${activity} ${setup.name} ${at} [${setup.commands}]`;
  }

  async checkAllRuns(events) {
    assert.equal(this.saved, this.runs[this.place], `a reload after ${events}`);
    await this.state.send('close');
    assert.equal(this.shown, this.runs[this.place], `closing after ${events}`);
    // Each press of Back or Forward reaches another run.
    while (this.place > 0) await this.#go(-1);
    for (const [place, run] of this.runs.entries()) {
      if (place > 0) await this.#go(1);
      assert.equal(this.shown, run, `run ${place} after ${events}`);
    }
  }
}

test(`after any ${MAX_EVENTS} events, closing restores the user’s run unless it was kept, and every run can be reached`, async () => {
  const sequences = [[]];
  const seen = new Set();
  for (const events of sequences) {
    const lecture = await new Lecture().start();
    for (const event of events) await lecture.play(event);
    if (events.length < MAX_EVENTS) sequences.push(...lecture.events.map((event) => [...events, event]));
    seen.add(events.at(-1));
    await lecture.checkAllRuns(events);
  }
  assert.deepEqual(
    [...STATE_EVENTS, 'command', 'back', 'forward'].filter((event) => !seen.has(event)),
    [],
  );
});

async function inTrial() {
  const lecture = await new Lecture().start();
  for (const event of ['choose', 'change']) await lecture.play(event);
  return lecture;
}

test('a broken link closes a trial, and leaves the user’s run on screen', async () => {
  const lecture = await inTrial();
  await lecture.page.history.visit('#run=bad');
  assert.ok(lecture.state.is('closed'));
  assert.equal(lecture.shown, lecture.runs[1]);
});

test('a trial can still be closed after a link that never opened', async () => {
  const lecture = await inTrial();
  const release = lecture.page.hold('load slow');
  await lecture.page.history.visit('#run=slow');
  lecture.page.navigation.begin();
  await release();
  await lecture.play('close');
  assert.equal(lecture.shown, lecture.runs[1]);
});

test('a run that replaces a trial without a detour still saves the user’s run', async () => {
  const lecture = await inTrial();
  await lecture.page.open({ name: 'other' }, { isDetour: false });
  assert.ok(lecture.state.is('closed'));
  await lecture.page.history.go(-1);
  assert.equal(lecture.shown, lecture.runs[1]);
});

test('a trial’s run that is still opening does not outlast Close or Back', async () => {
  for (const event of ['close', 'back']) {
    const lecture = await inTrial();
    const release = lecture.page.hold('create typical');
    const opening = lecture.page.navigation.openExperiment({ name: 'typical' });
    const left = lecture.play(event);
    await release();
    await Promise.all([left, opening]);
    assert.ok(lecture.state.is('closed'), event);
    assert.equal(lecture.shown, lecture.runs[lecture.place], event);
  }
});

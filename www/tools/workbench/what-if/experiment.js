/** One change of a setting: replays the run's commands with it, and measures the result beside the previous one. */
import { readAct } from '../../../engine/acts.js';
import { amountOf } from '../values.js';
import { commandedValue } from './controls.js';

/** @import { App } from '../../../app.js' */
/** @import { Setup } from '../../../engine/types.js' */
/** @import { Outcome } from './outcomes.js' */
/**
 * Plain data, so that it is saved with the run.
 * @typedef {object} Change
 * @property {string} name The setting.
 * @property {string} value
 * @property {Setup} before The run with which the result is compared.
 * @property {string} initial The value with which that run began.
 * @property {string[]} skipped The commands that no longer apply.
 * @property {string[] | null} script The commands to try on the next change; null once the user has given others.
 * @property {boolean} isSeen Whether a result was shown. Until then, more steps of the same control are one change.
 */

/** After a result, the replay plays at the speed that would reach the next command in this much wall time. */
const HURRY_US = 1_500_000;

/**
 * Whether a command changes a setting, and so would override a new value for it.
 * @param {string} text
 * @param {string} name
 */
const overrides = (text, name) => text.startsWith(`set ${name} `) || text.startsWith(`${name} `);

/**
 * @param {string} a
 * @param {string} b
 */
const isSameValue = (a, b) => a === b || amountOf(a) === amountOf(b);

export class Experiment {
  /** @type {Change | null} */
  change = null;
  #app;
  /** @type {{ now: Outcome[], before: Outcome[], acts: unknown } | null} */
  #measured = null;
  /** @type {ReturnType<App['another']> | null} */
  #engine = null;
  #measuring = Promise.resolve();
  /** Grows whenever outcomes that are still being measured go out of date. */
  #generation = 0;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /** Starts the engine that measures results, so that the one on screen never waits for it. */
  prepare() {
    this.#engine ??= this.#app.another();
    return this.#engine;
  }

  /** @param {Change | null} change */
  reset(change) {
    this.change = change;
    // A lesson's staging names nodes that the changed run may lack.
    if (change && this.#app.view.since !== null) this.#app.view.stage({});
    this.#measure();
  }

  /**
   * Replays the run with another value. Returns the engine's reason if it refuses the value, and otherwise ''.
   * @param {import('../settings.js').Field} field
   * @param {string} value
   */
  async apply({ name, value: current }, value) {
    const app = this.#app;
    const { session, run } = app;
    if (isSameValue(value, current)) return '';
    const continued = this.change?.name === name && this.change.script && !this.change.isSeen ? this.change : null;
    const isOwn = name === 'nodes' || name === 'topology';
    const { before, initial } = continued ?? { before: app.done, initial: isOwn ? current : app.knob(name) };
    // A command may have changed the setting in the previous run. Going back would then bring that value.
    const wasConstant = !before.commands.some((command) => overrides(readAct(command).text, name));
    if (continued && wasConstant && isSameValue(value, initial) && (await app.goBack())) return '';

    const commands = this.change?.script ?? app.done.commands;
    const overridden = commands.filter((command) => overrides(readAct(command).text, name));
    const script = commands.filter((command) => !overridden.includes(command));
    const changed = isOwn ? { [name]: value } : { knobs: { ...app.setup.knobs, [name]: value } };
    const wanted = { ...app.done, ...changed, commands: script };
    const { setup, skipped, problems } = await app.client.ask('replayable', wanted);
    if (problems.length > 0) return problems[0].message;

    if (!(await app.open(setup, { owner: session.activity, paused: true, isDetour: !continued }))) return '';
    session.leaveScript();
    session.pause();
    const lost = [...(continued?.skipped ?? []).filter((command) => !commands.includes(command)), ...overridden];
    this.reset({ name, value, before, initial, skipped: [...lost, ...skipped], script, isSeen: false });
    // Nothing happens before the first command, except where nodes work on an estimate from the start.
    const start = run.shown.estimates.length > 0 ? 0 : (run.acts[0]?.at ?? 0);
    if (await run.replay(start, () => {})) session.play();
    return '';
  }

  /**
   * The user has given a command in the changed run. The previous run gets it too, so the results stay comparable.
   * @param {string} text
   */
  commanded(text) {
    const { change } = this;
    if (!change) return;
    if (overrides(text, change.name)) return this.reset(null);
    const own = change.before.commands.filter((command) => overrides(readAct(command).text, change.name));
    const commands = [...own, ...this.#app.done.commands].sort((a, b) => readAct(a).at - readAct(b).at);
    this.reset({ ...change, before: { ...change.before, commands }, skipped: [], script: null });
  }

  #measure() {
    const { change } = this;
    const generation = ++this.#generation;
    this.#measured = null;
    if (!change) return;
    const setups = [this.#app.done, change.before];
    const { acts } = this.#app.run;
    const measure = async () => {
      const { client } = await this.prepare();
      if (generation !== this.#generation) return;
      const [now, before] = await Promise.all(setups.map((setup) => client.ask('outcomes', setup)));
      if (generation === this.#generation) this.#measured = { now, before, acts };
      this.#app.refresh();
    };
    this.#measuring = this.#measuring.then(measure).catch(reportError);
  }

  /** Null until they are measured, and on another branch of the timeline. */
  get #outcomes() {
    return this.#measured?.acts === this.#app.run.acts ? this.#measured : null;
  }

  /** The next command that the replay will give by itself. */
  get nextAct() {
    const { acts, shown } = this.#app.run;
    return acts.find(({ at }) => at > shown.now);
  }

  /** The latest result, from the moment that the run reaches it until the next command. */
  get result() {
    const { acts, shown } = this.#app.run;
    const outcome = this.#outcomes?.now.findLast(({ at }) => at <= shown.now);
    if (!this.change || !outcome || acts.some(({ at }) => at > outcome.at && at <= shown.now)) return null;
    const { name, before, initial } = this.change;
    const previous = this.#outcomes?.before.find(({ kind, from }) => kind === outcome.kind && from === outcome.from);
    const previousValue = commandedValue(before.commands.map(readAct), name, previous?.at ?? outcome.from) ?? initial;
    return { outcome, previous, previousValue };
  }

  /** Hurries through the time that the lecturer spent talking between two commands. */
  get tempo() {
    const { shown, speed } = this.#app.run;
    const begun = this.#outcomes?.now.filter(({ from }) => from <= shown.now) ?? [];
    const { nextAct } = this;
    if (!nextAct || begun.length === 0 || begun.some(({ at }) => at > shown.now)) return undefined;
    return Math.max(1, Math.round((nextAct.at - shown.now) / (HURRY_US * speed)));
  }
}

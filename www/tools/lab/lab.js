/** The lab's dialog: a sweep is asked for, runs in the pool, and is shown as a plot, a table and files. The run on screen goes on. */
import { ignoreAbort } from '../../engine/pool.js';
import { copyText } from '../../ui/clipboard.js';
import { el, say } from '../../ui/dom.js';
import { save, textFile } from '../../ui/files.js';
import { translated, words } from '../../words/words.js';
import { Form } from './form.js';
import { Plot } from './plot.js';
import { axesOf, COURSE_SHAPES, commandLine } from './question.js';
import { column, pictureOf, sweepCsv, titleOf } from './results.js';
import { askRows, sweep } from './sweep.js';
import { tableOf } from './table.js';
import { sentenceOf, theoryOf } from './wording.js';

/** @import { Catalog, Expected, Setup } from '../../engine/types.js' */
/** @import { Point, Question } from './types.js' */

/** Between two looks at what has come. */
const LOOK_MS = 150;
/** Each takes a second or two. @type {Readonly<Record<'size' | 'shape' | 'loss' | 'latency' | 'price', import('./types.js').Plan>>} */
const READY = Object.freeze({
  size: { knob: 'fanout', values: '1, 2, 3', nodes: '10, 100, 1000', runs: 20, measures: ['rounds_to_all'] },
  shape: { knob: 'topology', values: COURSE_SHAPES, nodes: '8, 16, 32', runs: 10, until: 'all', measures: ['rounds_to_all'] },
  latency: { knob: 'latency', values: '10ms, 100ms, 500ms, 1s', nodes: '100', runs: 20, measures: ['rounds_to_all'] },
  loss: { knob: 'loss', values: '0%, 10%, 30%, 50%', nodes: '100', runs: 40, measures: ['residue'] },
  price: { knob: 'fanout', values: '1, 2, 3, 4, 5', nodes: '100', runs: 20, measures: ['bytes_rate'] },
});
/** How the program is started from the project's folder. */
const CARGO = 'cargo run --release --features cli --bin ';

/**
 * @typedef {object} Doors
 * @property {import('../../engine/client.js').EngineClient} client
 * @property {import('../../engine/pool.js').Pool} pool
 * @property {Catalog} catalog
 * @property {() => Setup} current  The run on screen, with all that was done to it.
 */

export class Lab {
  #dialog;
  #doors;
  #form;
  #plot = new Plot();
  #table = el('div', { className: 'rows', role: 'region', 'aria-label': words.lab.points, tabIndex: 0 });
  #theory = el('p', { className: 'hint' });
  #bar = el('progress', { max: 1, value: 0, 'aria-label': words.lab.done });
  #said = el('p', { role: 'status' });
  #command = el('code');
  /** `gossip-lab sweep` has only the lab's own metrics. */
  #commandParts = /** @type {HTMLElement[]} */ ([]);
  #stop = button(words.lab.cancel, () => this.#cancel());
  #results = el('div', { className: 'results', hidden: true });
  /** Questions that somebody else has already put into words. */
  #ready = el('div', { className: 'group ready' });
  #running = /** @type {AbortController | null} */ (null);
  #question = /** @type {Question | null} */ (null);
  #points = /** @type {Point[]} */ ([]);
  #expected = /** @type {(Expected | null)[]} */ ([]);
  #looked = 0;

  /** @param {HTMLDialogElement} dialog @param {Doors} doors */
  constructor(dialog, doors) {
    this.#dialog = dialog;
    this.#doors = doors;
    this.#form = new Form(doors.catalog, {
      ask: (question) => this.#ask(question),
      redraw: () => this.#show(),
      current: doors.current,
    });
    this.#results.append(this.#plot.element, this.#theory, this.#table, this.#takeHome());
    dialog.append(
      el('h2', { id: 'lab-title' }, words.lab.title), this.#ready,
      el('div', { className: 'lab' }, this.#form.element,
        el('div', {}, el('div', { className: 'progress' }, this.#bar, this.#stop), this.#said, this.#results)),
      el('div', { className: 'group foot' }, button(words.notice.close, () => dialog.close())));
    dialog.addEventListener('close', () => this.#cancel());
    this.#idle(true);
  }

  /** @param {import('./types.js').Preset} [preset] */
  open(preset) {
    this.#form.show(this.#doors.current());
    this.#use(preset ?? null);
    // A protocol that does not relay updates converges only in a mesh.
    const protocol = this.#doors.catalog.protocols.find(({ name }) => name === this.#doors.current().protocol);
    const relays = protocol?.main_settings.some((name) => name === 'topology' || name === 'mode');
    const applies = (/** @type {string} */ knob) => knob !== 'topology' || relays;
    const ready = Object.entries(READY).filter(([, { knob }]) => this.#form.knobNamed(knob) && applies(knob));
    this.#ready.replaceChildren(...ready.map(([name, question]) => button(words.lab.ready[/** @type {keyof typeof READY} */ (name)], () => this.#answer(question))));
    this.#dialog.showModal();
    this.#plot.restyle();
    // Nobody understands an empty plot: it begins with an answer.
    if (preset) this.#answer(preset.plan, preset);
    else if (this.#points.length === 0 && ready.length > 0) this.#answer(ready[0][1]);
  }

  /**
   * Drops results that were taken with other measures.
   * @param {import('./types.js').Preset | null} preset
   */
  #use(preset) {
    if (preset === this.#form.preset) return;
    this.#points = [];
    this.#cancel();
    this.#results.hidden = true;
    say(this.#said, '');
    this.#form.use(preset);
  }

  /**
   * @param {import('./types.js').Plan} question
   * @param {import('./types.js').Preset | null} [preset]
   */
  #answer(question, preset = null) {
    this.#use(preset);
    this.#form.fill(question);
    this.#form.submit();
  }

  /** Width of a run's row: every metric, and whether it waited in vain. */
  get #width() {
    return this.#form.metrics.length + 1;
  }

  /** @param {Question} question */
  async #ask(question) {
    this.#cancel();
    const { client } = this.#doors;
    const { preset } = this.#form;
    const cells = await client.ask('cells', { ...question.setup, knobs: {} }, axesOf(question));
    for (const cell of cells) {
      try {
        if (preset) cell.setup = await preset.vary(question.setup, cell.chosen);
        await askRows(client, cell.setup, preset?.scope ?? question.until, 0, 0);
      } catch (error) {
        return this.#form.refuse(/** @type {import('../../engine/client.js').Refusal} */ (error));
      }
    }
    if (preset !== this.#form.preset) return;
    this.#form.accept();
    const running = new AbortController();
    this.#running?.abort();
    this.#running = running;
    this.#begin(question, cells);
    try {
      await this.#run(question, running.signal).catch(ignoreAbort);
    } catch (error) {
      say(this.#said, words.lab.broken(translated(/** @type {Error} */ (error).message)));
    } finally {
      running.abort();
      if (this.#running === running) this.#idle(true);
    }
  }

  /** @param {Question} question @param {import('../../engine/types.js').Cell[]} cells */
  #begin(question, cells) {
    this.#question = question;
    this.#points = cells.map((cell) => ({ cell, rows: [], runs: 0, capped: 0 }));
    this.#expected = cells.map(() => null);
    this.#command.textContent = commandLine(question);
    for (const part of this.#commandParts) part.hidden = this.#form.preset !== null;
    this.#results.hidden = false;
    this.#bar.max = cells.length * Number(question.runs);
    this.#idle(false);
    this.#bar.scrollIntoView({ block: 'nearest' });
    this.#progress();
  }

  /** @param {Question} question @param {AbortSignal} signal */
  async #run({ setup, runs, until }, signal) {
    const { pool } = this.#doors;
    const ending = this.#form.preset?.scope ?? until;
    const plan = { first: Number(setup.seed), runs: Number(runs), until: ending, workers: pool.sizeBesideStage, signal };
    await sweep(pool, this.#points.map(({ cell }) => cell.setup), plan, (cell, rows, done) => {
      const point = this.#points[cell];
      point.rows.push(rows);
      point.runs += done;
      for (let i = this.#width - 1; i < rows.length; i += this.#width) point.capped += rows[i];
      this.#progress();
    });
    await this.#foretell(signal);
    await this.#show();
    say(this.#said, `${this.#finished()} ${this.#limitWarning()}`.trim());
  }

  /** What theory says of the chosen measure. @param {AbortSignal} [signal] */
  async #foretell(signal) {
    if (this.#form.preset) return;
    const { metric } = this.#form.view;
    const until = this.#question?.until ?? '';
    const points = this.#points;
    const expected = await Promise.all(points.map(({ cell }) => this.#doors.pool.ask(signal, 'expected', cell.setup, until, metric.name)));
    if (points !== this.#points) return;
    this.#expected = expected;
    this.#foretold = metric.name;
  }

  /** Which measure the theory at hand is about. */
  #foretold = '';

  #progress() {
    const done = this.#points.reduce((sum, { runs }) => sum + runs, 0);
    this.#bar.value = done;
    const now = performance.now();
    if (now - this.#looked < LOOK_MS) return;
    this.#looked = now;
    say(this.#said, words.lab.soFar(done, this.#bar.max));
    this.#draw();
  }

  /** What was called off keeps what it has. */
  #cancel() {
    if (!this.#running) return;
    this.#running.abort();
    this.#idle(true);
    const done = this.#points.reduce((sum, { runs }) => sum + runs, 0);
    say(this.#said, words.lab.cancelled(done, this.#bar.max));
    this.#show();
  }

  /** @param {boolean} idle */
  #idle(idle) {
    if (idle) this.#running = null;
    this.#bar.hidden = this.#stop.hidden = idle;
  }

  /** Says how many runs have reached a limit of the simulator, if any has. */
  #limitWarning() {
    const index = this.#form.metrics.findIndex(({ name }) => name === 'limits_reached');
    if (index < 0) return '';
    const counts = this.#points.map((point) => column(point, index, this.#width).filter((limits) => limits > 0).length);
    const runs = counts.reduce((sum, count) => sum + count, 0);
    return runs > 0 ? words.notice.limitedRuns(runs) : '';
  }

  #finished() {
    const { length } = this.#points;
    const capped = this.#points.reduce((sum, point) => sum + point.capped, 0);
    if (!this.#form.preset || capped === 0) return words.lab.finished(this.#bar.max, length, capped);
    return `${words.lab.finished(this.#bar.max, length, 0)} ${words.whatIf.withoutOutcome(capped)}`;
  }

  /** After the sweep, and whenever another measure or axis is chosen. */
  async #show() {
    if (this.#points.length === 0) return;
    if (this.#running === null && this.#foretold !== this.#form.view.metric.name) await this.#foretell();
    await this.#draw();
  }

  async #draw() {
    const { metric, log } = this.#form.view;
    const points = this.#points;
    const place = this.#form.metrics.indexOf(metric);
    const summaries = await this.#doors.client.ask('summaries', points.map((point) => column(point, place, this.#width)));
    if (points !== this.#points) return;
    const cells = points.map(({ cell }) => cell);
    const expected = this.#foretold === metric.name ? this.#expected : cells.map(() => null);
    const knob = this.#form.knobNamed(this.#question?.knob ?? '');
    const drawn = pictureOf(cells, summaries, expected, { knob, log, y: titleOf(metric, cells, (name) => this.#form.usual(name)) });
    this.#plot.show(drawn, sentenceOf(drawn));
    say(this.#theory, theoryOf(expected));
    this.#table.replaceChildren(tableOf(points, summaries, expected, { knob, title: drawn.y }));
  }

  #takeHome() {
    const text = words.lab;
    const copy = button(text.copy, async () => {
      say(copy, (await copyText(CARGO + this.#command.textContent)) ? words.share.copied : text.byHand);
      setTimeout(() => say(copy, text.copy), 3000);
    });
    const shell = el('p', { className: 'hint' }, text.shell, this.#command);
    this.#commandParts = [copy, shell];
    return el('div', { className: 'home' },
      el('div', { className: 'group' },
        button(text.saveTable, async () => save(`${this.#name()}.csv`, textFile(await this.#csv(), 'text/csv'))),
        button(text.savePicture, async () => {
          const image = await this.#plot.asPng(this.#form.about);
          if (image) save(`${this.#name()}.png`, image);
        }), copy),
      shell);
  }

  async #csv() {
    const { metrics } = this.#form;
    const columns = this.#points.flatMap((point) => metrics.map((_, m) => column(point, m, this.#width)));
    const summaries = await this.#doors.client.ask('summaries', columns);
    return sweepCsv(this.#points, this.#points.map((_, i) => summaries.slice(i * metrics.length, (i + 1) * metrics.length)), metrics);
  }

  #name() {
    const { setup, knob } = /** @type {Question} */ (this.#question);
    return `gossip-sweep-${setup.protocol}${knob ? `-${knob}` : ''}`;
  }
}

/** @param {string} label @param {() => void} deed */
function button(label, deed) {
  const made = el('button', { type: 'button', className: 'button' }, label);
  made.addEventListener('click', deed);
  return made;
}

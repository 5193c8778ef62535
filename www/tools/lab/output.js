/** Shows a result: its answer, its chart, and the ways to take it along. */
import { copyText } from '../../ui/clipboard.js';
import { el, say } from '../../ui/dom.js';
import { save, textFile } from '../../ui/files.js';
import { words } from '../../words/words.js';
import { commandLine, FILE } from './command.js';
import { Plot } from './plot.js';
import { pictureOf } from './results.js';
import { tableOf } from './table.js';
import {
  axisTitle,
  experimentOf,
  headlineOf,
  isShare,
  lossesOf,
  methodOf,
  sentenceOf,
  theoryOf,
  warningOf,
} from './wording.js';

/** @import { Result } from './result.js' */

const COPIED_MS = 3000;

export class Output {
  element = el('section', { className: 'lab-output' });
  /** The only live region, so that a screen reader hears the start and the answer, but not every count. */
  #headline = el('p', { className: 'lab-answer', role: 'status' });
  #warning = el('p', { className: 'lab-warning' });
  #experiment = el('p', { className: 'hint' });
  /** Lies over the chart, so that it moves no field while the user types. */
  #outdated = el('p', { className: 'lab-outdated' });
  #plot = new Plot();
  #method = el('p', { className: 'hint' });
  #bar = el('progress', { max: 1, value: 0, 'aria-label': words.lab.done });
  #progress;
  #buttons;
  #copy = button(words.lab.copy, () => this.#copyCommand());
  #details;
  #table = el('div', { className: 'lab-table', role: 'region', 'aria-label': words.lab.points, tabIndex: 0 });
  #notes = el('p', { className: 'hint' });
  #command = el('code');
  #shell = el('p', { className: 'hint' });
  /** @type {Result | null} */
  #result = null;
  #announce;

  /**
   * @param {import('../../engine/pool.js').Lease} worker
   * @param {{ cancel: () => void, announce: (text: string) => void }} handlers
   */
  constructor(worker, { cancel, announce }) {
    const text = words.lab;
    this.#announce = announce;
    this.#progress = el('div', { className: 'group' }, this.#bar, button(text.cancel, cancel));
    this.#buttons = el(
      'div',
      { className: 'group' },
      button(text.savePicture, () => this.#savePicture()),
      button(text.saveTable, () => this.#saveTable(worker)),
      this.#copy,
    );
    this.#details = el('details', {}, el('summary', {}, text.details), this.#table, this.#notes, this.#shell);
    const actions = el('div', { className: 'lab-actions' }, this.#progress, this.#buttons, this.#details);
    this.#plot.element.append(this.#outdated);
    this.element.append(this.#headline, this.#warning, this.#experiment, this.#plot.element, this.#method, actions);
  }

  /** @param {string} headline Stands in place of a result. */
  clear(headline = '') {
    this.#result = null;
    say(this.#headline, headline);
    for (const part of [this.#warning, this.#experiment, this.#method]) say(part, '');
    for (const part of [this.#progress, this.#buttons, this.#details]) part.hidden = true;
    this.#plot.clear();
    this.markOutdated(false);
  }

  /**
   * Says whether the form has changed since the result was asked for. Such a result cannot be saved or copied.
   * @param {boolean} isOutdated
   */
  markOutdated(isOutdated) {
    if (isOutdated === this.element.classList.contains('outdated')) return;
    const note = isOutdated ? words.lab.outdated : '';
    this.element.classList.toggle('outdated', isOutdated);
    say(this.#outdated, note);
    this.#announce(note);
    for (const one of this.#buttons.querySelectorAll('button')) one.disabled = isOutdated;
  }

  /**
   * Returns the horizontal axis that was drawn.
   * @param {Result} result
   * @param {import('./types.js').Reading} reading
   * @param {{ knob: import('../../engine/types.js').Knob | undefined, log?: boolean }} view
   */
  show(result, reading, { knob, log }) {
    this.#result = result;
    const y = axisTitle(result, reading);
    const points = reading.points.map((point) => ({ ...point, losses: lossesOf(point).join(', ') }));
    const theory = words.lab.theoryKey[reading.dropsStopRule ? 'neverStop' : 'mean'];
    const zero = knob && result.zeroIn(knob.name);
    const picture = { ...pictureOf(points, { knob, zero, log, y }), isShare: isShare(reading), theory };
    say(this.#headline, headlineOf(result, reading));
    say(this.#warning, warningOf(reading));
    say(this.#experiment, experimentOf(result));
    say(this.#method, methodOf(result, reading));
    this.#plot.show(picture, sentenceOf(picture));
    this.#table.replaceChildren(tableOf(reading, { knob, title: y }));
    const notes = [reading.metric?.help, theoryOf(reading)];
    say(this.#notes, notes.filter(Boolean).join(' '));
    say(this.#command, commandLine(result));
    const replace = this.#command.textContent?.includes(` ${FILE} `) ? words.lab.replace(FILE) : '';
    this.#shell.replaceChildren(`${words.lab.shell} `, this.#command, ` ${replace}`);
    Object.assign(this.#bar, { max: result.runsWanted, value: reading.runsDone });
    this.#showButtons(reading.state);
    return picture.x;
  }

  /** @param {Result['state']} state */
  #showButtons(state) {
    const wasCancelFocused = this.#progress.contains(document.activeElement);
    this.#progress.hidden = state !== 'running';
    this.#buttons.hidden = state === 'running';
    this.#details.hidden = state === 'running';
    // The command would run every seed, and so print another CSV.
    this.#copy.hidden = state === 'canceled';
    this.#shell.hidden = state === 'canceled';
    if (wasCancelFocused && state !== 'running') this.#buttons.querySelector('button')?.focus();
  }

  get #fileName() {
    const { setup, knob } = /** @type {Result} */ (this.#result).question;
    return `gossip-sweep-${setup.protocol}${knob ? `-${knob}` : ''}`;
  }

  async #savePicture() {
    const name = this.#fileName;
    const [title, below] = [this.#headline, this.#method].map((one) => one.textContent ?? '');
    const above = `${this.#warning.textContent} ${this.#experiment.textContent}`.trim();
    const image = await this.#plot.asPng({ title, above, below });
    if (image) save(`${name}.png`, image);
  }

  /** @param {import('../../engine/pool.js').Lease} worker */
  async #saveTable(worker) {
    const name = this.#fileName;
    const csv = await this.#result?.csv(worker);
    if (csv) save(`${name}.csv`, textFile(csv, 'text/csv'));
  }

  async #copyCommand() {
    const isCopied = await copyText(this.#command.textContent ?? '');
    const outcome = isCopied ? words.share.copied : words.lab.byHand;
    if (!isCopied) this.#details.open = true;
    say(this.#copy, outcome);
    this.#announce(outcome);
    setTimeout(() => say(this.#copy, words.lab.copy), COPIED_MS);
  }
}

/**
 * @param {string} label
 * @param {() => unknown} act
 */
const button = (label, act) => el('button', { type: 'button', className: 'button', onclick: act }, label);

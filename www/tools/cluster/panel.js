/** The page of its own on which a cluster is described and answered: what was read at the left, what it comes to at the right. */
import { addressWith, leaveDialog, pushDialog, writeHash } from '../../session/address.js';
import { copyText } from '../../ui/clipboard.js';
import { Dialog } from '../../ui/dialog.js';
import { el } from '../../ui/dom.js';
import { readInteger } from '../../ui/typed-value.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { inLanguage } from '../../ui/language.js';
import { count, translated, words } from '../../words/words.js';
import { MAX_NODES, MIN_NODES, USUAL, addressOf, commandOf, dependenciesOf, readAddress } from './address.js';
import { Asking } from './answer.js';
import { basisView, refusalView } from './basis.js';
import { assumptionsView, dependenciesView } from './dependencies.js';
import { droppedFiles, readFiles } from './files.js';
import { resultView, spaced } from './result.js';
import { loadSession, saveSession } from './session.js';

/** @import { App } from '../../app.js' */
/** @import { Asked, Link } from './address.js' */
/** @import { Problem } from '../../engine/types.js' */
/** @import { Provenance } from './session.js' */

/** After the last key, before a text is read. */
const PATIENCE_MS = 300;
const SIZES = Object.freeze([10, 100, 1000]);
const PAUSES = Object.freeze(['1s', '10s', '60s']);
/** On the stage it takes about so many seconds of the visitor's until all know of a crash. */
const KNOWN_S = 15;

/** What was read comes a moment after the last key, and may push a button away while it is held. @param {PointerEvent} event */
const holdOn = ({ currentTarget, pointerId }) => /** @type {Element} */ (currentTarget).setPointerCapture(pointerId);

export class Panel {
  #app;
  #dialog = new Dialog('cluster', { size: 'full' });
  /** @type {Asked} */
  #asked = { ...USUAL };
  /** What is wrong with what was asked. @type {Problem | null} */
  #problem = null;
  #comparisonError = '';
  /** Whether the question came from a link that predates a correction of the model. */
  #isOutdated = false;
  /** What was said about the input before a reload. @type {Provenance | null} */
  #restored = null;
  /** @type {Asking | null} */
  #asking = null;
  /** What was kept, to be compared with the next. @type {Asking | null} */
  #kept = null;
  #copied = false;
  #writes = false;
  /** Whether somebody asked about a cluster of one. */
  #alone = false;
  /** Why the typed size was refused. */
  #sizeProblem = '';
  /** The size that was refused, as typed. */
  #refusedSize = '';
  /** Set while a change waits to be read. */
  #timer = 0;
  /** Resolves when the engine has read the latest change. */
  #reading = Promise.resolve();
  /** @type {{ products: { name: string, label: string }[], places: string[] }} */
  #choices = { products: [], places: [] };

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.#dialog.element.addEventListener('close', () => {
      for (const asking of [this.#asking, this.#kept]) asking?.stop();
      leaveDialog(app.session.activity.hash?.() ?? '');
      this.#save();
    });
    this.#dialog.element.addEventListener('dragover', (event) => event.preventDefault());
    this.#dialog.element.addEventListener('drop', (event) => {
      if (!event.dataTransfer?.files.length) return;
      event.preventDefault();
      event.stopPropagation();
      this.#load(droppedFiles(event.dataTransfer));
    });
  }

  /**
   * @param {Link | undefined} link  What a link asks; else what was asked last, even before a reload.
   * @param {AbortSignal} signal
   */
  async open(link, signal) {
    const session = link || this.#hasInput ? null : loadSession();
    const source = link ?? readAddress(session?.question ?? '');
    this.#choices = inLanguage(await this.#app.client.ask('advisable'));
    if (signal.aborted) return;
    pushDialog('cluster', this.#app.navigation.experiment.isOpen);
    this.#app.session.pause();
    this.#ask(source?.asked ?? {});
    this.#dialog.open();
    if (!source) return;
    this.#restored = session?.provenance ?? null;
    this.#isOutdated = source.isOutdated || Boolean(session?.isOutdated);
    this.#kept?.stop();
    this.#kept = null;
    if (source.before) await this.#recall(source.before);
  }

  get #hasInput() {
    const { text, files, product } = this.#asked;
    return Boolean(text.trim() || files?.length || product);
  }

  /** Answers once more what somebody compared with. @param {Asked} before */
  async #recall(before) {
    try {
      const step = await this.#app.client.ask('advise', before, []);
      this.#kept = new Asking(this.#app, before, step, () => this.#draw());
      if (this.#asking) this.#save();
      await this.#kept.run(false);
    } catch (error) {
      this.#kept = null;
      this.#comparisonError = /** @type {Error} */ (error).message;
      this.#draw();
    }
  }

  /** @param {File[] | Promise<(File | string)[]>} chosen */
  async #load(chosen) {
    try {
      const files = await readFiles(await chosen);
      this.#writes = false;
      if (files.length > 0) this.#ask({ text: files.length === 1 ? files[0].text : '', files, product: '' });
    } catch (error) {
      this.#refuse(error);
    }
  }

  /** @param {Partial<Asked>} more @param {number} [delay]  In milliseconds. */
  #ask(more, delay = 0) {
    if ('text' in more) Object.assign(this.#asked, { files: [], origin: undefined });
    if ('text' in more || 'product' in more) [this.#restored, this.#isOutdated, this.#comparisonError] = [null, false, ''];
    Object.assign(this.#asked, more);
    this.#copied = this.#alone = false;
    if ('nodes' in more) this.#sizeProblem = '';
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#answer(), delay);
    this.#draw();
  }

  #answer() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#reading = this.#read();
  }

  /**
   * Acts on the answer to what the form says now, even if that was typed a moment ago.
   * @param {() => unknown} act
   */
  async #withAnswer(act) {
    if (this.#timer) this.#answer();
    await this.#reading;
    if (this.#dialog.isOpen) act();
  }

  async #read() {
    const asked = { ...this.#asked };
    this.#asking?.stop();
    try {
      const step = this.#hasInput ? await this.#app.client.ask('advise', asked, []) : null;
      this.#asking?.stop();
      this.#problem = null;
      this.#asking = step && new Asking(this.#app, asked, step, () => this.#draw());
      this.#save();
      this.#draw();
      this.#asking?.run().catch((error) => this.#refuse(error));
    } catch (error) {
      this.#refuse(error);
    }
  }

  /** @param {unknown} error */
  #refuse(error) {
    this.#asking?.stop();
    this.#asking = null;
    this.#problem = /** @type {Problem} */ (error);
    this.#save();
    this.#draw();
  }

  /** @param {Asking} asking @returns {Provenance} */
  #provenance({ asked, step }) {
    const dependencies = dependenciesOf({ asked, step });
    return { evidence: step.basis.evidence, remarks: step.remarks, dependencies, isLink: Boolean(asked.origin), ...this.#restored };
  }

  #save() {
    saveSession(this.#asking && {
      question: addressOf(this.#asking, this.#kept),
      provenance: this.#provenance(this.#asking),
      isOutdated: this.#isOutdated,
      openAt: this.#dialog.isOpen ? location.hash : null,
    });
  }

  /** What was read, and what is known of it. */
  get #step() {
    return this.#asking?.step;
  }

  /** Exactly this cluster, and its crash, on the stage. */
  async #watch() {
    const step = this.#step;
    if (!step) return;
    const { run, session } = this.#app;
    if (!(await this.#app.open(step.run, { paused: true }))) return;
    const median = step.told.answer.detect_all?.p50 ?? Infinity;
    session.borrowSpeed(Number.isFinite(median) ? median / KNOWN_S : 1);
    await run.seek(run.acts.find(({ verb }) => verb === 'kill')?.at ?? 0);
    this.#app.refresh();
    this.#dialog.close();
    session.play();
  }

  async #copy() {
    if (!this.#asking) return;
    writeHash(addressOf(this.#asking, this.#kept));
    this.#save();
    this.#copied = await copyText(addressWith(addressOf(this.#asking, this.#kept)));
    this.#draw();
  }

  #keep() {
    this.#kept = this.#kept ? null : this.#asking;
    this.#save();
    this.#draw();
  }

  #draw() {
    const body = html`<section class="given">${this.#paste()}${this.#lines()}${this.#rest()}</section>
      <section class="told" aria-live="polite">${this.#told()}</section>`;
    this.#dialog.render({ title: [words.mine.title, this.#product].filter(Boolean).join(': '), body });
  }

  get #product() {
    return this.#choices.products.find(({ name }) => name === this.#step?.product)?.label ?? '';
  }

  #paste() {
    const { text, files = [] } = this.#asked;
    const say = words.mine;
    const typed = (/** @type {Event} */ event) => {
      // Whoever pastes wants to see what was read; whoever writes wants to write on.
      this.#writes = /** @type {InputEvent} */ (event).inputType !== 'insertFromPaste';
      this.#ask({ text: /** @type {HTMLTextAreaElement} */ (event.target).value, product: '' }, this.#writes ? PATIENCE_MS : 0);
    };
    const pick = () => {
      const input = el('input', { type: 'file', multiple: true });
      input.addEventListener('change', () => this.#load([...(input.files ?? [])]));
      input.click();
    };
    return html`<details ?open=${!this.#step || this.#writes}><summary>${this.#step ? say.change : say.paste}</summary>
      <textarea aria-label=${say.settings} placeholder=${say.example} spellcheck="false" .value=${text} @input=${typed}></textarea>
      <p class="hint"><button type="button" class="link" @click=${pick}>${say.openFiles}</button> ${files.filter(({ skipped }) => !skipped).map(({ name }) => name).join(', ')}</p>
      <p class="hint">${say.usual}</p>
      <div class="group">${this.#choices.products.map(({ name, label }) => html`<button type="button" class="button small" @click=${() => this.#ask({ text: '', product: name })}>${label}</button>`)}</div></details>`;
  }

  #lines() {
    const say = words.mine;
    if (!this.#step) return nothing;
    const { lines, others, own } = this.#step;
    const fate = (/** @type {import('../../engine/types.js').ClusterLine} */ line) =>
      line.fate === 'used' ? say.used : line.fate === 'unknown' ? html`<strong>✕ ${say.unknown}</strong>` : say.ignored(translated(line.why ?? ''));
    return html`<ul class="lines">${lines.map((line) => html`<li class=${line.fate}><code>${line.key}${line.value === null ? '' : `: ${line.value}`}</code><span>${fate(line)}</span>
        ${line.near ? html`<em>${say.near(line.near)}</em>` : nothing}</li>`)}</ul>
      ${others > 0 ? html`<p class="hint">${say.others(count(others))}</p>` : nothing}
      ${Object.keys(own).length > 0 ? html`<h3>${say.own(this.#product)}</h3><ul class="lines own">${Object.entries(own).map(([knob, value]) => html`<li><code>${knob}: ${value}</code></li>`)}</ul>` : nothing}`;
  }

  /** The text of the field for a size that has no button. */
  get #otherSize() {
    if (this.#sizeProblem) return this.#refusedSize;
    return SIZES.includes(this.#asked.nodes) ? '' : String(this.#asked.nodes);
  }

  /** What no file holds. */
  #rest() {
    const { nodes, place, pause } = this.#asked;
    const say = words.mine;
    const choice = (/** @type {string} */ title, /** @type {{ label: string, is: boolean, ask: Partial<Asked> }[]} */ options, more = /** @type {unknown} */ (nothing)) =>
      html`<div class="choice" role="group" aria-label=${title}><span>${title}</span><div>${options.map(({ label, is, ask }) =>
        html`<button type="button" aria-pressed=${String(is)} @pointerdown=${holdOn} @click=${() => this.#ask(ask)}>${label}</button>`)}${more}</div></div>`;
    const other = (/** @type {Event} */ { target }) => {
      const input = /** @type {HTMLInputElement} */ (target);
      // An emptied field returns to the size in force.
      const { value: wanted, problem } = readInteger(input.value.trim() || String(this.#asked.nodes), 1, MAX_NODES);
      if (!problem) this.#ask({ nodes: Math.max(MIN_NODES, wanted) });
      this.#alone = !problem && wanted < MIN_NODES;
      this.#sizeProblem = problem;
      this.#refusedSize = input.value;
      // Lit skips a value that it has set before, whatever has been typed since.
      input.value = this.#otherSize;
      this.#draw();
    };
    return html`<div class="rest">
      ${choice(say.many, SIZES.map((size) => ({ label: count(size), is: nodes === size, ask: { nodes: size } })),
        html`<input type="text" autocomplete="off" aria-invalid=${this.#sizeProblem !== ''} aria-label=${say.other} placeholder=${say.other} .value=${this.#otherSize} @change=${other}>`)}
      ${this.#sizeProblem ? html`<p class="error" role="alert">${this.#sizeProblem}</p>` : nothing}
      ${this.#alone ? html`<p class="remark" role="status">${say.alone}</p>` : nothing}
      ${choice(say.where, this.#choices.places.map((name) => ({ label: /** @type {Record<string, string>} */ (say.places)[name], is: place === name, ask: { place: name } })))}
      ${choice(say.busy, PAUSES.map((time) => ({ label: spaced(time), is: pause === time, ask: { pause: time } })))}
      <p class="hint">${say.stays}</p></div>`;
  }

  #told() {
    const say = words.mine;
    const asking = this.#asking;
    const products = {
      label: (/** @type {string} */ product) => this.#choices.products.find(({ name }) => name === product)?.label ?? product,
      choose: (/** @type {string} */ product) => {
        this.#ask({ product });
        // The pressed button is about to disappear.
        this.#dialog.element.querySelector('h2')?.focus({ preventScroll: true });
      },
    };
    if (this.#problem) return refusalView(this.#problem, products);
    if (!asking) return html`<p class="first">${say.nothing}</p><p class="then">${say.promise}</p>`;
    const provenance = this.#provenance(asking);
    const isRefused = this.#sizeProblem !== '';
    const notFinal = provenance.isLink && asking.asked.origin?.tool ? say.linkNotFinal : '';
    const noQuorum = translated(asking.step.told.no_quorum ?? '');
    const notices = [this.#isOutdated ? say.corrected : '', notFinal, noQuorum, this.#comparisonError && say.noComparison(translated(this.#comparisonError))];
    return html`${basisView(asking.step, provenance, notices, products)}${assumptionsView(provenance.dependencies)}
      ${resultView(asking, this.#kept)}${dependenciesView(provenance.dependencies, provenance.isLink)}
      <details class="command"><summary>${say.command}</summary><code>${commandOf(asking)}</code></details>
      <div class="group"><button type="button" class="button primary" ?disabled=${isRefused} @pointerdown=${holdOn}
          @click=${() => this.#withAnswer(() => this.#watch())}>${say.watch}</button>
        <button type="button" class="button" ?disabled=${isRefused} @pointerdown=${holdOn}
          @click=${() => this.#withAnswer(() => this.#copy())}>${this.#copied ? say.copied : say.copy}</button>
        <button type="button" class="button" aria-pressed=${String(this.#kept !== null)} ?disabled=${isRefused && !this.#kept}
          @pointerdown=${holdOn} @click=${() => this.#withAnswer(() => this.#keep())}>${say.keep}</button></div>`;
  }
}

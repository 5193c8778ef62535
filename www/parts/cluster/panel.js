/** The page of its own on which a cluster is described and answered: what was read at the left, what it comes to at the right. */
import { el } from '../../dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { inLanguage } from '../../language.js';
import { count, decimal, translated, words } from '../../words.js';
import { USUAL, addressOf, commandOf } from './address.js';
import { Asking } from './answer.js';
import { dots } from './dots.js';

/** @import { App } from '../../app.js' */
/** @import { Asked } from './address.js' */
/** @import { ClusterAnswer as Answer, Summary } from '../../engine/types.js' */

/** After the last key, before a text is read. */
const PATIENCE_MS = 300;
const SIZES = Object.freeze([10, 100, 1000]);
const PAUSES = Object.freeze(['1s', '10s', '60s']);
const MOST_NODES = 10_000;
const FEWEST_NODES = 2;
/** On the stage it takes about so many seconds of the visitor's until all know of a crash. */
const KNOWN_S = 15;

/** @param {number} seconds */
const short = (seconds) => decimal(seconds, seconds < 10 ? 1 : 0);

/** A time as the engine reads it, with the blank that people put. @param {string} time */
const spaced = (time) => time.replace(/(\d)([a-z])/g, '$1\u00a0$2');

/** No line ends between a number and its unit. @param {string} sentence */
const held = (sentence) => sentence.replace(/(\d) (?=(s|B\/s)\b)/g, '$1\u00a0');

/** @param {Answer} answer */
const bytes = ({ bytes_rate: rate }) => Math.round(rate?.p50 ?? 0);

/** In how many pauses somebody took the member for dead. @param {Answer} answer */
const dead = ({ buried, false_verdicts: pauses }) => Math.round((buried ?? 0) * (pauses?.count ?? 0));

/** What was read comes a moment after the last key, and may push a button away while it is held. @param {PointerEvent} event */
const holdOn = ({ currentTarget, pointerId }) => /** @type {Element} */ (currentTarget).setPointerCapture(pointerId);

export class Panel {
  #app;
  #dialog = el('dialog', { id: 'cluster', 'aria-labelledby': 'cluster-title' });
  /** @type {Asked} */
  #asked = { ...USUAL };
  /** What is wrong with what was asked. */
  #problem = '';
  /** @type {Asking | null} */
  #asking = null;
  /** What was kept, to be compared with the next. @type {Asking | null} */
  #kept = null;
  #copied = false;
  #writes = false;
  /** Whether somebody asked about a cluster of one. */
  #alone = false;
  #timer = 0;
  /** @type {{ products: { name: string, label: string }[], places: string[] }} */
  #choices = { products: [], places: [] };

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    document.body.append(this.#dialog);
    this.#dialog.addEventListener('close', () => [this.#asking, this.#kept].forEach((asking) => asking?.stop()));
    this.#dialog.addEventListener('dragover', (event) => event.preventDefault());
    this.#dialog.addEventListener('drop', async (event) => {
      const file = event.dataTransfer?.files[0];
      if (!file) return;
      event.preventDefault();
      event.stopPropagation();
      this.#ask({ text: await file.text(), product: '' });
    });
  }

  /** @param {{ asked: Asked, before?: Asked }} [link]  What a link asks; else what was asked last. */
  async open(link) {
    const { asked, before } = link ?? {};
    this.#choices = inLanguage(await this.#app.client.ask('advisable'));
    this.#app.run.playing = false;
    this.#draw();
    if (!this.#dialog.open) this.#dialog.showModal();
    if (before) this.#recall(before);
    if (asked || this.#asked.text || this.#asked.product) this.#ask(asked ?? {});
  }

  /** Answers once more what somebody compared with. @param {Asked} before */
  async #recall(before) {
    const step = await this.#app.client.ask('advise', before, []);
    this.#kept = new Asking(this.#app, before, step, () => this.#draw());
    await this.#kept.run(false);
  }

  /** @param {Partial<Asked>} more */
  #ask(more) {
    Object.assign(this.#asked, more);
    this.#copied = this.#alone = false;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#answer(), 'text' in more ? PATIENCE_MS : 0);
    this.#draw();
  }

  async #answer() {
    this.#asking?.stop();
    this.#problem = '';
    const { text, product } = this.#asked;
    try {
      const step = text.trim() || product ? await this.#app.client.ask('advise', this.#asked, []) : null;
      this.#asking?.stop();
      this.#asking = step && new Asking(this.#app, this.#asked, step, () => this.#draw());
      this.#draw();
      await this.#asking?.run();
    } catch (error) {
      this.#asking = null;
      this.#problem = /** @type {Error} */ (error).message;
    }
    this.#draw();
  }

  /** What was read, and what is known of it. */
  get #step() {
    return this.#asking?.step;
  }

  /** Exactly this cluster, and its crash, on the stage. */
  async #watch() {
    const step = this.#step;
    if (!step) return;
    const { run } = this.#app;
    await this.#app.open(step.run);
    run.playing = false;
    run.speed = (step.told.answer.detect_all?.p50 ?? KNOWN_S) / KNOWN_S;
    await run.seek(run.acts.find(({ verb }) => verb === 'kill')?.at ?? 0);
    this.#app.refresh();
    this.#dialog.close();
    run.playing = true;
  }

  async #copy() {
    if (!this.#asking) return;
    const link = location.href.replace(/#.*$/, '') + addressOf(this.#asking, this.#kept);
    history.replaceState(null, '', link);
    await navigator.clipboard?.writeText(link).then(() => (this.#copied = true), () => {});
    this.#draw();
  }

  #keep() {
    this.#kept = this.#kept ? null : this.#asking;
    this.#draw();
  }

  #draw() {
    const say = words.mine;
    render(html`<section class="given"><h2 id="cluster-title" tabindex="-1" autofocus>${this.#title()}</h2>
        ${this.#paste()}${this.#lines()}${this.#rest()}</section>
      <section class="told" aria-live="polite">${this.#told()}</section>
      <button type="button" class="button close" @click=${() => this.#dialog.close()}>${say.close}</button>`, this.#dialog);
  }

  #title() {
    const known = this.#choices.products.find(({ name }) => name === this.#step?.product);
    return known ? known.label : words.mine.title;
  }

  #paste() {
    const { text } = this.#asked;
    const say = words.mine;
    const typed = (/** @type {Event} */ event) => {
      // Whoever pastes wants to see what was read; whoever writes wants to write on.
      this.#writes = /** @type {InputEvent} */ (event).inputType !== 'insertFromPaste';
      this.#ask({ text: /** @type {HTMLTextAreaElement} */ (event.target).value, product: '' });
    };
    return html`<details ?open=${!this.#step || this.#writes}><summary>${this.#step ? say.change : say.paste}</summary>
      <textarea aria-label=${say.settings} placeholder=${say.example} spellcheck="false" .value=${text} @input=${typed}></textarea>
      <p class="hint">${say.usual} ${this.#choices.products.map(({ name, label }) => html`<button type="button" class="button plain" @click=${() => this.#ask({ text: '', product: name })}>${label}</button> `)}</p></details>`;
  }

  #lines() {
    const say = words.mine;
    if (this.#problem) return html`<p class="error" role="alert">${translated(this.#problem)}</p>`;
    if (!this.#step) return nothing;
    const { lines, others, remarks, own } = this.#step;
    const fate = (/** @type {import('../../engine/types.js').ClusterLine} */ line) =>
      line.fate === 'used' ? say.used : line.fate === 'unknown' ? html`<strong>✕ ${say.unknown}</strong>` : say.ignored(translated(line.why ?? ''));
    return html`<ul class="lines">${lines.map((line) => html`<li class=${line.fate}><code>${line.key}${line.value === null ? '' : `: ${line.value}`}</code><span>${fate(line)}</span>
        ${line.near ? html`<em>${say.near(line.near)}</em>` : nothing}</li>`)}</ul>
      ${others > 0 ? html`<p class="hint">${say.others(others)}</p>` : nothing}
      ${Object.keys(own).length > 0 ? html`<h3>${say.own(this.#title())}</h3><ul class="lines own">${Object.entries(own).map(([knob, value]) => html`<li><code>${knob}: ${value}</code><span>${say.fixed}</span></li>`)}</ul>` : nothing}
      ${remarks.map((remark) => html`<p class="remark">${translated(remark)}</p>`)}`;
  }

  /** What no file holds. */
  #rest() {
    const { nodes, place, pause } = this.#asked;
    const say = words.mine;
    const choice = (/** @type {string} */ title, /** @type {{ label: string, is: boolean, ask: Partial<Asked> }[]} */ options, more = /** @type {unknown} */ (nothing)) =>
      html`<div class="choice" role="group" aria-label=${title}><span>${title}</span><div>${options.map(({ label, is, ask }) =>
        html`<button type="button" aria-pressed=${String(is)} @pointerdown=${holdOn} @click=${() => this.#ask(ask)}>${label}</button>`)}${more}</div></div>`;
    const other = (/** @type {Event} */ { target }) => {
      const wanted = Math.round(Number(/** @type {HTMLInputElement} */ (target).value));
      if (!(wanted > 0)) return;
      this.#ask({ nodes: Math.min(MOST_NODES, Math.max(FEWEST_NODES, wanted)) });
      this.#alone = wanted < FEWEST_NODES;
      this.#draw();
    };
    return html`<div class="rest">
      ${choice(say.many, SIZES.map((size) => ({ label: count(size), is: nodes === size, ask: { nodes: size } })),
        html`<input type="number" min=${FEWEST_NODES} max=${MOST_NODES} aria-label=${say.other} placeholder=${say.other} .value=${SIZES.includes(nodes) ? '' : String(nodes)} @change=${other}>`)}
      ${this.#alone ? html`<p class="remark" role="status">${say.alone}</p>` : nothing}
      ${choice(say.where, this.#choices.places.map((name) => ({ label: /** @type {Record<string, string>} */ (say.places)[name], is: place === name, ask: { place: name } })))}
      ${choice(say.busy, PAUSES.map((time) => ({ label: spaced(time), is: pause === time, ask: { pause: time } })))}
      <p class="hint">${say.stays}</p></div>`;
  }

  #told() {
    const say = words.mine;
    const asking = this.#asking;
    if (!asking) return html`<p class="first">${say.nothing}</p><p class="then">${say.promise}</p>`;
    const { answer } = asking.step.told;
    const { detect_all: known, buried, false_verdicts: pauses, delay_last: delay } = answer;
    if (!known) return html`<p class="first">${say.working}</p>`;
    const { nodes } = this.#asked;
    const pause = spaced(this.#asked.pause);
    const rows = this.#rows(asking);
    const more = [known.count > 1 ? say.spread(short(known.p5), short(known.p95), known.count) : '', answer.bytes_rate ? say.sends(bytes(answer)) : '', delay ? say.news(short(delay.p50)) : '',
      buried === null ? '' : buried === 0 ? say.spared(pause, pauses?.count ?? 0) : say.buried(pause, dead(answer), pauses?.count ?? 0)];
    return html`<p class="first">${held(say.all(nodes, short(known.p50)))}</p><p class="then">${held(more.join(' '))}</p>
      <p class="advice">${this.#advice()}</p>
      ${dots(rows)}${this.#table(rows)}
      <details class="command"><summary>${say.command}</summary><code>${commandOf(asking)}</code></details>
      <div class="group"><button type="button" class="button primary" @click=${() => this.#watch()}>${say.watch}</button>
        <button type="button" class="button" @click=${() => this.#copy()}>${this.#copied ? say.copied : say.copy}</button>
        <button type="button" class="button" aria-pressed=${String(this.#kept !== null)} @click=${() => this.#keep()}>${say.keep}</button></div>`;
  }

  /** The cluster as it is, beside what was kept or what would be better. @param {Asking} asking */
  #rows(asking) {
    const { answer, ...told } = asking.step.told;
    const advice = told.advice ?? told.fixed;
    const now = { label: words.mine.now, times: asking.times(0), answer, hollow: false };
    const kept = this.#kept;
    if (kept && kept.times(0).length > 0) return [{ label: words.mine.before, times: kept.times(0), answer: kept.step.told.answer, hollow: true }, now];
    return advice ? [{ label: `${advice.key} ${advice.written}`, times: asking.times(advice.variant), answer: advice, hollow: true }, now] : [now];
  }

  /** Every figure, with its spread and the number of runs. @param {{ label: string, answer: Answer }[]} rows */
  #table(rows) {
    const say = words.mine.table;
    const spread = (/** @type {Summary | null} */ found, /** @type {(number: number) => string} */ written, /** @type {string} */ unit) =>
      found ? html`${written(found.p50)} ${unit} ${found.count > 1 ? html`<small>${written(found.p5)}–${written(found.p95)}</small>` : nothing}` : '…';
    const row = (/** @type {{ label: string, answer: Answer }} */ { label, answer }) => {
      const { detect_all: known, bytes_rate: rate, false_verdicts: pauses } = answer;
      const cells = [spread(known, short, 's'), spread(rate, (bytes) => count(Math.round(bytes)), 'B/s'), pauses ? say.of(dead(answer), pauses.count) : '…', count(known?.count ?? 0)];
      return html`<tr><th scope="row">${label}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`;
    };
    const heads = [html`${say.known} <small>${say.spread}</small>`, say.sends, say.buried(spaced(this.#asked.pause)), say.crashes];
    return html`<table><thead><tr><td></td>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead><tbody>${[...rows].reverse().map(row)}</tbody></table>`;
  }

  #advice() {
    const say = words.mine;
    const step = this.#step;
    if (!step || step.next) return say.trying;
    const { answer, fixed } = step.told;
    const advice = step.told.advice ?? fixed;
    if (!advice) return html`<strong>${say.none}</strong> ${say.noneMore(this.#title())}`;
    const [then, now] = [advice, answer].map(({ detect_all: known }) => short(known?.p50 ?? NaN));
    const would = held(advice.spares ? say.spares(advice.written, dead(advice), dead(answer), answer.false_verdicts?.count ?? 0, then, now) : say.would(advice.written, then, now, bytes(advice), bytes(answer)));
    return advice === fixed ? html`<strong>${say.none}</strong> ${say.fixes(this.#title(), advice.key)} ${would}` : html`<strong>${say.matters(advice.key)}</strong> ${would}`;
  }
}

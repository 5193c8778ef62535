/** Where a protocol tells the living from the dead: who believes what, how each crash was found out, and the view through one node's eyes. */
import { isUp } from '../../engine/frame.js';
import { button } from '../../actions/buttons.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { count, presence, seconds, words } from '../../words/words.js';
import { Matrix } from './matrix.js';

/** @import { App } from '../../app.js' */
/** @import { Detection as Outcome, Frame } from '../../engine/types.js' */

/** The table's latest crashes, and the most nodes in doubt that are listed. */
const CRASHES = 6;
const DOUBTED = 12;

export class BeliefSheet {
  element = document.createElement('div');
  #app;
  #eyes = document.createElement('div');
  #found = document.createElement('div');
  #matrix;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.#matrix = new Matrix(this.element, {
      ask: (observers, subjects) => app.client.ask('beliefs', observers, subjects),
      choose: (node) => app.view.select(node),
      refresh: () => app.refresh(),
    });
    this.element.append(this.#eyes, this.#found);
  }

  async update() {
    const { run, view, client } = this.#app;
    if (!run.shown.believes) return;
    const node = view.eyes || view.selected;
    render(button(this.#app, 'eyes', { look: 'small', text: words.beliefSheet.eyes(node) }), this.#eyes);
    await this.#matrix.update(run.shown, run.zones, new Set(view.chosen));
    const found = await client.ask('detection');
    render(html`<h3>${words.beliefSheet.found}</h3><p>${summary(found)}</p>${crashes(found)}
      <h3>${words.beliefSheet.doubted}</h3>${this.#doubted(found, run.shown)}`, this.#found);
  }

  /** Those who run first: they are doubted wrongly. @param {Outcome} found @param {Frame} frame */
  #doubted({ cases }, frame) {
    const say = words.beliefSheet;
    const doubt = (/** @type {number} */ index) => frame.suspect[index] + frame.dead[index];
    const doubted = [...frame.dead.keys()].filter((index) => doubt(index) > 0).sort((a, b) => Number(isUp(frame, b)) - Number(isUp(frame, a)) || doubt(b) - doubt(a) || a - b);
    if (doubted.length === 0) return html`<p class="hint">${say.nobody}</p>`;
    return table(say.inDoubt, say.doubtHeads, doubted.slice(0, DOUBTED).map((index) => {
      const accusation = cases.find((one) => one.node === index + 1);
      const name = html`<button type="button" class="link" @click=${() => this.#app.view.select(index + 1)}>${words.named([index + 1])}</button>`;
      return [name, presence(frame.state[index]), count(frame.suspect[index]), count(frame.dead[index]), accusation ? say.by(accusation.accuser, accusation.at) : say.notLately];
    }));
  }
}

/** @param {Outcome} found */
const summary = ({ false_suspicions: suspicions, false_positives: deaths, accused, crashed }) =>
  words.beliefSheet.summary(suspicions, deaths, accused) + (crashed > CRASHES ? ` ${words.beliefSheet.latest(CRASHES, crashed)}` : '');

/** @param {Outcome} found */
function crashes({ crashes: all }) {
  const say = words.beliefSheet;
  if (all.length === 0) return nothing;
  const delay = (/** @type {number | null} */ us) => (us === null ? say.notYet : seconds(us));
  return table(say.crashes, say.crashHeads, all.slice(-CRASHES).reverse().map(({ node, lasts, at, first, median, all: last }) =>
    [say.crashed(node, lasts), seconds(at), delay(first), delay(median), delay(last)]));
}

/** @param {string} name @param {readonly string[]} heads @param {readonly unknown[][]} rows */
const table = (name, heads, rows) => html`<table class="known" aria-label=${name}><thead><tr>${heads.map((head) => html`<th>${head}</th>`)}</tr></thead>
  <tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody></table>`;

/** The open question: its progress, its answer, and the bar from which to choose another belief. */
import { firstLiving, isUp } from '../../engine/frame.js';
import { closeButton } from '../../ui/dialog.js';
import { byId, el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { chartView } from '../../views/chart.js';
import { detectedCrash, updateText } from '../../views/sequence/text.js';
import { translated, words } from '../../words/words.js';

/** @import { About, Claim, WhyQuery } from '../../views/trace.js' */
/** @import { ChartSpec, ViewKind } from '../../views/types.js' */
/**
 * @typedef {object} Open
 * @property {WhyQuery} query
 * @property {Claim[]} claims
 * @property {Claim | undefined} claim
 * @property {number | null} progress null once it is answered.
 * @property {unknown} acts The run's commands when it was asked.
 */

/** From this width on, a chart has room beside the chain. */
const WIDE_PX = 1100;

/**
 * A chart that counts time from `origin`, as the chain beside it does.
 * @type {ViewKind<ChartSpec & { origin: number }, import('../../views/reports.js').Gauge>}
 */
export const shiftedChart = {
  draw: chartView.draw,
  async load(source, spec) {
    const gauge = await chartView.load(source, spec);
    const shift = (/** @type {number} */ us) => us - spec.origin;
    for (const span of [gauge, ...gauge.truth]) [span.since, span.until] = [span.since, span.until].map(shift);
    for (const mark of gauge.marks) mark.at = shift(mark.at);
    return { ...gauge, at: gauge.at.map(shift), ticks: gauge.ticks.map(shift) };
  },
};

export class Inquiry {
  #app;
  #bar = el('div', { className: 'why-bar', hidden: true });
  /** @type {Open | null} */
  #open = null;
  #wasPlaying = false;
  /** @type {Element | null} */
  #opener = null;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
    byId('stage').before(this.#bar);
    // The page leaves all keys to a focused menu of options.
    this.#bar.addEventListener('keydown', ({ key }) => key === 'Escape' && this.close());
  }

  /** The headline; empty while nothing is asked. */
  get question() {
    const claim = this.#open?.claim;
    if (!claim) return '';
    const say = words.why.questions;
    if (claim.belief) return say[claim.belief](claim.node, claim.about.node ?? 0);
    return (claim.stale ? say.lacks : say.has)(
      claim.node,
      claim.about.state ? claimText(claim) : updateText(claim.value),
    );
  }

  /**
   * @param {number} node
   * @param {About} [about]
   */
  async ask(node, about) {
    const { run, client } = this.#app;
    if (!this.#open) [this.#wasPlaying, this.#opener] = [run.playing, document.activeElement];
    this.#app.session.pause();
    await run.seek(Math.max(run.goal, run.frame.now));
    const observer = about ? 0 : await this.#observerOf(node);
    if (observer) [node, about] = [observer, { node }];
    const claims = await client.ask('claims', node);
    if (claims.length === 0) {
      this.#app.session.setPlaying(this.#wasPlaying);
      this.#app.say(words.why.nothing(node));
      return;
    }
    this.#cancel();
    const query = { node, about: about ?? claims[0].about, at: run.frame.now };
    const claim = claims.find((one) => JSON.stringify(one.about) === JSON.stringify(query.about));
    this.#open = { query, claims, claim, progress: 0, acts: run.acts };
    // Clear any earlier message, which the caption would show instead of the question.
    this.#app.say('');
    this.update();
    if (!this.#bar.contains(document.activeElement)) this.#bar.querySelector('button')?.focus();
    await this.#answer(this.#open).catch((error) => {
      this.close();
      throw error;
    });
  }

  /**
   * Returns the node whose belief explains a dead node: the first to reach a verdict on it. Returns 0 if the node is
   * up, or has no verdict yet but something of its own to explain.
   * @param {number} node
   */
  async #observerOf(node) {
    const { run, client } = this.#app;
    const { frame } = run;
    if (!frame.believes || isUp(frame, node - 1)) return 0;
    const { cases } = await client.ask('detection');
    const accusation = cases.find((one) => one.node === node && one.closed === null);
    if (!accusation && (await client.ask('claims', node)).length > 0) return 0;
    const first = accusation?.condemned_by || accusation?.accuser;
    return first && isUp(frame, first - 1) ? first : firstLiving(frame);
  }

  /** @param {Open} open */
  async #answer(open) {
    this.#app.stageViews.show('why', null);
    while (this.#open === open && open.progress !== null) {
      const { progress, result } = await this.#app.client.ask('why', open.query);
      open.progress = result ? null : progress;
      if (!result || this.#open !== open) continue;
      if (!open.claim) open.claims.unshift(result.claim);
      open.claim ??= result.claim;
      const charts = this.#bar.clientWidth >= WIDE_PX ? detectorCharts(result) : [];
      const views = [{ kind: 'sequence', explanation: result, weight: 1.8 }, ...charts];
      this.#app.stageViews.show('why', { views, kinds: { chart: shiftedChart } });
    }
  }

  #cancel() {
    if (this.#open) this.#app.client.ask('cancelWhy', this.#open.query);
    this.#open = null;
  }

  /**
   * Returns whether a question was open.
   * @param {boolean} [resumes] Whether the run plays on if the question had paused it.
   */
  close(resumes = true) {
    if (!this.#open) return false;
    const hadFocus = this.#bar.contains(document.activeElement);
    this.#cancel();
    this.#bar.hidden = true;
    this.#app.stageViews.show('why', null);
    if (hadFocus && this.#opener instanceof HTMLElement) this.#opener.focus();
    if (resumes && this.#wasPlaying) this.#app.session.play();
    this.#app.refresh();
    return true;
  }

  /** Redraws the bar. Rewinding replays the chain; going past the question or changing the run closes it. */
  update() {
    const open = this.#open;
    if (!open) return;
    const { run } = this.#app;
    if (run.acts !== open.acts || run.shown.now > open.query.at) {
      this.close(false);
      return;
    }
    const say = words.why;
    const { claims, query, progress } = open;
    const choose = async (/** @type {{ target: HTMLSelectElement }} */ { target }) => {
      const { about } = claims[target.selectedIndex];
      await run.seek(query.at);
      await this.#app.press('why', query.node, about);
    };
    this.#bar.hidden = false;
    render(
      html`<h2>${words.card.why}</h2><label>${say.belief}
          <select @change=${choose}>
            ${claims.map((claim) => html`<option .selected=${claim === open.claim}>${claimText(claim)}</option>`)}
          </select></label>
        ${progress === null ? nothing : html`<progress aria-label=${say.replaying} value=${progress}></progress>`}
        ${closeButton(() => this.close())}`,
      this.#bar,
    );
  }
}

/**
 * The failure detector's curve, if the chain ends in a verdict on overdue heartbeats.
 * @param {import('../../views/trace.js').Explanation} explanation
 */
function detectorCharts(explanation) {
  const { events } = explanation;
  const verdict = events.findLast(({ kind }) => kind === 'verdict');
  const heartbeat = events[verdict?.basis ?? -1];
  if (!verdict || (heartbeat?.kind !== 'counter' && !verdict.phi)) return [];
  const heardAt = heartbeat?.at ?? 0;
  const since = Math.max(0, Math.round(heardAt - (verdict.at - heardAt) / 2));
  const origin = detectedCrash(explanation)?.at ?? 0;
  return [{ kind: 'chart', gauge: 'detector', observer: verdict.node, subject: verdict.peer, since, origin }];
}

/** @param {Claim} claim */
function claimText({ about, belief, label, value, stale }) {
  const say = words.why.claims;
  if (belief) return say[belief](about.node ?? 0);
  if (about.state) return [translated(label), value].filter(Boolean).join(': ');
  return (stale ? say.lacks : say.has)(updateText(value));
}

// The exercise under Node, with the page's own session, actions, pacing and captions.
import { Page, settle } from '../frames/page.js';

const ignore = () => {};
const element = () => ({
  textContent: '',
  style: {},
  classList: { add: ignore, remove: ignore },
  cloneNode: element,
  setAttribute: ignore,
  removeAttribute: ignore,
  after: ignore,
  remove: ignore,
  animate: ignore,
});
const elements = { sentence: element(), status: element() };
document.getElementById = (id) => elements[id];
Object.assign(globalThis, { innerWidth: 1366, innerHeight: 768, location: new URL('file:///index.html') });

let wallMs = 1e6;
performance.now = () => wallMs;

// These need the document as they load.
const { CLUSTER } = await import('../../../www/actions/cluster.js');
const { Sentence } = await import('../../../www/captions/sentence.js');
const { default: hurry } = await import('../../../www/overlays/hurry/index.js');
const { default: stopRule } = await import('../../../www/overlays/stop-rule/index.js');
const { openingAt } = await import('../../../www/session/opening.js');
const { Session } = await import('../../../www/session/session.js');

/** A run's clock moves by at most this much in one tick. */
const TICK_MS = 100;

export class Exercise extends Page {
  told = '';
  beside = null;
  gate = { placeOf: ignore, actions: {} };
  session = new Session(this.client, { has: () => false }, {});
  run = this.session.run;
  #sentence = new Sentence(this);
  #parts = [hurry(this), stopRule(this)];
  captionChanged = ignore;

  static async start(client, nodes, seed) {
    const page = new Exercise(client);
    page.isOpening = nodes === 4;
    await page.open({ ...openingAt(nodes), seed });
    page.session.setDefaultSpeed(page.playback.speed);
    page.#sentence.reset();
    page.session.play();
    // A first caption takes a few frames to settle.
    for (let i = 0; i < 4; i++) await page.frame(1);
    return page;
  }

  get scene() {
    return this.#sentence.scene;
  }

  get captioned() {
    return this.scene?.proposed ?? [];
  }

  get nextWord() {
    return this.#sentence.nextWord;
  }

  get caption() {
    return elements.sentence.textContent;
  }

  knob(name) {
    return this.setup.knobs[name] ?? this.protocol.knobs.find((one) => one.name === name)?.default ?? '';
  }

  async command(text, did) {
    const before = this.run.shown;
    await this.run.command(text);
    this.#sentence.happened(did, before, false);
  }

  /** Presses a button, by its action's name, or clicks a node. Returns false if the button is disabled. */
  async click(target) {
    if (typeof target === 'number') await CLUSTER.strike.act(this, target);
    else if (CLUSTER[target].can(this)) await CLUSTER[target].act(this);
    else return false;
    return true;
  }

  async frame(ms) {
    const { run, session, view, stage } = this;
    wallMs += ms;
    session.setSpeedFactor(ms / TICK_MS);
    run.tick(TICK_MS);
    session.setSpeedFactor(1);
    await settle();
    for (const part of this.#parts) part.frame?.(ms);
    view.countsAside = view.asks;
    stage.draw(run, 'flight');
    await run.heed(stage.needs);
    for (const part of this.#parts) part.paint?.();
    this.#sentence.update();
    session.setTempo(this.#parts.map((part) => part.tempo?.()).find(Boolean));
    await this.journal.read();
  }
}

/** Opens and closes the card. The run waits while it is open. */
import { sameMessage } from '../../engine/frame.js';
import { pathBetween, pointAt } from '../../stage/layout/paths.js';
import { linkCard, messageCard, spaceCard } from './network-cards.js';
import { nodeCard } from './node-card.js';
import { Popover } from './popover.js';

/** @import { App } from '../../app.js' */
/** @import { Target } from '../../stage/picking.js' */
/** @import { Stage } from '../../stage/stage.js' */
/** @import { Circle, Source } from './types.js' */

/** Among more nodes, a card covers some wherever it stands. */
const MAX_AVOIDED_NODES = 30;
const LINE_RADIUS = 14;
const LINE_SHARES = [0.1, 0.3, 0.5, 0.7, 0.9];

export class Card {
  /**
   * `isTracking` is set if the run follows a message only for this card.
   * @type {{ target: Target, jumps: number, isTracking: boolean } | null}
   */
  #open = null;
  #popover;
  #app;
  #onToggle;

  /**
   * @param {App} app
   * @param {() => void} onToggle
   */
  constructor(app, onToggle) {
    this.#app = app;
    this.#popover = new Popover(app.session.modes, () => this.close());
    this.#onToggle = onToggle;
  }

  /** What the open card is about. */
  get target() {
    return this.#open?.target;
  }

  /**
   * @param {Target} target
   * @param {Stage} stage
   */
  async open(target, stage) {
    const app = this.#app;
    this.close();
    const isTracking = target.message !== undefined && !sameMessage(target.message, app.run.tracked);
    const open = { target, jumps: app.run.jumps, isTracking };
    this.#open = open;
    this.#onToggle();
    try {
      const content = await this.#read(target, app.beside?.stage === stage ? app.beside : app);
      if (this.#open === open) this.#popover.show(content, ...outlinesOf(target, stage));
    } catch (error) {
      if (this.#open === open) this.close();
      throw error;
    }
  }

  /**
   * @param {Target} target
   * @param {Source} source
   */
  async #read({ nodes, link, message, via, selects }, source) {
    const app = this.#app;
    if (nodes) return nodeCard(app, source, nodes, selects);
    if (link) return linkCard(app, source, link, via);
    if (!message) return spaceCard(app);
    return messageCard(app, source, message);
  }

  close() {
    if (!this.#open) return;
    if (this.#open.isTracking) this.#app.run.track(null);
    this.#open = null;
    this.#popover.hide();
    this.#onToggle();
  }

  /** Closes a card that describes another moment, as after an undo. */
  closeIfOutdated() {
    if (this.#open?.jumps !== this.#app.run.jumps) this.close();
  }
}

/**
 * Returns where a target is on screen, and where all nodes are.
 * @param {Target} target
 * @param {Stage} stage
 * @returns {[Circle[], Circle[]]}
 */
function outlinesOf({ nodes, link, message, point }, stage) {
  const layout = stage.scene?.layout;
  const fallback = [{ x: innerWidth / 2, y: innerHeight / 2, ...point, radius: LINE_RADIUS }];
  if (!layout) return [fallback, []];
  const discOf = (/** @type {number} */ node) => ({
    ...stage.toViewport({ x: layout.x[node - 1], y: layout.y[node - 1] }),
    radius: layout.radius,
  });
  const all = layout.count > MAX_AVOIDED_NODES ? [] : Array.from(layout.x, (_, index) => discOf(index + 1));
  if (point) return [fallback, all];
  const ends = message ? [message.from, message.to] : link;
  const path = ends && pathBetween(layout, ends[0] - 1, ends[1] - 1);
  const line = path ? LINE_SHARES.map((at) => ({ ...stage.toViewport(pointAt(path, at)), radius: LINE_RADIUS })) : [];
  // A lesson may leave nodes off the stage.
  const subject = [...(ends ?? nodes ?? []).map(discOf), ...line].filter(({ x }) => Number.isFinite(x));
  return [subject.length > 0 ? subject : fallback, all];
}

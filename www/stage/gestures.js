/**
 * Pointer gestures on the stage. A click acts on a node; a right-click or long press opens a card. A drag draws a link
 * from a node, and otherwise a rectangle. It pans with another button, a modifier or a finger, and two fingers zoom.
 */

/** @import { Target } from './picking.js' */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ node: number, from: Point, to: Point }} Trace A link from a node, or with 0 a rectangle. */
/** @typedef {{ start: Point, last: Point, node: number, kind: 'press' | 'draw' | 'pan' }} Drag */

/**
 * @typedef {object} Callbacks
 * @property {(node: number) => void} act
 * @property {(node: number) => void} inspect
 * @property {(node: number) => void} pick
 * @property {() => void} dismiss
 * @property {(target: Target) => void} open
 * @property {(event: MouseEvent) => Target} targetUnder
 * @property {(event: PointerEvent) => number} linkStartUnder The node from which a drag would draw a link, or 0.
 * @property {(target: Target) => void} hover
 * @property {(trace: Trace | null) => void} show  While it is drawn; null when it is over.
 * @property {(trace: Trace) => void} draw  When it is done.
 * @property {(dx: number, dy: number) => void} pan
 * @property {(factor: number, x: number, y: number) => void} zoom
 */

const LONG_PRESS_MS = 500;
/** A hand that moves less is still. */
const STILL = 6;

export class Gestures {
  #host;
  #view;
  #callbacks;
  /** @type {Map<number, Point>} */
  #down = new Map();
  /** @type {Drag | null} */
  #drag = null;
  #timer = 0;
  /** The click at the end of a drag or of a long press means nothing. */
  #spent = false;

  /** @param {HTMLElement} host @param {import('./stage.js').View} view @param {Callbacks} callbacks */
  constructor(host, view, callbacks) {
    this.#host = host;
    this.#view = view;
    this.#callbacks = callbacks;
    host.addEventListener('pointerdown', (event) => this.#begin(event));
    host.addEventListener('pointermove', (event) => this.#move(event));
    host.addEventListener('pointerup', (event) => this.#end(event, true));
    host.addEventListener('pointercancel', (event) => this.#end(event, false));
    host.addEventListener('pointerleave', () => callbacks.hover({}));
    host.addEventListener('contextmenu', (event) => this.#contextMenu(event));
    host.addEventListener('click', (event) => this.#click(event));
    host.addEventListener('dblclick', (event) => this.#doubleClick(event));
  }

  /** Drops what is being drawn. */
  cancel() {
    clearTimeout(this.#timer);
    this.#drag = null;
    this.#callbacks.show(null);
  }

  /** @param {MouseEvent} event @returns {Point} */
  #at({ clientX, clientY }) {
    const box = this.#host.getBoundingClientRect();
    return { x: clientX - box.left, y: clientY - box.top };
  }

  /** @param {PointerEvent} event */
  #begin(event) {
    const at = this.#at(event);
    this.#spent = false;
    // A button that was released over a card has told the stage nothing.
    if (event.isPrimary) this.#down.clear();
    this.#down.set(event.pointerId, at);
    clearTimeout(this.#timer);
    if (this.#down.size > 1) {
      this.cancel();
      return;
    }
    const node = this.#callbacks.linkStartUnder(event);
    this.#drag = { start: at, last: at, node, kind: event.button === 0 ? 'press' : 'pan' };
    if (event.button !== 0 || this.#view.picking) return;
    const target = this.#callbacks.targetUnder(event);
    this.#timer = window.setTimeout(() => this.#open(target), LONG_PRESS_MS);
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const at = this.#at(event);
    const before = this.#down.get(event.pointerId);
    if (!before || event.buttons === 0) this.#hover(event);
    else if (this.#down.size === 2) this.#pinch(event.pointerId, at);
    else if (this.#drag) this.#follow(event, at, this.#drag);
    if (before) this.#down.set(event.pointerId, at);
  }

  /** @param {PointerEvent} event */
  #hover(event) {
    this.#callbacks.hover(event.pointerType === 'mouse' ? this.#callbacks.targetUnder(event) : {});
  }

  /** @param {PointerEvent} event @param {Point} at @param {Drag} drag */
  #follow(event, at, drag) {
    if (drag.kind === 'press') {
      if (Math.hypot(at.x - drag.start.x, at.y - drag.start.y) < STILL) return;
      clearTimeout(this.#timer);
      drag.kind = this.#meaning(event, drag);
      this.#callbacks.hover({});
      this.#host.setPointerCapture(event.pointerId);
    }
    this.#spent ||= Math.hypot(at.x - drag.start.x, at.y - drag.start.y) >= STILL;
    if (drag.kind === 'draw') this.#callbacks.show({ node: drag.node, from: drag.start, to: at });
    else this.#callbacks.pan(at.x - drag.last.x, at.y - drag.last.y);
    drag.last = at;
  }

  /** @param {PointerEvent} event @param {Drag} drag @returns {'draw' | 'pan'} */
  #meaning(event, { node }) {
    const moving = event.shiftKey || event.ctrlKey || event.metaKey || event.altKey;
    const canDraw = event.pointerType === 'mouse' || node > 0 || this.#view.picking?.mode === 'select';
    return canDraw && !moving ? 'draw' : 'pan';
  }

  /** Two fingers: what was between them stays between them. @param {number} moved @param {Point} at */
  #pinch(moved, at) {
    const before = [...this.#down.values()];
    const after = [...this.#down].map(([id, point]) => (id === moved ? at : point));
    const middle = (/** @type {Point[]} */ [a, b]) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
    const apart = (/** @type {Point[]} */ [a, b]) => Math.max(1, Math.hypot(a.x - b.x, a.y - b.y));
    const [from, to] = [middle(before), middle(after)];
    this.#spent = true;
    this.#callbacks.pan(to.x - from.x, to.y - from.y);
    this.#callbacks.zoom(apart(after) / apart(before), to.x, to.y);
  }

  /** @param {PointerEvent} event @param {boolean} done */
  #end(event, done) {
    clearTimeout(this.#timer);
    this.#down.delete(event.pointerId);
    const drag = this.#drag;
    this.#drag = null;
    this.#callbacks.show(null);
    if (done && event.button === 2 && !this.#spent) this.#open(this.#callbacks.targetUnder(event));
    if (done && drag?.kind === 'draw') this.#callbacks.draw({ node: drag.node, from: drag.start, to: this.#at(event) });
  }

  /** The right button also pans, so its menu waits until it is released. @param {MouseEvent} event */
  #contextMenu(event) {
    event.preventDefault();
    // Some browsers report a long press in this way too.
    const isHandled = this.#spent && this.#down.size > 0;
    if (!isHandled && (event.button !== 2 || event.ctrlKey)) this.#open(this.#callbacks.targetUnder(event));
  }

  /** @param {Target} target */
  #open(target) {
    this.cancel();
    this.#spent = true;
    this.#callbacks.open(target);
  }

  /** @param {MouseEvent} event */
  #doubleClick(event) {
    const target = this.#callbacks.targetUnder(event);
    if (target.point && !this.#view.picking) this.#open(target);
  }

  /** @param {MouseEvent} event */
  #click(event) {
    if (this.#spent && event.detail > 0) return; // a key on a node is a click without detail
    const target = this.#callbacks.targetUnder(event);
    if (target.link || target.message) return this.#open(target);
    const node = target.nodes?.[0];
    if (!node) return this.#callbacks.dismiss();
    if (this.#view.picking || event.ctrlKey || event.metaKey) this.#callbacks.pick(node);
    else if (event.shiftKey) this.#callbacks.inspect(node);
    else this.#callbacks.act(node);
  }
}

/** Where the visitor looks: the map of the nodes as it is seen from there. What moves, glides. */
import { isZoomed } from '../../ui/zoom.js';
import { OVERVIEW, between, centredOn, closest, kept, moved, project, stretch, zoomed } from './camera.js';

/** @import { Camera } from './camera.js' */
/** @import { Layout, Size } from '../../stage/layout/layout.js' */

/** Up to so many nodes are painted anew with every step of a zoom; of more, the picture is stretched until the hand rests. */
const PAINTED_WHILE_MOVING = 300;
const REST_MS = 140;
const FLIGHT_MS = 260;
/** Zoom per pixel of a wheel, and for wheels that count lines. */
const WHEEL = 0.0016;
const LINE = 30;

export class Eye {
  #host;
  #canvases;
  /** @type {Size} */
  #size = { width: 1, height: 1, ratio: 1 };
  #arrange = '';
  /** @type {Camera} */
  #camera = OVERVIEW;
  /** What was painted last: from where, of which map, and how that looks. @type {{ camera: Camera, map: Layout | null, layout: Layout | null }} */
  #painted = { camera: OVERVIEW, map: null, layout: null };
  #movedAt = -Infinity;
  /** @type {{ from: Camera, to: Camera, start: number } | null} */
  #flight = null;
  #still = false;

  /** @param {HTMLElement} host @param {HTMLCanvasElement[]} canvases */
  constructor(host, canvases) {
    this.#host = host;
    this.#canvases = canvases;
    host.addEventListener('wheel', (event) => this.#wheel(event), { passive: false });
  }

  /** All in sight. */
  reset() {
    this.#camera = OVERVIEW;
    this.#flight = null;
  }

  /** @type {import('../../stage/repertoire.js').Camera['see']} */
  see(map, { arrange }, size, still) {
    if (arrange !== this.#arrange) this.reset();
    this.#arrange = arrange;
    this.#still = still;
    if (size !== this.#size) this.#camera = kept(this.#camera, size);
    this.#size = size;
    const now = performance.now();
    this.#fly(now);
    const moving = this.#flight !== null || now - this.#movedAt < REST_MS;
    if (moving && map.count > PAINTED_WHILE_MOVING) {
      const { scale, x, y } = stretch(this.#painted.camera, this.#camera);
      for (const canvas of this.#canvases) canvas.style.transform = `translate(${x}px, ${y}px) scale(${scale})`;
      return null;
    }
    if (this.#painted.camera !== this.#camera || this.#painted.map !== map) {
      this.#painted = { camera: this.#camera, map, layout: project(map, this.#camera) };
      for (const canvas of this.#canvases) canvas.style.transform = '';
    }
    return this.#painted.layout;
  }

  /** @param {number} dx @param {number} dy */
  pan(dx, dy) {
    this.#go(moved(this.#camera, dx, dy));
  }

  /** @param {number} factor @param {number} x @param {number} y @returns {boolean} false where there is nothing closer or farther */
  zoom(factor, x, y) {
    return this.#go(zoomed(this.#camera, factor, x, y, this.#most));
  }

  /** @param {number} factor @param {{ x: number, y: number }} at */
  fly(factor, at) {
    this.#flyTo(factor === 0 ? OVERVIEW : zoomed(this.#camera, factor, at.x, at.y, this.#most));
  }

  get #most() {
    return this.#painted.map ? closest(this.#painted.map) : 1;
  }

  /** Brings a node into sight that was reached by keyboard. @param {number} node */
  reveal(node) {
    const { map, layout } = this.#painted;
    if (!map || !layout) return;
    const [x, y] = [layout.x[node - 1], layout.y[node - 1]];
    if (x >= 0 && y >= 0 && x <= this.#size.width && y <= this.#size.height) return;
    this.#flyTo(centredOn(this.#camera.scale, map.x[node - 1], map.y[node - 1], this.#size));
  }

  /** Where there is nothing closer or farther the wheel is left to the page. @param {WheelEvent} event */
  #wheel(event) {
    // The stage can fill a zoomed window, where the wheel must scroll the page.
    if (isZoomed()) return;
    const { left, top } = this.#host.getBoundingClientRect();
    const pixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? event.deltaY : event.deltaY * LINE;
    if (this.zoom(Math.exp(-pixels * WHEEL), event.clientX - left, event.clientY - top) || event.ctrlKey) event.preventDefault();
  }

  /** @param {Camera} camera */
  #flyTo(camera) {
    const to = kept(camera, this.#size);
    if (this.#still) this.#go(to);
    else this.#flight = { from: this.#camera, to, start: performance.now() };
  }

  /** @param {number} now */
  #fly(now) {
    const flight = this.#flight;
    if (!flight) return;
    const share = Math.min(1, (now - flight.start) / FLIGHT_MS);
    this.#go(between(flight.from, flight.to, share * share * (3 - 2 * share)));
    this.#flight = share < 1 ? flight : null;
  }

  /** @param {Camera} camera @returns {boolean} whether that is somewhere else */
  #go(camera) {
    const next = kept(camera, this.#size);
    if (next.scale === this.#camera.scale && next.x === this.#camera.x && next.y === this.#camera.y) return false;
    this.#camera = next;
    this.#flight = null;
    this.#movedAt = performance.now();
    // Once zoomed, fingers move the map; before, they move the page.
    this.#host.classList.toggle('zoomed', next.scale > 1);
    return true;
  }
}

/**
 * Thousands of nodes as dots, set pixel by pixel: in software the browser copies a finished picture faster than it fills as many
 * shapes. Only dots that changed are set anew, and only blocks with such dots are copied.
 */
import { LOOKS } from '../../stage/colors.js';
import { glowOf } from '../../stage/marks/nodes.js';
import { GLOW } from '../../stage/visual-language.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @import { Look } from '../../stage/colors.js' */
/** One dot, ready to be copied. @typedef {{ side: number, pixels: Uint32Array, solid: Uint8Array }} Stamp */
/** In device pixels. @typedef {{ left: number, top: number, right: number, bottom: number }} Box */

/** Radii by size, in pitches; and what they are at least while so few have heard that each must be found, in units of the design. */
const RADII = Object.freeze([0.236, 0.436, 0.495]);
const FOUND = Object.freeze([0, 6.5, 9]);
const FEW = 0.05;
/** Others than the followed keep this much of their color. */
const DIMMED = 0.25;
/** A pixel is looked at in so many places along each side. */
const FINE = 4;
/** A dot that has just received the update: the same fill, this share of the radius, within a glow. @type {Look} */
const GLOWING = { ...LOOKS.knows, size: 2 };
const CORE = 0.66;

export class Dots {
  #context;
  /** @type {ImageData | null} */
  #image = null;
  #words = new Uint32Array();
  /** What each node was last painted as. @type {(Look | null)[]} */
  #looks = [];
  /** By look; and of those that are not followed. @type {[Map<Look, Stamp>, Map<Look, Stamp>]} */
  #stamps = [new Map(), new Map()];
  #few = false;

  /** @param {CanvasRenderingContext2D} context */
  constructor(context) {
    this.#context = context;
  }

  /** Paints what has changed, or everything, and returns whether that was anything. @param {Scene} scene @param {boolean} anew */
  paint(scene, anew) {
    const { layout, frame, coloring, clock } = scene;
    const { width, height } = this.#context.canvas;
    if (this.#image?.width !== width || this.#image.height !== height) {
      this.#image = this.#context.createImageData(width, height);
      this.#words = new Uint32Array(this.#image.data.buffer);
      anew = true;
    }
    if (anew) this.#looks = [];
    /** @type {number[]} */
    const changed = [];
    let found = 0;
    const mayGlow = scene.view.at !== null || scene.glows.isAnyLit(scene.now);
    for (let i = 0; i < layout.count; i += 1) {
      let look = coloring.look(frame, i, clock);
      if (mayGlow && look === LOOKS.knows && glowOf(scene, i) > 0) look = GLOWING;
      if (look.size > 0) found += 1;
      if (look === this.#looks[i]) continue;
      this.#looks[i] = look;
      changed.push(i);
    }
    if (mayGlow && this.#looks.includes(GLOWING)) scene.drawn.add('glow');
    if (changed.length === 0) return false;
    const few = found < FEW * layout.count && !layout.sectors;
    const whole = anew || few !== this.#few;
    this.#few = few;
    if (whole) this.#paintAll(scene);
    else for (const i of changed) this.#repaint(scene, i);
    this.#show(scene, whole ? null : changed);
    return true;
  }

  /** @param {Scene} scene */
  #paintAll(scene) {
    const { palette, layout } = scene;
    this.#stamps = [new Map(), new Map()];
    this.#words.fill(pixelOf(palette.paper, palette.paper, 1));
    const { width, height } = this.#context.canvas;
    this.#setAll(scene, layout.x.keys(), { left: 0, top: 0, right: width, bottom: height });
  }

  /** Around one node, with all that reaches in there. @param {Scene} scene @param {number} i */
  #repaint(scene, i) {
    const { layout: { x, y, count }, size: { ratio }, palette } = scene;
    const { width, height } = this.#context.canvas;
    const reach = this.#reach(scene);
    const left = Math.max(0, Math.round((x[i] - reach) * ratio));
    const top = Math.max(0, Math.round((y[i] - reach) * ratio));
    const box = { left, top, right: Math.min(width, left + Math.round(2 * reach * ratio)), bottom: Math.min(height, top + Math.round(2 * reach * ratio)) };
    const paper = pixelOf(palette.paper, palette.paper, 1);
    for (let row = box.top; row < box.bottom; row += 1) this.#words.fill(paper, row * width + box.left, row * width + Math.max(box.left, box.right));
    if (!this.#few) return this.#set(scene, i, box); // each has its cell to itself
    const near = [];
    for (let j = 0; j < count; j += 1) if (Math.abs(x[j] - x[i]) < 2 * reach && Math.abs(y[j] - y[i]) < 2 * reach) near.push(j);
    this.#setAll(scene, near, box);
  }

  /** How far from its middle a dot may reach. @param {Scene} scene */
  #reach({ layout: { pitch, unit } }) {
    return this.#few ? Math.max(pitch / 2, FOUND[2] * unit) + 1 : pitch / 2;
  }

  /** The largest last: they lie on top. @param {Scene} scene @param {Iterable<number>} nodes @param {Box} box */
  #setAll(scene, nodes, box) {
    /** @type {number[][]} */
    const sizes = [[], [], []];
    for (const i of nodes) sizes[this.#looks[i]?.size ?? 0].push(i);
    for (const i of sizes.flat()) this.#set(scene, i, box);
  }

  /** One dot, as far as it lies in a box. @param {Scene} scene @param {number} i @param {Box} box */
  #set(scene, i, box) {
    const { layout: { x, y }, size: { ratio } } = scene;
    const { width } = this.#context.canvas;
    const { side, pixels, solid } = this.#stampOf(scene, /** @type {Look} */ (this.#looks[i]), scene.kin !== null && scene.kin.of[i] === 0 && !scene.layout.sectors);
    const [left, top] = [Math.round(x[i] * ratio - side / 2), Math.round(y[i] * ratio - side / 2)];
    const [from, to] = [Math.max(left, box.left), Math.min(left + side, box.right)];
    const words = this.#words;
    for (let row = Math.max(top, box.top); row < Math.min(top + side, box.bottom); row += 1) {
      for (let column = from, at = (row - top) * side + from - left; column < to; column += 1, at += 1) if (solid[at]) words[row * width + column] = pixels[at];
    }
  }

  /** @param {Scene} scene @param {Look} look @param {boolean} dim @returns {Stamp} */
  #stampOf({ layout, palette, size }, look, dim) {
    const known = this.#stamps[Number(dim)];
    let stamp = known.get(look);
    if (!stamp) {
      const radius = layout.sectors ? layout.radius : Math.max(layout.pitch * RADII[look.size], this.#few ? FOUND[look.size] * layout.unit : 0);
      stamp = stampOf(radius * size.ratio, palette.paper, palette[look.dot ?? look.fill], dim ? DIMMED : 1, look === GLOWING ? palette[GLOW.color] : '');
      known.set(look, stamp);
    }
    return stamp;
  }

  /** Copies the blocks in which something changed; what stands between them stays. @param {Scene} scene @param {number[] | null} changed  Null = all. */
  #show(scene, changed) {
    const { layout, size: { ratio }, frame } = scene;
    const image = /** @type {ImageData} */ (this.#image);
    const reach = Math.max(layout.pitch / 2, FOUND[2] * layout.unit) + 2; // also of what was large before
    const put = (/** @type {number} */ left, /** @type {number} */ top, /** @type {number} */ width, /** @type {number} */ height) => this.#context.putImageData(
      image, 0, 0, Math.max(0, Math.floor((left - reach) * ratio)), Math.max(0, Math.floor((top - reach) * ratio)), Math.ceil((width + 2 * reach) * ratio), Math.ceil((height + 2 * reach) * ratio));
    if (layout.blocks.length === 0) return put(0, 0, image.width, image.height);
    const touched = new Uint8Array(frame.nodes);
    for (const i of changed ?? []) touched[i] = 1;
    for (const { nodes, left, top, width, height } of layout.blocks) if (!changed || nodes.some((/** @type {number} */ i) => touched[i] === 1)) put(left, top, width, height);
  }
}

/** @param {number} radius  In device pixels. @param {string} paper @param {string} color @param {number} strength @param {string} glow  Empty for none. @returns {Stamp} */
function stampOf(radius, paper, color, strength, glow) {
  const side = Math.max(1, Math.ceil(2 * radius - 0.1));
  const pixels = new Uint32Array(side * side);
  const solid = new Uint8Array(side * side);
  for (let at = 0; at < side * side; at += 1) {
    let [inside, core] = [0, 0];
    for (let part = 0; part < FINE * FINE; part += 1) {
      const x = (at % side) + ((part % FINE) + 0.5) / FINE - side / 2;
      const y = Math.floor(at / side) + (Math.floor(part / FINE) + 0.5) / FINE - side / 2;
      if (x * x + y * y <= radius * radius) inside += 1;
      if (x * x + y * y <= (CORE * radius) ** 2) core += 1;
    }
    pixels[at] = glow && core > 0 ? pixelOf(glow, color, (strength * core) / FINE ** 2) : pixelOf(paper, glow || color, (strength * inside) / FINE ** 2);
    solid[at] = inside > 0 ? 1 : 0;
  }
  return { side, pixels, solid };
}

/** The parts of a color of the style sheet, `#rrggbb`. @param {string} color */
const channels = (color) => [1, 3, 5].map((at) => parseInt(color.slice(at, at + 2), 16));

/** As one pixel of an image: `over`, as far as it covers `under`. @param {string} under @param {string} over @param {number} share */
function pixelOf(under, over, share) {
  const [below, above] = [channels(under), channels(over)];
  const [r, g, b] = below.map((value, i) => Math.round(value * (1 - share) + above[i] * share));
  return new Uint32Array(Uint8Array.of(r, g, b, 255).buffer)[0];
}

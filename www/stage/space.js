/** Finds room for text on the stage, clear of nodes, arrowheads and other text. One `Space` serves one frame. */
import { distanceTo, overlaps, sharedArea } from './layout/boxes.js';

/** @import { Box } from './layout/boxes.js' */
/** @import { Layout, Size } from './layout/layout.js' */
/** @import { Path } from './layout/paths.js' */
/** @typedef {{ box: Box, cost: number }} Candidate */
/**
 * Where each text stood in a frame, and when that place was chosen.
 * @typedef {Map<string, { index: number, chosenAt: number }>} Placements
 */

const CLEARANCE = 3;
const SHAFT_COST = 12;
/** While time passes, text moves only for this much gain, and looks for a better place only this often. */
const MOVE_COST = 8;
const REVIEW_MS = 600;

export class Space {
  /** @type {Placements} */
  placements = new Map();
  /** @type {Box[]} */
  #taken = [];
  /** @type {{ path: Path, share: number }[]} */
  #shafts = [];
  #layout;
  #size;
  #now;
  #previous;

  /**
   * @param {Layout} layout
   * @param {Size} size
   * @param {number} now Wall milliseconds.
   * @param {Placements} [previous] Of the frame before, so that text does not jump about.
   */
  constructor(layout, size, now, previous) {
    this.#layout = layout;
    this.#size = size;
    this.#now = now;
    this.#previous = previous;
    if (layout.bar) this.reserve(layout.bar);
  }

  /** @param {Box} box */
  reserve(box) {
    this.#taken.push(box);
  }

  /**
   * Text may cross a line, but only where there is no other room.
   * @param {Path} path
   * @param {number} [share]
   */
  avoid(path, share = 1) {
    this.#shafts.push({ path, share });
  }

  /**
   * @param {Box} box
   * @param {number} [owner] The index of a node that the box may touch.
   */
  isFree(box, owner = -1) {
    const { x, y, radius, count, style, rim, middle } = this.#layout;
    const [halfWidth, halfHeight] = [box.width / 2, box.height / 2];
    if (box.x < halfWidth || box.x + halfWidth > this.#size.width) return false;
    if (box.y < halfHeight || box.y + halfHeight > this.#size.height) return false;
    if (rim) {
      const farthest = Math.hypot(Math.abs(box.x - middle.x) + halfWidth, Math.abs(box.y - middle.y) + halfHeight);
      if (farthest > rim.radius - rim.band && distanceTo(box, middle.x, middle.y) < rim.radius + CLEARANCE)
        return false;
    }
    if (this.#taken.some((other) => overlaps(box, other, CLEARANCE))) return false;
    if (style === 'dots') return true;
    for (let i = 0; i < count; i += 1) {
      if (i !== owner && distanceTo(box, x[i], y[i]) < radius + CLEARANCE) return false;
    }
    return true;
  }

  /**
   * Reserves the cheapest free candidate and returns it, or null if none is free.
   * @template {Candidate} T
   * @param {string} key Identifies the text from frame to frame.
   * @param {number} count
   * @param {(index: number) => T} candidateAt
   * @param {number} [owner] As in `isFree`.
   * @returns {T | null}
   */
  place(key, count, candidateAt, owner) {
    const previous = this.#previous?.get(key);
    let chosen = previous;
    if (
      !previous ||
      this.#now - previous.chosenAt > REVIEW_MS ||
      !this.isFree(candidateAt(previous.index).box, owner)
    ) {
      chosen = undefined;
      let least = Infinity;
      for (let index = 0; index < count; index += 1) {
        const { box, cost } = candidateAt(index);
        const base = cost - (index === previous?.index ? MOVE_COST : 0);
        if (base >= least || !this.isFree(box, owner)) continue;
        const total = base + SHAFT_COST * this.#crossings(box);
        if (total < least) [least, chosen] = [total, { index, chosenAt: this.#now }];
      }
    }
    if (!chosen) return null;
    const candidate = candidateAt(chosen.index);
    this.placements.set(key, chosen);
    this.reserve(candidate.box);
    return candidate;
  }

  /**
   * Reserves the candidate that hides the least, for text that must be shown although `place` found no room.
   * @template {Candidate} T
   * @param {number} count
   * @param {(index: number) => T} candidateAt
   * @returns {T}
   */
  squeeze(count, candidateAt) {
    const { x, y, radius } = this.#layout;
    const nodes = Array.from(x, (_, i) => ({ x: x[i], y: y[i], width: 2 * radius, height: 2 * radius }));
    const hiddenBy = (/** @type {Candidate} */ { box }) =>
      [...nodes, ...this.#taken].reduce((sum, other) => sum + (sharedArea(box, other) || 0), 0);
    const candidates = Array.from({ length: count }, (_, index) => candidateAt(index));
    const hidden = candidates.map(hiddenBy);
    const best = candidates[hidden.indexOf(Math.min(...hidden))];
    this.reserve(best.box);
    return best;
  }

  /** @param {Box} box */
  #crossings(box) {
    let crossings = 0;
    for (const { path, share } of this.#shafts) {
      for (let at = 0; at < path.length * share; at += 2) {
        if (Math.abs(path[at] - box.x) > box.width / 2 + CLEARANCE) continue;
        if (Math.abs(path[at + 1] - box.y) > box.height / 2 + CLEARANCE) continue;
        crossings += 1;
        break;
      }
    }
    return crossings;
  }
}

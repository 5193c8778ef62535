/**
 * Keeps text in one place for a whole lesson step. The painter first rehearses some moments of the step. Each text then
 * gets the spot that suits all of them, with room for its longest wording.
 */
import { unionOf } from './layout/boxes.js';

/** @import { Box } from './layout/boxes.js' */
/** @import { Candidate, Request, Space } from './space.js' */
/** @typedef {{ from: number, to: number }} Span Simulated microseconds. */
/** @typedef {Request & Span & { space: Space }} Sighting A text at one moment, among that moment's obstacles. */
/** @typedef {Span & { index: number, room: Box }} Pin */

export class StepPlan {
  /**
   * The marks that the legend explains throughout the step.
   * @type {Set<import('./legend.js').MarkName>}
   */
  marks = new Set();
  /**
   * The fills that it explains, by label.
   * @type {Map<string, import('./colors.js').Look>}
   */
  fills = new Map();
  /**
   * The time that the frame being painted stands for.
   * @type {Span}
   */
  span = { from: 0, to: 0 };
  /**
   * Null for a text that is left out of the whole step.
   * @type {Map<string, Pin | null>}
   */
  #pins = new Map();
  /** @type {Map<string, Sighting[]> | null} */
  #sightings = null;

  /**
   * Places all the texts that `paint` asks for, in the order in which it first does.
   * @param {() => void} paint
   */
  rehearse(paint) {
    const sightings = new Map();
    this.#sightings = sightings;
    paint();
    this.#sightings = null;
    for (const [key, seen] of sightings) this.#pins.set(key, this.#choose(seen));
  }

  get isRehearsing() {
    return this.#sightings !== null;
  }

  /**
   * Returns whether a text is shown in this step, or undefined if that is still open.
   * @param {string} key
   */
  shows(key) {
    if (this.#sightings?.has(key)) return true;
    return this.#pins.has(key) ? this.#pins.get(key) !== null : undefined;
  }

  /** @param {string} key */
  omit(key) {
    this.#pins.set(key, null);
  }

  /**
   * Returns the room of each text whose key starts with `prefix`.
   * @param {string} prefix
   */
  roomsOf(prefix) {
    return [...this.#pins].flatMap(([key, pin]) => (pin && key.startsWith(prefix) ? [pin.room] : []));
  }

  /**
   * Returns the index of a text's candidate, or -1. A text that no rehearsed moment had is placed when it appears.
   * @param {string} key
   * @param {Request} request
   * @param {Space} space
   */
  indexOf(key, request, space) {
    if (!this.#pins.has(key)) {
      const sighting = { ...request, ...this.span, space };
      if (this.#sightings) {
        this.#sightings.set(key, [...(this.#sightings.get(key) ?? []), sighting]);
        return 0;
      }
      this.#pins.set(key, this.#choose([{ ...sighting, to: Infinity }], this.span.to));
    }
    const pin = this.#pins.get(key);
    if (pin) pin.to = Math.max(pin.to, this.span.to);
    return pin?.index ?? -1;
  }

  /**
   * @param {Sighting[]} sightings
   * @param {number} [heldTo] Until when the room is kept, if the text may go sooner than its sightings say.
   * @returns {Pin | null}
   */
  #choose(sightings, heldTo) {
    const from = Math.min(...sightings.map((one) => one.from));
    const to = Math.max(...sightings.map((one) => one.to));
    const space = sightings[0].space.merge(sightings.slice(1).map((one) => one.space));
    for (const pin of this.#pins.values()) if (pin && pin.from <= to && from <= pin.to) space.reserve(pin.room);
    /** @type {(index: number) => Candidate} */
    const candidateAt = (index) => {
      const all = sightings.map((one) => one.candidateAt(index));
      const penalty = Math.max(...all.map((one) => one.penalty ?? 0));
      return { box: unionOf(all.map(({ box }) => box)), cost: Math.max(...all.map(({ cost }) => cost)), penalty };
    };
    const index = space.choose({ ...sightings[0], candidateAt });
    return index < 0 ? null : { index, room: candidateAt(index).box, from, to: heldTo ?? to };
  }
}

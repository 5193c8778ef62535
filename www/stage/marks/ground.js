/** The lower canvas: nodes, names and the number. It is painted again only where something would look different. */
import { drawCount } from './count.js';
import { drawNames, drawNumber, textOf } from './names.js';
import { drawNodeNames } from './node-names.js';
import { drawGlow, drawNode, faceOf, isSameFace, nodesInSight } from './nodes.js';
import { drawTags } from './tags.js';

/** @import { Scene } from '../scene.js' */
/** @import { Face } from './nodes.js' */

export class Ground {
  /** The marks on this canvas, for the legend. @type {Scene['drawn']} */
  drawn = new Set();
  #context;
  #below;
  #dots;
  /** How each node in sight was painted last. @type {Map<number, Face>} */
  #faces = new Map();
  #text = '';
  #isCountHidden = false;

  /** @param {CanvasRenderingContext2D} context  Without transparency: it is the background too, which spares the browser a layer. @param {import('../repertoire.js').Repertoire} repertoire */
  constructor(context, { marks, tools }) {
    this.#context = context;
    this.#below = marks.below;
    this.#dots = tools.dots?.(context);
  }

  /** @param {Scene} scene @param {boolean} anew  Everything, whether it changed or not. */
  paint(scene, anew) {
    const { ratio } = scene.size;
    this.#context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const text = [textOf(scene), ...scene.tags, ...this.#below.map(({ sign }) => sign?.(scene))].join('|');
    const written = text !== this.#text;
    this.#text = text;
    if (scene.layout.style !== 'dots' || !this.#dots) return this.#paintDiscs(scene, anew || written);
    if (anew) this.#wipe(scene);
    this.#faces.clear();
    this.drawn.clear();
    const hasPainted = this.#dots.paint(scene, anew);
    if (anew || written) this.#write(scene);
    // The dots are copied with a margin, which may reach into the count.
    else if (hasPainted) drawCount(this.#context, scene);
  }

  /**
   * Hides the count while a card stands in its place. Call this once the scene's cards are placed.
   * @param {Scene} scene
   */
  makeRoomForCard(scene) {
    const isHidden = scene.exchanges.some(({ card }) => card?.hidesCount);
    if (isHidden === this.#isCountHidden) return;
    this.#isCountHidden = isHidden;
    this.paint(scene, true);
  }

  /** @param {Scene} scene @param {boolean} anew */
  #paintDiscs(scene, anew) {
    const faces = new Map(nodesInSight(scene).map((i) => [i, faceOf(scene, i)]));
    const same = [...faces].every(([i, face]) => {
      const before = this.#faces.get(i);
      return before && isSameFace(face, before);
    });
    if (!anew && same) return;
    this.#faces = faces;
    this.#wipe(scene);
    this.drawn.clear();
    const own = { ...scene, drawn: this.drawn };
    for (const [i, face] of faces) drawGlow(this.#context, own, i, face);
    for (const mark of this.#below) mark(this.#context, own);
    this.#write(scene);
    drawTags(this.#context, scene);
    drawNodeNames(this.#context, scene);
    for (const [i, face] of faces) drawNode(this.#context, scene, i, face);
  }

  /** @param {Scene} scene */
  #write(scene) {
    drawNames(this.#context, scene);
    if (!this.#isCountHidden) drawNumber(this.#context, scene);
    drawCount(this.#context, scene);
  }

  /** @param {Scene} scene */
  #wipe({ palette, size: { width, height } }) {
    this.#context.fillStyle = palette.paper;
    this.#context.fillRect(0, 0, width, height);
  }
}

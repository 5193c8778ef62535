/** What a stage can show. The page proper has the least of it; parts add theirs, and every stage on the page can do the same. */
import { answerColoring, RUNNING } from './answer-coloring.js';
import { ESTIMATES, KNOWS } from './colors.js';
import { place } from './layout/layout.js';
import { drawOwnFindings } from './marks/findings.js';
import { drawOwnCauses } from './marks/causes.js';
import { drawClient } from './marks/client.js';
import { drawComparisons } from './marks/exchange-band.js';
import { drawLookupBubble } from './marks/lookup.js';
import { drawMessages } from './marks/messages.js';
import { drawFocus } from './marks/pointer.js';
import { drawSampleTags } from './marks/tags.js';
import { drawValues } from './marks/values.js';
import { showsOperation } from './operations.js';
import { questionOf } from './question.js';

/** @import { Frame } from '../engine/types.js' */
/** @import { Coloring } from './colors.js' */
/** @import { Mark, Scene } from './scene.js' */
/** @import { Layout, Size } from './layout/layout.js' */
/** @typedef {import('../engine/types.js').Protocol['groups']} Groups */

/**
 * @typedef {object} Arrangement
 * @property {string} name  Its label is in the words of the stage.
 * @property {boolean} [moves]  Whether positions change as news spreads.
 * @property {(frame: Frame) => string} [goesBy]  What else they go by: they change with it.
 * @property {(frame: Frame, size: Size, zones: Uint16Array) => Layout} place
 */
/**
 * The way of the news to one node, and on from there.
 * @typedef {object} Kin
 * @property {number[]} way  From where it was written to the followed node; only that node while it has not heard.
 * @property {Uint8Array} of  1 for each of those who passed it on, and all whom the node told in turn; index = node - 1.
 */
/**
 * @typedef {object} Camera  Where the visitor looks.
 * @property {(map: Layout, view: import('../session/view.js').View, size: Size, still: boolean) => Layout | null} see  Null while what is painted is only stretched.
 * @property {(node: number) => void} reveal
 * @property {(dx: number, dy: number) => void} pan
 * @property {(factor: number, x: number, y: number) => void} zoom
 * @property {(factor: number, at: { x: number, y: number }) => void} fly  By a factor of 0 back to where all are in sight.
 * @property {() => void} reset
 */
/**
 * @typedef {object} Additions
 * @property {(frame: Frame, groups: Groups) => readonly Coloring[]} colorings  Those that tell something in this run.
 * @property {readonly Arrangement[]} arrangements  In the place of others, where names are the same.
 * @property {readonly Mark[]} below  Painted when the discs are, below them.
 * @property {readonly Mark[]} behind  Painted with every frame, behind the discs.
 * @property {readonly Mark[]} above  The same, above them.
 * @property {(frame: Frame, node: number) => Kin} kin
 * @property {(run: Scene['run'], layout: Layout, size: Size) => Scene['walls']} walls
 * @property {(host: HTMLElement, canvases: HTMLCanvasElement[]) => Camera} camera
 * @property {(scene: Scene, x: number, y: number) => import('../engine/types.js').MessageName | null} messageAt  The message whose arrow is at a point.
 * @property {(scene: Scene, x: number, y: number) => number[] | null} linkAt  The two nodes of the link at a point.
 * @property {(context: CanvasRenderingContext2D) => { paint: (scene: Scene, anew: boolean) => boolean }} dots  Paints thousands faster than one by one.
 */

export class Repertoire {
  /** @type {Arrangement[]} */
  arrangements = [{ name: 'usual', place: ({ nodes }, size, zones) => place(nodes, size, zones) }];
  /** @type {Record<'below' | 'behind' | 'above', Mark[]>} */
  marks = { below: [], behind: [drawMessages], above: [drawFocus, drawOwnFindings, drawValues, drawClient, drawLookupBubble, drawSampleTags, drawOwnCauses, drawComparisons] };
  /** @type {Partial<Pick<Additions, 'kin' | 'camera' | 'messageAt' | 'linkAt' | 'dots' | 'walls'>>} */
  tools = {};
  /** @type {Additions['colorings'][]} */
  #colorings = [({ estimates }) => [estimates.length > 0 ? ESTIMATES : KNOWS]];

  /** @param {Partial<Additions>} additions */
  add({ arrangements = [], colorings, below = [], behind = [], above = [], ...tools }) {
    this.arrangements = [...new Map([...this.arrangements, ...arrangements].map((one) => [one.name, one])).values()];
    if (colorings) this.#colorings.push(colorings);
    this.marks.below.push(...below);
    this.marks.behind.push(...behind);
    this.marks.above.push(...above);
    Object.assign(this.tools, tools);
  }

  /** @param {string} name */
  arrangementOf(name) {
    return this.arrangements.find((one) => one.name === name) ?? this.arrangements[0];
  }

  /** What fills can tell in a run. @param {Frame} frame @param {Groups} groups  Of its protocol. */
  colorsFor(frame, groups) {
    return this.#colorings.flatMap((colorings) => colorings(frame, groups));
  }

  /** What they tell now. @param {Frame} frame @param {{ color: string, eyes: number, cards?: readonly unknown[] } & import('./question.js').QuestionView} view @param {Groups} groups */
  coloringOf(frame, view, groups) {
    const all = this.colorsFor(frame, groups);
    const chosen = all.find(({ reigns }) => reigns?.(view)) ?? all.find(({ name }) => name === view.color) ?? all[0];
    if (chosen === all[0] && showsOperation({ frame, view })) return RUNNING;
    const question = chosen === all[0] && questionOf(frame, view);
    return question ? answerColoring(question, Boolean(view.cards?.length)) : chosen;
  }
}

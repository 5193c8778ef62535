/** The measurement that takes the count's place: a rolling restart's false deaths, or the load on a hub. */
import { isUp } from '../engine/frame.js';
import { count, decimal, words } from '../words/words.js';
import { loadIn, rollingIn } from './operations.js';
import { hasCount, questionOf } from './question.js';

/**
 * @typedef {object} Figure Each list of texts goes from the full wording to the shortest.
 * @property {'rolling' | 'hub'} kind
 * @property {number} variant What sets it apart from the same figure of another run: the gap, or the cluster's size.
 * @property {string} value
 * @property {string[]} labels
 * @property {string[]} notes
 * @property {QueueCurve} [curve] Kept with the figure of an earlier run.
 */
/** @typedef {{ seconds: number[], nodes: number[] }} QueueCurve How many nodes had too long a queue at each time. */

/** @param {number} rate */
export const rateText = (rate) => decimal(rate, rate < 10 ? 3 : 0, 0);

/**
 * @param {import('./operations.js').Shown} shown
 * @returns {Figure | undefined}
 */
export function figureIn(shown) {
  const { frame, view } = shown;
  const say = words.load;
  const rolling = rollingIn(shown);
  if (rolling) {
    const { gap, victims, start, has_recovered: hasRecovered } = rolling;
    const notes = hasRecovered ? say.rolling.recovered : say.rolling.elapsed(Math.floor((frame.now - start) / 1e6));
    return {
      kind: 'rolling',
      variant: gap,
      value: count(victims.length),
      labels: say.rolling.labels(victims.length),
      notes,
    };
  }
  const hub = loadIn(shown)?.hub;
  if (!hub || hub.requests_per_second === null) return undefined;
  const question = questionOf(frame, view);
  if (question && hasCount(question)) return undefined;
  const notes = [isUp(frame, hub.node - 1) ? '' : say.hub.isDown];
  return { kind: 'hub', variant: frame.nodes, value: rateText(hub.requests_per_second), labels: say.hub.labels, notes };
}

/**
 * Returns the figure on screen, and that of an earlier run to compare it with, the smaller variant first.
 * @param {Pick<import('./scene.js').Scene, 'frame' | 'view'>} scene
 * @returns {(Figure & { headings?: string[] })[]}
 */
export function figuresIn(scene) {
  const own = figureIn(scene);
  const earlier = scene.view.earlierFigure;
  if (!own) return [];
  if (earlier?.kind !== own.kind) return [own];
  const { fast, slow, labels } = words.load.rolling;
  const pair = [own, earlier].sort((a, b) => a.variant - b.variant);
  if (own.kind === 'hub')
    return pair.map((one) => ({ ...one, headings: [words.nodes(one.variant), `n = ${one.variant}`] }));
  return pair.map((one, i) => ({ ...one, labels: labels(2), headings: [fast, slow][i] }));
}

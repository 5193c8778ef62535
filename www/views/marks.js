/** Messages and beliefs, as `stage/visual-language.js` defines them. */
import { ARROWS, BADGE, LOST_BAR } from '../stage/visual-language.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { arrow, label, path, rectangle, toward, VERDICT_STYLE } from './shapes.js';

/** @import { ArrowVariant } from '../stage/visual-language.js' */
/** @import { Point } from './shapes.js' */

/** A diagram's arrows are closer together than the stage's. */
const ARROW_SCALE = 0.8;

export const BADGE_STYLE = Object.freeze({
  fill: `var(--${BADGE.looks.suspect.fill})`,
  stroke: `var(--${BADGE.looks.suspect.ink})`,
  text: `var(--${BADGE.looks.suspect.ink})`,
  width: BADGE.outline,
});

/** @param {ArrowVariant} variant */
export const arrowColor = (variant) => `var(--${ARROWS[variant].color})`;

/** @param {ArrowVariant} variant */
export const arrowLabelStyle = (variant) => ({
  color: `var(--${ARROWS[variant].text})`,
  weight: ARROWS[variant].weight,
});

/** @param {ArrowVariant} variant */
export const lineStyle = (variant) => ({
  color: arrowColor(variant),
  width: ARROWS[variant].width * ARROW_SCALE,
  dash: ARROWS[variant].dashes.join(' ') || undefined,
});

/**
 * A message. A lost one ends at a bar, which is drawn at `to`.
 * @param {Point} from
 * @param {Point} to
 * @param {ArrowVariant} variant
 * @param {Point} [via] The control point of a curve.
 */
export function message(from, to, variant, via = from) {
  const isLost = variant === 'lost';
  const tip = isLost ? toward(to, via, LOST_BAR.gap * ARROW_SCALE) : to;
  const along = toward({ x: 0, y: 0 }, { x: to.x - via.x, y: to.y - via.y }, (LOST_BAR.length * ARROW_SCALE) / 2);
  const bar = `M${to.x - along.y} ${to.y + along.x}l${2 * along.y} ${-2 * along.x}`;
  const style = { ...lineStyle(variant), length: ARROWS[variant].head * ARROW_SCALE, via };
  return svg`<g data-arrow=${variant}>${arrow(from, tip, style)}
    ${isLost ? path(bar, { color: `var(--${LOST_BAR.color})`, width: LOST_BAR.width * ARROW_SCALE }) : nothing}</g>`;
}

/** @param {keyof typeof BADGE.symbols} belief */
export const badgeStyle = (belief) => ({ ...BADGE_STYLE, ...(belief === 'dead' && VERDICT_STYLE) });

/**
 * What a node believes about another.
 * @param {Point} center
 * @param {keyof typeof BADGE.symbols} belief
 */
export function badge({ x, y }, belief) {
  const { size, corner, symbols } = BADGE;
  const style = badgeStyle(belief);
  return svg`<g data-badge=${belief}>
    ${rectangle({ x: x - size / 2, y: y - size / 2, width: size, height: size }, { ...style, radius: corner })}
    ${label(x, y, symbols[belief], { weight: 700, color: style.text, anchor: 'middle' })}</g>`;
}

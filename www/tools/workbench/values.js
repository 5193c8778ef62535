/** Values of settings as people write them, and as the engine does: “10–100 ms” is `10ms..100ms`. */
import { amountOf } from '../../engine/amount.js';
import { asPercentage } from '../../ui/percentage.js';

const RANGE = /^([\d.]+)(\D+)\.\.([\d.]+)(\D+)$/;
const AMOUNT = /^([\d.]+)([a-zµ]+)$/;

/** @param {string} value @param {string} [kind]  Of the knob. */
export function readable(value, kind) {
  const [, least, unit, most, unitToo] = RANGE.exec(value) ?? [];
  if (least) return unit === unitToo ? `${least}–${most} ${unit}` : `${least} ${unit} – ${most} ${unitToo}`;
  if (kind === 'share' && /^[\d.]+$/.test(value) && Number(value) <= 1) return `${Number((100 * Number(value)).toPrecision(12))}%`;
  return value.replace(AMOUNT, '$1 $2');
}

/** Whatever else somebody wrote goes to the engine as it is, which says what is wrong with it. @param {string} text @param {string} [kind] */
export function written(text, kind) {
  const value = kind === 'share' ? asPercentage(text.trim()) : text.trim();
  const [, least, unit, most, unitToo] = /^([\d.]+)\s*([a-zµ]*)\s*(?:–|-|\.\.|to|bis|a)\s*([\d.]+)\s*([a-zµ]+)$/.exec(value) ?? [];
  if (least) return `${least}${unit || unitToo}..${most}${unitToo}`;
  return value.replace(/^([\d.]+)\s+([a-zµ]+|%)$/, '$1$2');
}

/**
 * Like `amountOf`, but also reads a latency: the middle of a range, or the first figure of a distribution.
 * @param {string} value
 */
export function typicalAmount(value) {
  const ends = (/\(([^,)]+)/.exec(value)?.[1] ?? value).split('..');
  return ends.reduce((sum, end) => sum + amountOf(end), 0) / ends.length;
}

const SHARE_STEP_PERCENT = 5;

/**
 * Returns the next value up or down, or null if there is none.
 * @param {Pick<import('./settings.js').Field, 'value' | 'kind' | 'range' | 'steps'>} field
 * @param {number} direction 1 or -1.
 */
export function stepped({ value, kind, range, steps }, direction) {
  if (steps) {
    const beyond = steps.filter((step) => direction * (amountOf(step) - typicalAmount(value)) > 0);
    return beyond.at(direction > 0 ? 0 : -1) ?? null;
  }
  if (!range || !['int', 'number', 'share'].includes(kind ?? '')) return null;
  const [scale, step, unit] = kind === 'share' ? [100, SHARE_STEP_PERCENT, '%'] : [1, 1, ''];
  const current = value.endsWith('%') ? Number(value.slice(0, -1)) : Number(value) * scale;
  const next = Math.max(range[0] * scale, Math.min(range[1] * scale, Math.round(current) + direction * step));
  return Number.isNaN(next) || next === current ? null : `${next}${unit}`;
}

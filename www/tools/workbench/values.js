/** Values of settings as people write them, and as the engine does: “10–100 ms” is `10ms..100ms`. */
import { amountOf } from '../../engine/amount.js';
import { usesDecimalComma } from '../../ui/typed-value.js';
import { words } from '../../words/words.js';

const RANGE = /^([\d.]+)(\D+)\.\.([\d.]+)(\D+)$/;
const AMOUNT = /^([\d.]+)([a-zµ]+)$/;

/** @param {string} value @param {string} [kind]  Of the knob. */
export function readable(value, kind) {
  const [, least, unit, most, unitToo] = RANGE.exec(value) ?? [];
  if (least) return unit === unitToo ? `${least}–${most} ${unit}` : `${least} ${unit} – ${most} ${unitToo}`;
  if (kind === 'share' && /^[\d.]+$/.test(value) && Number(value) <= 1) return `${Number((100 * Number(value)).toPrecision(12))}%`;
  return value.replace(AMOUNT, '$1 $2');
}

/**
 * Returns a setting's value with the language's decimal mark. A version, or a distribution's arguments, keep their points.
 * @param {string} value
 * @param {string} [kind] That of the setting.
 */
export function localized(value, kind) {
  const keepsPoints = kind === 'choice' || value.includes('(') || !usesDecimalComma(words.locale);
  return keepsPoints ? value : value.replace(/(?<=\d)\.(?=\d)/g, ',');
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

/** What accompanies a graph: the notes in its middle, and bars that compare byte counts. */
import { translated, words } from '../../words/words.js';
import { COLOR, label, NARROW, paragraph, rectangle, STATUS_STYLE, translate } from '../shapes.js';
import { textWidth } from '../text.js';

/** @import { Graph } from '../reports.js' */

const BAR_HEIGHT = 38;

/** @param {Graph['notes'][number]} note */
export const noteText = (note) => [translated(note.label), translated(note.text)].filter(Boolean).join(': ');

/** @param {Graph['bars'][number]} bar */
export const barBytes = ({ parts }) => parts.reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * The first note is large, under its label. The others take a line each.
 * @param {Graph['notes']} notes
 * @param {import('../shapes.js').Point} center
 * @param {number} width
 */
export function drawNotes(notes, center, width) {
  const lines = notes.flatMap((note, index) => {
    if (index > 0) return [{ text: noteText(note), size: 24, weight: 600, color: COLOR.ink }];
    const text = translated(note.text);
    return [
      { text: translated(note.label), size: width < 220 ? 20 : 24, weight: 500, color: COLOR.soft },
      { text, size: Math.max(24, Math.min(56, width / textWidth(text, 1.1))), weight: 700, color: COLOR.ink },
    ];
  });
  let y = 0;
  const body = lines.map(({ text, ...style }) => {
    const block = paragraph(0, y, text, width, { ...style, anchor: 'middle' });
    y += block.height;
    return block.body;
  });
  return translate(center.x, center.y - y / 2, body);
}

/**
 * @param {Graph['bars']} bars
 * @param {number} width
 */
export function drawBars(bars, width) {
  const narrow = width < NARROW;
  const size = width < 900 ? 20 : 26;
  const largest = Math.max(1, ...bars.map(barBytes));
  const left = narrow ? 2 : 24 + Math.max(0, ...bars.map((bar) => textWidth(translated(bar.label), size)));
  const scale = (width - left - textWidth(words.views.bytes(largest), size) - 24) / largest;
  const pitch = BAR_HEIGHT + (narrow ? 34 : 14);
  const body = bars.map((bar, i) => {
    const y = (i + 1) * pitch - BAR_HEIGHT / 2 - 2;
    let x = left;
    const parts = bar.parts.map((part) => {
      const box = { x, y: y - BAR_HEIGHT / 2, width: part.bytes * scale, height: BAR_HEIGHT };
      const style =
        part.status === 'current'
          ? { fill: COLOR.area, stroke: COLOR.current, text: COLOR.ink }
          : STATUS_STYLE[part.status];
      const text = textWidth(translated(part.label)) < box.width - 6 ? translated(part.label) : '';
      x += box.width;
      return [
        rectangle(box, { ...style, radius: 6 }),
        label(x - box.width / 2, y, text, { weight: 600, color: style.text, anchor: 'middle' }),
      ];
    });
    return [
      label(2, narrow ? y - 34 : y, translated(bar.label), { size, weight: 600 }),
      parts,
      label(x + 14, y, words.views.bytes(barBytes(bar)), { size, weight: 700 }),
    ];
  });
  return { body, height: bars.length * pitch };
}

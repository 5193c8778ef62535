/** How each system handled one failure: a row for each, with a bar for each measurement. */
import { nothing } from '../../../vendor/lit-html-3.3.3.js';
import { COLOR, label, NARROW, paragraph, path, rectangle, VERDICT_STYLE } from '../../../views/shapes.js';
import { textWidth } from '../../../views/text.js';

/** @import { BaseSpec, ViewKind } from '../../../views/types.js' */
/**
 * All texts are translated already. `share` is a bar's length, from 0 to 1.
 * @typedef {object} Comparison
 * @property {{ title: string, isAlert?: boolean }[]} columns
 * @property {{ name: string, setting: string, bars: { share: number, text: string }[] }[]} rows
 * @property {string} note
 */

const GAP = 16;
const MIN_ROW = 52;

/** @type {ViewKind<BaseSpec & { data: Comparison }, Comparison>} */
export const comparisonView = {
  load: async (_source, { data }) => data,
  draw({ columns, rows, note }, _spec, { width, height }) {
    const size = width < NARROW ? 20 : 26;
    const left = GAP + Math.max(...rows.flatMap(({ name, setting }) => [textWidth(name, size), textWidth(setting)]));
    const columnWidth = (width - left) / columns.length;
    const xOf = (/** @type {number} */ column) => left + column * columnWidth;
    const heads = columns.map(({ title }, i) => paragraph(xOf(i), 0, title, columnWidth - GAP, { weight: 650 }));
    const top = 6 + Math.max(...heads.map((head) => head.height));
    const footer = (/** @type {number} */ y) => paragraph(0, y, note, width, { color: COLOR.soft });
    const pitch = Math.max(MIN_ROW, (height - top - footer(0).height - 4) / rows.length);
    const room =
      columnWidth - GAP - 8 - Math.max(...rows.flatMap(({ bars }) => bars.map(({ text }) => textWidth(text, size))));
    const body = rows.map(({ name, setting, bars }, row) => {
      const y = top + (row + 0.5) * pitch;
      const drawn = bars.map(({ share, text }, column) => {
        const box = { x: xOf(column), y: y - 0.28 * pitch, width: Math.max(3, share * room), height: 0.56 * pitch };
        const fill = columns[column].isAlert ? VERDICT_STYLE.fill : COLOR.soft;
        return [
          share > 0 ? rectangle(box, { fill, stroke: COLOR.ink, width: 1, radius: 4 }) : nothing,
          label(box.x + (share > 0 ? box.width + 8 : 0), y, text, { size, weight: 700 }),
        ];
      });
      return [
        path(`M0 ${y - pitch / 2}H${width}`, { color: COLOR.line }),
        label(0, y - 12, name, { size, weight: 700 }),
        label(0, y + 14, setting, { color: COLOR.soft }),
        drawn,
      ];
    });
    const bottom = top + rows.length * pitch + 4;
    const sentences = rows.map(
      ({ name, setting, bars }) =>
        `${name} (${setting}): ${bars.map(({ text }, i) => `${columns[i].title} ${text}`).join(', ')}.`,
    );
    return {
      title: columns.map(({ title }) => title).join(', '),
      description: [...sentences, note].join(' '),
      body: [heads.map((head) => head.body), body, footer(bottom).body],
      height: bottom + footer(0).height,
    };
  },
};

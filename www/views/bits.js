/** The Bits view: two nodes' version numbers in binary, with the bits that differ marked. */
import { nothing } from '../vendor/lit-html-3.3.3.js';
import { count, words } from '../words/words.js';
import { arrowLabelStyle, message } from './marks.js';
import { itemText } from './rows.js';
import { COLOR, disc, label, NARROW, path, rectangle } from './shapes.js';
import { FONT } from './text.js';

/** @import { BitsSpec, ViewKind } from './types.js' */
/** @typedef {{ node: number, version: number, text: string }} Copy */

const BITS = 32;
const RADIUS = 34;

/** @param {Copy} copy */
const binary = ({ version }) => version.toString(2).padStart(BITS, '0');

/** @param {Copy} copy */
const nameOf = ({ version, text }) => `v${count(version)} ${text}`;

/** @param {string} text */
export function crc32(text) {
  let crc = ~0;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return (~crc >>> 0).toString(16).padStart(8, '0');
}

/**
 * @param {Copy} copy
 * @param {boolean[]} differs By position, most significant first.
 * @param {(position: number) => import('./shapes.js').Box} boxOf
 */
function drawBits(copy, differs, boxOf) {
  return [...binary(copy)].map((bit, i) => {
    const box = boxOf(i);
    const isSet = bit === '1';
    const frame = { fill: isSet ? COLOR.ink : COLOR.paper, stroke: differs[i] ? COLOR.ink : COLOR.edge };
    const style = { size: Math.max(FONT, box.width), weight: 650, color: isSet ? COLOR.paper : COLOR.soft };
    return [
      rectangle(box, { ...frame, width: differs[i] ? 5 : 1.5, radius: 4 }),
      label(box.x + box.width / 2, box.y + box.height / 2, bit, { ...style, anchor: 'middle' }),
    ];
  });
}

/**
 * `since` shows the versions at that time.
 * @type {ViewKind<BitsSpec, Copy[]>}
 */
export const bitsView = {
  async load({ client }, { nodes, since }) {
    const cards = await client.ask('cards', { nodes, since });
    return cards.map(({ node, rows, before }) => {
      const row = (since === undefined ? rows : before).find(
        ({ section, status }) => section === 'data' && status !== 'missing',
      );
      return { node, version: row?.version ?? 0, text: row?.items.map(itemText).join(', ') ?? '' };
    });
  },

  draw(copies, { checksums }, { width, height }) {
    const [sent, received] = copies.map(binary);
    const differs = [...sent].map((bit, i) => bit !== received[i]);
    const narrow = width < NARROW;
    const columns = narrow ? BITS / 2 : BITS;
    const left = 2 * RADIUS + 22;
    const pitch = (width - left - 4) / columns;
    const cell = narrow ? 40 : 68;
    const block = (BITS / columns) * (cell + 6);
    const sums = checksums ? copies.map(({ version, text }) => crc32(`${version} ${text}`)) : [];
    const isRejected = sums[0] !== sums[1];
    // A narrow view needs a row for each checksum.
    const extra = checksums && narrow ? 34 : 0;
    const top = Math.max(60 + extra, height / 2 - block - 70);
    const tops = [top, top + block + 130];
    const rows = copies.map((copy, side) => {
      const boxOf = (/** @type {number} */ i) => ({
        x: left + (i % columns) * pitch,
        y: tops[side] + Math.floor(i / columns) * (cell + 6),
        width: pitch - 4,
        height: cell,
      });
      const style = { size: narrow ? 26 : 44, weight: 700 };
      const y = side === 0 ? top - 36 : tops[1] + block + 32;
      const title = side === 0 && !narrow ? words.views.bits : '';
      const sum = checksums ? words.views.checksums[side](sums[side]) : title;
      const sumStyle = /** @type {const} */ ({ size: narrow ? FONT : 30, weight: 650, anchor: 'end' });
      return [
        label(width - 8, y + (side === 0 ? -extra : extra), sum, sumStyle),
        disc({ x: RADIUS + 3, y: tops[side] + cell / 2 }, RADIUS, copy),
        label(left, y, nameOf(copy), style),
        drawBits(copy, differs, boxOf),
      ];
    });
    const flipped = differs.indexOf(true);
    const x = left + ((flipped % columns) + 0.5) * pitch - 2;
    const middle = top + block + 62;
    const change = isRejected ? words.views.rejected : words.views.flippedBit(2 ** (BITS - 1 - flipped));
    const ends = [top + cell / 2 + RADIUS + 4, tops[1] + cell / 2 - RADIUS - 6].map((y) => ({ x: RADIUS + 3, y }));
    const flip = [
      message(ends[0], ends[1], isRejected ? 'routine' : 'news'),
      path(`M${x} ${top + block}V${tops[1] - 6}`, { color: COLOR.ink, width: 4 }),
      label(isRejected && !narrow ? width - 8 : x + 16, middle, change, {
        ...arrowLabelStyle('news'),
        color: COLOR.ink,
        size: narrow ? FONT : 32,
        anchor: isRejected && !narrow ? 'end' : 'start',
      }),
    ];
    return {
      title: words.views.bits,
      description: copies.map((copy) => `${words.node(copy.node)}: ${nameOf(copy)}, ${binary(copy)}.`).join(' '),
      body: [rows, flipped < 0 ? nothing : flip],
      height: tops[1] + block + 62 + extra,
    };
  },
};

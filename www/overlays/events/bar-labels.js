/** Chooses the labels of a bar chart that have room, and aligns each with its bar. */

/** About how many digits fit side by side in the column, at the usual text size. */
const DIGITS_PER_ROW = 28;
/** In digits: the least space between two labels, and how far one may reach into the chart's margin. */
const GAP = 0.45;
const OVERHANG = 0.5;
/** The share of a label's excess width that lies to the left of its bar, in order of preference. */
const ALIGNMENTS = { center: 0.5, end: 1, start: 0 };

/**
 * Returns the alignment of each label that is shown, by index. None touches another label or a taller bar.
 * @param {string[]} texts
 * @param {number[]} wanted Indexes, the most important first.
 * @param {{ slots: number, textScale: number, heights?: number[] }} row Labels below the axis need no heights.
 */
export function placeLabels(texts, wanted, { slots, textScale, heights = [] }) {
  // All positions are in slots. Smaller text has a minimum size, so it gains no room.
  const digit = (slots * Math.max(1, textScale)) / DIGITS_PER_ROW;
  /** @type {Map<number, string>} */
  const alignments = new Map();
  /** @type {{ left: number, right: number }[]} */
  const taken = [];
  for (const index of new Set(wanted)) {
    if (!texts[index]) continue;
    const width = texts[index].length * digit;
    for (const [alignment, share] of Object.entries(ALIGNMENTS)) {
      const left = index - share * (width - 1);
      const right = left + width;
      const leavesChart = left < -OVERHANG * digit || right > slots + OVERHANG * digit;
      const cutsBar = heights.some((height, i) => height > heights[index] && left < i + 0.99 && right > i + 0.01);
      if (leavesChart || cutsBar) continue;
      // A label moves aside only for a bar or the edge. Crowded ones would no longer show which bar is theirs.
      if (taken.every((other) => left >= other.right + GAP * digit || right <= other.left - GAP * digit)) {
        alignments.set(index, alignment);
        taken.push({ left, right });
      }
      break;
    }
  }
  return alignments;
}

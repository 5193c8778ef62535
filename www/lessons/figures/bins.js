/** More bars than this would be too thin for the back row. */
const BINS = 12;

/**
 * Counts values in bins of equal whole-number width. A bin includes `from` and excludes `to`.
 * @param {readonly number[]} values
 */
export function binsOf(values) {
  const [min, max] = [Math.min(...values), Math.max(...values)].map(Math.floor);
  const width = Math.ceil((max - min + 1) / BINS);
  const first = Math.max(0, Math.ceil((min + max + 1 - BINS * width) / 2));
  return Array.from({ length: BINS }, (_, i) => {
    const [from, to] = [first + i * width, first + (i + 1) * width];
    return { from, to, times: values.filter((value) => from <= value && value < to).length };
  });
}

/**
 * Measures the bars from the first nonempty bin that reaches `from`: their share of the chart's width, and the height
 * of the tallest as a share of the chart's. Returns null if there are none.
 * @param {ReturnType<typeof binsOf>} bins
 * @param {number} from
 */
export function tailOf(bins, from) {
  const first = bins.findIndex(({ to, times }) => to > from && times > 0);
  if (first < 0) return null;
  const counts = bins.map(({ times }) => times);
  return { width: 1 - first / bins.length, height: Math.max(...counts.slice(first)) / Math.max(...counts) };
}

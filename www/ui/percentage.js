/**
 * Reads a plain number in a percentage field as percent: `30` becomes `30%`. Other text is returned as it is.
 * @param {string} text
 */
export const asPercentage = (text) => (/^\d*[.,]?\d+$/.test(text) ? `${Number(text.replace(',', '.'))}%` : text);

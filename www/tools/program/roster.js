/**
 * Reads a class's names and links, as a teacher types them or a form exports them.
 *
 * Links are taken out first, because an address can contain commas. A header says which columns hold the name. Without
 * one, or in a row that does not fit it, the name is all the text before the link except dates, so it is never cut.
 */

/**
 * @typedef {object} RosterEntry
 * @property {number} line Where the entry begins, counting from 1.
 * @property {string} name Empty if the line has none.
 * @property {string[]} hashes The fragment of each link. That of a link to anything but a program or a run is empty.
 */
/** @typedef {{ line: number, cells: string[], separators: string[] }} Row Split at every kind of separator. */
/** @typedef {{ line: number, separator: string, headings: string[] }} Header */

/** Stands for a link that was taken out. */
const LINK = '\uE000';
/** No link reaches beyond a word. */
const WORD = /[^\s"<>]+/g;
const FRAGMENT = /(#(?:write|run)=[\w-]*(?:\.[\w-]+)?)(?:&[\w=.-]*[\w=-])*/;
/** What stands before a fragment: the last address with a scheme, or else a path without one. */
const ADDRESS = /(?:https?|file):\/\/(?!.*:\/\/).*$/i;
const PATH = /(?<![^,;:|([])[^,;:|([]*(?:\/|\.html?)[^,;:]*$/i;
const OTHER_LINK = /(?:https?|file):\/\/[^\s"<>,;\uE000]+/gi;
const WRAPPED_LINK = /[<([]?\uE000[>)\]]?\.?/g;
/** A quoted or plain cell, and what ends it. */
const CELL = /(?: *"((?:[^"]|"")*)" *|([^,;\t\n]*))([,;\t\n]|$)/gy;
/** A row that is nobody's: only punctuation, Excel's line that names the separator, or a Markdown fence. */
const FILLER = /^(?:[^\p{L}\p{N}\uE000]*|sep=|```\w+)$/u;

const NAME_HEADING =
  /\b((first|last|full|sur|vor|nach|student)?_?names?|nombres?|apellidos?)\b|^(student|estudiante|first|last|given|family|(pré)?nom)$/i;
const LINK_HEADING = /(\b|_)(link|url|enlace)\b/i;
const OTHER_HEADING = /^(link|url|enlace|timestamp|date|e-?mail( address)?|id)$/i;

const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\\.?';
const DAYS = [
  '20\\d\\d[-/.]\\d\\d?[-/.]\\d\\d?',
  '\\d\\d?[-/.]\\d\\d?[-/.](?:20)?\\d\\d',
  `${MONTH} \\d\\d?,? 20\\d\\d`,
  `\\d\\d?[ -]${MONTH}[ -]20\\d\\d`,
];
const ZONE = '(?: ?(?:Z|UTC|[A-Z]{1,3}[SDME]T)\\b)?(?:[+-]\\d\\d?(?::?\\d\\d)?)?';
const TIME = `(?:T|,? )\\d\\d?:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?(?: ?(?:[AP]M\\b|[ap]\\. ?m\\.))?${ZONE}`;
const DATE = new RegExp(`(?<![\\w@.-])(?:${DAYS.join('|')})(?:${TIME})?(?![\\w@-])`, 'g');

/**
 * Returns an entry for each row after the header, and the header's line, which is 0 if there is none.
 * @param {string} text
 * @returns {{ entries: RosterEntry[], headerLine: number }}
 */
export function readRoster(text) {
  const { rest, hashes } = takeLinks(text.replace(/[\uFEFF\uE000]/g, '').replace(/\r\n?/g, '\n'));
  const rows = splitRows(rest).filter(({ cells }) => !FILLER.test(cells.join('')));
  const header = findHeader(rows);
  const headerLine = header?.line ?? 0;
  const entries = rows
    .filter(({ line }) => line > headerLine)
    .map((row) => {
      const parts = row.cells.join(' ').split(LINK);
      const own = hashes.splice(0, parts.length - 1);
      // Mail programs repeat a link, as in `LINK <LINK>`. With words between them, the second may be someone else's.
      const isRepeat = (/** @type {number} */ i) => i > 0 && own[i] === own[i - 1] && !/\p{L}/u.test(parts[i]);
      const name = (header && nameInColumns(row, header)) || nameBesideLink(row);
      return { line: row.line, name, hashes: own.filter((_, i) => !isRepeat(i)) };
    });
  return { entries, headerLine };
}

/**
 * Replaces each link with `LINK`, and lists their fragments in order.
 * @param {string} text
 */
function takeLinks(text) {
  /** @type {string[]} */
  const hashes = [];
  const takeOthers = (/** @type {string} */ part) =>
    part.replace(OTHER_LINK, () => {
      hashes.push('');
      return LINK;
    });
  const rest = text.replace(WORD, (word) => {
    // Splitting at a pattern with a group gives text and fragments in turn.
    const parts = word.split(FRAGMENT);
    const taken = parts.map((part, i) => {
      if (i === parts.length - 1) return takeOthers(part);
      if (i % 2 === 0) return takeOthers(part.replace(ADDRESS.test(part) ? ADDRESS : PATH, ''));
      hashes.push(part);
      return LINK;
    });
    return taken.join('');
  });
  return { rest: rest.replace(WRAPPED_LINK, LINK), hashes };
}

/**
 * @param {string} text
 * @returns {Row[]}
 */
function splitRows(text) {
  /** @type {Row[]} */
  const rows = [{ line: 1, cells: [], separators: [] }];
  let line = 1;
  for (const [all, quoted, plain, separator] of text.matchAll(CELL)) {
    const row = rows[rows.length - 1];
    row.cells.push(quoted?.replaceAll('""', '"') ?? plain);
    line += all.split('\n').length - 1;
    if (separator === '') break;
    if (separator === '\n') rows.push({ line, cells: [], separators: [] });
    else row.separators.push(separator);
  }
  return rows;
}

/**
 * Splits a row at one separator only, without the empty columns at its end.
 * @param {Row} row
 * @param {string} separator
 */
function columnsOf({ cells, separators }, separator) {
  const columns = [cells[0]];
  separators.forEach((found, i) => {
    if (found === separator) columns.push(cells[i + 1]);
    else columns[columns.length - 1] += found + cells[i + 1];
  });
  while (columns.at(-1)?.trim() === '') columns.pop();
  return columns.map((column) => column.trim());
}

/**
 * Returns the first row of headings before any link. The rows above it are a title.
 * @param {Row[]} rows
 * @returns {Header | undefined}
 */
function findHeader(rows) {
  for (const row of rows) {
    if (row.cells.some((cell) => cell.includes(LINK))) return undefined;
    const splits = ['\t', ';', ','].map((separator) => ({ separator, headings: columnsOf(row, separator) }));
    const [{ separator, headings }] = splits.sort((a, b) => b.headings.length - a.headings.length);
    const isKnown = headings.some((heading) => NAME_HEADING.test(heading) || OTHER_HEADING.test(heading));
    if (isKnown && headings.length > 1) return { line: row.line, separator, headings };
  }
  return undefined;
}

/**
 * Joins the columns that are headed as names. Returns '' if the row's columns may have shifted, as they do at a comma
 * in a name without quotes.
 * @param {Row} row
 * @param {Header} header
 */
function nameInColumns(row, { separator, headings }) {
  const columns = columnsOf(row, separator);
  const linkColumn = columns.findIndex((column) => column.includes(LINK));
  const cellCount = row.separators.filter((found) => found === separator).length + 1;
  const isLinkInPlace = headings.some((heading) => LINK_HEADING.test(heading))
    ? LINK_HEADING.test(headings[linkColumn])
    : columns.length === headings.length || cellCount === headings.length;
  if (columns.length > headings.length || (linkColumn >= 0 && !isLinkInPlace)) return '';
  const names = columns.filter((column, i) => NAME_HEADING.test(headings[i]) && !column.includes(LINK));
  return tidy([...new Set(names)].join(' '));
}

/**
 * Returns the text before the first link, or after it if there is none before.
 * @param {Row} row
 */
function nameBesideLink({ cells }) {
  const text = cells
    .map((cell) => cell.trim())
    .filter(Boolean)
    .join(', ');
  const parts = text.replace(DATE, '').split(LINK);
  return parts.map(tidy).find(Boolean) ?? '';
}

/**
 * Removes the punctuation that stood between a name and its link, and quotes around the whole name.
 * @param {string} text
 */
function tidy(text) {
  const name = text.replace(/\s+/g, ' ').replace(/, ?(?=,)/g, '');
  return name.replace(/^[ ,;:|–—]+|(?:[ ,;:|–—]| -| "|^")+$/g, '').replace(/^"([^"]*)"$|^" ?([^"]*)$/, '$1$2');
}

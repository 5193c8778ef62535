/**
 * Reads a class's names and links, as a teacher types them or a form exports them.
 *
 * Links are taken out first, because an address can contain commas. A header says which columns hold the name and the
 * link. Without one, or in a row that does not fit it, the name is all the text before the link except dates, so it is
 * never cut.
 */

/**
 * @typedef {object} RosterEntry
 * @property {number} line Where the entry begins, counting from 1.
 * @property {string} name Empty if the line has none.
 * @property {string} [id] The email address or ID, if the header has a column for one.
 * @property {string[]} hashes The fragment of each link. That of a link to anything but a program or a run is empty.
 */
/** @typedef {{ line: number, cells: string[], separators: string[] }} Row Split at every kind of separator. */
/** @typedef {{ line: number, separator: string, headings: string[] }} Header */

/** Stands for a link that was taken out. */
const LINK = '\uE000';
/** A run of text without spaces, quotes or angle brackets. A link lies within one. */
const WORD = /[^\s"<>]+/g;
const FRAGMENT = /(#(?:write|run)=[\w-]*(?:\.[\w-]+(?:%5F)?)?)(?:&[\w=.-]*[\w=-])*/;
/** What stands before a fragment: the last address with a scheme, or else a path without one. */
const ADDRESS = /(?:https?|file):\/\/(?!.*:\/\/).*$/i;
const PATH = /(?<![^,;:|([])[^,;:|([]*(?:\/|\.html?)[^,;:]*$/i;
const OTHER_LINK = /(?:https?|file):\/\/[^\s"<>,;\uE000]+/gi;
const WRAPPED_LINK = /[<([]?\uE000[>)\]]?\.?/g;
/** A quoted or plain cell, and what ends it. */
const CELL = /(?: *"((?:[^"]|"")*)" *|([^,;\t\n]*))([,;\t\n]|$)/gy;
/** A row that is nobody's: only punctuation, Excel's line that names the separator, or a Markdown fence. */
const FILLER = /^(?:[^\p{L}\p{N}\uE000]*|sep=|```\w+)$/u;

/** These four match whole headings, so that “File name” or “name to follow” is none of them. */
const NAME_HEADING = new RegExp(
  '^(what is )?(your |student )?((first|last|full|given|family|sur|vor|nach) ?)?names?$|' +
    '^(student|first|last|estudiante|nombres?|apellidos?|(pré)?nom)$',
  'i',
);
const ID_HEADING = /^(your |student )?(e-?mail( address)?|id|username)$/i;
const LINK_HEADING = /^(your |program )?(link|url|enlace)$/i;
const DATE_HEADING = /^(timestamp|date)$/i;
/** Finds the link column if no heading is a `LINK_HEADING`. */
const LINK_WORD = /\b(link|url|enlace)\b/i;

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
 * Returns an entry for each row but the header, and the header's line, which is 0 if there is none.
 * @param {string} text
 * @returns {{ entries: RosterEntry[], headerLine: number }}
 */
export function readRoster(text) {
  const { rest, hashes } = takeLinks(text.replace(/[\uFEFF\uE000]/g, '').replace(/\r\n?/g, '\n'));
  const rows = splitRows(rest).filter(({ cells }) => !FILLER.test(cells.join('')));
  const header = findHeader(rows);
  const headerLine = header?.line ?? 0;
  const entries = rows
    .filter(({ line }) => line !== headerLine)
    .map((row) => {
      const text = row.cells.join(' ');
      const own = hashes.splice(0, countLinks(text));
      const entry = header && row.line > headerLine && readColumns(row, header, own);
      return entry || { line: row.line, name: nameBesideLink(row), hashes: withoutRepeats(own, text) };
    });
  return { entries, headerLine };
}

/** @param {string} text */
const countLinks = (text) => text.split(LINK).length - 1;

/**
 * Drops a link that a mail program has repeated, as in `LINK <LINK>`. After a word, it may be someone else's.
 * @param {string[]} hashes Those of the links in `text`.
 * @param {string} text
 */
function withoutRepeats(hashes, text) {
  const parts = text.split(LINK);
  return hashes.filter((hash, i) => hash !== hashes[i - 1] || /\p{L}/u.test(parts[i]));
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
 * Returns the first row of headings before any link.
 * @param {Row[]} rows
 * @returns {Header | undefined}
 */
function findHeader(rows) {
  for (const row of rows) {
    if (row.cells.some((cell) => cell.includes(LINK))) return undefined;
    const splits = ['\t', ';', ','].map((separator) => ({ separator, columns: columnsOf(row, separator) }));
    const [{ separator, columns }] = splits.sort((a, b) => b.columns.length - a.columns.length);
    const headings = columns.map((column) => column.replace(/[_?:*]/g, ' ').trim());
    const kinds = [NAME_HEADING, ID_HEADING, LINK_HEADING, DATE_HEADING];
    const isKnown = headings.some((heading) => kinds.some((kind) => kind.test(heading)));
    if (isKnown && headings.length > 1) return { line: row.line, separator, headings };
  }
  return undefined;
}

/**
 * Reads a row by its headings. Returns undefined if its columns may have shifted, as they do at a comma in a name
 * without quotes.
 * @param {Row} row
 * @param {Header} header
 * @param {string[]} hashes Those of all links in the row.
 * @returns {RosterEntry | undefined}
 */
function readColumns(row, { separator, headings }, hashes) {
  const columns = columnsOf(row, separator);
  const cellCount = row.separators.filter((found) => found === separator).length + 1;
  const linkHeading = [LINK_HEADING, LINK_WORD].find((kind) => headings.some((heading) => kind.test(heading)));
  const isLinkColumn = headings.map((heading) => linkHeading?.test(heading) ?? true);
  const linkText = columns.filter((_, i) => isLinkColumn[i]).join(' ');
  // Text in the link column with a bare link beside it is the rest of a name, as in `Ruiz, Ana,LINK`.
  const isShifted = linkText !== '' && !linkText.includes(LINK) && columns.includes(LINK);
  const isShort = cellCount < (linkHeading ? isLinkColumn.indexOf(true) + 1 : headings.length);
  if (columns.length > headings.length || isShifted || (isShort && hashes.length > 0)) return undefined;

  const columnOfLink = columns.flatMap((column, i) => Array(countLinks(column)).fill(i));
  const own = hashes.filter((_, i) => isLinkColumn[columnOfLink[i]]);
  const textUnder = (/** @type {RegExp} */ kind) => {
    const cells = columns.filter((column, i) => kind.test(headings[i]) && !column.includes(LINK));
    return tidy([...new Set(cells)].join(' '));
  };
  const name = textUnder(NAME_HEADING) || tidy(columns.join(', ').replaceAll(LINK, '').replace(DATE, ''));
  return { line: row.line, name, id: textUnder(ID_HEADING), hashes: withoutRepeats(own, linkText) };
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

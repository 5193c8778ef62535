/**
 * Reads a class's names and links, as a teacher types them or a form exports them.
 *
 * Links are taken out first, because an address can contain commas. A header says which columns hold the name and the
 * link. Without one, or in a row that does not fit it, the name is all the text before the link except dates, so it is
 * never cut. An export's cells are also kept as they are, for the saved grades.
 */

/**
 * @typedef {object} RosterEntry
 * @property {number} line Where the entry begins, counting from 1.
 * @property {string} name Empty if the line has none.
 * @property {string} [id] The email address or ID, if the header has a column for one.
 * @property {string[]} hashes The fragment of each link. That of a link to anything but a program or a run is empty.
 */
/** @typedef {{ hash: string, text: string }} Link Its fragment, as in `RosterEntry`, and the text that was taken out. */
/** @typedef {{ line: number, cells: string[], separators: string[] }} Row Split at every kind of separator. */
/** @typedef {{ line: number, separator: string, cells: string[], headings: string[] }} Header */

/** Stands for a link that was taken out. */
const LINK = '\uE000';
/** A run of text without spaces, quotes or angle brackets. A link lies within one. */
const WORD = /[^\s"<>]+/g;
const FRAGMENT = /(#(?:write|run)=[\w-]*(?:\.[\w-]+(?:%5F)?)?(?:&[\w=.-]*[\w=-])*)/;
/** What stands before a fragment: the last address with a scheme, or else a path without one. */
const ADDRESS = /(?:https?|file):\/\/(?!.*:\/\/).*$/i;
const PATH = /(?<![^,;:|([])[^,;:|([]*(?:\/|\.html?)[^,;:]*$/i;
const OTHER_LINK = /(?:https?|file):\/\/[^\s"<>,;\uE000]+/gi;
const ENCLOSED_LINK = /[<([]?\uE000[>)\]]?\.?/g;
/** A quoted or plain cell, and what ends it. */
const CELL = /(?: *"((?:[^"]|"")*)" *|([^,;\t\n]*))([,;\t\n]|$)/gy;
/** A row that is nobody's: only punctuation, Excel's line that names the separator, or a Markdown fence. */
const FILLER = /^(?:[^\p{L}\p{N}\uE000]*|sep=|```\w+)$/u;

/** These match whole headings, so that “File name” or “name to follow” is none of them. */
const wholeHeading = (/** @type {string} */ names) => new RegExp(`^(what is )?(your |student )?(${names})$`, 'i');
const NAME_HEADING = wholeHeading('(full )?names?|student|estudiante|nombre completo|nom');
const GIVEN_HEADING = wholeHeading('(first|given|middle|vor) ?names?|first|nombres?|prénom');
const FAMILY_HEADING = wholeHeading('(last|family|sur|nach|familien) ?names?|last|apellidos?|nom de famille');
const ID_HEADING = wholeHeading('e-?mail([ -]ad+resse?)?|(dirección de )?correo( electrónico)?|id|username');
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
 * Returns an entry for each row but the header, and the header's line, which is 0 if there is none. `exported` has
 * the header's cells and those of each entry, or no cells if the text is only a list of names and links.
 * @param {string} text
 * @returns {{ entries: RosterEntry[], headerLine: number, exported: { headings: string[], rows: string[][] } }}
 */
export function readRoster(text) {
  const { rest, links } = takeLinks(text.replace(/[\uFEFF\uE000]/g, '').replace(/\r\n?/g, '\n'));
  const allRows = splitRows(rest).filter(({ cells }) => !FILLER.test(cells.join('')));
  const header = findHeader(allRows);
  const headerLine = header?.line ?? 0;
  const rows = allRows.filter(({ line }) => line !== headerLine);
  const hashes = links.map(({ hash }) => hash);
  const cells = cellsOf(rows, header, links);
  const isExport = header !== undefined || cells.some(({ length }) => length > 2);
  const entries = rows.map((row, i) => {
    const text = row.cells.join(' ');
    const own = hashes.splice(0, countLinks(text));
    const entry = header && row.line > headerLine && readColumns(row, header, own);
    if (entry) return entry;
    if (header) cells[i] = setAside(cells[i], row, header);
    return { line: row.line, name: nameBesideLink(row), hashes: withoutRepeats(own, text) };
  });
  return { entries, headerLine, exported: { headings: header?.cells ?? [], rows: isExport ? cells : [] } };
}

/**
 * Returns the cells of each row, with its links put back.
 * @param {Row[]} rows
 * @param {Header | undefined} header
 * @param {Link[]} links Those of all rows, in order.
 */
function cellsOf(rows, header, links) {
  const texts = links.map(({ text }) => text).values();
  const restore = (/** @type {string} */ cell) => cell.replaceAll(LINK, () => texts.next().value ?? '');
  return rows.map((row) => columnsOf(row, header?.separator ?? separatorOf(row)).map(restore));
}

/**
 * Pads a row so that possibly misaligned cells come after the header's last column. If the link is in the link column,
 * the cells up to the link are aligned, and stay in place.
 * @param {string[]} cells Those of `row`, which does not fit the header.
 * @param {Row} row
 * @param {Header} header
 */
function setAside(cells, row, { separator, headings }) {
  const columns = columnsOf(row, separator);
  const linkHeading = linkHeadingIn(headings);
  const inPlace = 1 + headings.findIndex((heading, i) => linkHeading?.test(heading) && columns[i]?.includes(LINK));
  return cells.toSpliced(inPlace, 0, ...headings.slice(inPlace).map(() => ''));
}

/** @param {string[]} headings */
const linkHeadingIn = (headings) => [LINK_HEADING, LINK_WORD].find((kind) => headings.some((one) => kind.test(one)));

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
 * Replaces each link with `LINK`, and lists them in order.
 * @param {string} text
 */
function takeLinks(text) {
  /** @type {Link[]} */
  const links = [];
  const takeOthers = (/** @type {string} */ part) =>
    part.replace(OTHER_LINK, (url) => {
      links.push({ hash: redirectedHash(url), text: url });
      return LINK;
    });
  const taken = text.replace(WORD, (word) => {
    // Splitting at a pattern with a group gives text and fragments in turn.
    const parts = word.split(FRAGMENT);
    let rest = '';
    for (let i = 0; i < parts.length - 1; i += 2) {
      const before = parts[i].replace(ADDRESS.test(parts[i]) ? ADDRESS : PATH, '');
      const fragment = parts[i + 1];
      rest += takeOthers(before) + LINK;
      links.push({ hash: fragment.split('&')[0], text: parts[i].slice(before.length) + fragment });
    }
    return rest + takeOthers(parts[parts.length - 1]);
  });
  let index = 0;
  const rest = taken.replace(ENCLOSED_LINK, (enclosed) => {
    const link = links[index++];
    link.text = enclosed.split(LINK).join(link.text);
    return LINK;
  });
  return { rest, links };
}

/**
 * Returns the fragment of the link in a redirect's query, such as Outlook's Safe Links, or '' if there is none.
 * @param {string} url
 * @param {number} [wrappers] How many redirects may still be unwrapped.
 * @returns {string}
 */
function redirectedHash(url, wrappers = 5) {
  const start = url.indexOf('?');
  if (start < 0 || wrappers === 0) return '';
  for (const target of new URLSearchParams(url.slice(start)).values()) {
    // A forwarded mail is wrapped again.
    const hash = FRAGMENT.exec(target)?.[1].split('&')[0] ?? redirectedHash(target, wrappers - 1);
    if (hash) return hash;
  }
  return '';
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
 * Returns the separator that gives a row the most columns.
 * @param {Row} row
 */
const separatorOf = (row) => ['\t', ';', ','].sort((a, b) => columnsOf(row, b).length - columnsOf(row, a).length)[0];

/**
 * Returns the first row of headings before any link.
 * @param {Row[]} rows
 * @returns {Header | undefined}
 */
function findHeader(rows) {
  for (const row of rows) {
    if (row.cells.some((cell) => cell.includes(LINK))) return undefined;
    const separator = separatorOf(row);
    const cells = columnsOf(row, separator);
    const headings = cells.map((cell) => cell.replace(/[_?:*]|\(s\)/gi, ' ').trim());
    const kinds = [NAME_HEADING, GIVEN_HEADING, FAMILY_HEADING, ID_HEADING, LINK_HEADING, DATE_HEADING];
    const isKnown = headings.some((heading) => kinds.some((kind) => kind.test(heading)));
    if (isKnown && headings.length > 1) return { line: row.line, separator, cells, headings };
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
  const linkHeading = linkHeadingIn(headings);
  const isLinkColumn = headings.map((heading) => linkHeading?.test(heading) ?? true);
  const linkText = columns.filter((_, i) => isLinkColumn[i]).join(' ');
  // Text in the link column with a bare link beside it is the rest of a name, as in `Ruiz, Ana,LINK`.
  const isShifted = linkText !== '' && !linkText.includes(LINK) && columns.includes(LINK);
  const isShort = cellCount < (linkHeading ? isLinkColumn.indexOf(true) + 1 : headings.length);
  if (columns.length > headings.length || isShifted || (isShort && hashes.length > 0)) return undefined;

  const columnOfLink = columns.flatMap((column, i) => Array(countLinks(column)).fill(i));
  const own = hashes.filter((_, i) => isLinkColumn[columnOfLink[i]]);
  const texts = headings.map((_, i) => (columns[i]?.includes(LINK) ? '' : tidy(columns[i] ?? '')));
  const id = [...new Set(texts.filter((text, i) => text && ID_HEADING.test(headings[i])))].join(' ');
  // Use the email address or ID as a fallback name only if the row has no first or last name.
  const hasPart = texts.some((text, i) => text && [GIVEN_HEADING, FAMILY_HEADING].some((one) => one.test(headings[i])));
  const others = new Set(columns.filter((_, i) => !(hasPart && ID_HEADING.test(headings[i]))));
  const name = nameUnder(headings, texts) || tidy([...others].join(', ').replaceAll(LINK, '').replace(DATE, ''));
  return { line: row.line, name, id, hashes: withoutRepeats(own, linkText) };
}

/**
 * Returns a name's words. One with a digit is an ID, and no part of a name.
 * @param {string} name
 */
const wordsOf = (name) => (name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).filter((word) => !/\p{N}/u.test(word));

/**
 * Returns the name in a row's name columns, or '' if they may hold only part of it.
 *
 * A form can record a name itself, and also ask for it. The longest answer counts, and among equals the last.
 * @param {string[]} headings
 * @param {string[]} texts One for each heading.
 */
function nameUnder(headings, texts) {
  const has = (/** @type {RegExp} */ kind) => headings.some((heading) => kind.test(heading));
  const under = (/** @type {RegExp[]} */ ...kinds) =>
    texts.filter((text, i) => text && kinds.some((kind) => kind.test(headings[i])));
  const names = under(NAME_HEADING);
  const parts = under(GIVEN_HEADING, FAMILY_HEADING);
  if (has(GIVEN_HEADING) && has(FAMILY_HEADING)) {
    // Some students type their whole name into both fields.
    const isRepeated = parts[0] === parts[1] && parts[0]?.includes(' ');
    names.push(parts.slice(isRepeated ? 1 : 0).join(' '));
  } else if (names.length > 0) {
    // Beside a lone “Vorname” or “Surname”, “Name” is the rest of the name, unless it includes that part.
    const known = names.flatMap(wordsOf);
    const isIncluded = parts.flatMap(wordsOf).every((word) => known.includes(word));
    if (!isIncluded) return under(NAME_HEADING, GIVEN_HEADING, FAMILY_HEADING).join(' ');
  } else if (!has(/apellido/i)) {
    // Without “Apellidos” beside it, “Nombre” is the whole name.
    return under(/^nombre$/i).join(' ');
  }
  return names.reduce((best, name) => (wordsOf(name).length >= wordsOf(best).length ? name : best), '');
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

/** Decides what a file folds away or keeps off its slides. These rules apply to every file, whatever its dialect. */
import { DIAGRAM, HIDDEN_ATTRIBUTE, PRIVATE_NAMES } from './syntax.js';

/** The names under which Quarto's conditions know a slide deck. */
const SLIDE_FORMAT = /^(revealjs|html(:js)?|slides?)$/;
const CONTAINER = new RegExp(`^\\s*\\{?(${PRIVATE_NAMES})(?![\\w-])`, 'i');
const PRIVATE_CLASS = new RegExp(`[{:\\s]\\.(${PRIVATE_NAMES})(?![\\w-])`, 'i');
const PRIVATE_TAG = new RegExp(`^<(${PRIVATE_NAMES})[\\s>]`, 'i');
const FOLDING_ATTRIBUTE = new RegExp(`\\bcollapse\\s*=\\s*["']?true|^\\s*:class:.*\\b(${PRIVATE_NAMES})`, 'im');
/** An attribute with its value, or a quoted argument. */
const ATTRIBUTE = /([^\s{}<>="'%]+)(?:\s*=\s*("[^"]*"|'[^']*'|[^\s{}<>]*))?|"[^"]*"|'[^']*'/g;
/** Only a filter or a style sheet can hide a container with such a name, and neither is read. */
export const DOUBTFUL_NAME = /(?:^\s*|[{:\s]\.)(answers?|solutions|hint|teacher|private|handout)(?![\w-])/i;
/** A cell's options stand on its first lines: `#| echo: false` in Quarto, `:tags: [hide-cell]` in MyST. */
const OPTION_LINE = /^\s*((#|\/\/|--|%%)\| |:[\w-]+:(\s|$))/;

/**
 * Returns whether a slide meets all of Quarto's conditions, or undefined if that depends on a profile or on metadata.
 * @param {string} attributes
 */
function meetsConditions(attributes) {
  const results = [...attributes.matchAll(/\b(when|unless)-(\w+)\s*=\s*["']?([\w:-]*)/g)].map(
    ([, word, subject, value]) => (subject === 'format' ? SLIDE_FORMAT.test(value) === (word === 'when') : undefined),
  );
  if (results.includes(false)) return false;
  return results.includes(undefined) ? undefined : true;
}

/**
 * Returns whether Pandoc's or kramdown's attributes keep their block, span or section off a slide. In doubt, they do.
 * @param {string} attributes
 */
export function hidesContent(attributes) {
  if (/\bcontent-visible\b/.test(attributes)) return meetsConditions(attributes) !== true;
  if (/\bcontent-hidden\b/.test(attributes)) return meetsConditions(attributes) !== false;
  // A fold can start open, but a note cannot.
  const isOpenFold = startsOpen(attributes) && !/\.(hidden|(speaker-)?notes)\b/.test(attributes);
  return (PRIVATE_CLASS.test(attributes) && !isOpenFold) || HIDDEN_ATTRIBUTE.test(attributes);
}

/**
 * Returns whether a fold's attributes make it start open. The word in a title, a class or an ID does not.
 * @param {string} attributes
 */
export function startsOpen(attributes) {
  return [...attributes.matchAll(ATTRIBUTE)].some(([, name, value = '']) =>
    name === 'state' ? /^["']?open["']?$/.test(value) : name === 'open' && !/false/i.test(value),
  );
}

/**
 * Returns whether a fenced block has a private name, or is one of Obsidian's admonitions that starts collapsed.
 * @param {string} info What follows the fence.
 * @param {string[]} lines
 */
function isFoldedFence(info, lines) {
  if (CONTAINER.test(info.replace(/^ad-/i, ''))) return true;
  if (!/^ad-/i.test(info)) return false;
  const end = lines.findIndex((text) => !/^\s*(\w+:|$)/.test(text));
  return lines.slice(0, end < 0 ? undefined : end).some((text) => /^\s*collapse:(?!\s*(open|none|false))/i.test(text));
}

/**
 * Returns whether a `:::` container starts folded.
 * @param {string} info What follows the colons.
 * @param {string[]} below The next lines, which may hold its options.
 */
export function isFolded(info, below) {
  if (info.match(/\{[^{}]*\}/g)?.some(startsOpen)) return false;
  return CONTAINER.test(info) || FOLDING_ATTRIBUTE.test([info, ...optionsAtop(below)].join('\n'));
}

/**
 * Returns whether an HTML start tag hides or folds its element.
 * @param {string} tag
 */
export function hidesElement(tag) {
  const names = tag.replace(/"[^"]*"|'[^']*'/g, '""');
  if (PRIVATE_TAG.test(tag)) return !startsOpen(tag);
  return /^<aside[\s>]/i.test(tag) || /\shidden[\s>=/]/.test(names) || HIDDEN_ATTRIBUTE.test(tag);
}

/** @param {string[]} lines */
function optionsAtop(lines) {
  const end = lines.findIndex((text) => !OPTION_LINE.test(text));
  return end < 0 ? lines : lines.slice(0, end);
}

/**
 * @param {string} options
 * @param {string} name
 * @returns {boolean | undefined}
 */
function flagIn(options, name) {
  const value = new RegExp(`(?<![\\w.-])${name}\\s*[:=]\\s*["']?(\\w+)`).exec(options)?.[1];
  return value === undefined ? undefined : !/^(false|f|no|show)$/i.test(value);
}

/**
 * Returns whether a line of a listing is only there to make it run. Rust's tools mark such a line with `#`, and
 * presenterm marks it with `///` in other languages.
 * @param {string} text
 * @param {string} opening The line with the listing's first fence.
 */
export function isHiddenCode(text, opening) {
  if (/^[\s`~]+rust\b/.test(opening)) return /^\s*#( |$)/.test(text);
  return /\s\+exec/.test(opening) && text.startsWith('/// ');
}

/** The code cells of Quarto, R Markdown and MyST, with the defaults that the file has set so far. */
export class Cells {
  #defaults;
  #isForSlides;

  /** @param {string[]} frontMatter */
  constructor(frontMatter) {
    this.#defaults = Cells.#flagsIn(frontMatter.join('\n'));
    // On slides, Quarto shows only a cell's output unless it is told otherwise.
    this.#isForSlides = frontMatter.some((text) =>
      /^\s*(format:\s*)?["']?([\w-]+-)?(revealjs|beamer|pptx)["']?\s*(:(?!:)|$)/.test(text),
    );
  }

  /**
   * @param {string} options
   * @returns {Record<string, boolean>}
   */
  static #flagsIn(options) {
    const flags = ['echo', 'include', 'eval', 'code-fold'].map((name) => [name, flagIn(options, name)]);
    return Object.fromEntries(flags.filter(([, value]) => value !== undefined));
  }

  /**
   * Returns how a fenced block appears, and its lines without options. `unrun` is shown, but lacks its output.
   * @param {string} opening The line with its first fence.
   * @param {string[]} lines
   * @returns {{ state: 'shown' | 'unrun' | 'folded' | 'hidden', code: string[] }}
   */
  read(opening, lines) {
    const info = opening.replace(/^[\s`~]+/, '');
    const engine = /^\{([a-z][\w-]*)/i.exec(info)?.[1];
    const optionLines = optionsAtop(lines);
    const options = [info, ...optionLines].join('\n');
    const code = engine ? lines.slice(optionLines.length) : lines;
    const isCell = engine !== undefined && !DIAGRAM.test(engine);
    /** @type {Record<string, boolean>} */
    const flags = { ...(isCell && { echo: !this.#isForSlides, ...this.#defaults }), ...Cells.#flagsIn(options) };
    const [, changes = ''] = (isCell && /opts_chunk\$set\((.*)/s.exec(code.join('\n'))) || [];
    Object.assign(this.#defaults, Cells.#flagsIn(changes));
    const isHidden =
      engine === 'comment' || flags.include === false || (flags.echo === false && !DIAGRAM.test(engine ?? ''));
    if (isHidden || /\bremove[-_](cell|input)\b/.test(options) || hidesContent(info)) return { state: 'hidden', code };
    const isFold = flags['code-fold'] || /\bhide[-_](cell|input)\b|\bfold-hide\b/.test(options);
    if (isFold || isFoldedFence(info, lines) || (engine && isFolded(info, lines))) return { state: 'folded', code };
    return { state: isCell && flags.eval !== false ? 'unrun' : 'shown', code };
  }
}

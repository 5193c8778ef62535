/** Mistakes in a Markdown lesson, with their line and a suggestion. */
import leven from '../../vendor/leven-4.1.0.js';
import { words } from '../../words/words.js';

/** @typedef {{ text: string, line: number }} Line `line` is counted from 1. */

const MAX_TYPOS = 2;

/**
 * Returns one message for each distinct text, with all of its lines.
 * @param {Line[]} found In the order of their lines.
 */
export function messagesOf(found) {
  const { at, also } = words.lessonErrors;
  /** @type {Map<string, Set<number>>} */
  const linesByText = new Map();
  for (const { text, line } of found) linesByText.set(text, (linesByText.get(text) ?? new Set()).add(line));
  return [...linesByText].map(([text, [line, ...others]]) => {
    return at(line, others.length > 0 ? `${text} ${also(others)}` : text);
  });
}

export class LessonError extends Error {
  /** The text that has the mistakes. */
  markdown = '';

  /** @param {Line[]} mistakes In the order of their lines. */
  constructor(mistakes) {
    const { several } = words.lessonErrors;
    const messages = messagesOf(mistakes);
    super((messages.length > 1 ? [several(messages.length), ...messages] : messages).join('\n'));
    this.line = mistakes[0].line;
    this.mistakes = mistakes;
  }
}

/** Collects a lesson's mistakes and warnings, so that the author sees them all at once. */
export class Mistakes {
  /** @type {Line[]} */
  #warnings = [];
  /** @type {(Line & { severity: 'add' | 'stop', isDoubt: boolean })[]} */
  #found = [];
  #isLenient;
  /** Whether the lesson was written for a model that has since been replaced. */
  isMigrated = false;

  constructor(isLenient = false) {
    this.#isLenient = isLenient;
  }

  get #counted() {
    return this.#found.filter(({ isDoubt }) => !(isDoubt && this.#isLenient));
  }

  get count() {
    return this.#counted.length;
  }

  get warnings() {
    const distinct = new Map(this.#warnings.map((warning) => [`${warning.line} ${warning.text}`, warning]));
    return [...distinct.values()].sort((a, b) => a.line - b.line);
  }

  /**
   * Notes something that is not shown as its author wrote it. The lesson still opens.
   * @param {number} line
   * @param {string} text
   */
  warn(line, text) {
    this.#warnings.push({ line, text });
  }

  get isStopped() {
    return this.#counted.some(({ severity }) => severity === 'stop');
  }

  /**
   * @param {number} line
   * @param {string} text
   */
  add(line, text) {
    this.#found.push({ line, text, severity: 'add', isDoubt: false });
  }

  /**
   * Adds a mistake that earlier releases let through. It must not keep a stored or shared lesson from playing.
   * @param {number} line
   * @param {string} text
   * @param {'add' | 'stop'} [severity] What it is for an author.
   */
  doubt(line, text, severity = 'add') {
    this.#found.push({ line, text, severity, isDoubt: true });
  }

  /**
   * Notes that the run does not go as the lesson says. A migrated lesson was right when it was written, so it only gets
   * a warning.
   * @param {number} line
   * @param {string} text
   * @param {'add' | 'doubt'} [otherwise] The method that records it in a lesson that was not migrated.
   */
  mismatch(line, text, otherwise = 'doubt') {
    this[this.isMigrated ? 'warn' : otherwise](line, text);
  }

  /**
   * Adds a mistake after which the file cannot be understood. What is found below it is not reported.
   * @param {number} line
   * @param {string} text
   */
  stop(line, text) {
    this.#found.push({ line, text, severity: 'stop', isDoubt: false });
  }

  /**
   * Adds everything that another collection holds.
   * @param {Mistakes} other
   */
  include(other) {
    this.#found = this.#found.concat(other.#found);
    this.#warnings = this.#warnings.concat(other.#warnings);
  }

  error() {
    const found = this.#counted.sort((a, b) => a.line - b.line);
    const lastLine = found.find(({ severity }) => severity === 'stop')?.line ?? Infinity;
    return new LessonError(found.filter(({ line }) => line <= lastLine).map(({ line, text }) => ({ line, text })));
  }
}

/**
 * Returns the choice that `word` is probably a typo of.
 * @param {string} word
 * @param {readonly string[]} choices
 */
export function closest(word, choices) {
  const distances = choices.map((choice) => leven(word.toLowerCase(), choice));
  const best = Math.min(...distances);
  return best <= MAX_TYPOS ? choices[distances.indexOf(best)] : undefined;
}

/**
 * Suggests the choice that is closest to `word`, or lists them all.
 * @param {string} word
 * @param {readonly string[]} choices
 */
export function suggestion(word, choices) {
  const match = closest(word, choices);
  return match ? words.lessonErrors.didYouMean(match) : words.lessonErrors.choices(choices.join(', '));
}

/**
 * @param {string} word
 * @param {readonly string[]} choices
 */
export function unknown(word, choices) {
  return `${words.lessonErrors.unknown(word)} ${suggestion(word, choices)}`;
}

/** Turns the pages of a Markdown lesson into a lesson for the player. */
import { markdownSpec } from '../../views/kinds.js';
import { words } from '../../words/words.js';
import { isRightToLeft, visibleLength } from './inline.js';
import { shortened } from './layout.js';
import { MAX_OPTIONS } from './markdown.js';
import { METRICS } from './metrics.js';
import { stagingOf } from './staging.js';

/** @import { Lesson, Shown } from '../types.js' */
/** @import { Directions } from './directions.js' */
/** @import { Mistakes } from './lesson-error.js' */
/** @import { Section } from './markdown.js' */
/** @import { Item, OwnStep, SourceItem, Span } from './types.js' */
/** @typedef {import('./layout.js').Page & Directions & { name: string }} SourceStep */

const MAX_OPTION_LENGTH = 60;
/** A step in which no time passes has no length of its own, so these quote the latest one that has. */
const LENGTH_METRICS = ['rounds', 'elapsed'];

/**
 * A browser takes a caption's direction from its first letter, so one that starts with a Latin word needs a mark.
 * @param {string} text
 */
const directed = (text) => (isRightToLeft(text) && /^\P{L}*[a-z]/iu.test(text) ? `\u200f${text}` : text);

/**
 * @param {Directions} directions
 * @param {string | undefined} period The latest step in which time passed.
 * @returns {Shown[] | undefined}
 */
const viewsOf = ({ view, focus: nodes }, period) =>
  view?.map(({ kind, report }) => (kind === 'stage' ? kind : markdownSpec(kind, { nodes, report, period })));

/**
 * Tells each panel which items the following steps add to it.
 * @param {{ items: Item[], upcoming?: Item[] }[]} panels In the order in which they appear.
 */
function reserveRoom(panels) {
  for (let index = panels.length - 2; index >= 0; index -= 1) {
    const [panel, next] = [panels[index], panels[index + 1]];
    const upcoming = [...next.items, ...(next.upcoming ?? [])].slice(panel.items.length);
    if (upcoming.length > 0 && panel.items.every((item, at) => item === next.items[at])) panel.upcoming = upcoming;
  }
}

class Compiler {
  /** @type {OwnStep[]} */
  steps = [];
  /** @type {Lesson['words']} */
  text = { name: '', teacher: '', steps: {}, options: {}, question: '', why: '', takeaway: '', next: '' };
  /** @type {Map<string, { metric: string, step: string }>} */
  quoted = new Map();
  #mistakes;
  /** @type {{ heading: string, caption: string, directions: Directions, panel: SourceItem[] }} */
  #previous;
  /** @type {string | undefined} */
  #period;
  /**
   * The heading of the slide with the latest question.
   * @type {SourceStep['heading'] | undefined}
   */
  #answered;
  /**
   * An item that stays on screen keeps the numbers with which it appeared.
   * @type {Map<SourceItem, Item>}
   */
  #items = new Map();
  /** @type {{ items: Item[] }[]} */
  #panels = [];
  /** @type {{ notes?: string[], text: string }} */
  #note = { text: '' };

  /**
   * @param {Section} head
   * @param {SourceStep[]} sources
   * @param {Mistakes} mistakes
   */
  constructor(head, sources, mistakes) {
    this.#mistakes = mistakes;
    const name = directed(shortened(head.heading.text));
    this.text.name = name;
    this.#previous = { heading: name, caption: name, directions: { commands: [] }, panel: [] };
    for (const source of sources) this.#add(source);
    reserveRoom(this.#panels);
    const last = sources.at(-1)?.name ?? '';
    const goal = head.items.map((item) => ('marker' in item ? `${item.marker} ${item.text}` : item.text)).join(' ');
    this.text.goal = this.#bind(goal, last);
    this.text.teacher = this.#bind(head.notes.join('\n\n'), last);
  }

  /**
   * Ties each metric in `text` to the step at whose end it is read.
   * @param {string} text
   * @param {string} name
   */
  #bind(text, name) {
    return text.replace(/\{(\w+)\}/g, (braces, metric) => {
      if (!Object.hasOwn(METRICS, metric)) return braces;
      const step = LENGTH_METRICS.includes(metric) ? (this.#period ?? name) : name;
      this.quoted.set(`${metric}_${step}`, { metric, step });
      return `{${metric}_${step}}`;
    });
  }

  /**
   * @param {SourceItem} source
   * @param {string} name
   */
  #bindItem(source, name) {
    const bound = (/** @type {Span[]} */ spans) =>
      spans.map((span) => ({ ...span, text: this.#bind(span.text, name) }));
    const { line: _line, isMarpFragment: _marp, ...item } = source;
    if (!this.#items.has(source)) {
      if (item.type === 'table') item.rows = item.rows.map((row) => row.map(bound));
      else if (item.type !== 'code')
        Object.assign(item, { spans: bound(item.spans), text: this.#bind(item.text, name) });
      this.#items.set(source, item);
    }
    return /** @type {Item} */ (this.#items.get(source));
  }

  /**
   * @param {SourceStep} source
   * @param {Shown[] | undefined} views
   * @param {SourceItem[]} items
   * @returns {Shown[] | undefined}
   */
  #withPanel({ name, isFullScreen }, views, items) {
    if (items.length === 0 && !isFullScreen) return views;
    const panel = { kind: 'text', items: items.map((item) => this.#bindItem(item, name)) };
    this.#panels.push(panel);
    return isFullScreen ? [panel] : [...(views ?? ['stage']), panel];
  }

  /**
   * The steps of one slide share its notes, whose metrics change only when a step plays.
   * @param {SourceStep} source
   */
  #noteOf({ notes, name, code }) {
    if (notes !== this.#note.notes || code.length > 0)
      this.#note = { notes, text: this.#bind(notes.join('\n\n'), name) };
    return this.#note.text;
  }

  /**
   * A question becomes two steps: the first asks, and the second runs the commands and reveals the answer.
   * @param {SourceStep} source
   */
  #add(source) {
    const { name, until, duration, before, after } = source;
    const previous = this.#previous;
    const reveals = source.options.length > 0;
    const { places } = previous.directions;
    const directions = { ...(reveals || source.follows ? previous.directions : { places }), ...source };
    if (source.places) directions.places = { ...places, ...source.places };
    const earlierViews = viewsOf(directions, this.#period);
    if (until) this.#period = name;
    const caption = directed(this.#bind(before.caption, name)) || previous.heading;
    const result = directed(this.#bind(after.caption, name)) || caption;
    const shared = {
      note: this.#noteOf(source),
      view: { focus: directions.focus ?? [], ...stagingOf(directions) },
    };
    const title = directed(this.#bind(shortened(source.heading.text), name));
    const isNextFrame = previous.panel.some((item) => item.isTransient && !before.panel.includes(item));
    // Whatever follows an answer on its slide stays with it, frame or not.
    const continues = source.follows === 'page' && (!isNextFrame || source.heading === this.#answered);
    if (reveals) {
      this.#answered = source.heading;
      this.text.steps[`${name}_question`] = this.#captionAbove(source, title);
      const show = this.#withPanel(source, earlierViews, before.panel);
      this.steps.push({ name: `${name}_question`, ...this.#question(source, caption), ...shared, show, continues });
    }
    const views = viewsOf(directions, this.#period);
    const grows = after.panel.length > before.panel.length;
    const during = grows ? (this.#withPanel(source, views, before.panel) ?? ['stage']) : undefined;
    const does = source.commands.map((command) => command.text);
    const show = this.#withPanel(source, views, after.panel);
    this.steps.push({ name, does, until: until?.text, duration, reveals, ...shared, show, during, continues });
    this.text.steps[name] = until || reveals ? [caption, result] : caption;
    this.#previous = { caption: result, heading: title || previous.heading, directions, panel: after.panel };
  }

  /**
   * Returns the caption above an open question. A slide has its own title. A question about the run keeps the last
   * result, which still describes the stage.
   * @param {SourceStep} source
   * @param {string} title Empty if its slide has no heading.
   */
  #captionAbove({ isSlide, follows }, title) {
    const { heading, caption, panel } = this.#previous;
    if (isSlide || panel.length > 0) return title || (follows === 'pause' ? heading : this.text.name);
    return this.steps.at(-1)?.reveals ? this.text.name : caption;
  }

  /**
   * @param {SourceStep} source
   * @param {string} text
   */
  #question({ name, options }, text) {
    const errors = words.lessonErrors;
    const [{ line }] = options;
    const marks = options.map(({ correct }) => correct);
    if (options.length < 2 || options.length > MAX_OPTIONS) this.#mistakes.add(line, errors.options(MAX_OPTIONS));
    else if (marks.filter(Boolean).length !== 1 && !marks.includes(undefined)) this.#mistakes.add(line, errors.correct);
    const asks = options.map((_, index) => `${name}_${index}`);
    for (const [index, option] of options.entries()) {
      if (visibleLength(option.text) > MAX_OPTION_LENGTH)
        this.#mistakes.doubt(option.line, errors.length(MAX_OPTION_LENGTH));
      this.text.options[asks[index]] = directed(this.#bind(option.text, name));
    }
    return { asks, question: { text, answer: asks[marks.indexOf(true)] } };
  }
}

/**
 * @param {Section} head
 * @param {SourceStep[]} sources
 * @param {Mistakes} mistakes
 * @returns {Omit<Lesson, 'minutes' | 'scenario'>}
 */
export function compile(head, sources, mistakes) {
  const { text, steps, quoted } = new Compiler(head, sources, mistakes);
  return {
    id: 'custom',
    words: text,
    steps,
    terms: [],
    // An author can end a step at any instant, to talk about what is under way.
    view: { inFlight: true },
    facts: ({ main }) =>
      Object.fromEntries([...quoted].map(([fact, { metric, step }]) => [fact, METRICS[metric](main[step])])),
  };
}

/** Rewrites the projected lines of a slide as plain Markdown, and notes their fragments. */
import { words } from '../../words/words.js';
import { dedented, indentOf } from './cursor.js';
import { FrameReader } from './frames.js';
import * as syntax from './syntax.js';

const { FENCE, LAYOUT, WRAPPER } = syntax;
const MATH_START = /^\s*\\begin\{(align|equation|gather|eqnarray|multline)\w*\*?\}/;
/** A custom element, other than those for fragments. */
const COMPONENT = /<(?!v-click|v-switch)[a-z]+-[a-z]/i;
const PARAGRAPH_ENDS = [/^\s*([>^]|$)/, syntax.HEADING, syntax.TASK];

export class SlideContent {
  #cursor;
  #frames;
  /**
   * The markers of the open HTML lists.
   * @type {string[]}
   */
  #htmlLists = [];

  /** @param {import('./cursor.js').Cursor} cursor */
  constructor(cursor) {
    this.#cursor = cursor;
    this.#frames = new FrameReader(cursor);
  }

  /**
   * Reads a line that the class will see, unless it is only layout.
   * @param {string} source
   * @param {boolean} isInAnswer
   */
  read(source, isInAnswer) {
    const typed = this.#frames.withFragments(source);
    const line = this.#cursor.line;
    const text = this.#withFormula(this.#withListItem(this.#withoutShortcodes(typed)));
    const { dialect, mistakes } = this.#cursor;
    const isLayout = LAYOUT.test(text.replace(WRAPPER, (tag) => (dialect.isPlaceholder(tag) ? tag : '')).trim());
    if (isLayout && COMPONENT.test(text)) mistakes.warn(line, words.lessonWarnings.component);
    // Code is no markup, and inline.js reads the fragments within a line.
    const markup = typed.replace(/(`+)[^`]*\1/g, '').replace(isLayout ? '' : /<span\b[^>]*>|\]\{[^{}]*\}/g, '');
    this.#frames.read(markup);
    if (syntax.INCREMENTAL.test(markup)) this.#cursor.extras.push({ type: 'fragment', line, target: 'list' });
    else if (syntax.FRAGMENT.test(markup) && !/^\s*>/.test(markup)) {
      this.#cursor.extras.push({
        type: 'fragment',
        line,
        target: isLayout || /^\s*<[^>]*$/.test(text) ? 'next' : 'previous',
      });
    }
    const [, kind, title = kind] = syntax.ADMONITION.exec(text) ?? [];
    if (isLayout || title !== undefined) {
      this.#cursor.lines[this.#cursor.index] = title
        ? `**${title.replace(/^./, (letter) => letter.toUpperCase())}**`
        : '';
      if (title) this.#cursor.extras.push({ type: 'break', line: line + 1 });
      if (!/^\s*(<\/|<[bh]r|\]|:+\s*$)/i.test(typed)) this.#dedentBelow(indentOf(typed));
      return;
    }
    const startsElement = /^\s*<(p|div|center|figcaption|v-click)\b/i.test(text);
    if (startsElement && !isInAnswer) this.#cursor.extras.push({ type: 'break', line });
    // Markdown would take a quotation right below a tag for more HTML.
    const followsTag = /^\s*<.*>\s*$/.test(this.#cursor.lines[this.#cursor.index - 1] ?? '');
    if (followsTag && text.startsWith('>')) this.#cursor.extras.push({ type: 'break', line });
    const isIndentedTag =
      /^\s+<[a-z/]/i.test(text) && indentOf(text) >= 4 && !this.#cursor.lines[this.#cursor.index - 1]?.trim();
    this.#cursor.lines[this.#cursor.index] = isIndentedTag || startsElement ? text.trimStart() : text;
  }

  /**
   * Markdown would read the indented content of a wrapper as code.
   * @param {number} wrapperIndent
   */
  #dedentBelow(wrapperIndent) {
    const indent = indentOf(this.#cursor.lines[this.#cursor.find((text) => text.trim())] ?? '');
    if (indent === Infinity || indent === 0 || (indent <= wrapperIndent && indent < 4)) return;
    const last = this.#cursor.lastBefore((text) => indentOf(text) < indent);
    const body = dedented(this.#cursor.lines.slice(this.#cursor.index + 1, last + 1));
    for (const [offset, text] of body.entries()) this.#cursor.lines[this.#cursor.index + 1 + offset] = text;
  }

  /** @param {string} text */
  #withoutShortcodes(text) {
    const isInclude = /^\s*(<<<\s|--8<--\s|!include\s)/.test(text);
    if (isInclude) this.#cursor.mistakes.warn(this.#cursor.line, words.lessonWarnings.skipped);
    const { dialect, mistakes, line } = this.#cursor;
    // Within a sentence, the braces may be the subject, unless the file's own tool reads them.
    const removesAll =
      ['hugo', 'jekyll', 'pandoc'].includes(dialect.name) || !text.replace(syntax.SHORTCODE, '').trim();
    return (isInclude ? '' : text).replace(syntax.SHORTCODE, (typed, ticks) => {
      const isFragment = /^\W+frag/.test(typed);
      if (ticks || !(removesAll || isFragment)) return typed;
      const isEmbed = /^\W+(include|video|youtube|figure|embed|gist|tweet)\b/.test(typed);
      if (!isFragment) mistakes.warn(line, words.lessonWarnings[isEmbed ? 'skipped' : 'directive']);
      return /^\W+frag\s+c="(.*)"/.exec(typed)?.[1] ?? '';
    });
  }

  /**
   * Writes an item of an HTML or LaTeX list as Markdown.
   * @param {string} text
   */
  #withListItem(text) {
    const indent = '    '.repeat(Math.max(0, this.#htmlLists.length - 1));
    const marker = this.#htmlLists.at(-1) ?? '-';
    for (const [, closes, name] of text.matchAll(/<(\/?)([uo]l)[\s>]/gi)) {
      if (closes) this.#htmlLists.pop();
      else this.#htmlLists.push(name === 'ol' ? '1.' : '-');
    }
    return text.replace(/^\s*(<li(\s[^>]*)?>|\\item\s)\s*(?=\S)/i, `${indent}${marker} `);
  }

  /**
   * Moves a formula of several lines onto this one, since its lines may look like lists or headings.
   * @param {string} text
   */
  #withFormula(text) {
    const environment = MATH_START.exec(text)?.[1].replace(/^/, '\\end{');
    if (environment && text.includes(environment)) return `$$${text}$$`;
    if (!environment && text.replace(/(`+)[^`]*\1/g, '').split('$$').length % 2 === 1) return text;
    const closer = environment ?? '$$';
    // Beside other text, `$$` may be a price or a shell's variable, so it does not reach past its paragraph.
    const isInline = !environment && text.trim() !== '$$';
    const stops = [FENCE, ...syntax.PRIVATE, ...(isInline ? PARAGRAPH_ENDS : [])];
    const interrupts = (/** @type {string} */ other) =>
      this.#cursor.endsSlide(other) || stops.some((pattern) => pattern.test(other));
    const end = this.#cursor.find((other) => other.includes(closer) || interrupts(other), closer + isInline);
    if (end < 0 || interrupts(this.#cursor.lines[end]) || /^\s*>/.test(text)) return text;
    const formula = [text, ...this.#cursor.lines.slice(this.#cursor.index + 1, end + 1)].join(' ');
    this.#cursor.lines.fill('', this.#cursor.index + 1, end + 1);
    return environment ? `$$${formula}$$` : formula;
  }
}

/**
 * Takes what slide tools add to Markdown out of a lesson: front matter, separators, speaker's notes and layout.
 * Code blocks are taken out too, since nothing in them is markup. Every line keeps its number.
 */
import { words } from '../../words/words.js';
import { SlideContent } from './content.js';
import { Cursor, dedented, indentOf } from './cursor.js';
import { firstValue, isYaml } from './front-matter.js';
import { closest } from './lesson-error.js';
import { entity } from './symbols.js';
import * as syntax from './syntax.js';

/** @import { Mistakes } from './lesson-error.js' */

const { FENCE, HEADING, LAYOUT, NOTE_BLOCK, PAUSE, PROPERTY, RULE, TASK } = syntax;
const ENCLOSED_START = new RegExp(
  `${syntax.ENCLOSED.map(({ start }) => `(${start.source})`).join('|')}|\\\\.|(?<ticks>\`+)[^\`]*\\k<ticks>`,
  'g',
);
const DIAGRAM = /^(mermaid|plantuml|dot|graphviz|tikz)$/;

/** @param {string} text */
const blocksOpenedBy = (text) =>
  (text.match(syntax.BLOCK_START)?.length ?? 0) - (text.match(syntax.BLOCK_END)?.length ?? 0);

class Scanner extends Cursor {
  #content = new SlideContent(this);
  /**
   * The note that is being read. `depth` counts the open blocks of a note that has an end mark.
   * @type {{ extra: { text: string }, depth: number, isParagraph?: boolean, isCaret?: boolean,
   *   isIndented?: boolean } | null}
   */
  #note = null;
  #atSlideStart = true;
  #hasSeparators = false;
  #headingDepth = 2;
  /** The indentation of the current answer's text, or `Infinity` outside an answer. */
  #answerIndent = Infinity;

  /**
   * @param {string} markdown
   * @param {Mistakes} mistakes
   */
  constructor(markdown, mistakes) {
    super(markdown, mistakes);
    this.#readFrontMatter();
    for (; this.index < this.lines.length; this.index += 1) this.#readLine();
  }

  #readFrontMatter() {
    const { lines } = this;
    const first = lines.findIndex((text) => text.trim());
    this.index = Math.max(first, 0);
    const opening = lines[this.index].trim();
    if (opening.startsWith('% ')) {
      this.extras.push({ type: 'title', line: first + 1, text: opening.slice(2) });
      this.take(Math.max(first, this.find((text) => !/^%(?!%)/.test(text)) - 1));
    } else if (opening === '---' || opening === '+++') {
      const end = this.find((text) => [opening, '...'].includes(text.trimEnd()));
      const body = lines.slice(first + 1, Math.max(end, 0));
      if (!(opening === '+++' || isYaml(body)) || !body.some((text) => /^[\w-]+\s*[:=]/.test(text))) return;
      const at = body.findIndex((text) => /^title\s*[:=]/i.test(text));
      if (at >= 0) this.extras.push({ type: 'title', line: first + at + 2, text: firstValue(body.slice(at)) });
      for (const text of body) this.settings.read(text);
      this.take(end);
    }
  }

  #readLine() {
    const typed = this.lines[this.index];
    if (FENCE.test(typed)) return indentOf(typed) < this.#answerIndent ? this.#readCode() : this.#skipCodeInAnswer();
    const isDivider = HEADING.test(typed) || PAUSE.test(typed) || this.endsSlide(typed);
    if (isDivider && this.#reachesEndMark()) return this.#addToNote(this.take()[0]);
    if (this.isSeparator(typed)) return this.#startSlide('separator');
    if (TASK.test(typed) && !this.#note?.depth) this.#answerIndent = typed.indexOf('[');
    else if (indentOf(typed) < this.#answerIndent) this.#answerIndent = Infinity;
    if (syntax.LINK_COMMENT.test(typed)) return this.#readLinkComment();
    if (!this.#readEnclosed()) return;
    const text = this.#withHeading(this.lines[this.index]);
    this.lines[this.index] = text;
    if (!text.trim()) return this.#addToNote('');
    if (syntax.ESCAPED_FENCE.test(text)) this.mistakes.doubt(this.line, words.lessonErrors.escaped, 'stop');
    if (!this.#note && this.#readPandocTable()) return;
    if (PAUSE.test(text)) return this.#startSlide('pause');
    if (RULE.test(text) && !this.#isUnderline()) return this.#startSlide('separator');
    if (this.#atSlideStart && PROPERTY.test(text)) return this.#readProperties();
    this.#readText(text);
  }

  /**
   * Writes other forms of a heading in the standard one. In the middle of a slide, `#word` is a tag.
   * @param {string} text
   */
  #withHeading(text) {
    const standard = text
      .replace(/^\s*(?:\.[\w-]+)+\[(#+ .*)\]\s*$/, '$1')
      .replace(/^( {0,3}#{1,6})\s*\[fit\]\s*/, '$1 ')
      .replace(/^ {0,3}(#{2,6})(?=[^\s#])/, '$1 ')
      .replace(/^\s*<h([1-6])(\s[^>]*)?>(.*)<\/h\1>\s*$/i, (_, depth, attributes = '', inner) => {
        return `${'#'.repeat(depth)} <span${attributes}>${inner}</span>`;
      });
    if (!this.#atSlideStart || !/^#[\p{Lu}\p{Lo}*_][^#]*$/u.test(text)) return standard;
    const isTag = syntax.TAGS.test(text) && /^# /.test(this.lines[this.find((other) => other.trim())] ?? '');
    return isTag ? text : `# ${text.slice(1)}`;
  }

  /** @param {'separator' | 'pause'} type */
  #startSlide(type) {
    this.extras.push({ type, line: this.line });
    this.#note = null;
    this.#content = new SlideContent(this);
    this.#atSlideStart = true;
    this.#hasSeparators ||= type === 'separator';
    const [text] = this.take();
    // Slidev gives each slide front matter of its own, with any keys.
    if (text.trim() !== '---' || !/^[a-z][\w-]*:(\s|$)/.test(this.lines[this.index + 1] ?? '')) return;
    const end = this.find((other) => other.trim() === '---');
    const body = this.lines.slice(this.index + 1, Math.max(end, 0));
    if (end < 0 || !isYaml(body) || /\n\s*\n(?![a-z][\w-]*:)(?=\S)|^- |\n# /m.test(body.join('\n'))) return;
    for (const [index, property] of body.entries()) this.#readProperty(property, this.line + 1 + index);
    this.take(end);
  }

  /** Every `key: value` line right below a known property is a property too. */
  #readProperties() {
    const isProperty = (/** @type {string} */ text) => /^[a-z][\w-]*: /.test(text);
    const line = this.line;
    for (const [index, text] of this.take(this.lastBefore((other) => !isProperty(other))).entries()) {
      this.settings.read(text);
      this.#readProperty(text, line + index);
    }
  }

  /**
   * @param {string} text
   * @param {number} line
   */
  #readProperty(text, line) {
    if (syntax.HIDDEN.test(text)) this.extras.push({ type: 'hidden', line });
    if (/^(src|image|url):/.test(text)) this.mistakes.warn(line, words.lessonWarnings.skipped);
  }

  #readLinkComment() {
    const line = this.line;
    const first = this.lines[this.index].replace(syntax.LINK_COMMENT, '').trim();
    const closer = { '(': ')', '"': '"' }[first[0]];
    const unnested = first.slice(1).replace(/\([^()]*\)/g, '');
    const isOpen = closer && !unnested.includes(closer);
    const end = isOpen ? this.find((text) => !text.trim() || text.trimEnd().endsWith(closer)) : -1;
    const text = [first, ...this.take(Math.max(end, this.index)).slice(1)].join('\n').trim();
    this.extras.push({ type: 'comment', line, text: closer && text.endsWith(closer) ? text.slice(1, -1) : text });
  }

  /** Pandoc's simple and grid tables are shown as they are typed. Returns whether one starts on this line. */
  #readPandocTable() {
    const [text, next = '', third = ''] = this.lines.slice(this.index, this.index + 3);
    const hasHeader = syntax.TABLE_RULE.test(next) && third.trim() && !HEADING.test(text);
    if (!hasHeader && !(syntax.TABLE_RULE.test(text) && /\S {2,}\S|^\s*\|/.test(next))) return false;
    const line = this.line;
    const ends = [/^\s*(\^|<!--|$)/, FENCE, syntax.NOTE, NOTE_BLOCK, syntax.LINK_COMMENT];
    const rows = this.take(this.lastBefore((other) => ends.some((pattern) => pattern.test(other))));
    this.extras.push({ type: 'listing', line, text: this.#withoutComments(dedented(rows).join('\n')) });
    return true;
  }

  /**
   * Cuts the comments out of a table or a `<pre>`, whose lines are not read one by one.
   * @param {string} text
   */
  #withoutComments(text) {
    return text.replace(/<!--+(.*?)(?:-+->|$)/gs, (_, comment) => {
      this.#addEnclosed('comment', comment.split('\n'));
      return '';
    });
  }

  /** @param {string} text */
  #readText(text) {
    const depth = HEADING.exec(text)?.[1].length ?? Infinity;
    if (this.#note && this.#endsNote(text, depth)) this.#note = null;
    const mark = this.#note ? null : (NOTE_BLOCK.exec(text) ?? syntax.NOTE.exec(text) ?? syntax.CARET_NOTE.exec(text));
    if (mark) {
      if (this.settings.isMarp && /^\s*note/i.test(text)) this.mistakes.warn(this.line, words.lessonWarnings.note);
      this.#startNote(Number(NOTE_BLOCK.test(text)), !syntax.NOTE.test(text) && !NOTE_BLOCK.test(text));
    }
    if (this.#note) {
      // Deckset would show this paragraph, but released lessons keep it private.
      const isUnmarked = !mark && this.#note.extra.text.endsWith('\n\n') && !/^\s*\^/.test(text);
      if (isUnmarked && this.#note.isCaret) this.mistakes.warn(this.line, words.lessonWarnings.caret);
      this.#note.isCaret = mark ? mark[0].includes('^') : this.#note.isCaret && !isUnmarked;
      this.#addToNote(mark ? this.take()[0].slice(mark[0].length).trim() : this.take()[0].replace(/^\s*\^ ?/, ''));
    } else if (syntax.TAGS.test(text)) {
      this.extras.push({ type: 'comment', line: this.line, text: this.take()[0] });
    } else {
      if (depth < Infinity) this.#headingDepth = depth;
      if (depth < Infinity && syntax.HIDDEN.test(text)) this.extras.push({ type: 'hidden', line: this.line });
      this.#content.read(text, indentOf(text) >= this.#answerIndent);
    }
    this.#atSlideStart = false;
  }

  /**
   * A heading ends a note, unless it is part of the note: the slide then ends with a separator, before any step plays.
   * @param {string} text
   * @param {number} depth
   */
  #endsNote(text, depth) {
    if (TASK.test(text)) return !this.#note?.depth && this.#startsQuestion();
    if (this.#note?.isIndented) return indentOf(text) === 0;
    if (depth > Math.max(2, this.#headingDepth)) return this.#note?.isParagraph && depth < Infinity;
    const next = this.find((other) => this.endsSlide(other) || /^\s*[`~]{3}.*gossip/.test(other) || TASK.test(other));
    return this.#note?.isParagraph || !this.#hasSeparators || next < 0 || !this.endsSlide(this.lines[next]);
  }

  /** Whether a task from this line on is marked. Otherwise they are the speaker's own checklist. */
  #startsQuestion() {
    const last = this.lastBefore((text) => HEADING.test(text) || this.endsSlide(text));
    return this.lines.slice(this.index, last + 1).some((text) => /x/i.test(TASK.exec(text)?.[0] ?? ''));
  }

  /**
   * @param {number} depth
   * @param {boolean} [isParagraph]
   */
  #startNote(depth, isParagraph) {
    const extra = { type: /** @type {const} */ ('note'), line: this.line, text: '' };
    this.extras.push(extra);
    // MkDocs folds up the indented text below such a line.
    this.#note = { extra, depth, isParagraph, isIndented: /^\?{3} [a-z]+ ".*"\s*$/.test(this.lines[this.index]) };
  }

  /** @param {string} text */
  #addToNote(text) {
    const note = this.#note;
    if (!note) return;
    note.extra.text += `${LAYOUT.test(text.trim()) ? '' : text.trimEnd()}\n`;
    if (note.isParagraph && !text.trim()) this.#note = null;
    if (note.depth === 0) return;
    note.depth += blocksOpenedBy(text);
    if (note.depth <= 0) this.#note = null;
  }

  /** Whether the open note has an end mark, and no step plays or asks before it. */
  #reachesEndMark() {
    let depth = this.#note?.depth ?? 0;
    if (depth === 0) return false;
    for (const text of this.lines.slice(this.index)) {
      if (FENCE.exec(text)?.[2] === 'gossip' || TASK.test(text)) return false;
      depth += blocksOpenedBy(text);
      if (depth <= 0) return true;
    }
    return false;
  }

  /** Dashes right below one line of text make it a heading, unless a new slide evidently follows. */
  #isUnderline() {
    const { lines } = this;
    const [before = '', above = '', text] = [-2, -1, 0].map((offset) => lines[this.index + offset]);
    if (!/^ {0,3}-+\s*$/.test(text) || !above.trim() || /^\s*([#>|<]|!\[|([-*+]|\d+[.)])\s)/.test(above)) return false;
    if (before.trim() && !/^\s*(-+|=+)\s*$/.test(before)) return false;
    const next = lines[this.find((other) => other.trim())];
    return next !== undefined && !HEADING.test(next) && !PROPERTY.test(next);
  }

  /** Leaves the block where it is, as part of the answer's text. */
  #skipCodeInAnswer() {
    const isGossip = FENCE.exec(this.lines[this.index])?.[2] === 'gossip';
    if (isGossip) this.mistakes.doubt(this.line, words.lessonErrors.quotedBlock);
    const end = this.find((text) => FENCE.test(text) || indentOf(text) < this.#answerIndent);
    if (end >= 0 && indentOf(this.lines[end]) >= this.#answerIndent) this.index = end;
  }

  #readCode() {
    this.#answerIndent = Infinity;
    this.#atSlideStart = false;
    const line = this.line;
    const opening = this.lines[this.index];
    const [, fence, name] = /** @type {RegExpExecArray} */ (FENCE.exec(opening));
    const language = name.toLowerCase();
    const closes = (/** @type {string} */ text) => /^\s*(`+|~+)\s*$/.test(text) && text.trim().startsWith(fence);
    const interrupts = (/** @type {string} */ text) =>
      FENCE.test(text) && (language === 'gossip' || text.trim().startsWith(`${fence}gossip`));
    const end = this.find((text) => closes(text) || interrupts(text));
    const isClosed = end >= 0 && closes(this.lines[end]);
    if (!isClosed && language === 'gossip') return this.mistakes.stop(line, words.lessonErrors.unclosed);
    if (!isClosed) this.mistakes.warn(line, words.lessonErrors.unclosed);
    const last = isClosed ? end : this.lastBefore((text) => this.endsSlide(text) || interrupts(text));
    const code = this.take(last).slice(1, isClosed ? -1 : undefined);
    if (language === 'gossip') {
      const lines = code.map((text, index) => ({ text: text.trimStart(), line: line + 1 + index }));
      this.extras.push({ type: 'gossip', line, code: lines });
      if (!this.#note?.depth) this.#note = null;
    } else if (closest(language, ['gossip']) || (!language && /^gossip \d+$/.test(code[0]?.trim()))) {
      this.mistakes.stop(line, words.lessonErrors.fence);
    } else if (this.#note) {
      this.#addToNote([fence, ...dedented(code), fence].join('\n'));
    } else {
      if (indentOf(opening) === 0) this.extras.push({ type: 'break', line });
      // Slidev nests blocks to animate code.
      const own = opening.includes('magic-move') ? code.filter((text) => !FENCE.test(text)) : code;
      this.#addListing(dedented(own), language, line);
    }
  }

  /**
   * @param {string[]} code
   * @param {string} language
   * @param {number} line
   */
  #addListing(code, language, line) {
    const warnings = words.lessonWarnings;
    if (language.startsWith('=')) return this.mistakes.warn(line, warnings.skipped);
    if (DIAGRAM.test(language)) this.mistakes.warn(line, warnings.diagram);
    const isCommands = !language && code.some((text) => /^(inject|kill|until) (\d|all know)/.test(text));
    if (isCommands) this.mistakes.warn(line, words.lessonErrors.fence);
    // Quarto puts options in comments.
    const shown = code.filter((text) => !/^(#|\/\/)\| /.test(text));
    this.extras.push({ type: 'listing', line, text: shown.join('\n') });
  }

  /**
   * Cuts out the comments and the HTML elements that start on this line. Marp uses comments as notes. Returns false if
   * a comment is not closed; it then lasts as a note would.
   */
  #readEnclosed() {
    const { lines } = this;
    const first = this.index;
    const starts = new RegExp(ENCLOSED_START);
    for (let mark = starts.exec(lines[first]); mark; mark = starts.exec(lines[first])) {
      const form = syntax.ENCLOSED[mark.slice(1).findIndex(Boolean)];
      if (!form || (this.#note && form.kind !== 'comment' && form.kind !== 'style')) continue;
      const [before, rest] = [lines[first].slice(0, mark.index), lines[first].slice(starts.lastIndex)];
      const last = form.end.test(rest) ? first : this.find((text) => form.end.test(text));
      const body = [rest, ...lines.slice(first + 1, last + 1)];
      const isComment = mark[0].startsWith('<!--');
      if (last < 0 && isComment) {
        this.mistakes.warn(first + 1, words.lessonWarnings.comment);
        lines[first] = before;
        this.#startNote(0);
        this.#addToNote(rest);
        return false;
      }
      if (last < 0 || (mark[0] === '%%' && before.trim() && body.slice(1).some((text) => !text.trim()))) continue;
      if (form.kind !== 'comment' && body.some((text) => /^\s*```gossip/.test(text))) continue;
      const end = /** @type {RegExpExecArray} */ (form.end.exec(body[body.length - 1]));
      const after = end.input.slice(end.index + end[0].length);
      lines.fill('', first, last + 1);
      lines[first] = before + (before ? after : after.trimStart());
      starts.lastIndex = before.length;
      this.#addEnclosed(form.kind, body.with(-1, end.input.slice(0, end.index)));
    }
    return true;
  }

  /**
   * @param {(typeof syntax.ENCLOSED)[number]['kind']} kind
   * @param {string[]} body
   */
  #addEnclosed(kind, [first, ...rest]) {
    const line = this.line;
    const typed = [first.trim(), ...dedented(rest)].join('\n').trim();
    const text = kind === 'table' || kind === 'code' ? this.#withoutComments(typed) : typed;
    if (kind === 'media') this.mistakes.warn(line, words.lessonWarnings.skipped);
    if (kind === 'table') this.extras.push({ type: 'htmlTable', line, text });
    if (kind === 'code') {
      const code = text
        .replace(/<\/?(code|span)\b[^>]*>/g, '')
        .replace(/&(#?\w+);/g, (all, name) => entity(name) ?? all);
      this.extras.push({ type: 'listing', line, text: code });
    }
    if ((kind === 'table' || kind === 'code') && syntax.FRAGMENT.test(text)) {
      this.extras.push({ type: 'fragment', line, target: 'previous' });
    }
    if (kind !== 'comment') return;
    if (!syntax.DIRECTIVE.test(text)) this.extras.push({ type: 'comment', line, text });
    else if (/^(pause|stop)$/.test(text)) this.extras.push({ type: 'fragment', line, target: 'next' });
    else if (syntax.FRAGMENT.test(text) && !this.#note)
      this.extras.push({ type: 'fragment', line, target: 'previous' });
    else if (syntax.HIDDEN.test(text)) this.extras.push({ type: 'hidden', line });
  }
}

/**
 * Returns the plain Markdown that remains, and what was taken out.
 * @param {string} markdown
 * @param {Mistakes} mistakes
 */
export function separate(markdown, mistakes) {
  const { lines, extras, settings } = new Scanner(markdown, mistakes);
  return { plain: lines.join('\n'), extras, settings };
}

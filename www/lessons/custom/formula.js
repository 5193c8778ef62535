/** Writes simple TeX formulas as plain Unicode text. Whatever has no plain form stays as typed. */
import { METRICS } from './metrics.js';
import { entity, grouped, LINE_BREAK, named, SYMBOLS, script } from './symbols.js';

const MARKS = named('hat,widehat \u0302 bar,overline \u0304 tilde \u0303 dot \u0307 vec \u20d7');
const FUNCTION = /^(log|ln|lg|exp|min|max|lim|Pr|mod|sin|cos)$/;
/** Commands that change only the font or the spacing of their argument. */
const FONT = /^(text|(text|math)(rm|bf|it|sf|tt|sc|sl|up|normal|cal|bb|frak|scr|op|rel|bin)|operatorname|boldsymbol)$/;
/** Commands without an argument that change only the font, the size or the spacing. */
const STYLE = /^(left|right|[bB]igg?[lr]?|(display|text)style|q?quad|bf|rm|limits|nonumber)$/;
/** The brackets that an environment draws around its content. */
const BRACKETS = new Map(
  Object.entries({ cases: '{', pmatrix: '()', bmatrix: '[]', Bmatrix: '{}', vmatrix: '||', Vmatrix: '‖‖' }),
);
const METRIC = new RegExp(`(?<![\\w}^])\\{(?:${Object.keys(METRICS).join('|')})\\}`);
/** The rest of a name such as T_max or node_id, which is not a subscript. In a_nx, it is. */
const NAME_SUFFIX = /_[a-z]{3}|_(?<=(?<![\\a-z])[a-z]{2,}_)[a-z]{2}/;
const TOKEN = new RegExp(`${METRIC.source}|${NAME_SUFFIX.source}|\\\\[a-z]+|\\\\?.`, 'gisu');
const ENDS_WITH_SET_OPERATOR = /[=≠←∈∉∪∩∖⊂⊆⊃⊇] *$/;
const STARTS_WITH_SET_OPERATOR = /^ *\\(cup|cap|setminus|su[bp]set)/;
/** The invisible word joiner keeps a set such as {informed} from being read as a metric. */
const OPEN_BRACE = '{\u2060';
/** Noncharacters that enclose a fraction until its neighbors, which may be outside its group, are known. */
const FRACTION_START = '\ufdd0';
const FRACTION_END = '\ufdd1';
/** Signs that bind less tightly than a fraction's slash. */
const SEPARATORS = `+-−±=≠<>≤≥≈∼≃≡≪≫∝∈∉→←↦⇒⇔,;:${LINE_BREAK}`;

class Formula {
  /** @type {string[]} */
  #tokens;
  /** Whether `&` separates columns. */
  #isAligned;
  #onUnknown;

  /**
   * @param {string} tex
   * @param {(command: string) => void} onUnknown
   */
  constructor(tex, onUnknown) {
    this.#tokens = tex.match(TOKEN) ?? [];
    this.#isAligned = /\\begin|\\\\|&\s*=/.test(tex);
    this.#onUnknown = onUnknown;
  }

  /** @param {string} [end] The token before which to stop. */
  read(end) {
    let text = '';
    while (this.#tokens.length > 0 && this.#tokens[0] !== end) text += this.#term(text);
    return text;
  }

  /**
   * Consumes the next token if it is this one.
   * @param {string} token
   */
  #accept(token) {
    return this.#tokens[0] === token && Boolean(this.#tokens.shift());
  }

  /**
   * Reads the rest of a group. One that is never closed keeps its brace.
   * @param {(text: string) => boolean} keepsBraces
   */
  #group(keepsBraces) {
    const text = this.read('}');
    if (!this.#accept('}')) return OPEN_BRACE + text;
    return keepsBraces(text) ? `${OPEN_BRACE}${text}}` : text;
  }

  #argument() {
    while (this.#tokens[0] === ' ') this.#tokens.shift();
    return this.#accept('{') ? this.#group(() => false) : this.#term().trimEnd();
  }

  /**
   * Whether the bare braces that just closed enclose a set.
   * @param {string} content
   * @param {string} before
   * @param {string} first The first token inside.
   */
  #isSet(content, before, first) {
    if (/^\\(bf|rm|color|\w+style)$/.test(first)) return false;
    if (/.,./.test(content)) return true;
    // As in {\mathbb R} and {\frac 1 2}.
    if (first.startsWith('\\') && !SYMBOLS.has(first.slice(1))) return false;
    const after = this.#tokens.slice(0, 3).join('');
    if (/^[^|(]+ \| /.test(content) || STARTS_WITH_SET_OPERATOR.test(after)) return true;
    return ENDS_WITH_SET_OPERATOR.test(before) && !/^[_^&]/.test(after);
  }

  /**
   * Separates a typed denominator or a script from a factor after it: 2^m n, not 2^mn.
   * @param {string} text
   */
  #separated(text) {
    const [next = ''] = this.#tokens;
    const isFactor = /^([\p{L}\d√]|\\([dt]?frac|math))/u.test(SYMBOLS.get(next.slice(1)) ?? next);
    return isFactor && /[/^_]/.test(text) && !text.endsWith(')') && !text.endsWith(FRACTION_END) ? `${text} ` : text;
  }

  /**
   * @param {string} [before] The text of the group so far.
   * @returns {string}
   */
  #term(before = '') {
    const token = this.#tokens.shift() ?? '';
    if (token === '{') {
      const [first = ''] = this.#tokens;
      return this.#separated(this.#group((text) => this.#isSet(text, before, first)));
    }
    if (token === '^' || token === '_') {
      const isBraced = this.#tokens[0] === '{';
      const text = script(token, this.#argument()) || token;
      return isBraced ? this.#separated(text) : text;
    }
    if (token === '~' || (token === '&' && this.#isAligned)) return ' ';
    return token.startsWith('\\') ? this.#command(token.slice(1)) : token;
  }

  /**
   * @param {string} name
   * @returns {string}
   */
  #command(name) {
    const [next = ''] = this.#tokens;
    if (/^[dt]?frac$/.test(name)) {
      return `${FRACTION_START}${grouped(this.#argument())}/${grouped(this.#argument())}${FRACTION_END}`;
    }
    if (name === 'sqrt' && next !== '[') return `√${grouped(this.#argument())}`;
    if (name === 'bmod') return this.#command('mod');
    if (FUNCTION.test(name)) return `\t${name}${next === '{' || next.startsWith('\\') ? '\t' : ''}`;
    if (FONT.test(name)) return this.#argument();
    if (STYLE.test(name)) return name.endsWith('quad') ? ' ' : '';
    if (name === 'begin' || name === 'end') return BRACKETS.get(this.#argument())?.[name === 'end' ? 1 : 0] ?? '';
    if (/^(label|(text)?color|[hv]space)$/.test(name)) {
      this.#argument();
      return name.endsWith('color') && this.#tokens[0] === '{' ? this.#argument() : '';
    }
    if (name === 'overline') return this.#argument().replace(/[\p{L}\p{N}]|.$/gu, `$&${MARKS.get(name)}`);
    if (MARKS.has(name)) return this.#argument() + MARKS.get(name);
    if (name === 'binom') return `C(${this.#argument()}, ${this.#argument()})`;
    if (name === '\\') return LINE_BREAK;
    if (name === '{') return OPEN_BRACE;
    if (name === '|') return '‖';
    if (/^[\W_]$/.test(name)) return /[,;:! ]/.test(name) ? ' ' : name;
    return (name !== 'sqrt' && SYMBOLS.get(name)) || this.#unknown(`\\${name}`);
  }

  /** @param {string} command */
  #unknown(command) {
    this.#onUnknown(command);
    let text = command === '\\sqrt' ? '√' : command;
    while (this.#accept('{')) text += this.#group(() => true);
    return text;
  }
}

/**
 * Puts parentheses around each fraction that would merge with a neighbor: 2(1/n), but 2 + 1/n.
 * @param {string} text
 */
function groupFractions(text) {
  // Each part is a character with the spaces after it.
  const parts = text.split(/(?=[^ \t\u2060])/u);
  const starts = [];
  for (const [end, part] of parts.entries()) {
    if (part[0] === FRACTION_START) starts.push(end);
    if (part[0] !== FRACTION_END) continue;
    const start = starts.pop() ?? end;
    const before = parts[start - 1]?.[0] ?? ' ';
    const after = parts[end + 1]?.[0] ?? ' ';
    const standsAlone = `${SEPARATORS} ([{⌈⌊⟨`.includes(before) && `${SEPARATORS} )]}⌉⌋⟩.`.includes(after);
    parts[start] = standsAlone ? '' : '(';
    parts[end] = (standsAlone ? '' : ')') + part.slice(1);
  }
  return parts.join('');
}

/**
 * @param {string} typed
 * @param {(command: string) => void} onUnknown Called for each command that has no plain form.
 */
export function formula(typed, onUnknown) {
  // remark and reveal.js read a formula as Markdown first, so their authors double the backslash of an escape.
  const hasDoubledBraces = /\\\\\{/.test(typed) && /\\\\\}|\\left\\\\\{/.test(typed);
  const tex = (hasDoubledBraces ? typed.replace(/(?<!\\)\\(\\[{},;|])/g, '$1') : typed)
    .replace(/\\{1,3}(?=_\{)/g, '')
    .replace(/\\{2,3}(?=_)|(?<=\d ?)\\\\(?=%)/g, '\\')
    .replace(/(?<=\\\\)\[[\d.]+\w\w\]|\\(left|right)\.|(?<=&=)\{\}|(?<=\\begin\{array\}) *\{[lcr| ]*\}/g, '')
    .replace(/&(lt|gt|amp);/g, (all, name) => entity(name) ?? all);
  const text = groupFractions(new Formula(tex, onUnknown).read());
  // A tab stands beside a function's name, where a space is needed only between two letters or digits.
  return text.replace(/(?<=[\p{L}\p{N}])\t+(?=[\p{L}\p{N}])/gu, ' ').replace(/\t|(?<=\{\u2060?|[◇□]) +| (?=\})/g, '');
}

/** Patterns for what slide tools add to Markdown. slides.js applies them. */

/** Some patterns take quadratic time, so a longer line or paragraph keeps its inline markup as typed. */
export const MAX_MARKUP_LENGTH = 4000;

export const FENCE = /^\s*(`{3,}(?=[^`]*$)|~{3,})\s*\{?\.?([^\s}]*)/;
export const DIAGRAM = /^(mermaid|plantuml|dot|graphviz|tikz)$/;
export const ESCAPED_FENCE = /^\s*(\\[`~]){3}\s*gossip/;
export const HEADING = /^ {0,3}(#{1,6})(\s|$)/;
export const TASK = /^\s*([-*+]|\d+[.)])\s+\[[ x]\]\s/i;
export const RULE = /^ {0,3}([-*_])(\s*\1){2,}\s*$/;
export const PAUSE = /^\s*(--|\. \. \.|\\pause)\s*$/;
/** The vertical and custom separators of reveal.js, reveal-md, GitPitch, markdown-slides and presenterm. */
export const SEPARATOR = new RegExp(
  `^\\s*(${[
    /-{2,}\s?(v|vertical)\s?-*|v{3,}|\+{3,}|\|{3}|-v-/,
    /(---|\+\+\+)\?\w+=.*/,
    /<!--+\s*([vsh]|vertical|horizontal|down|(new|next|end|sub|vertical)?[ _-]?slide)\s*-+->/,
    /\[comment\]: # \((!!!|\|\|\|).*\)/,
    /<\/section>(\s*<section[^>]*>)?/,
  ]
    .map(({ source }) => source)
    .join('|')})\\s*$`,
  'i',
);
/** A line of a Pandoc table that Markdown would read as a rule or as text. */
export const TABLE_RULE = /^\s*(-{3,}( +-{3,})+|(\+[-=:]{2,})+\+)\s*$/;

/** remark, reveal.js and Deckset. These notes last until the end of the slide. */
export const NOTE = /^\s*(\?\?\?(?=\s|$)|(speaker )?notes?:|\^( |$))/i;
/** MkDocs underlines `^^text^^`. */
export const UNDERLINE = /(?<![\w^])\^\^(?=[^\s^])([^^]+)(?<=\S)\^\^/g;
/** Deckset also takes a note without the space, which lasts for one paragraph. `^[` starts a footnote. */
export const CARET_NOTE = /^\s*\^(?!\[[^\]]*\](?!\())/;
/** Text with one of these names is a note, whether it is a container, a class, a shortcode or an element. */
export const PRIVATE_NAMES =
  'notes|speaker-notes|hidden|d-none|spoiler|details|dropdown|toggle|collapse|collapsible|expand|solution|instructor';
/** Bootstrap's `collapse show` starts open. */
const PRIVATE_CLASS = new RegExp(
  `[\\s{]class(?:Name)?=(?:["'](?:[^"'>]*\\s)?)?(?!collapse show)(?:${PRIVATE_NAMES})(?![\\w-])`,
);
/** An attribute that hides its element, or makes it a note. */
const PRIVATE_ATTRIBUTE = `${PRIVATE_CLASS.source}|${/\shidden(?=[\s>=]|$)|display:\s*none/.source}`;
/** A class, a style or a Vue directive with the same effect. */
export const HIDDEN_ATTRIBUTE = new RegExp(
  `${PRIVATE_CLASS.source}|${/(display:\s*none|visibility:\s*hidden)|\s(v-(if|show)="false"|context="presenter")/.source}`,
  'i',
);
/** Pandoc and HTML. These notes have an end mark. */
export const NOTE_BLOCK = new RegExp(
  `^\\s*(${[
    /:{3,}\s*((speaker-)?notes?\b|hidden\b|\{[^}]*\.(notes|hidden|content-hidden)\b[^}]*\})[\s:]*/,
    /<(aside|details)\b[^>]*>/,
    new RegExp(`<div\\b[^>]*(${PRIVATE_ATTRIBUTE})[^>]*>?`),
  ]
    .map(({ source }) => source)
    .join('|')})`,
  'i',
);
export const BLOCK_START = /^\s*:{3,}\s*[^\s:]|<(aside|details|div)\b/gi;
export const BLOCK_END = /^\s*:{3,}\s*$|<\/(aside|details|div)>/gi;
/** A link definition that leads nowhere, such as `[//]: # text`. */
export const LINK_COMMENT = /^\s*(?:[-*+]\s+)?\[(?:\/\/[^\]]*\]:\s*(?:#|<>)?|(?!\^)[^\]]*\]:\s*(?:#|<>)(?=[\s("]|$))/;
/** A line on which a note or a comment starts. */
export const PRIVATE = [NOTE, NOTE_BLOCK, LINK_COMMENT, /<!--/];

/** The slide properties of remark, Marp, Slidev and Deckset. */
const PROPERTIES =
  'class|name|layout|template|count|exclude|background[\\w-]*|theme|paginate|header(-\\w+)?|footer(-\\w+)?|color|' +
  'size|style|transition|marp|math|headingDivider|slidenumbers?|slidecount|autoscale|build-lists|slide-\\w+|quotes';
/** These take one word, so “count: 3 messages” is text. */
const SENTENCE = /(name|count|size|color|quotes):\s*\w+\s+\w/.source;
export const PROPERTY = new RegExp(`^(?!${SENTENCE})_?(${PROPERTIES}):`);
export const DIRECTIVE = new RegExp(
  `^(_?(${PROPERTIES})\\s*:|\\.?(slide|element)(:|\\s+[\\w-]+=)|(fit|pause|stop|skip_slide)$|markdownlint|prettier-)`,
);
export const HIDDEN = new RegExp(
  `${/^\s*(exclude|hide|disabled):\s*true|[{\s](data-)?visibility=["']?hidden|^skip_slide$/.source}|^_?class:(.*[\\s,])?(${PRIVATE_NAMES})(?![\\w-])`,
);
/** Text that a slide tool puts on the title slide or on every slide. */
export const METADATA = /^\s*_?(subtitle|authors?|header|footer)\s*[:=](?!\s*(""|''|false)\s*$)/;

const WRAPPERS =
  'div|section|center|grid|split|span|p|br|hr|a|textarea|figure|picture|source|small|font|template|ul|ol|li|' +
  'blockquote|[a-z]+(-[a-z]+)+';
/** Tags that only arrange other content, including custom elements. */
export const WRAPPER = new RegExp(`</?(${WRAPPERS})(\\s[^<>]*)?/?>`, 'gi');
/** A line that only arranges the slide: Pandoc, remark, kramdown, Slidev, Deckset, a table of contents, or LaTeX. */
export const LAYOUT = new RegExp(
  `^(${[
    /:{3,}.*|::[\w-]+::/,
    /(\.[\w-]+)+\[|\]+/,
    /\{:[^}]*\}|\{[.#][\w-][^},]*\}/,
    /\[\.[\w-]+(:.*)?\]|\[\[?_?(toc|TOC)_?\]\]?/,
    /\\(newpage|vfill|centering|(big|med|small)skip|tiny|small|\w+size|[lL]arge|maketitle|tableofcontents)/,
    /\\([vh]space\*?|begin|end)(\{[^{}]*\}|\[[^\]]*\])+|\\((re)?newcommand|usepackage|setlength)[{\\[].*/,
    /(&nbsp;|\\|\s)+/,
  ]
    .map(({ source }) => source)
    .join('|')})?$`,
);
/** Hugo's and Quarto's shortcodes, and Liquid's tags, outside code spans. */
export const SHORTCODE = /(`+)[^`]*\1|\{\{[%<].*?[%>]\}\}|\{%.*?%\}/g;
/** MkDocs: the body is indented below this line. */
export const ADMONITION = /^\s*(?:!!!|===)\s+(?=[a-z"])([\w-]*)[^"]*(?:"(.*)")?\s*$/i;
/** Obsidian's tags. */
export const TAGS = /^(#[\p{L}_][\p{L}\p{N}_/-]*\s*)+$/u;

export const FRAGMENT =
  /class=["']?[^"'>]*\b(fragment|step)\b|\{[^{}]*\.fragment\b|^\s*:{3,}\s*fragment|[<\s]v-?click\b|\{\{[%<]\s*frag/i;
/** Each item of the next list is a fragment. */
export const INCREMENTAL = /^\s*:{3,}.*(?<!non)incremental|[<\s]v-?clicks\b|\[\.build-lists: *(true|all)/i;

/**
 * Returns the patterns for `\begin{name}` and `[name]`. Each name has its own pair, so that one block's end mark cannot
 * close another.
 * @param {string} name
 */
function foldNamed(name) {
  // In a sentence, “[details]” is more often a link.
  const condition = name === 'details' ? '(?==|\\]\\s*$)' : '';
  return /** @type {const} */ ({
    kind: 'comment',
    start: new RegExp(`\\\\begin\\{${name}\\}|\\[${name}${condition}(?:=[^[\\]]*)?\\](?![(:])`),
    end: new RegExp(`\\\\end\\{${name}\\}|\\[/${name}\\]`, 'i'),
    isFold: true,
  });
}

/**
 * Markup that runs from a start mark to an end mark, over any number of lines. A `comment` becomes a note, `style` is
 * dropped, and `media` is skipped with a warning. A `start` that begins with `^` must be first on its line. A fold
 * is text that its author hid without calling it a note.
 * @type {{ kind: 'comment' | 'style' | 'media' | 'table' | 'code', start: RegExp, end: RegExp, isFold?: true }[]}
 */
export const ENCLOSED = [
  { kind: 'comment', start: /<!--+/, end: /(?<!-)-+->/ },
  { kind: 'comment', start: /%%/, end: /%%/ },
  { kind: 'comment', start: /<[Nn]otes?>/, end: /<\/notes?>/i },
  { kind: 'comment', start: /\{\{[%<]\s*(?:speaker_)?notes?\s*[%>]\}\}/, end: /\{\{[%<]\s*\/\w*notes?\s*[%>]\}\}/ },
  { kind: 'comment', start: /\{%-?\s*comment\s*-?%\}/, end: /\{%-?\s*endcomment\s*-?%\}/ },
  { kind: 'comment', start: /\{::comment\}/, end: /\{:\/\w*\}/ },
  { kind: 'comment', start: /\{\/\*/, end: /\*\/\}/ },
  { kind: 'comment', start: /\\note\{/, end: /\}\s*$/ },
  { kind: 'comment', start: new RegExp(`^\\s*\\.(?:${PRIVATE_NAMES})\\[\\s*$`), end: /^\s*\]\s*$/, isFold: true },
  {
    kind: 'comment',
    start: new RegExp(`(?<![\\w.)\\]])\\.(?:${PRIVATE_NAMES})\\[`),
    end: /(?<!\[[^[\]]{0,200})\](?![([])/,
    isFold: true,
  },
  { kind: 'comment', start: /\{>>/, end: /<<\}/, isFold: true },
  { kind: 'comment', start: /\\begin\{comment\}|\\iffalse\b/, end: /\\end\{comment\}|\\fi\b/, isFold: true },
  { kind: 'comment', start: /\[SPOILER(?:=[^[\]]*)?\](?![(:])/, end: /\[\/spoiler\]/i, isFold: true },
  ...PRIVATE_NAMES.split('|').map(foldNamed),
  { kind: 'comment', start: new RegExp(`^/{3,} (?:${PRIVATE_NAMES})\\b`), end: /^\/{3,}\s*$/, isFold: true },
  {
    kind: 'comment',
    start: new RegExp(`\\{(?:\\{[%<]|%-?)\\s*(?:${PRIVATE_NAMES})\\b[^{}]*\\}\\}?`),
    end: new RegExp(`\\{(?:\\{[%<]\\s*/|%-?\\s*end)\\s*(?:${PRIVATE_NAMES})\\b[^{}]*\\}\\}?`),
    isFold: true,
  },
  { kind: 'style', start: /<style(?=[\s>])/, end: /<\/style>/ },
  { kind: 'media', start: /^\s*<script(?=[\s>])/, end: /<\/script>/ },
  { kind: 'media', start: /<svg(?=\s|$)|^\s*<svg>/, end: /<\/svg>/ },
  {
    kind: 'media',
    start: /<(?:iframe|video|audio|canvas|object)(?=\s|$)/,
    end: /<\/(iframe|video|audio|canvas|object)>|^(?!.*<(source|track)\b).*\/>\s*$/,
  },
  { kind: 'table', start: /^\s*(?:<center>)?<table\b[^>]*>/, end: /<\/table>/ },
  { kind: 'code', start: /^\s*<pre\b[^>]*>/, end: /<\/pre>/ },
];

/** Splits lines of Python, well enough to highlight them and to find the variables that they use. */

const TOKENS = /(#.*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[\p{L}\p{N}_]+)/u;
const NAME = /^[\p{L}_]/u;

/**
 * Returns a line's comments, strings and words at the odd indexes, and what lies between them at the even ones.
 * @param {string} line
 */
export const tokenize = (line) => line.split(TOKENS);

/**
 * Returns the names in the statement that starts at a line, without those of attributes.
 * @param {string} source
 * @param {number} line Counted from 1; 0 for none.
 */
export function namesInStatement(source, line) {
  /** @type {Set<string>} */
  const names = new Set();
  let openBrackets = 0;
  for (const text of line > 0 ? source.split('\n').slice(line - 1) : []) {
    const tokens = tokenize(text);
    for (const [index, token] of tokens.entries()) {
      if (index % 2 === 0) openBrackets += token.split(/[([{]/).length - token.split(/[)\]}]/).length;
      else if (NAME.test(token) && !tokens[index - 1].endsWith('.')) names.add(token);
      else if (tokens[index - 1] === '' && /^r?fr?$/i.test(tokens[index - 2] ?? '')) {
        for (const [, field] of token.matchAll(/\{([^{}]*)}/g)) {
          for (const name of namesInStatement(field, 1)) names.add(name);
        }
      }
    }
    if (openBrackets <= 0 && !text.endsWith('\\')) break;
  }
  return names;
}

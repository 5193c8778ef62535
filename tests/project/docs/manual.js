// The manual's Markdown pages, parsed.
import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { listFiles } from '../files.js';

export const ROOT = new URL('../../../', import.meta.url);

export const PAGES = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  ...listFiles(new URL('docs/', ROOT))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
];

/** Returns a page's tokens of the given types, including nested ones. */
export function tokensOf(page, ...types) {
  const tokens = [];
  marked.walkTokens(marked.lexer(readFileSync(new URL(page, ROOT), 'utf8')), (token) => {
    if (types.includes(token.type)) tokens.push(token);
  });
  return tokens;
}

/** Returns the text of a page's code blocks in one language. */
export const codeBlocks = (page, language) =>
  tokensOf(page, 'code')
    .filter(({ lang }) => lang === language)
    .map(({ text }) => text);

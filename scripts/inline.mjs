import { createHash } from 'node:crypto';

const STYLE_LINK = /<link rel="stylesheet" href="([^"]+)">/g;
const BOOT_SCRIPT = /<script id="boot"[^>]*><\/script>/;
const POLICY = /(<meta http-equiv="Content-Security-Policy" content=")[^"]*"/;
const OUTSIDE = /<(?:script|img|link)[^>]+(?:src|href)="(?!data:)[^"]*"/;

/**
 * A page with its styles and its script inside. The script takes the place of the one that picks between modules and
 * bundle, and the page's policy then allows that script and no request at all.
 *
 * @param {string} page
 * @param {string} script
 * @param {(file: string) => Promise<string>} styles  The text of a style sheet with all that it needs.
 * @param {string[]} [injected]  Scripts that `script` adds to the page, which the policy allows too.
 */
export async function inlined(page, script, styles, injected = []) {
  const sheets = new Map();
  for (const [, file] of page.matchAll(STYLE_LINK)) sheets.set(file, await styles(file));
  for (const part of [BOOT_SCRIPT, POLICY]) if (!part.test(page)) throw new Error(`the page has nothing like ${part.source} to replace`);
  const inside = script.replaceAll('</script', '<\\/script');
  // Functions as replacements: in a replacement string, `$&` has a meaning.
  const single = page
    .replace(POLICY, (_, start) => `${start}${policy([inside, ...injected])}"`)
    .replace(STYLE_LINK, (_, file) => `<style>${sheets.get(file)}</style>`)
    .replace(BOOT_SCRIPT, () => `<script>${inside}</script>`);
  const [rest] = single.replace(/<script>.*?<\/script>/gs, '').match(OUTSIDE) ?? [];
  if (rest) throw new Error(`the page still needs another file: ${rest}`);
  return single;
}

/** @param {string[]} scripts */
function policy(scripts) {
  const hashes = scripts.map((script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} 'wasm-unsafe-eval'`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    'font-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

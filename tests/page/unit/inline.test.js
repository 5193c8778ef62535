import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { inlined } from '../../../scripts/inline.mjs';

const policy = (text) => `<meta http-equiv="Content-Security-Policy" content="${text}">`;
const page = `${policy("script-src 'self'")}<link rel="stylesheet" href="www/a.css"><body><script id="boot" src="www/boot.js"></script></body>`;

test('styles and script move into the page', async () => {
  const single = await inlined(page, 'start()', async (file) => `/* ${file} */`);
  assert.match(single, /<style>\/\* www\/a\.css \*\/<\/style><body><script>start\(\)<\/script><\/body>$/);
});

test('no text of the script is taken for markup or for a replacement pattern', async () => {
  const single = await inlined(page, 'a("</script>$&")', async () => '$&');
  assert.match(single, /<style>\$&<\/style><body><script>a\("<\\\/script>\$&"\)<\/script><\/body>$/);
});

test('the policy allows the script that stands in the page, and no request', async () => {
  const [, allowed] = /content="([^"]*)"/.exec(await inlined(page, 'a("</script>")', async () => ''));
  assert.ok(allowed.startsWith("default-src 'none';"));
  assert.ok(allowed.includes(`'sha256-${createHash('sha256').update('a("<\\/script>")').digest('base64')}'`));
  assert.doesNotMatch(allowed, /connect-src|self|https?:/);
});

test('a page that would need another file is refused', async () => {
  await assert.rejects(inlined(`${page}<img src="logo.png">`, '', async () => ''), /logo\.png/);
  await assert.rejects(inlined('<body></body>', '', async () => ''), /boot/);
});

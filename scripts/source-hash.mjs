// Hashes everything that the one-file page is built from. Run directly, it verifies that the committed page is current.
import { createHash } from 'node:crypto';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const SOURCES = [
  'Cargo.lock',
  'Cargo.toml',
  'index.html',
  'package-lock.json',
  'python/Cargo.toml',
  'python/src',
  'scripts/bundle',
  'scripts/bundle.mjs',
  'scripts/inline.mjs',
  'scripts/notices.mjs',
  'src',
  'www',
];

/**
 * Lists the files at or below a path, in the same order on every platform.
 * @param {string} root
 * @param {string} path
 * @returns {AsyncGenerator<string>}
 */
async function* filesAt(root, path) {
  if (path === 'www/dist' || path.includes('/.')) return;
  if ((await stat(join(root, path))).isFile()) yield path;
  else for (const name of (await readdir(join(root, path))).sort()) yield* filesAt(root, `${path}/${name}`);
}

/**
 * Returns the HTML tag that records the hash.
 * @param {string} root
 */
export async function sourceHashTag(root) {
  const hash = createHash('sha256');
  for (const source of SOURCES) {
    for await (const file of filesAt(root, source)) hash.update(`\0${file}\0`).update(await readFile(join(root, file)));
  }
  return `<meta name="source-hash" content="${hash.digest('hex')}">`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const root = fileURLToPath(new URL('..', import.meta.url));
  const page = await readFile(join(root, 'gossip-workshop.html'), 'utf8');
  if (page.includes(await sourceHashTag(root))) {
    console.log('gossip-workshop.html matches the sources.');
  } else {
    console.error('gossip-workshop.html was built from different sources. Run: cargo xtask renew');
    process.exitCode = 1;
  }
}

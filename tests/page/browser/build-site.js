// Runs before the browser tests. Loading hundreds of separate modules takes longer than most tests do, so this bundles
// them, minified, into a site with the same entry points. Tests tagged @modules use the modules themselves.
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { ENGINE_FOLDER } from '../lessons/engine.js';

export const SITE = 'target/test-site';

const root = fileURLToPath(new URL('../../..', import.meta.url));

export default async function buildSite() {
  await cp(ENGINE_FOLDER, join(root, SITE, 'pkg'), { recursive: true });
  // The development engine has no one-file page.
  for (const path of ['index.html', 'www/boot.js', ...(process.env.DEV_ENGINE ? [] : ['www/dist'])]) {
    await cp(join(root, path), join(root, SITE, path), { recursive: true });
  }
  await build({
    absWorkingDir: root,
    entryPoints: ['www/main.js', 'www/ui/file-drops.js', 'www/worker.js', 'www/style.css'],
    outdir: `${SITE}/www`,
    bundle: true,
    format: 'esm',
    minify: true,
    loader: { '.woff2': 'dataurl' },
    // Only modules in www/engine/ resolve addresses against their own.
    banner: { js: `const ENGINE_FOLDER = new URL('/${SITE}/www/engine/', location.href);` },
    define: { 'import.meta.url': 'ENGINE_FOLDER' },
  });
}

// Rebuilds the engine or reloads the page when a source file changes.
import { once } from 'node:events';
import { relative, sep } from 'node:path';
import { watch } from 'chokidar';

const ENGINE_SOURCES = ['src', 'python/src', 'Cargo.toml', 'python/Cargo.toml'];
const PAGE_SOURCES = ['www', 'index.html', 'examples'];
/** Build output, hidden files, and editors' backups. */
const IGNORED = /^[.#]|~$|^(dist|target|pkg)$/;
/** Changes this close together count as one, such as a save and the formatting that follows it. */
const DEBOUNCE_MS = 100;

/**
 * Starts the first build and watches the sources. Returns a function that stops watching.
 * @param {string} root
 * @param {import('./server.mjs').DevServer} server
 * @param {() => Promise<string>} build Returns the engine's folder, or throws the error to show.
 */
export async function watchSources(root, server, build) {
  let isBuilding = false;
  let isOutdated = false;

  async function rebuild() {
    isOutdated = true;
    if (isBuilding) return;
    isBuilding = true;
    while (isOutdated) {
      isOutdated = false;
      const wait = server.hasEngine ? '' : ' The first build takes a few minutes.';
      server.show(`Building the engine…${wait}`);
      try {
        await server.loadEngine(await build());
      } catch (error) {
        const fallback = server.hasEngine ? ' The previous engine is still running.' : '';
        server.show(`The build failed.${fallback}`, error.message);
      }
    }
    isBuilding = false;
  }

  const watchers = await Promise.all([
    onChange(root, ENGINE_SOURCES, rebuild),
    onChange(root, PAGE_SOURCES, () => server.reload()),
  ]);
  rebuild();
  return () => Promise.all(watchers.map((watcher) => watcher.close()));
}

/**
 * @param {string} root
 * @param {string[]} paths
 * @param {() => void} callback
 */
async function onChange(root, paths, callback) {
  const ignored = (path) => IGNORED.test(relative(root, path).split(sep).at(-1));
  const watcher = watch(paths, { cwd: root, ignored, ignoreInitial: true });
  let timer;
  watcher.on('all', () => {
    clearTimeout(timer);
    timer = setTimeout(callback, DEBOUNCE_MS);
  });
  watcher.on('error', (error) => console.error(`Could not watch a file: ${error.message}`));
  await once(watcher, 'ready');
  return watcher;
}

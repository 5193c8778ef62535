// What earlier releases left in the browser.
import { readFileSync } from 'node:fs';

const FOLDER = new URL('../../fixtures/released/', import.meta.url);

/**
 * Fills `localStorage` and the store of images as a release left them. The page reads them at its next load.
 * @param {import('@playwright/test').Page} page
 * @param {string} commit
 */
export async function restoreStorage(page, commit) {
  const read = (name) => JSON.parse(readFileSync(new URL(`${commit}/${name}.json`, FOLDER), 'utf8'));
  await page.evaluate(
    async ([items, [{ name, store, keys, values }]]) => {
      Object.assign(localStorage, items);
      const request = indexedDB.open(name);
      request.onupgradeneeded = () => request.result.createObjectStore(store).put(values[0], keys[0]);
      await new Promise((resolve) => request.addEventListener('success', resolve));
    },
    [read('localStorage'), read('indexedDB')],
  );
}

// Some captions stay for only a few seconds, so a test on a slow machine could look too late. The page keeps a record.
import { expect } from '@playwright/test';

/** Lists in `window.captions` what the caption has said since the user last acted. Runs in the page. */
export function recordCaptions() {
  window.captions = [];
  const record = () => window.captions.push(document.getElementById('sentence').textContent);
  addEventListener('DOMContentLoaded', () => {
    const caption = document.getElementById('sentence');
    if (caption) new MutationObserver(record).observe(caption, { childList: true, characterData: true, subtree: true });
  });
  for (const type of ['click', 'keydown', 'drop', 'change']) {
    addEventListener(type, () => window.captions.splice(0), { capture: true });
  }
}

/**
 * Waits until the caption says `text`, or has said it since the user last acted.
 * @param {import('@playwright/test').Page} page
 * @param {string | RegExp} text  The whole caption, or a pattern.
 */
export function expectCaption(page, text) {
  const captions = () => page.evaluate(() => [...window.captions, document.getElementById('sentence')?.textContent]);
  const wanted = typeof text === 'string' ? text : expect.stringMatching(text);
  return expect.poll(captions, { intervals: [100] }).toContainEqual(wanted);
}

/** Records each change of a live region in `window.announced`. Runs in the page. */
export function recordAnnouncements() {
  window.announced = [];
  new MutationObserver((changes) => {
    const regions = changes.map(({ target }) =>
      (target.closest ? target : target.parentElement)?.closest('[aria-live]'),
    );
    for (const region of new Set(regions)) {
      if (region?.ariaLive === 'polite' && region.textContent) window.announced.push(region.textContent);
    }
  }).observe(document.body, { childList: true, characterData: true, subtree: true });
}

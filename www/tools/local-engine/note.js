/** The note below the one-file page that says which engine is running, and offers to load the one in pkg/. */
import { takeParameter } from '../../session/address.js';
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { forgetEngine, readPackage, storeEngine } from './package.js';

/** @import { LocalEngine } from './package.js' */

function useBuiltIn() {
  forgetEngine();
  location.reload();
}

/**
 * @param {object} page
 * @param {number} page.builtAt When this page was built, in milliseconds since 1970.
 * @param {LocalEngine | null} page.local The engine in use, unless it is the built-in one.
 * @param {(engine: LocalEngine) => Promise<unknown>} page.verify Rejects if the engine does not start.
 */
export function showEngineNote({ builtAt, local, verify }) {
  // Why index.html redirected here; see boot.js.
  const reason = takeParameter('instead');
  if (reason === null && !local) return;
  const say = words.localEngine;
  const host = el('aside', { className: 'engine-note', 'aria-label': say.title });
  const picker = el('input', { type: 'file', webkitdirectory: true, hidden: true });
  /** @type {(label: string, act: () => void) => unknown} */
  const link = (label, act) => html`<button type="button" @click=${act}>${label}</button>`;
  const show = (/** @type {string} */ text) =>
    render(
      html`<span aria-live="polite">${text}</span> ${picker} ${link(say.load, () => picker.click())}
        ${local ? link(say.useBuiltIn, useBuiltIn) : nothing} ${link(say.dismiss, () => host.remove())}`,
      host,
    );

  /** @param {File[]} files */
  async function load(files) {
    try {
      const engine = await readPackage(files);
      await verify(engine);
      storeEngine(engine);
      location.reload();
    } catch (error) {
      picker.value = '';
      show(say.failed(/** @type {Error} */ (error).message));
    }
  }

  picker.addEventListener('change', () => load([...(picker.files ?? [])]));

  const day = new Date(builtAt).toLocaleDateString(words.locale, { dateStyle: 'long', timeZone: 'UTC' });
  const contentType = reason?.match(/^type:([\w.+-]+\/[\w.+-]+)$/)?.[1];
  if (local) show(say.running(new Date(local.builtAt).toLocaleString(words.locale)));
  else if (contentType) show(say.wrongContentType(contentType));
  else if (reason === 'target') show(`${say.prebuilt(day)} ${say.failed(say.wrongTarget)}`);
  else show(reason === 'engine' ? say.available : say.prebuilt(day));
  document.body.append(host);
}

/** What the page needs of a browser, and what it says when it cannot start. The loader runs this before anything else. */
import { OUTDATED_ENGINE } from '../engine/version.js';

/** The oldest browsers that run the page. A test compares the style sheets and the README with them. */
export const MIN_VERSIONS = { Safari: '17.4', Chrome: '117', Edge: '117', Firefox: '125' };
export const BUNDLE_TARGETS = Object.entries(MIN_VERSIONS).map(([name, version]) => name.toLowerCase() + version);

/** @type {Record<string, () => unknown>} */
const REQUIRED_FEATURES = {
  WebAssembly: () => WebAssembly.instantiate,
  'web workers': () => Worker,
  'compression streams': () => new DecompressionStream('deflate-raw'),
  'the CSS selector :has()': () => CSS.supports('selector(:has(a))'),
  'CSS container queries': () => CSS.supports('container-type: size'),
  'CSS color-mix()': () => CSS.supports('color: color-mix(in srgb, red, blue)'),
  'CSS nesting': () => 'cssRules' in CSSStyleRule.prototype,
  popovers: () => 'popover' in HTMLElement.prototype,
  'recent JavaScript': () => 'groupBy' in Map && 'toWellFormed' in String.prototype,
};

/** Throws an error that names the features this browser lacks, if any. */
export function checkBrowser() {
  const missing = Object.keys(REQUIRED_FEATURES).filter((name) => {
    try {
      return !REQUIRED_FEATURES[name]();
    } catch {
      return true;
    }
  });
  if (missing.length > 0) throw new Error(`This browser lacks or has disabled ${missing.join(', ')}`);
}

/** Replaces the advice in index.html's notice about a slow start, which is wrong once a script runs. */
export function showLoading() {
  document.getElementById('slow-start')?.replaceChildren('Gossip Workshop is loading…');
}

/** Removes the notice that index.html shows if no script has run after a while. */
export function dismissSlowStartNotice() {
  document.getElementById('slow-start')?.remove();
}

const POLICY_NOTICE =
  'Gossip Workshop could not start, because this site’s content security policy does not allow its simulation to run. ' +
  'Download the file and open it from your computer, or host it on another site. An administrator can also allow ' +
  '“blob:” in worker-src and “wasm-unsafe-eval” in script-src.';
/** How browsers name the policy when they refuse to create a worker or to compile WebAssembly. */
const POLICY_ERROR = /content.security.policy|\bCSP\b/i;

let isWorkerForbidden = false;

/** Reports it if the site's policy forbids the worker, whose own error event names no cause. Call it before creating one. */
export function watchSecurityPolicy() {
  document.addEventListener('securitypolicyviolation', ({ blockedURI, disposition, effectiveDirective }) => {
    const isWorker = /^(worker|child|script)-src/.test(effectiveDirective) && blockedURI.startsWith('blob');
    if (!isWorker || disposition === 'report') return;
    isWorkerForbidden = true;
    showStartupNotice(POLICY_NOTICE);
  });
}

const BUNDLED_ADVICE = 'If the browser is recent, download the page again.';
const UNBUNDLED_ADVICE =
  'Reload the page in case a module failed to load. ' +
  'If the engine is missing from pkg/ or was built with “--target”, run “wasm-pack build” and reload.';

/** @param {unknown} error */
export function showStartupFailure(error, { isBundled = true } = {}) {
  const cause = String(error instanceof Error ? error.message : error).replace(/\.$/, '');
  if (isWorkerForbidden || POLICY_ERROR.test(cause)) return showStartupNotice(POLICY_NOTICE);
  if (cause === OUTDATED_ENGINE) {
    // The one-file page keeps its own copy of a loaded engine, which a new build does not replace.
    const remedy = isBundled ? 'Press “Use the prebuilt engine”.' : 'Run “wasm-pack build” and reload.';
    return showStartupNotice(`Gossip Workshop could not start. ${cause}. ${remedy}`);
  }
  const browsers = Object.entries(MIN_VERSIONS).map((entry) => entry.join(' '));
  const advice = isBundled ? BUNDLED_ADVICE : UNBUNDLED_ADVICE;
  const needs = `It needs one of these browsers, or a later version: ${browsers.join(', ')}.`;
  showStartupNotice(`Gossip Workshop could not start. ${cause}. ${needs} ${advice}`);
}

/** @param {string} text */
function showStartupNotice(text) {
  const [notice, status] = ['notice', 'status'].map((id) => /** @type {HTMLElement} */ (document.getElementById(id)));
  dismissSlowStartNotice();
  notice.textContent = text;
  notice.hidden = false;
  status.textContent = 'not running';
}

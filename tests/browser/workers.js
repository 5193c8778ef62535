/** Lets a test see what the page's workers are busy with. */

/** An init script. Counts all requests, and keeps those that a live worker has not answered yet. */
export function trackRequests() {
  const pending = new Map();
  window.pendingRequests = () => [...pending.values()].flatMap((requests) => [...requests.values()]);
  const sent = [];
  window.requestCount = (kind) => sent.filter((name) => name === kind).length;
  const { postMessage, terminate } = Worker.prototype;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (!pending.has(this)) {
      pending.set(this, new Map());
      this.addEventListener('message', ({ data }) => pending.get(this)?.delete(data.id));
    }
    pending.get(this).set(message.id, message);
    sent.push(message.name);
    postMessage.call(this, message, ...rest);
  };
  Worker.prototype.terminate = function () {
    pending.delete(this);
    terminate.call(this);
  };
}

/**
 * Returns how many requests of one kind are under way.
 * @param {import('@playwright/test').Page} page
 * @param {string} name
 */
export const pendingRequests = (page, name) =>
  page.evaluate((kind) => window.pendingRequests().filter((request) => request.name === kind).length, name);

/** Keeps requests of the given kinds from their workers until `releaseRequests`. Runs in the page. */
export function holdRequests(kinds) {
  const { postMessage } = Worker.prototype;
  window.heldRequests = [];
  Worker.prototype.postMessage = function (message, ...rest) {
    const send = () => postMessage.call(this, message, ...rest);
    if (kinds.includes(message.name)) window.heldRequests.push({ kind: message.name, send });
    else send();
  };
  window.releaseRequests = () => {
    Worker.prototype.postMessage = postMessage;
    for (const { send } of window.heldRequests) send();
  };
}

/**
 * Waits until `holdRequests` has kept a request of one kind.
 * @param {import('@playwright/test').Page} page
 * @param {string} name
 */
export const untilHeld = (page, name) =>
  page.waitForFunction((wanted) => window.heldRequests.some(({ kind }) => kind === wanted), name);

/** @param {import('@playwright/test').Page} page */
export const releaseRequests = (page) => page.evaluate(() => window.releaseRequests());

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
      this.addEventListener('message', ({ data }) => 'progress' in data || pending.get(this)?.delete(data.id));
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

/** Waits until no run or lesson is being opened. Needs `trackRequests`. */
export const untilOpened = (page) =>
  page.waitForFunction(
    (kinds) => window.pendingRequests().every(({ name }) => !kinds.includes(name)),
    ['open', 'parse', 'challenges', 'create', 'rehearse', 'forecast', 'seek'],
    { polling: 20 },
  );

/** Holds back requests of these kinds until `releaseRequests`. Calls add up. Runs in the page. */
export function holdRequests(kinds) {
  if (!window.heldRequests) {
    window.heldRequests = new Map();
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message, ...rest) {
      const send = () => postMessage.call(this, message, ...rest);
      if (window.heldRequests.has(message.name)) window.heldRequests.get(message.name).push(send);
      else send();
    };
  }
  for (const kind of kinds) window.heldRequests.set(kind, []);
}

/**
 * Waits until `holdRequests` has held back a request of this kind.
 * @param {import('@playwright/test').Page} page
 * @param {string} kind
 */
export const untilHeld = (page, kind) => page.waitForFunction((name) => window.heldRequests.get(name).length > 0, kind);

/**
 * Sends the held requests of these kinds, in this order, and stops holding them back.
 * @param {import('@playwright/test').Page} page
 * @param {string[]} kinds
 */
export const releaseRequests = (page, kinds) =>
  page.evaluate((names) => {
    for (const name of names) {
      for (const send of window.heldRequests.get(name)) send();
      window.heldRequests.delete(name);
    }
  }, kinds);

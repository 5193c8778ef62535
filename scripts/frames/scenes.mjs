import { deflateRawSync } from 'node:zlib';

/** @typedef {import('@playwright/test').Browser} Browser */

/** A cluster in which each node tells one other each round, for ever: news takes some twenty rounds to reach ten thousand. @param {number} nodes @param {string} topology */
const spreading = (nodes, topology) => `gossip 8\nprotocol rumor\nnodes ${nodes}\ntopology ${topology}\nseed 1\nset mode push\nset latency 100ms..250ms\n`;

/** @type {(address: string, nodes: number, topology: string) => string} */
export const spreadingLink = (address, nodes, topology) =>
  `${address}#run=1.${deflateRawSync(spreading(nodes, topology)).toString('base64url')}`;

/** A page that only clears a canvas of the same size, and answers a hand by way of a worker that does nothing else: what the machine can do at best. @param {Browser} browser @param {{ width: number, height: number }} screen */
export async function blank(browser, screen) {
  const page = await browser.newPage({ viewport: screen });
  await page.setContent('<body style="margin:0"><canvas></canvas><p id="answer" style="position:absolute">0</p>');
  await page.evaluate(() => {
    const canvas = /** @type {HTMLCanvasElement} */ (document.querySelector('canvas'));
    canvas.width = innerWidth;
    canvas.height = innerHeight;
    const context = canvas.getContext('2d');
    const worker = new Worker(URL.createObjectURL(new Blob(['onmessage = ({ data }) => postMessage(data + 1)'])));
    const answer = /** @type {Element} */ (document.querySelector('#answer'));
    worker.onmessage = ({ data }) => (answer.textContent = data);
    for (const event of ['keydown', 'click']) addEventListener(event, () => worker.postMessage(Number(answer.textContent)));
    requestAnimationFrame(function frame() {
      context?.clearRect(0, 0, canvas.width, canvas.height);
      requestAnimationFrame(frame);
    });
  });
  return page;
}

/** A cluster while news spreads in it: the most that is ever painted anew. @param {Browser} browser @param {{ width: number, height: number }} screen @param {string} address @param {number} nodes */
export async function openSpreading(browser, screen, address, nodes, topology = 'mesh') {
  const page = await browser.newPage({ viewport: screen });
  await page.goto(spreadingLink(address, nodes, topology));
  const status = page.locator('#status');
  await status.filter({ hasText: `${nodes.toLocaleString('en-US')} up` }).waitFor();
  await page.keyboard.press('i');
  await status.filter({ hasText: 'know' }).waitFor();
  return page;
}

/** Milliseconds from navigation until the status line states the run. @param {Browser} browser @param {{ width: number, height: number }} screen @param {string} address */
export async function startUp(browser, screen, address) {
  const page = await browser.newPage({ viewport: screen });
  const start = performance.now(); // not the page's own clock: index.html leads to another page
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => / of \d/.test(document.querySelector('#status')?.textContent ?? ''));
  const ms = performance.now() - start;
  await page.close();
  return ms;
}

// Times workload W4 in Chromium, second by second: node benches/mass-crash.mjs [PKG...]
// Each PKG is a folder that `wasm-pack build` made; the default is pkg/. Several builds take turns after each simulated
// second, so that they share the machine's ups and downs. Times are CPU time of the page's thread, with nothing drawn.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import config from '../playwright.config.js';

const CRASH_S = 20;
const END_S = 60;
const SCENARIO = `gossip 8; protocol swim; nodes 10000; seed 1; set loss 1%; at ${CRASH_S}s kill 5%`;

/**
 * Opens a page with the run at time zero.
 * @param {import('@playwright/test').Browser} browser
 * @param {string} pkg
 */
async function open(browser, pkg) {
  const page = await browser.newPage();
  const loader = new URL('../www/engine/load.js', import.meta.url);
  const paths = [loader, join(pkg, 'gossip_workshop_bg.js'), join(pkg, 'gossip_workshop_bg.wasm')];
  const files = await Promise.all(paths.map((path) => readFile(path, 'base64')));
  const run = await page.evaluateHandle(
    async ([scenario, loader, bindings, wasm]) => {
      const { instantiate } = await import(`data:text/javascript;base64,${loader}`);
      const glue = await import(`data:text/javascript;base64,${bindings}`);
      const bytes = Uint8Array.from(atob(wasm), (character) => character.charCodeAt(0));
      const { memory } = await instantiate(glue, bytes);
      return { engine: new glue.Workshop(glue.parse_scenario(scenario)), memory };
    },
    [SCENARIO, ...files],
  );
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const threadSeconds = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ThreadTime').value;
  };
  return { pkg, run, threadSeconds, times: [] };
}

/** Plays up to `second` in slices and asks for a frame, as the page does. Runs in the browser. */
function play({ engine }, second) {
  while (engine.now() < second * 1e6) engine.advance(second * 1e6, 2048);
  engine.frame((second - 0.5) * 1e6);
}

const folders = process.argv.length > 2 ? process.argv.slice(2) : [fileURLToPath(new URL('../pkg', import.meta.url))];
const browser = await chromium.launch(config.use?.launchOptions);
try {
  const builds = [];
  for (const pkg of folders) builds.push(await open(browser, pkg));
  for (let second = 1; second <= END_S; second += 1) {
    for (const { run, threadSeconds, times } of builds) {
      const start = await threadSeconds();
      await run.evaluate(play, second);
      times.push((await threadSeconds()) - start);
    }
  }
  const table = {};
  for (const { pkg, run, times } of builds) {
    const slowest = Math.max(...times);
    table[pkg] = {
      'slowest second': times.indexOf(slowest) + 1,
      'its ms': Math.round(1000 * slowest),
      'ms after the crash': Math.round(1000 * times.slice(CRASH_S).reduce((sum, time) => sum + time)),
      MiB: await run.evaluate(({ memory }) => Math.ceil(memory.buffer.byteLength / 2 ** 20)),
      digest: await run.evaluate(({ engine }) => engine.digest()),
    };
  }
  console.table(table);
} finally {
  await browser.close();
}

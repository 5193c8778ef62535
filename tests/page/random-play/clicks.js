// Plays the exercise click by click.
import assert from 'node:assert/strict';
import { startEngine } from '../frames/page.js';
import { Checker } from './claims.js';
import { Exercise } from './exercise.js';

const FRAME_MS = { busy: 700, idle: 5000 };

const client = await startEngine();

/** Plays pairs of a target and a wait, and checks every frame. Returns the page. */
export async function play(clicks, { nodes = 4, seed = 1 } = {}) {
  const page = await Exercise.start(client, nodes, seed);
  const checker = new Checker(page);
  try {
    for (const [target, waitMs] of clicks) {
      const before = page.caption;
      const isEnabled = await page.click(target);
      await page.frame(1);
      if (isEnabled && page.isOpening) assert.notEqual(page.caption, before, 'The caption ignores a click.');
      let isBusy = checker.check();
      for (let leftMs = waitMs; leftMs > 0; ) {
        const ms = Math.min(leftMs, isBusy ? FRAME_MS.busy : FRAME_MS.idle);
        await page.frame(ms);
        isBusy = checker.check();
        leftMs -= ms;
      }
    }
  } catch (cause) {
    const { history, shown } = page.run;
    const run = `${nodes} nodes, seed ${seed}, at ${shown.now / 1e6}s: ${history.commands.join('; ')}`;
    throw new Error(`${cause.message}\n“${page.caption}”\n${run}`, { cause });
  }
  return page;
}

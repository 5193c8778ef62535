// TCP messages that wait at a partition, and the runs that release 782aa227 stored before they did.
import { readdirSync, readFileSync } from 'node:fs';
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { dropFile, expect, expectCaption, linkTo, press, status, test } from './fixtures.js';
import { sample } from './sampling.js';

const FOLDER = new URL('../../fixtures/released/782aa22/', import.meta.url);
const released = (name) => readFileSync(new URL(name, FOLDER), 'utf8');
const savedRun = (page) =>
  page.evaluate(() => {
    dispatchEvent(new Event('pagehide'));
    return JSON.parse(sessionStorage['gossip-workshop.run.1']);
  });

test('a Cassandra write waits at a partition, and succeeds if it heals in time @disk-only', async ({ page }) => {
  await page.addInitScript(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    window.drawnTexts = new Set();
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      window.drawnTexts.add(text);
      fillText.call(this, text, ...rest);
    };
  });
  const drawn = () => page.evaluate(() => [...window.drawnTexts].join('\n'));
  const commands = 'at 0s partition 1 | 2-3\nat 10ms put 1 item tea\nat 500ms heal';
  await page.goto(linkTo(`gossip 6\nprotocol cassandra\nnodes 3\nseed 1\n${commands}\n`));
  await expect.poll(drawn).toMatch(/write.* \(waiting\)/i);
  await speedUpClock(page);
  await expect.poll(drawn, { timeout: 20_000 }).toMatch(/write \(resent after/i);
  await expect(status(page)).toContainText('3 of 3');
  expect(await drawn()).not.toMatch(/failed/i);
});

test('the files of release 782aa227 replay as they were saved @sampled', async ({ page }) => {
  for (const name of sample(
    7,
    readdirSync(FOLDER).filter((file) => file.endsWith('.gossip')),
  )) {
    await page.goto('index.html?nodes=7');
    await expect(status(page)).toContainText('of 7 ');
    await dropFile(page, name, released(name));
    await expectCaption(page, words.share.same);
  }
});

test('a link of that release keeps its model until it is updated', async ({ page }) => {
  await page.goto(`index.html${JSON.parse(released('links.json')).cassandra_partition}`);
  await expectCaption(page, words.share.same);
  await expect(page.getByRole('alert')).toContainText(words.notice.discardsAtPartitions);
  expect((await savedRun(page)).setup.knobs.tcp).toBe('resend');
  await press(page, words.notice.update);
  await expect.poll(async () => (await savedRun(page)).setup.knobs.tcp).toBeUndefined();
  await expect(page.getByRole('alert')).toBeHidden();
});

test('a run that the release kept for a reload keeps its model', async ({ page }) => {
  const stored = JSON.parse(released('sessionStorage.json'));
  await page.goto(JSON.parse(stored['gossip-workshop.run.1']).address.replace('PAGE', 'index.html'));
  await expectCaption(page, words.share.same);
  // Runs after the unloading page has saved its own run.
  await page.addInitScript((items) => {
    const base = location.href.split('#')[0];
    for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value.replace('PAGE', base));
  }, stored);
  await page.reload();
  await expect(page.getByRole('alert')).toContainText(words.notice.discardsAtPartitions);
  expect(await savedRun(page)).toMatchObject({ format: 6, setup: { knobs: { tcp: 'resend' } } });
});

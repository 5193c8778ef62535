// Node names with special characters survive a link, a saved page and an SVG export.
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import words from '../../../www/words/en.js';
import { saveAs } from './downloads.js';
import { dropFile, expect, expectCaption, openRun, press, selectTab, test } from './fixtures.js';
import { patternOf } from './text.js';

/** Each has characters that mean something in HTML, in a scenario, in a URL or in a replacement string. */
const NAMES = ['</script>', 'a#b; c', '50% & $&', '李 Zoë'];
const EDGES = `source,target\n${NAMES[0]},${NAMES[1]}\n${NAMES[1]},${NAMES[2]}\n${NAMES[2]},${NAMES[3]}\n`;

async function expectNames(page) {
  for (const [index, name] of NAMES.entries()) {
    await expect(page.getByRole('button', { name: `Node ${index + 1}, ${name}, up` })).toBeAttached();
  }
}

async function openNamedGraph(page) {
  await openRun(page, 'nodes 5', '', 'www/dist/gossip-workshop.html');
  await dropFile(page, 'friends.csv', EDGES);
  await expectNames(page);
}

test('a link and a saved page keep the names @disk-only', async ({ page, context }, info) => {
  await openNamedGraph(page);
  await press(page, 'Share');
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  const copy = await saveAs(page, words.share.savePage, info.outputPath('copy.html'));

  for (const address of [link, pathToFileURL(copy).href]) {
    const other = await context.newPage();
    await other.goto(address);
    await expectCaption(other, patternOf(words.share.same));
    await expectNames(other);
    await other.close();
  }
});

test('an exported Topology view shows the names @disk-only', async ({ page }, info) => {
  await openNamedGraph(page);
  await page.keyboard.press('s');
  await page.getByRole('tab', { name: 'Topology', exact: true }).click();
  await expect(page.locator('#views')).toContainText(NAMES[0]);
  await press(page, 'Share');
  await selectTab(page, words.share.tabs.figure);
  const figure = await saveAs(page, words.share.svg, info.outputPath('topology.svg'));

  const labels = await page.evaluate(
    (svg) => {
      const parsed = new DOMParser().parseFromString(svg, 'image/svg+xml');
      return Array.from(parsed.querySelectorAll('text'), (label) => label.textContent.trim());
    },
    await readFile(figure, 'utf8'),
  );
  expect(labels).toEqual(expect.arrayContaining(NAMES));
});

test('choosing a system that cannot use the graph says that it is gone', async ({ page }) => {
  await openRun(page, 'nodes 5');
  await dropFile(page, 'friends.csv', EDGES);
  await expectNames(page);
  await page.locator('#title').getByRole('button').click();
  await page.getByRole('dialog').getByRole('button', { name: /^SWIM/ }).click();
  await expect(page.locator('#notice')).toContainText('your graph');
  await page.goBack();
  await expectNames(page);
});

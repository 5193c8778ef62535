// The page shows what ran: merged words, a program's crash, an unused program, and the rules of a challenge.
import { readFileSync } from 'node:fs';
import { LANGUAGES } from '../../../www/words/words.js';
import { afterCaption, speedUpClock } from './clock.js';
import { dropFile, expect, expectAccessible, expectCaption, status, test } from './fixtures.js';
import '../lessons/languages.js';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const TYPO = read('../../fixtures/cases/programs/wrong-typo-a.py').replace(/^/gm, '| ');
const { en, de } = LANGUAGES;

async function open(page, address, name, text) {
  await page.goto(`index.html${address}`);
  await expect(status(page)).toContainText('4');
  await dropFile(page, name, text);
}

test('a run that was saved with words under a merge rule names the correction, and no word wins', async ({ page }) => {
  const commands = 'at 1s inject 1 pizza; at 1s inject 3 sushi\n# stands at 20000000 us, digest 0123456789abcdef';
  await open(page, '', 'union.gossip', `gossip 1; protocol anti-entropy; set merge union; ${commands}`);
  await expect(page.getByText('the merge rule now also applies')).toBeVisible();
  await afterCaption(page, (options) => expect(page.locator('#sentence')).toContainText('All four have', options));
});

test('a scenario error has its line and its identifiers in German @exhaustive', async ({ page }) => {
  await open(page, '?lang=de', 'typo.gossip', 'gossip 4\nnodes 4\nset stopp never\n');
  // Text without a translation appears in English.
  const german = (english) => de.engine[english] ?? english;
  const unknown = german('Unknown setting “#”.').replace('#', 'stopp');
  const message = german('# Did you mean “#”?').replace('#', unknown).replace('#', 'stop');
  await expect(page.getByText(`3: ${message}`)).toBeVisible();
});

test('a program that crashes says so, and an unused one is pointed out', async ({ page }) => {
  await speedUpClock(page);
  await open(page, '', 'crash.gossip', `gossip 4\nprotocol program\nat 0s inject 1 pizza\n${TYPO}`);
  await expectCaption(page, /NameError/);
  await dropFile(page, 'unused.gossip', `gossip 4\n${TYPO}`);
  await expect(page.getByText('Line 2: The program is ignored')).toBeVisible();
});

test('a scenario warns of each negative value that is read as a range', async ({ page }) => {
  await open(page, '', 'sum.gossip', 'gossip 7; protocol push-sum; nodes 6; at 0s read 1 -5; at 0s read 2 -3');
  await expect(page.getByText(/applies to nodes 1-5.*applies to nodes 2-3/)).toBeVisible();
  await dropFile(page, 'small.gossip', 'gossip 7; protocol push-sum; nodes 4; at 0s read 1 -6');
  await expect(page.getByText(/applies to nodes 1-6/)).toBeVisible();
});

test('the editor lists the function that the page’s rules call', async ({ page }) => {
  await open(page, '', 'ring.yaml', read('../../../examples/sensor-ring.yaml'));
  await expect(page.locator('#functions')).toContainText('random_peer()');
});

test('a challenge file shows its rules, and warns of a test that an empty program passes', async ({ page }) => {
  const file = read('../../../examples/sensor-ring.yaml').replace('- by 60s converged', '');
  await open(page, '', 'ring.yaml', file);
  await expect(page.getByText(/An empty program.*“battery”/)).toBeVisible();
  await page.getByRole('button', { name: en.program.rules.title }).click();
  await expect(page.getByRole('region', { name: en.program.rules.title })).toContainText('25% of messages are lost.');
  await expectAccessible(page);
});

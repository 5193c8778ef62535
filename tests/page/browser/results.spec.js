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

test('a run that was saved with words under a merge rule says that it changed, and no word wins', async ({ page }) => {
  const commands = 'at 1s inject 1 pizza; at 1s inject 3 sushi\n# stands at 20000000 us, digest 0123456789abcdef';
  await open(page, '', 'union.gossip', `gossip 1; protocol anti-entropy; set merge union; ${commands}`);
  await expect(page.getByRole('alert')).toContainText(en.share.corrected);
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

test('a program that crashes says so, and an unused one is refused', async ({ page }) => {
  await speedUpClock(page);
  await open(page, '', 'crash.gossip', `gossip 4\nprotocol program\nat 0s inject 1 pizza\n${TYPO}`);
  await expectCaption(page, /NameError/);
  await dropFile(page, 'unused.gossip', `gossip 4\n${TYPO}`);
  await expect(page.getByText('Line 2: “rumor” does not run programs')).toBeVisible();
});

test('a program whose known cannot be read is told so, and gets no count', async ({ page }) => {
  const program = read('../../fixtures/cases/inputs/missing-known-called-stuck.py').replace(/^/gm, '| ');
  await speedUpClock(page);
  await open(page, '', 'heard.gossip', `gossip 8\nprotocol program\nat 0s inject 1\n${program}`);
  await expectCaption(page, /Node 1 needs a global dict named known/);
  await expect(page.locator('#status')).toHaveText(/^Node 1 needs a global dict named known[^;]*$/);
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

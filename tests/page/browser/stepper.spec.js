// Stepping through a student's program, and the editor's errors and class grading.
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, expectAccessible, press, test } from './fixtures.js';
import { variant } from './sampling.js';

const { program, stepper } = words;
const { captions, notes } = stepper;

const OVERWRITES = `known = {}

def on_write(key, value):
    known[key] = value

def on_message(sender, message):
    for key, value in message.items():
        if value != known.get(key):
            known[key] = value

def on_tick():
    for peer in random_peers(1):
        send(peer, known)
`;

const editor = (page) => page.getByRole('textbox', { name: program.editor });
const caption = (page) => page.locator('#sentence');
const currentLine = (page) => page.locator('.debugger [aria-current]');
const expectLine = (page, line) => expect(currentLine(page).locator('.number')).toHaveText(String(line));

async function write(page, text) {
  await page.goto('index.html#write');
  await editor(page).fill(text);
}

async function openFailure(page, name = stepper.openFailure) {
  await press(page, program.run);
  await page.getByRole('button', { name }).click();
  await expect(currentLine(page)).toBeVisible();
}

const followedNode = async (page) => Number(await page.getByRole('spinbutton', { name: stepper.node }).inputValue());

test('from the opening to the rule, to the editor, to a failed test, to the stepper @exhaustive', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await page.locator('.deck .proposed').click();
  await page.getByRole('button', { name: words.actions.showRule[0] }).click();
  await page.getByRole('button', { name: words.code.edit }).click();
  await expect(editor(page)).toHaveValue(/def on_message/);
  const rule = (await editor(page).inputValue()).split('\n');
  await openFailure(page, stepper.openRun);

  // A rumor alone does not survive faults: the stepper opens at the tick that should have sent the update again.
  await expect(page.locator('.debugger h2')).toHaveText(stepper.failed(await page.locator('.failed b').textContent()));
  const line = Number(await currentLine(page).locator('.number').innerText());
  await expect(currentLine(page).locator('code')).toHaveText(rule[line - 1].trim());
  await expect(page.locator('.debugger .call')).toContainText('on_tick');
  await press(page, stepper.edit);
  const cursor = await editor(page).evaluate((area) => area.value.slice(0, area.selectionStart).split('\n').length);
  expect(cursor).toBe(line);
});

test('the Code tab shows a Python node’s own source, and steps through it', async ({ page }) => {
  await write(page, OVERWRITES);
  await press(page, stepper.open);
  await press(page, stepper.edit);
  await press(page, words.notice.close);
  await press(page, words.actions.workbench[0]);
  await page.getByRole('tab', { name: words.workbench.tabs.code }).click();
  await expect(page.locator('.debugger li code').nth(7)).toHaveText('if value != known.get(key):');
  await page.locator('.view-options').getByLabel(words.workbench.options.node).fill('2');
  await page.keyboard.press('Enter');
  await expect(page.locator('.debugger .call')).toContainText(stepper.call('', 2, ''));
  const control = (name) => page.locator('.debugger').getByRole('button', { name, exact: true });
  await control(stepper.nextEvent).click();
  await expect(currentLine(page)).toContainText('def on_');
  await control(stepper.step).click();
  await expect(currentLine(page)).toContainText('for ');
  await page.getByRole('tab', { name: words.workbench.tabs.cluster }).click();
  await expect(page.locator('.debugger')).toBeHidden();
});

test('a failed test opens at the line at fault, and steps both ways', async ({ page }) => {
  await write(page, OVERWRITES);
  await openFailure(page);
  const node = await followedNode(page);
  await expectLine(page, 9);
  await expect(caption(page)).toHaveText(captions.regresses(node));
  await expect(page.locator('.debugger header p')).toContainText(program.shrunk(2, 4));
  await expect(page.locator('.debugger header p')).not.toContainText(stepper.noLine);
  await expect(page.locator('.debugger li.ran .number')).toHaveText(['6', '7', '8']);
  const [, key, newer, older] = /known\[(.*)] .* (\d) .* (\d)/.exec(
    await currentLine(page).locator('.note').innerText(),
  );
  expect(Number(older)).toBeLessThan(Number(newer));
  const row = (name) => page.locator('.debugger dl > div').filter({ has: page.getByText(name, { exact: true }) });
  await expect(row('message')).toContainText(`${key}: ${older}`);
  await expect(row('known')).toContainText(`${key}: ${newer}`);
  await expectAccessible(page);

  await press(page, stepper.step);
  await expectLine(page, 7);
  await expect(row('known')).toContainText(`${key}: ${older}`);
  await page.keyboard.press('PageUp');
  await page.keyboard.press('ArrowLeft');
  await expectLine(page, 8);
  await expect(currentLine(page)).toContainText(notes.condition(`${older} != ${newer}`, 'True'));

  const call = page.locator('.debugger .call');
  const blamed = await call.innerText();
  await press(page, stepper.nextEvent);
  await expect(call).not.toHaveText(blamed);
  await expect(currentLine(page)).toContainText('def on_');
  await press(page, stepper.back);
  await expect(call).toHaveText(blamed);
  await expect(caption(page)).toHaveText(captions.finished(node));
});

test('a crash opens at its line, and Edit puts the cursor there', async ({ page }) => {
  await write(page, OVERWRITES.replace('known.get(key)', 'known[key]'));
  await openFailure(page);
  await expectLine(page, 8);
  await expect(currentLine(page)).toContainText('KeyError');
  const node = await followedNode(page);
  await press(page, stepper.nextEvent);
  await expect(caption(page)).toHaveText(captions.noLaterCall(node));
  await page.keyboard.press('Escape');
  await expect(editor(page)).toBeFocused();
  await page.keyboard.type('  # here');
  await expect(editor(page)).toHaveValue(/known\[key]: {2}# here\n/);
});

test('any program steps without a test, on any node, through a long loop', async ({ page }) => {
  await write(page, OVERWRITES.replace('value):\n', 'value):\n    for i in range(60):\n        pass\n'));
  await press(page, stepper.open);
  await expect(caption(page)).toHaveText(captions.on_write(1));
  for (let step = 0; step < 122; step += 1) await page.keyboard.press('ArrowRight');
  await expectLine(page, 6);
  await expect(currentLine(page)).toContainText(notes.set("known['x1']", '1'));
  await page.getByRole('spinbutton', { name: stepper.node }).fill('3');
  await page.keyboard.press('Enter');
  await expect(page.locator('.debugger .call')).toContainText(stepper.call('', 3, ''));
});

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
]) {
  test(
    `the variables of the current line stay in view at ${viewport.width} pixels`,
    variant(viewport.width === 390),
    async ({ page }) => {
      await page.setViewportSize(viewport);
      const globals = Array.from({ length: 20 }, (_, index) => `unused${index} = ${index}; `).join('');
      const text = OVERWRITES.replace('known = {}', `${globals}known = {}`);
      await write(
        page,
        `limit = 0; ${text.replace('known[key] = value\n\ndef on_t', 'known[key] = value + limit\n\ndef on_t')}`,
      );
      await openFailure(page);
      await expectLine(page, 9);
      await expect(page.locator('.debugger .used dt')).toHaveText(['limit', 'known', 'key', 'value']);
      for (const value of await page.locator('.debugger .used dd').all()) {
        await expect(value).toBeInViewport({ ratio: 0.9 });
      }
    },
  );
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('errors, and the line at fault, are visible without scrolling @exhaustive', async ({ page }) => {
    await write(page, `${OVERWRITES}${'\n'.repeat(40)}if known\n${'\n'.repeat(40)}`);
    await press(page, program.run);
    await expect(page.getByRole('alert').filter({ hasText: 'SyntaxError' })).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.editor .wrong')).toBeInViewport();
    await editor(page).fill(OVERWRITES.replace('known.get(key)', 'known[key]'));
    await press(page, program.run);
    await expect(page.locator('.trials .failed p')).toBeInViewport({ ratio: 0.99 });
    await press(page, stepper.openFailure);
    await expect(currentLine(page)).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('button', { name: stepper.nextEvent })).toBeInViewport({ ratio: 0.99 });
  });
});

test('an assignment that lacks `global` is not said to change the global', async ({ page }) => {
  await write(page, OVERWRITES.replace('    known[key] = value\n', '    known = {key: value}\n    known = {}\n'));
  await press(page, stepper.open);
  await expectLine(page, 3);
  for (const line of [4, 5]) {
    await page.keyboard.press('ArrowRight');
    await expectLine(page, line);
    await expect(caption(page)).not.toHaveText(captions.changes(1, 'known'));
    await expect(page.locator('.debugger .changing dd')).toHaveText(line === 4 ? [] : ["{'x1': 1}"]);
  }
});

test('an interrupted class grading says that it is incomplete', async ({ page }) => {
  await write(page, OVERWRITES.replace('!= known.get(key)', '> known.get(key, 0)'));
  await press(page, program.share);
  await expect(page).toHaveURL(/#write=1\./);
  await press(page, program.classroom);
  const dialog = page.locator('#classroom');
  // More students than any pool grades at a time.
  const students = Array.from({ length: 19 }, (_, i) => `Student ${i + 1} ${page.url()}`);
  await dialog.getByRole('textbox', { name: program.links }).fill(['no link', ...students].join('\n'));
  await dialog.evaluate((element) => {
    const observer = new MutationObserver(() => {
      if (!element.querySelector('li')) return;
      observer.disconnect();
      element.close();
    });
    observer.observe(element, { childList: true, subtree: true });
  });
  await press(page, program.check);
  await expect(dialog).toBeHidden();
  await press(page, program.classroom);
  await expect(dialog.getByRole('alert')).toHaveText(program.interrupted(1, 20));
  await expect(dialog.locator('dd b')).toContainText([program.total(0, 12), program.unfinished, program.notGraded]);
  await expect(dialog.locator('dd').last().locator('li')).toHaveCount(0);
  await press(page, program.check);
  await expect(dialog.getByRole('alert')).toHaveCount(0);
});

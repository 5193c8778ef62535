// Questions that students ask. In Present, a lecturer answers each of them within three actions.
// Four more have no such answer in the opening: “What if a node joins late?”, “What if a node lies?”, “Was that luck?”
// and “How many messages was that?”
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, expectCaption, openRun, press, status, test } from './fixtures.js';
import { variant } from './sampling.js';
import { chooseSetting } from './what-if.js';

const MAX_ACTIONS = 3;
const OPENING = 'nodes 4\nset stop sends\nset k 7\nset latency 700ms..900ms';
const INJECTED = `${OPENING}\nat 0s inject 1 pizza`;
const say = words.whatIf;

const caption = (page) => page.getByRole('heading', { level: 1 });
const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const panel = (page) => page.getByRole('region', { name: say.results });
const hasResult = (setting) => (page) =>
  expect(caption(page)).toHaveText(new RegExp(`^With ${setting} instead of .+, .+\\.$`));
const informed = (part, all) => (page) => expect(status(page)).toContainText(words.status.know(part, all));

const click = (number) => (page) => node(page, number).click();
const button = (action) => (page) => press(page, words.actions[action][0]);
const openMenu = (number) => (page) => node(page, number).click({ button: 'right' });
const choose = (name) => (page) => page.getByRole('dialog').getByRole('button', { name }).click();
const setting = (name) => (page) => chooseSetting(page, name);
const type = (name, value) => async (page) => {
  await page.locator(`#what-if-${name}`).fill(value);
  await page.keyboard.press('Enter');
};
const dragAround = (first, last) => async (page) => {
  const [from, to] = [await node(page, first).boundingBox(), await node(page, last).boundingBox()];
  await page.mouse.move(from.x - 8, from.y + 4);
  await page.mouse.down();
  await page.mouse.move(to.x + to.width + 8, to.y + to.height, { steps: 4 });
  await page.mouse.up();
};
/** Waits, which is no action, for the class to see something before the action. */
const once = (state, action) => async (page) => {
  await state(page);
  await action(page);
};

/** The run on screen, the lecturer's actions, and what the class then sees. */
const QUESTIONS = {
  'What if half of the nodes die?': [
    INJECTED,
    [click(2), click(3)],
    (page) => expect(status(page)).toContainText(`${words.status.know(2, 2)}, ${words.status.down(2)}`),
  ],
  'What if the first node dies at once?': [
    `${OPENING}\nset interval 60s`,
    [button('inject'), click(1)],
    (page) => expect(caption(page)).toContainText(words.question.reasons['update-lost']),
  ],
  'What if the network splits, and then heals?': [
    'nodes 4',
    [button('partition'), button('inject'), once(informed(2, 4), button('heal'))],
    informed(4, 4),
  ],
  'What if 30% of the packets are lost?': [
    INJECTED,
    [button('whatIf'), setting('loss'), type('loss', '30')],
    hasResult('packet loss 30%'),
  ],
  'Is pull better?': [
    INJECTED,
    [button('whatIf'), setting('mode'), (page) => page.getByRole('radio', { name: 'pull', exact: true }).click()],
    hasResult('mode pull'),
  ],
  'Who told that node?': [
    INJECTED,
    [once(informed(4, 4), openMenu(3)), choose(words.card.why)],
    (page) => expect(caption(page)).toHaveText(/node 3.*pizza/),
  ],
  'What if a node only pauses?': [OPENING, [openMenu(3), choose(words.card.pause), button('inject')], informed(3, 4)],
  'What if the network is slow?': [
    INJECTED,
    [button('whatIf'), setting('latency'), type('latency', '3s')],
    (page) =>
      expect(caption(page)).toContainText(
        `With latency 3 s instead of 700–900 ms, ${say.measures['last-delivery'].more}`,
      ),
  ],
  'What if there are 1,000 nodes?': [
    INJECTED,
    [button('whatIf'), setting('nodes'), type('nodes', '1000')],
    async (page) => {
      await expect(caption(page)).toHaveText(/^250× the nodes: .+ the time, and .+\.$/);
      await expect(panel(page).locator('[data-measure=last-delivery] .new')).toHaveText(/^\d+\srounds$/);
    },
  ],
  'Why not broadcast?': [
    INJECTED,
    [button('whatIf'), setting('protocol'), (page) => page.locator('#what-if-protocol').selectOption('mail')],
    hasResult('Direct mail'),
  ],
  'What if two nodes write at once?': [
    OPENING,
    [dragAround(1, 2), choose(words.card.injectTwo)],
    async (page) => {
      await expectCaption(page, say.wroteAtOnce([1, 2], ['pizza', 'sushi']));
      await informed(4, 4)(page);
    },
  ],
};

for (const [index, [question, [scenario, actions, expectAnswer]]] of Object.entries(QUESTIONS).entries()) {
  test(question, variant(index % 3 === 0), async ({ page }) => {
    expect(actions.length).toBeLessThanOrEqual(MAX_ACTIONS);
    await speedUpClock(page);
    await openRun(page, scenario, '?present');
    for (const action of actions) await action(page);
    await expectAnswer(page);
  });
}

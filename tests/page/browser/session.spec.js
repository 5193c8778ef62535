// Exactly one activity owns the run, and neither a reload nor Back loses it.
import { deflateRawSync } from 'node:zlib';
import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { dropFile, expect, openRun, press, status, test } from './fixtures.js';
import { lessonOf, settled, stepOf } from './lesson.js';
import { variant } from './sampling.js';
import { enterSetting } from './what-if.js';
import { trackRequests, untilOpened } from './workers.js';

const caption = (page) => page.getByRole('heading', { level: 1 });
const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const playButton = (page) => page.locator('#deck [data-action=play]');
const editor = (page) => page.locator('section.write');
const QUESTION = stepOf('four-nodes', 'question');

async function openQuestion(page) {
  await page.goto(`index.html${QUESTION.hash}`);
  await expect(page.getByRole('radio').first()).toBeVisible();
  await expect(caption(page)).toHaveText(QUESTION.caption);
}

async function expectUnlocked(page) {
  // The label may be a frame behind the run, so that a press seems to change nothing.
  await expect(async () => {
    const label = await playButton(page).getAttribute('aria-label');
    await playButton(page).dispatchEvent('click');
    await expect(playButton(page)).not.toHaveAttribute('aria-label', label, { timeout: 10_000 });
  }).toPass({ timeout: 60_000 });
}

test("a lesson's question does not lock the editor @exhaustive", async ({ page }) => {
  await openQuestion(page);
  await page.keyboard.press('h');
  await expect(editor(page)).toBeVisible();
  await expect(playButton(page)).toHaveAttribute('aria-label', words.actions.pause[0]);
  await expectUnlocked(page);
  await node(page, 3).click();
  await expect(status(page)).toContainText(words.status.down(1));
});

test('a lesson does not narrate a run that was opened over it, and can be resumed @exhaustive', async ({ page }) => {
  await openQuestion(page);
  const narration = await caption(page).textContent();
  await dropFile(page, 'other.txt', 'gossip 4\nnodes 50\nseed 9\n');
  await expect(status(page)).toContainText('of 50 ');
  await expect(caption(page)).not.toHaveText(narration);
  await expectUnlocked(page);
  await press(page, words.lesson.return);
  await expect(caption(page)).toHaveText(narration);
  await expect(status(page)).toContainText('of 4 ');
});

test('a reload keeps what was done within a lesson @disk-only', async ({ page }) => {
  await page.goto('index.html#lesson=four-nodes&step=1');
  await expect(page.locator('.lesson[data-step="four-nodes/1"]')).toBeVisible();
  await node(page, 3).click();
  await expect(page.getByText(words.lesson.strayed)).toBeVisible();
  await page.reload();
  await expect(status(page)).toContainText(words.status.down(1));
  await press(page, words.lesson.return);
  await expect(status(page)).not.toContainText(words.status.down(1));
});

test('a reload shows what was done at 0 s @journey', async ({ page }) => {
  await page.goto('index.html?protocol=swim&nodes=6');
  await expect(status(page)).toContainText('of 6 ');
  await page.keyboard.press('Home');
  await node(page, 3).click();
  await expect(node(page, 3)).toHaveText(/down/);
  await page.reload();
  await expect(node(page, 3)).toHaveText(/down/);
});

test('Back returns to the previous run after a reload @disk-only', async ({ page }) => {
  await page.goto('index.html?nodes=7');
  await node(page, 3).click();
  await expect(node(page, 3)).toHaveText(/down/);
  await page.evaluate((hash) => Object.assign(location, { hash }), QUESTION.hash);
  await expect(page.getByRole('radio').first()).toBeVisible();
  await page.reload();
  await expect(page.getByRole('radio').first()).toBeVisible();
  await page.goBack();
  await expect(status(page)).toContainText('of 7 ');
  await expect(node(page, 3)).toHaveText(/down/);
});

test('Back returns to a run that has the same address as the dropped one', async ({ page }) => {
  await page.goto('index.html?nodes=7');
  await node(page, 3).click();
  await expect(node(page, 3)).toHaveText(/down/);
  await dropFile(page, 'run.gossip', 'gossip 4\nnodes 9\n');
  await expect(status(page)).toContainText('of 9 ');
  await page.goBack();
  await expect(status(page)).toContainText('of 7 ');
  await expect(node(page, 3)).toHaveText(/down/);
});

test('closing the editor returns to the opening at its moment, with its rule and its prompt @exhaustive', async ({
  page,
}) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await press(page, 'Inject');
  await press(page, words.actions.showRule[0]);
  await press(page, 'Pause');
  await expect(playButton(page)).toHaveAttribute('aria-label', words.actions.play[0]);
  await page.getByRole('button', { name: words.code.edit }).click();
  await press(page, words.notice.close);
  await expect(caption(page)).toHaveText(words.story.killIt(4, words.news[0], 3));
  await expect(page.getByRole('button', { name: words.actions.hideRule[0] })).toBeVisible();
  await expect(playButton(page)).toHaveAttribute('aria-label', words.actions.play[0]);
});

test('acting in a lesson plays the run', async ({ page }) => {
  await page.goto(`index.html${stepOf('four-nodes', 'last').hash}`);
  await settled(page, stepOf('four-nodes', 'last').key);
  await page.keyboard.press('i');
  await expect(playButton(page)).toHaveAttribute('aria-label', words.actions.pause[0]);
  await expect(page.getByRole('main', { name: 'Stage' })).toBeVisible();
});

test('an open “Why?” does not start a run that is opened paused', async ({ page }) => {
  await openRun(page, 'nodes 4\nat 0s inject 1 pizza');
  await expect(node(page, 1)).toHaveText(/pizza/);
  await node(page, 1).click({ button: 'right' });
  await page.getByRole('dialog').getByText(words.card.why).click();
  await expect(page.locator('.why-bar')).toBeVisible();
  await dropFile(page, 'run.gossip', 'gossip 4\nnodes 9\n# stands at 30000000 us, digest 0000000000000000\n');
  await expect(page.getByRole('alert')).toContainText('0000000000000000');
  await expect(status(page)).toContainText('round 30');
  await expect(playButton(page)).toHaveAttribute('aria-label', words.actions.play[0]);
});

/** A model of the browser's history. Each entry has the state on screen, and the entry from which its detour began. */
class Walk {
  step = 0;
  slowLinks = 0;
  entries = [{ state: LESSON, origin: null }];

  get entry() {
    return this.entries.at(-1);
  }

  get state() {
    return this.entry.state;
  }

  detour(state) {
    this.entries.push({ state, origin: this.entry });
  }

  /** Close and Leave skip the entries of the activity that they end. Without an origin, its run stays. */
  goBack(activity) {
    let { origin } = this.entry;
    while (activity && origin?.state.activity === activity) origin = origin.origin;
    if (origin) this.entries.push({ ...origin });
    else this.entry.state = { ...this.state, activity: 'free', narrates: false };
  }
}

const LESSON = { activity: 'lesson', narrates: true, nodes: 4, down: 0 };
const act = (page, name) => page.locator(`[data-action=${name}]`).first().dispatchEvent('click');

const packed = (text) => `1.${deflateRawSync(text).toString('base64url')}`;
const MARKDOWN = '# Slow\n\n```gossip\ngossip 4\nnodes 3\n```\n\n## Step\n\n```gossip\nkill 1\n```\n';
const SLOW_LINKS = [
  `#plan=${packed(JSON.stringify({ name: '', lessons: [{ markdown: MARKDOWN }] }))}`,
  `#run=${packed('gossip 4\nnodes 3\n')}`,
  '#lesson=whispers&step=1',
];

/** Follows a link while no worker gets any request, until `window.releaseWorkers()`. */
async function followSlowly(page, hash) {
  await page.evaluate((target) => {
    const { postMessage } = Worker.prototype;
    const held = [];
    Worker.prototype.postMessage = function (...message) {
      held.push(() => postMessage.apply(this, message));
    };
    window.releaseWorkers = () => {
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
    };
    location.hash = target;
  }, hash);
  if (hash.startsWith('#plan')) await expect(caption(page)).toHaveText('Slow');
  if (hash.startsWith('#lesson')) await expect(caption(page)).toHaveText(lessonOf('whispers').words.name);
}

test('Leave ends a linked lesson that is still being checked', async ({ page }) => {
  await openRun(page, 'nodes 7\nat 0s kill 3');
  await expect(node(page, 3)).toHaveText(/down/);
  await followSlowly(page, SLOW_LINKS[0]);
  await press(page, words.lesson.leave);
  await page.evaluate(() => window.releaseWorkers());
  await expect(page.locator('.lesson')).toBeHidden();
  await expectState(page, { activity: 'free', nodes: 7, down: 1 });
  await page.goBack();
  await expect(status(page), 'the link itself is good').toContainText('of 3 ');
});

/** Every free run has its own size, which identifies it. `when` says in which states a move is possible. */
const MOVES = {
  link: {
    async make(page, walk) {
      const hash = `${QUESTION.hash}&visit=${walk.step}`;
      await page.evaluate((target) => Object.assign(location, { hash: target }), hash);
      walk.detour(LESSON);
    },
  },
  drop: {
    async make(page, walk) {
      const nodes = 5 + walk.step;
      await dropFile(page, 'run.gossip', `gossip 4\nnodes ${nodes}\n`);
      walk.detour({ activity: 'free', nodes, down: 0 });
    },
  },
  editor: {
    async make(page, walk) {
      await act(page, 'program');
      if (walk.state.activity === 'editor') walk.goBack('editor');
      else walk.detour({ activity: 'editor', nodes: 4, down: 0 });
    },
  },
  kill: {
    when: ({ state }) => !state.narrates && state.down < 2,
    async make(page, { entry, state }) {
      await act(page, 'kill');
      entry.state = { ...state, down: state.down + 1 };
    },
  },
  keep: {
    when: ({ state }) => state.activity !== 'editor',
    async make(page, walk) {
      const nodes = await trySize(page, walk);
      await press(page, words.actions.keepSetting[0]);
      walk.detour({ ...walk.state, narrates: false, nodes });
    },
  },
  undo: {
    when: ({ state }) => state.activity !== 'editor',
    async make(page, walk) {
      await trySize(page, walk);
      await press(page, words.actions.undoChange[0]);
      // Undo leaves What if open, and the lesson waits until it closes.
      await page.keyboard.press('Escape');
    },
  },
  reloadInTrial: {
    when: ({ state }) => state.activity !== 'editor',
    async make(page, walk) {
      await trySize(page, walk);
      await page.reload();
    },
  },
  leave: {
    when: ({ state }) => state.activity === 'lesson',
    async make(page, walk) {
      await press(page, words.lesson.leave);
      walk.goBack('lesson');
    },
  },
  compare: {
    when: ({ state }) => state.activity === 'free',
    async make(page) {
      await page.keyboard.press('v');
      await enterSetting(page, 'seed', '77');
      await expect(page.locator('#twin')).toBeVisible();
      await page.goBack();
      await expect(page.locator('#twin')).toBeHidden();
    },
  },
  slowLink: {
    async make(page, walk) {
      await followSlowly(page, SLOW_LINKS[walk.slowLinks++ % SLOW_LINKS.length]);
      await page.goBack();
      await page.evaluate(() => window.releaseWorkers());
    },
  },
  logo: {
    async make(page, walk) {
      await page.getByRole('link', { name: words.top.title }).click();
      walk.detour({ activity: 'free', nodes: 4, down: 0 });
      await expect(caption(page)).toHaveText(words.story.nothingYet());
    },
  },
  cluster: {
    async make(page) {
      await act(page, 'cluster');
      await expect(page.locator('#cluster')).toBeVisible();
      await page.goBack();
      await expect(page.locator('#cluster')).toBeHidden();
    },
  },
  reload: { make: (page) => page.reload() },
  back: {
    when: ({ entries }) => entries.length > 1,
    async make(page, { entries }) {
      await page.evaluate(() => history.back());
      entries.pop();
    },
  },
};

/** Tries a new size in What if, and returns it. */
async function trySize(page, { step }) {
  const nodes = 40 + step;
  await act(page, 'whatIf');
  await enterSetting(page, 'nodes', String(nodes));
  await expect(status(page)).toContainText(`of ${nodes} `);
  return nodes;
}

async function expectState(page, { activity, narrates = false, nodes, down }) {
  await expect(editor(page)).toBeVisible({ visible: activity === 'editor' });
  await expect(page.locator('.lesson').getByRole('radio')).toHaveCount(narrates ? QUESTION.asks.length : 0);
  await expect(page.locator('html[data-lesson]')).toHaveCount(narrates ? 1 : 0);
  await expect(status(page)).toContainText(`of ${nodes} `);
  await expect(page.getByRole('button', { name: /^Node \d+, down/ })).toHaveCount(down);
}

for (const seed of [11, 13]) {
  test(
    `a random walk between activities loses no run and leaves no lock or caption (seed ${seed})`,
    variant(seed === 13),
    async ({ page }) => {
      test.slow();
      await page.addInitScript(trackRequests);
      await openQuestion(page);
      const narration = await caption(page).textContent();
      const counts = Object.fromEntries(Object.keys(MOVES).map((name) => [name, 0]));
      let random = seed;
      for (const walk = new Walk(); walk.step < 36; walk.step += 1) {
        random = (random * 48271) % 2147483647;
        // Rare moves come first, so that a short walk makes them all.
        const possible = Object.keys(MOVES).filter((name) => MOVES[name].when?.(walk) ?? true);
        const fewest = Math.min(...possible.map((name) => counts[name]));
        const due = possible.filter((name) => counts[name] <= fewest + 1);
        const name = due[random % due.length];
        counts[name] += 1;
        await test.step(`${walk.step}: ${name} from ${JSON.stringify(walk.state)}`, async () => {
          await MOVES[name].make(page, walk);
          await expectState(page, walk.state);
          // The screen may have looked the same before the move.
          await untilOpened(page);
          if (walk.state.narrates) return expect(caption(page)).toHaveText(narration);
          await expect(caption(page)).not.toHaveText(narration);
          await expectUnlocked(page);
        });
      }
      expect(Object.keys(counts).filter((name) => counts[name] === 0)).toEqual([]);
    },
  );
}

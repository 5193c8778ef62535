// No order of asking What if, switching, acting, keeping, Back, Forward and reloading loses the lecturer's commands.
import { words } from '../../../www/words/words.js';
import { expect, openRun, press, test } from './fixtures.js';
import { variant } from './sampling.js';
import { answer, enterSetting } from './what-if.js';

const NODES = 20;
const EVENTS_PER_LECTURE = 45;

/** Returns the commands and the packet loss of the run that a reload would bring back. */
const savedRun = (page) =>
  page.evaluate(() => {
    dispatchEvent(new Event('pagehide'));
    const { commands, knobs } = JSON.parse(sessionStorage.getItem('gossip-workshop.run.1')).setup;
    return { killed: commands.map((command) => Number(command.split(' ')[2])), loss: knobs.loss };
  });

/** What the lecturer believes: her runs, as in the browser's history, and what is open. */
class Lecture {
  runs = [{ killed: [], loss: undefined }];
  place = 0;
  /** @type {'' | 'list' | 'general' | 'own' | 'search'} */
  open = '';
  /** Whether a command has made the left side of This run hers. */
  hasActed = false;
  tried = 0;

  get run() {
    return this.runs[this.place];
  }

  get hasChange() {
    return this.open === 'general' || this.open === 'own';
  }

  /** Like any new history entry, an experiment's drops those ahead. */
  show(open) {
    this.runs.length = this.place + 1;
    this.open = open;
    this.hasActed = false;
  }

  addRun(changes) {
    this.runs.push({ ...this.run, ...changes });
    this.place += 1;
  }
}

const EVENTS = {
  kill: {
    when: ({ open }) => open === '' || open === 'list' || open === 'own',
    async play(page, lecture) {
      const node = lecture.run.killed.length + 2;
      await page.locator(`#stage [data-node="${node}"]`).press('Enter');
      if (lecture.open === 'own' && !lecture.hasActed) lecture.addRun();
      lecture.hasActed = true;
      lecture.run.killed = [...lecture.run.killed, node];
    },
  },
  open: {
    when: ({ open }) => open === '',
    async play(page, lecture) {
      await press(page, words.actions.whatIf[0]);
      lecture.show('list');
    },
  },
  change: {
    when: ({ open, hasChange }) => open === 'list' || hasChange,
    async play(page, lecture) {
      lecture.tried += 1;
      await enterSetting(page, 'loss', `${lecture.tried}%`);
      lecture.show(lecture.open === 'own' ? 'own' : 'general');
    },
  },
  switch: {
    when: ({ hasChange }) => hasChange,
    async play(page, lecture) {
      lecture.show(lecture.open === 'own' ? 'general' : 'own');
      await answer(page, lecture.open).click();
    },
  },
  keep: {
    when: ({ hasChange }) => hasChange,
    async play(page, lecture) {
      await press(page, words.actions.keepSetting[0]);
      lecture.addRun({ loss: `${lecture.tried}%` });
      lecture.open = '';
    },
  },
  search: {
    when: ({ open }) => open === '',
    async play(page, lecture) {
      await press(page, words.top.more);
      await press(page, words.actions.findFailure[0]);
      await press(page, words.actions.startSearch[0]);
      await page.locator('#deck [data-action=closeSearch]').waitFor();
      lecture.show('search');
    },
  },
  escape: {
    when: ({ open }) => open !== '',
    async play(page, lecture) {
      await page.keyboard.press('Escape');
      lecture.open = '';
    },
  },
  back: {
    when: ({ open, place }) => open !== '' || place > 0,
    async play(page, lecture) {
      await page.evaluate(() => history.back());
      if (lecture.open === '') lecture.place -= 1;
      lecture.open = '';
    },
  },
  forward: {
    when: () => true,
    async play(page, lecture) {
      await page.goForward();
      lecture.place = Math.min(lecture.place + 1, lecture.runs.length - 1);
    },
  },
  reload: {
    when: () => true,
    async play(page, lecture) {
      await page.reload();
      if (lecture.open === 'general' || lecture.open === 'search') lecture.open = '';
      lecture.hasActed = false;
    },
  },
};

async function expectLecture(page, { open, run, tried }) {
  const down = (side) => page.locator(side).getByRole('button', { name: /^Node \d+, down/ });
  await expect(page.locator('#stage [data-node="1"]')).toBeAttached();
  await expect(page.locator('html[data-what-if]')).toHaveCount(open === '' ? 0 : 1);
  await expect(page.locator('html[data-compare]')).toHaveCount(open === 'own' ? 1 : 0);
  if (open === 'general') await expect(page.locator('#title')).toContainText(`packet loss ${tried}%`);
  if (open === 'own') await expect(page.locator('.versus.right')).toHaveText(`packet loss ${tried}%`);
  if (open === 'own') await expect(down('#twin')).toHaveCount(run.killed.length);
  if (open !== 'general' && open !== 'search') await expect(down('#stage')).toHaveCount(run.killed.length);
  await expect.poll(() => savedRun(page)).toEqual(run);
}

for (const seed of [1, 2, 3, 4]) {
  test(`a lecture of random events loses no command (seed ${seed})`, variant(seed === 1), async ({ page }) => {
    test.slow();
    await openRun(page, `protocol swim\nnodes ${NODES}`);
    const lecture = new Lecture();
    const counts = Object.fromEntries(Object.keys(EVENTS).map((name) => [name, 0]));
    let random = seed;
    for (let step = 0; step < EVENTS_PER_LECTURE; step += 1) {
      random = (random * 48271) % 2147483647;
      // Rare events come first, so that a short lecture has them all.
      const possible = Object.keys(EVENTS).filter((name) => EVENTS[name].when(lecture));
      const fewest = Math.min(...possible.map((name) => counts[name]));
      const due = possible.filter((name) => counts[name] <= fewest + (step % 2));
      const name = due[random % due.length];
      counts[name] += 1;
      await test.step(`${step}: ${name} from “${lecture.open}”`, async () => {
        await EVENTS[name].play(page, lecture);
        await expectLecture(page, lecture);
      });
    }
    expect(Object.keys(counts).filter((name) => counts[name] === 0)).toEqual([]);
  });
}

test('Back reaches the previous run while a closed experiment is still restoring this one', async ({ page }) => {
  await openRun(page, `protocol swim\nnodes ${NODES}`);
  const lecture = new Lecture();
  for (const name of ['kill', 'open', 'change', 'keep', 'search']) {
    await EVENTS[name].play(page, lecture);
    await expectLecture(page, lecture);
  }
  await page.evaluate(() => {
    document.querySelector('#deck [data-action=closeSearch]').click();
    history.back();
  });
  await expect.poll(() => savedRun(page), { timeout: 10_000 }).toEqual({ killed: [2], loss: undefined });
  await page.goForward();
  await expect.poll(() => savedRun(page)).toEqual({ killed: [2], loss: '1%' });
});

// What only a browser knows of the lessons: that a remote, a finger and a second window lead through them, and that they are in sight.
// What they say is held against the engine by tests/page/unit/lessons.test.js.
import { COURSE } from '../../../www/lessons/course.js';
import words from '../../../www/words/en.js';
import { expect, expectAccessible, expectCaption, press, status, test } from './fixtures.js';
import { finishStep, lessonOf, readAnswer, settled, stepOf } from './lesson.js';
import { patternOf } from './text.js';
import { sample } from './sampling.js';

const sentence = (page) => page.getByRole('heading', { level: 1 });
const strip = (page, name) => page.getByRole('region', { name, exact: true });

/** The strip of a lesson, which is named after it. */
const stripOf = (page, id) => strip(page, lessonOf(id).words.name);

test('a remote alone answers, locks, reveals, explains, and goes on to the next lesson @journey', async ({ page }) => {
  const id = 'kill-node-3';
  const lesson = lessonOf(id);
  await page.goto(`index.html?present#lesson=${id}`);
  for (const { name } of lesson.steps) {
    const step = stepOf(id, (each) => each.name === name);
    await finishStep(page, step.key);
    if (step.asks) {
      await expect(page.getByRole('radio')).toHaveCount(step.asks.length);
      await page.keyboard.press('PageDown'); // Nobody has answered yet.
      await expect(page.locator('.lesson.urged')).toHaveAttribute('data-step', step.key);
      for (const _ of step.asks.slice(0, step.asks.indexOf('yes') + 1)) await page.keyboard.press('PageUp');
      await expect(page.getByRole('radio', { name: lesson.words.options.yes, exact: true })).toBeChecked();
    }
    await expect(sentence(page)).toHaveText(step.caption);
    if (step.place === 0) await expect(page.getByRole('list', { name: words.lesson.legend }).getByRole('listitem')).not.toHaveCount(0);
    if (step.reveals) {
      await expect(stripOf(page, id)).toContainText(words.lesson.correct);
      await readAnswer(page);
    }
    if (name === lesson.steps.at(-1).name) {
      const terms = lesson.terms.map((term) => words.glossary.terms[term].term);
      await press(page, words.lesson.summary);
      for (const text of [lesson.words.why, ...terms]) await expect(strip(page, words.lesson.summary)).toContainText(patternOf(text));
    }
    await page.keyboard.press('PageDown');
  }
  await expect(stripOf(page, 'restart-node-3')).toBeVisible();
});

test('the remote cycles through the answers, and can go back to the previous lesson @exhaustive', async ({ page }) => {
  const question = stepOf('thousand', 'question');
  await page.goto(`index.html?present${question.hash}`);
  await expect(page.getByRole('radio')).toHaveCount(question.asks.length);
  for (let lap = 0; lap < 2; lap += 1) {
    for (const answer of await page.getByRole('radio').all()) {
      await page.keyboard.press('PageUp');
      await expect(answer).toBeChecked();
    }
    await page.keyboard.press('PageUp');
    await expect(page.getByRole('button', { name: words.lesson.previous, exact: true })).toBeVisible();
  }
  await page.keyboard.press('PageDown');
  for (let place = question.place - 1; place >= 0; place -= 1) {
    await settled(page, `thousand/${place + 1}`);
    await page.keyboard.press('PageUp');
  }
  await expect(sentence(page)).toHaveText(stepOf('push-pull', 'last').caption);
  await expectAccessible(page);
});

test('a finger opens a lesson, answers it, strays, and returns to the very moment', async ({ page }) => {
  const id = 'thousand';
  const lesson = lessonOf(id);
  const [question, answer] = [stepOf(id, 'question'), stepOf(id, 'answer')];
  const next = () => press(page, words.lesson.next);
  await page.goto('index.html');
  await expect(status(page)).toContainText(words.status.up(4, 4));
  await press(page, words.course.title);
  await press(page, `${lesson.words.name} ${words.course.minutes(lesson.minutes)}`);
  for (let place = 0; place < question.place; place += 1) {
    await finishStep(page, `${id}/${place + 1}`);
    await next();
  }
  await expect(page.getByRole('group', { name: patternOf(lesson.words.question) })).toBeVisible();
  await expect(status(page)).toContainText(words.status.know(1, 1000));
  await page.keyboard.press('i');
  await expectCaption(page, words.lesson.held);
  await expect(status(page)).toContainText(words.status.know(1, 1000));
  await page.locator('.option label').last().click({ delay: 120 });
  await press(page, words.lesson.lock);
  for (let place = question.place + 1; place < answer.place; place += 1) {
    await finishStep(page, `${id}/${place + 1}`);
    await next();
  }
  await finishStep(page, answer.key);
  await expect(page.locator('.answer .incorrect')).toHaveText(`${words.lesson.incorrect} ${lesson.words.options[question.asks.at(-1)]}`);
  await page.keyboard.press('k');
  await expect(stripOf(page, id)).toContainText(words.lesson.strayed);
  await press(page, words.lesson.return);
  await expect(page.locator('.lesson .answer b').first()).toHaveText(/^8\s/);
  await expect(status(page)).toContainText(`${words.status.know(1000, 1000)}, ${words.status.down(0)}`);
  await readAnswer(page);
  const rest = lesson.steps.slice(answer.place + 1);
  for (const step of rest) {
    await next();
    await finishStep(page, `${id}/${lesson.steps.indexOf(step) + 1}`);
  }
  await press(page, words.lesson.playOn);
  await expect(page.locator('#lesson-slider')).toBeFocused();
  await press(page, words.course.title);
  await expect(page.getByRole('dialog', { name: words.course.title })).toContainText(words.course.done(1, COURSE.length));
});

test('the lesson is in sight and whole, whatever else is open, at any size of window and text @sampled', async ({ page }) => {
  const question = stepOf('restart-node-3', 'question');
  await page.goto(`index.html${question.hash}`);
  await expect(stripOf(page, 'restart-node-3').getByRole('radio')).toHaveCount(question.asks.length);
  await page.keyboard.press('2');
  await page.keyboard.press('s');
  await expect(page.locator('#timeline')).toBeVisible();
  for (const [width, height] of sample(3, [[1920, 1080], [1366, 768], [1024, 768], [820, 1180], [390, 844]], 1)) {
    await page.setViewportSize({ width, height });
    for (const attributes of [[], ['data-workbench'], ['data-presenter'], ['data-presenter', 'data-workbench']]) {
      for (const text of ['1', '1.5']) {
        if (width < 1024 && (text !== '1' || attributes.length > 0)) continue; // there the page scrolls
        const cut = () => page.evaluate(([names, scale]) => {
          const root = document.documentElement;
          for (const name of ['data-workbench', 'data-presenter']) root.toggleAttribute(name, names.includes(name));
          root.style.setProperty('--text-scale', scale);
          const stage = document.getElementById('stage').getBoundingClientRect();
          return [...document.querySelectorAll('.lesson, .lesson :is(legend, .option, .option span, button)')].flatMap((element) => {
            const { left, right, top, bottom } = element.getBoundingClientRect();
            const whole = left >= 0 && top >= stage.bottom - 1 && right <= innerWidth + 1 && bottom <= innerHeight + 1 && element.scrollWidth <= element.clientWidth + 1;
            return whole || (element.clientWidth === 0 && right <= innerWidth) ? [] : [`${element.className || element.tagName}: ${element.textContent.trim().slice(0, 20)}`];
          });
        }, [attributes, text]);
        await expect.poll(cut, `${width} × ${height}, ${attributes.join(' ')}, text ${text}`).toEqual([]);
      }
    }
  }
});

test('the speaker’s window shows the same run, and leads it @disk-only', async ({ page }) => {
  const question = stepOf('kill-node-3', 'question');
  const before = stepOf('kill-node-3', (_, place) => place === question.place - 1);
  const { yes } = lessonOf('kill-node-3').words.options;
  await page.goto(`index.html${before.hash}`);
  await finishStep(page, before.key);
  await press(page, words.top.more);
  const [speaker] = await Promise.all([page.waitForEvent('popup'), press(page, words.speaker.title)]);
  await expect(speaker.getByText(`${yes}.`)).toBeVisible(); // the answer
  await press(speaker, words.lesson.next);
  await expect(sentence(page)).toHaveText(question.caption);
  await expect(speaker.locator('.now')).toHaveText(question.caption);
  await settled(page, question.key);
  await speaker.keyboard.press(String(question.asks.indexOf('yes') + 1));
  await expect(page.getByRole('radio', { name: yes, exact: true })).toBeChecked();
});

test('an address that names no lesson says so', async ({ page }) => {
  await page.goto('index.html#lesson=alchemy');
  await expect(page.getByRole('alert')).toContainText(words.course.unknown('alchemy'));
  await expect(status(page)).toContainText(words.status.up(4, 4));
});

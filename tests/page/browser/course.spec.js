// Plays the whole course on the built page with the two keys of a presenter's remote. Animations are skipped.
import { GROUPS, sequenceOf } from '../../../www/lessons/course.js';
import words from '../../../www/words/en.js';
import { expect, press, test } from './fixtures.js';
import { readAnswer, skipAnimation } from './lesson.js';
import { sample } from './sampling.js';
import { patternOf } from './text.js';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const VERDICT = new RegExp(`${words.lesson.correct}|${words.lesson.incorrect}`);

const until = (page, selector) => page.waitForFunction((wanted) => document.querySelector(wanted), selector);

/** Lists what is wrong with the screen. Runs in the page. */
function faults() {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const pictures = all('#stage, .view');
  const text = all('#sentence, .lesson, .lesson-board')
    .map((element) => element.textContent)
    .join(' ');
  return [
    pictures.length === 0 && 'no picture',
    pictures.some((element) => element.getBoundingClientRect().right > innerWidth + 1) && 'a picture is cut off',
    all('.lesson-summary').some((element) => element.scrollHeight > element.clientHeight + 1) &&
      'the summary is cut off',
    text.match(/\{[a-z]\w+\}|undefined|NaN/)?.[0],
    ...all('.view > .hint').map((refusal) => refusal.textContent),
  ].filter(Boolean);
}

async function play(page, { id, steps, terms, words: { takeaway } }) {
  for (const [place, step] of steps.entries()) {
    const strip = `.lesson[data-step="${id}/${place + 1}"]`;
    await until(page, strip);
    await skipAnimation(page);
    await until(page, `body:not(:has([aria-busy=true])) ${strip}`);
    if (step.asks) await page.keyboard.press('PageUp');
    expect(await page.evaluate(faults), `${id}, step ${place + 1}`).toEqual([]);
    if (step.reveals) {
      await expect(page.locator(strip)).toContainText(VERDICT);
      await readAnswer(page);
    }
    if (step === steps.at(-1)) {
      await expect(page.locator('#sentence')).toHaveText(patternOf(takeaway));
      await press(page, words.lesson.summary);
      await expect(page.locator('.lesson-summary dfn')).toHaveText(
        terms.map((term) => words.glossary.terms[term].term),
      );
      expect(await page.evaluate(faults), `${id}, summary`).toEqual([]);
    }
    await page.keyboard.press('PageDown');
  }
}

for (const [group, all] of Object.entries(GROUPS)) {
  test(`a remote plays the lessons in the group “${group}” @disk-only @sampled`, async ({ page }) => {
    // The last lesson also leads to the next group.
    const lessons = sample(all.length, all, all.length - 1);
    test.setTimeout(120_000 * lessons.length);
    await page.goto(`index.html?present#lesson=${lessons[0].id}`);
    for (const lesson of lessons) await test.step(lesson.id, () => play(page, lesson));
    const sequence = sequenceOf(lessons[0].id).lessons;
    const next = sequence[sequence.indexOf(lessons.at(-1).id) + 1];
    await until(page, next ? `.lesson[data-step="${next}/1"]` : '.lesson[hidden]');
  });
}

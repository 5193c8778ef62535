/** The lesson at the stage's foot: where the class stands, the question with its answers, what came, and the way on. */
import { html, nothing } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { hasSummary } from './summary.js';
import { wordsOf } from './takes.js';

/** @import { Lessons } from './lessons.js' */
/** @import { Track } from './track.js' */

/** While a lesson's runs are rehearsed. @param {string} name */
export const coming = (name) => html`<p class="where"><b>${name}</b> ${words.lesson.preparing}</p>`;

/** @param {Lessons} lessons @param {Track} track */
export function strip(lessons, track) {
  if (track.strayed) return strayed(lessons);
  return track.asks ? question(lessons, track) : tale(lessons, track);
}

/** @param {Lessons} lessons */
const strayed = (lessons) => html`<p class="where">${words.lesson.strayed}</p>
  <div class="ways">${way(words.lesson.leave, () => lessons.exit())}${way(words.lesson.return, () => lessons.next(), 'primary')}</div>`;

/** So many letters of a question fit beside its answers in the larger size. */
const TWO_LINES = 42;

/** @param {Lessons} lessons @param {Track} track */
function question(lessons, track) {
  const asked = track.question.text;
  const { asks = [] } = track.step;
  const counts = asks.every((name) => COUNT.test(track.option(name)));
  return html`<fieldset class="question">
    <legend dir="auto" class=${asked.length > TWO_LINES ? 'long' : ''}>${asked}</legend>
    ${asks.map((name, place) => html`<div class="option">
      <label><input type="radio" name="guess" .checked=${track.guess === name} @change=${() => lessons.choose(name)}>
        <span><kbd aria-hidden="true">${'ABCDE'[place]}</kbd> <bdi>${counts ? largeNumber(track.option(name)) : track.option(name)}</bdi></span></label>
      ${track.guess === name ? way(words.lesson.lock, () => lessons.next(), 'lock') : nothing}
    </div>`)}
  </fieldset>${lessons.offersBack ? way(words.lesson.previous, () => lessons.back(), 'primary') : nothing}`;
}

/** @param {Lessons} lessons @param {Track} track */
function tale(lessons, track) {
  const { lesson, place } = track;
  const explore = way(words.lesson.playOn, () => lessons.close(), 'aside explore');
  const shown = track.answers ? answer(track) : html`<p class="where"><b dir="auto">${wordsOf(lesson).name}</b>
    ${track.over ? lessons.progress : words.lesson.step(place + 1, lesson.steps.length)}</p>`;
  const summary = html`<button type="button" class="button" aria-expanded=${lessons.showsSummary}
    @click=${() => lessons.toggleSummary()}>${words.lesson.summary}</button>`;
  return html`${track.over && lesson.slider ? lessons.slider.template(track, lesson.slider) : shown}<div class="ways">
    ${track.over && hasSummary(track) ? summary : nothing}
    ${way(words.lesson.previous, () => lessons.back(), 'aside', track.isFirst && !lessons.neighbor(-1))}
    ${track.over ? explore : nothing}
    ${way(track.over ? lastWay(lessons) : words.lesson.next, () => lessons.next(), track.runs ? '' : 'primary')}</div>`;
}

/** @param {Lessons} lessons */
const lastWay = (lessons) => (lessons.neighbor(1) ? words.lesson.nextLesson : lessons.endsInWriting ? words.lesson.write : words.lesson.allDone);

/** What was asked, what came, and what was said. @param {Track} track */
function answer(track) {
  const { result, so = '' } = wordsOf(track.lesson);
  const { question } = track;
  const guessed = track.guess !== null;
  const correct = guessed && track.guess === question.answer;
  // A wrong guess stands apart from the result, so that the two never read as one sentence.
  const wrong = html`<span class="incorrect">${words.lesson.incorrect} <s dir="auto">${track.option(track.guess)}</s></span>`;
  return html`<div class="answer"><p class="asked"><i dir="auto">${question.text}</i>${guessed && !correct ? wrong : nothing}</p>
    ${guessed ? html`<strong class=${correct ? 'correct' : ''}>${correct ? words.lesson.correct : words.lesson.answer}</strong>` : nothing}
    <b dir="auto">${result ? track.words(result) : track.option(question.answer)}</b>
    <span dir="auto">${track.words(so)}</span></div>`;
}

/** “about 8”: where all answers are like that, the number is what the back row must read. */
const COUNT = /^(\D{1,8} )([\d.,\s]*\d)(\D*)$/;
/** @param {string} text */
function largeNumber(text) {
  const [, before, number, behind] = COUNT.exec(text) ?? [];
  return html`<span class="number">${before}<b>${number}</b>${behind}</span>`;
}

/** @param {string} label @param {() => unknown} act @param {string} [look] @param {boolean} [disabled] */
export const way = (label, act, look = '', disabled = false) => html`<button type="button" class="button ${look}" ?disabled=${disabled} @click=${act}>${label}</button>`;

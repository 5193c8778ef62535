/** The lesson at the stage's foot: where the class stands, the question with its answers, what came, and the way on. */
import { steadyLabel } from '../../ui/ui.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { hasSummary } from './summary.js';
import { wordsOf } from '../takes.js';
import { marked } from '../terms/term-marks.js';

/** @import { Lessons } from '../lessons.js' */
/** @import { Track } from '../track.js' */

/** While a lesson's runs are rehearsed. @param {string} name */
export const coming = (name) => html`<p class="where"><b>${name}</b> ${words.lesson.preparing}</p>`;

/**
 * @param {Lessons} lessons
 * @param {Track} track
 */
export function strip(lessons, track) {
  const hasQuestion = track.asks || track.holdsQuestion;
  // Previous and Next are outside the part that is replaced, so that they keep the focus.
  return html`${(hasQuestion ? question : tale)(lessons, track)}${ways(lessons, track, hasQuestion)}`;
}

/**
 * The line above the ordinary buttons, while the user explores within the lesson.
 * @param {() => unknown} resume
 */
export const exploring = (resume) =>
  html`<p class="where">${words.lesson.strayed}</p>${way(words.lesson.return, resume, 'primary')}`;

/**
 * The way on, after the lesson has handed over the controls.
 * @param {Lessons} lessons
 */
export const onward = (lessons) =>
  html`${answerButton(lessons)}${way(lastWay(lessons), () => lessons.next(), 'default')}`;

/**
 * Shows and hides the answer to the task, if it has one.
 * @param {Lessons} lessons
 */
function answerButton({ turn }) {
  if (!turn.answer) return nothing;
  const { showAnswer, hideAnswer } = words.lesson;
  const label = steadyLabel(turn.showsAnswer ? hideAnswer : showAnswer, [showAnswer, hideAnswer]);
  return way(label, () => turn.toggleAnswer(), turn.awaitsReading && !turn.showsAnswer ? 'primary' : '');
}

/**
 * The answer to the task, or a slider's miss. The region is there before, so that a screen reader speaks it.
 * @param {Lessons} lessons
 */
export function solution(lessons) {
  const { answer, showsAnswer } = lessons.turn;
  if (!answer) return nothing;
  const { hasOtherRun, status, miss, isDictated } = lessons.turn;
  const say = words.lesson;
  const asked = hasOtherRun ? say.originalAnswer : say.answer;
  const done = isDictated ? `✓ ${say.answer}` : say.reached;
  const label = status === 'done' ? done : asked;
  const text = html`<p dir="auto"><b>${label}</b> ${answer}${challengeLink(lessons)}</p>`;
  const hint = miss ? html`<p dir="auto"><b>${say.incorrect}</b> ${miss}</p>` : nothing;
  return html`<div class="lesson-solution" aria-live="polite">${showsAnswer ? text : hint}</div>`;
}

/**
 * Offers the editor's challenge on the lesson's subject, if it has one.
 * @param {Lessons} lessons
 */
export function challengeLink(lessons) {
  if (!lessons.study.offersChallenge) return nothing;
  return html` <button type="button" class="link" @click=${() => lessons.study.openChallenge()}>${words.lesson.challenge}</button>`;
}

/** So many letters of a question fit above its answers in the larger size. */
const TWO_LINES = 42;

/** @param {Lessons} lessons @param {Track} track */
function question(lessons, track) {
  const asked = track.question.text;
  const { asks = [] } = track.step;
  const counts = asks.every((name) => COUNT.test(track.option(name)));
  return html`<fieldset class="question ${track.holdsQuestion ? 'held' : ''}" style="--options: ${asks.length}">
    <legend dir="auto" class=${asked.length > TWO_LINES ? 'long' : ''}>${marked(asked, lessons.termsToMark('question'))}</legend>
    ${asks.map((name, place) => html`<div class="option">
      <label><input type="radio" name="guess" .checked=${track.guess === name} @change=${() => lessons.choose(name)}>
        <span><kbd aria-hidden="true">${'ABCDE'[place]}</kbd> <bdi>${counts ? largeNumber(track.option(name)) : track.option(name)}</bdi></span></label>
    </div>`)}
  </fieldset>`;
}

/** @param {Lessons} lessons @param {Track} track */
function tale(lessons, track) {
  const { lesson } = track;
  const shown = track.answers ? answer(track) : html`<p class="where"><b dir="auto">${wordsOf(lesson).name}</b>
    ${track.over ? lessons.progress : track.progress}</p>`;
  const summary = html`<button type="button" class="button" aria-expanded=${lessons.showsSummary}
    @click=${() => lessons.toggleSummary()}>${words.lesson.summary}</button>`;
  const ending = html`<div class="ending">${hasSummary(track) ? summary : nothing}
    ${lessons.turn.answer ? answerButton(lessons) : way(words.lesson.playOn, () => lessons.turn.begin(), 'aside')}</div>`;
  return html`${track.over && lesson.slider ? lessons.slider.template(track, lesson.slider) : shown}
    ${track.over ? ending : nothing}`;
}

/**
 * Previous and Next, which keep their places and sizes on every step.
 * @param {Lessons} lessons
 * @param {Track} track
 * @param {boolean} hasQuestion
 */
function ways(lessons, track, hasQuestion) {
  const { previous, next, lock, seeWhy } = words.lesson;
  const isDue = hasQuestion ? track.guess !== null : !track.runs;
  let label = next;
  if (hasQuestion && isDue) label = lock;
  if (!hasQuestion && track.over) label = lessons.study.offersExplanation ? seeWhy : lastWay(lessons);
  const { turn } = lessons;
  if (turn.offersLock) label = lock;
  const act = () => (turn.offersLock ? turn.lockIn() : lessons.next());
  const isFirst = track.isFirst && !lessons.neighbor(-1);
  return html`<div class="ways">${way(previous, () => lessons.back(), lessons.offersBack ? 'primary' : '', isFirst)}
    ${way(steadyLabel(label, [next, lock, seeWhy, lastWay(lessons)]), act, isDue ? 'default primary' : 'default')}</div>`;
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

/** @param {unknown} label @param {() => unknown} act @param {string} [look] @param {boolean} [disabled] */
export const way = (label, act, look = '', disabled = false) => html`<button type="button" class="button ${look}" ?disabled=${disabled} @click=${act}>${label}</button>`;

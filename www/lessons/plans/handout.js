/** The student worksheet and the answer key of a plan, each in a window of its own for printing. */
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { printedSlide } from '../custom/slide-view.js';
import { wordsOf } from '../takes.js';
import { answerWords, taskWords } from '../task/turn.js';
import { itemsAddedAt, slidesOf } from './worksheet-slides.js';

/** @import { Chapter } from './handout-data.js' */

const STYLE = `
@page { margin: 14mm 15mm; @bottom-center { content: counter(page); font: 9pt sans-serif; } }
@media print { button { display: none; } }
body { max-width: 180mm; margin: auto; font: 10pt/1.3 Arial, sans-serif; color: #000; background: #fff; }
button { float: right; padding: 0.5em 1.5em; font: inherit; }
h1 { margin: 0.5em 0; font-size: 17pt; }
h2 { margin: 0.6em 0 0.3em; font-size: 13pt; break-after: avoid; }
h3 { margin: 0.7em 0 0.2em; font-size: 11pt; break-after: avoid; overflow-wrap: anywhere; }
small { font-weight: 400; }
p { margin: 0.3em 0; overflow-wrap: anywhere; white-space: pre-line; }
article { margin-top: 1em; border-top: 1.5pt solid; }
.worksheet article + article, section, .slide > * { break-inside: avoid; }
.key article + article { break-before: page; }
.key { font-size: 9.5pt; }
ol { margin: 0.3em 0; padding-left: 1.8em; }
li :is(p, h3) { margin: 0.15em 0; }
.options { display: flex; flex-wrap: wrap; gap: 0 2em; }
/* At the full width of the page, a figure's text is nearly as large as the body text. */
img { display: block; width: 100%; }
.key img { width: 88%; margin: auto; }
.slide { margin: 0.3em 0 0.8em; white-space: pre-line; }
.slide :is(h2, h3, h4) { margin: 0.4em 0 0.2em; font-size: 1em; }
.slide img { width: auto; max-width: 100%; max-height: 60mm; }
.list-item { display: flex; gap: 0.5em; margin: 0.1em 0; }
.quote { padding-inline-start: 0.7em; border-inline-start: 2pt solid #777; }
pre { margin: 0.3em 0; padding: 0.4em; border: 0.5pt solid #777; white-space: pre-wrap; overflow-wrap: anywhere; }
table { margin: 0.3em 0; border-collapse: collapse; }
th, td { padding: 0.15em 0.6em; border: 0.5pt solid #777; text-align: start; }
.blank { height: 8mm; margin: 0; border-bottom: 0.5pt solid #777; align-content: end; }
.correct { font-weight: 700; }`;

/**
 * @param {string} label
 * @param {string | undefined} text
 */
const labeled = (label, text) => (text ? html`<p><b>${label}:</b> ${text}</p>` : nothing);

const WRITING_LINES = 8;

const blank = (label = '') => html`<p class="blank">${label}</p>`;

/** @param {Chapter} chapter */
const termsOf = ({ track }) => track.lesson.terms.map((id) => words.glossary.terms[id]);

/**
 * Returns a step's captions. A Markdown lesson's first one is its heading, and a built-in lesson's only says what to
 * watch. The two steps of a Markdown question begin by repeating the previous caption and the question.
 * @param {Chapter} chapter
 * @param {number} place
 */
function captionsAt({ track }, place) {
  const { id, steps } = track.lesson;
  const [before, after] = [track.said(place, true), track.said(place, false)];
  if (steps[place].question) return [];
  if (steps[place - 1]?.question) return after === before ? [] : [after];
  return id === 'custom' ? [...new Set([before, after])] : [after];
}

/**
 * Renders the captions and the items of some steps. A Markdown lesson's first caption is a heading.
 * @param {Chapter} chapter
 * @param {number[]} places
 * @param {string[]} [printed] The captions above, which are not repeated.
 */
function stepsAt(chapter, places, printed = []) {
  const { track } = chapter;
  const captions = [...new Set(places.flatMap((place) => captionsAt(chapter, place)))];
  const hasHeading = track.lesson.id === 'custom' && !track.lesson.steps[places[0]].reveals;
  const lines = captions.map((text, index) => {
    if (printed.includes(text)) return nothing;
    return hasHeading && index === 0 ? html`<h3 dir="auto">${text}</h3> ` : html`<p dir="auto">${text}</p> `;
  });
  const items = places.flatMap((place) => itemsAddedAt(track, place));
  return [lines, items.length > 0 ? printedSlide(items, (text) => track.words(text)) : nothing];
}

/**
 * @param {Chapter} chapter
 * @param {number} place
 */
const imageAt = ({ track, images }, place) =>
  images.has(place) ? html`<img src=${images.get(place)} alt=${track.said(place, false)}>` : nothing;

/**
 * @param {Chapter} chapter
 * @param {number} place
 * @param {boolean} marked
 */
function questionAt({ track }, place, marked) {
  const { asks } = track.lesson.steps[place];
  if (!asks) return nothing;
  const { text, answer } = track.questionAt(place);
  return html`<p><b>${text}</b></p><div class="options">${asks.map((option, index) => {
    const label = `${'ABCDE'[index]}. ${track.option(option)}`;
    return marked && option === answer ? html`<p class="correct">☒ ${label}</p>` : html`<p>☐ ${label}</p>`;
  })}</div>`;
}

/**
 * The chosen slides, or a built-in lesson's setup in their place. Each question gets room for observations, and so does
 * the end of a lesson without any.
 * @param {Chapter} chapter
 */
function worksheet(chapter) {
  const { track, chosen } = chapter;
  const { setup } = wordsOf(track.lesson);
  const all = slidesOf(track);
  const slides = all.filter(({ places }) => chosen.has(places[0]));
  const ending = all.some(({ asks }) => asks) ? undefined : slides.at(-1);
  return slides.map((slide, index) => {
    const printed = slides[index - 1]?.places.flatMap((place) => captionsAt(chapter, place));
    const steps = setup ? nothing : stepsAt(chapter, slide.places, printed);
    if (!slide.asks && slide !== ending) return steps;
    const end = slide.places[slide.places.length - 1];
    const lines = Array.from({ length: WRITING_LINES }, (_, line) => blank(line === 0 ? words.handout.observe : ''));
    return html`${setup ? html`<p>${track.words(setup)}</p>` : steps}
      <section>${imageAt(chapter, end)}${questionAt(chapter, end, false)}${lines}</section>`;
  });
}

/** @param {Chapter} chapter */
function answerKey(chapter) {
  const { track } = chapter;
  const { why, takeaway, teacher, result = '', so = '' } = wordsOf(track.lesson);
  const steps = track.lesson.steps.map(
    ({ reveals, asks, note = '' }, place) => html`<li>${stepsAt(chapter, [place])}
      ${questionAt(chapter, place, true)}
      ${reveals ? labeled(words.speaker.answer, track.words(result) || track.option(track.questionAt(place).answer)) : nothing}
      ${reveals ? track.words(so) : nothing}${asks ? nothing : labeled(words.speaker.notes, track.words(note))}
      </li>`,
  );
  return [
    labeled(words.lesson.takeaway, track.words(takeaway)),
    html`<ol>${steps}</ol>`,
    imageAt(chapter, steps.length - 1),
    labeled(words.lesson.why, track.words(why)),
    termsOf(chapter).map(({ term, definition }) => labeled(term, definition)),
    labeled(words.speaker.notes, track.words(teacher)),
    labeled(words.handout.next, taskWords(track)),
    labeled(words.speaker.answer, answerWords(track)),
  ];
}

/**
 * Returns false if the browser blocked the window.
 * @param {'worksheet' | 'key'} kind
 * @param {string} name
 * @param {Chapter[]} chapters
 */
export function openHandout(kind, name, chapters) {
  const tab = window.open();
  if (!tab) return false;
  const text = words.handout;
  const page = tab.document;
  page.title = `${text[kind]}: ${name}`;
  page.documentElement.lang = words.locale;
  page.body.className = kind;
  page.head.append(el('style', {}, STYLE));
  const articles = chapters.map((chapter, index) => {
    const { lesson } = chapter.track;
    return html`<article>
      <h2>${index + 1}. ${wordsOf(lesson).name} <small>${words.course.minutes(lesson.minutes)}</small></h2>
      ${labeled(text.goal, chapter.track.words(wordsOf(lesson).goal ?? ''))}${kind === 'key' ? answerKey(chapter) : worksheet(chapter)}</article>`;
  });
  render(
    html`<button type="button" @click=${() => tab.print()}>${text.print}</button><h1>${page.title}</h1>
      ${kind === 'key' ? nothing : blank(text.student)}${articles}`,
    page.body,
  );
  return true;
}

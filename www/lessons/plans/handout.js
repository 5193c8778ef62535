/** The student worksheet and the answer key of a plan, each in a window of its own for printing. */
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { printedSlide } from '../custom/slide-view.js';
import { wordsOf } from '../takes.js';
import { answerWords, taskWords } from '../turn.js';

/** @import { Item } from '../custom/types.js' */
/** @import { Chapter } from './handout-data.js' */

const STYLE = `
@page { margin: 14mm 15mm; @bottom-center { content: counter(page); font: 9pt sans-serif; } }
@media print { button { display: none; } }
body { max-width: 180mm; margin: auto; font: 10pt/1.3 Arial, sans-serif; color: #000; background: #fff; }
button { float: right; padding: 0.5em 1.5em; font: inherit; }
h1 { margin: 0.5em 0; font-size: 17pt; }
h2 { margin: 0.6em 0 0.3em; font-size: 13pt; break-after: avoid; }
small { font-weight: 400; }
p { margin: 0.3em 0; overflow-wrap: anywhere; white-space: pre-line; }
article { margin-top: 1em; border-top: 1.5pt solid; }
.worksheet article + article, section, .slide > * { break-inside: avoid; }
.key article + article { break-before: page; }
.key { font-size: 9.5pt; }
ol { margin: 0.3em 0; padding-left: 1.8em; }
li p { margin: 0.15em 0; }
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
 * Returns the lists, tables, code and images of a step's slide.
 * @param {import('../types.js').Step} [step]
 */
function itemsOf(step) {
  const panel = step?.show?.at(-1);
  return ((typeof panel === 'object' && panel.items) || []).filter(({ type }) => type !== 'title');
}

/**
 * Returns whether `other` has all of `item`'s text. That is the case after a slide reveals another fragment.
 * @param {Item} item
 * @param {Item} [other]
 */
function isPartOf(item, other) {
  const spans = item.type === 'code' ? [item] : item.type === 'table' ? item.rows.flat(2) : item.spans;
  return (
    other?.type === item.type && spans.every(({ text }) => other.text.includes(text.replaceAll('\u2028', ' ').trim()))
  );
}

/**
 * Returns a step's slide, unless the next printed step has all of it too.
 * @param {Chapter} chapter
 * @param {number} place
 * @param {number} [next]
 */
function slideAt({ track }, place, next = -1) {
  const [items, later] = [place, next].map((at) => itemsOf(track.lesson.steps[at]));
  const isRepeated = items.every((item, index) => isPartOf(item, later[index]));
  return isRepeated ? nothing : printedSlide(items, (text) => track.words(text));
}

/**
 * Renders steps, and skips any caption that repeats the previous step's.
 * @param {Chapter} chapter
 * @param {number[]} places
 */
function stepsAt(chapter, places) {
  const captions = places.map((place) => captionsAt(chapter, place));
  return places.map((place, index) => {
    const text = captions[index].filter((caption) => !captions[index - 1]?.includes(caption)).join('\n');
    return [text ? html`<p dir="auto">${text}</p>` : nothing, slideAt(chapter, place, places[index + 1])];
  });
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
 * Each question with its setup, or else the captions that lead up to it. A lesson without questions gets room for observations.
 * @param {Chapter} chapter
 */
function worksheet(chapter) {
  const { steps } = chapter.track.lesson;
  const asked = [...steps.keys()].filter((place) => steps[place].asks);
  const ends = asked.length > 0 ? asked : [steps.length - 1];
  return ends.map((end, index) => {
    const lead = [...steps.keys()].slice(index ? ends[index - 1] + 1 : 0, end + 1).filter((at) => !steps[at].reveals);
    const { setup } = wordsOf(chapter.track.lesson);
    const text = setup ? html`<p>${chapter.track.words(setup)}</p>` : stepsAt(chapter, lead);
    const lines = Array.from({ length: WRITING_LINES }, (_, line) => blank(line === 0 ? words.handout.observe : ''));
    return html`${text}<section>${imageAt(chapter, end)}${questionAt(chapter, end, false)}${lines}</section>`;
  });
}

/** @param {Chapter} chapter */
function answerKey(chapter) {
  const { track } = chapter;
  const { why, takeaway, teacher, result = '', so = '' } = wordsOf(track.lesson);
  const steps = track.lesson.steps.map(
    (
      { reveals, asks, note = '' },
      place,
    ) => html`<li><p>${captionsAt(chapter, place).join('\n')}</p>${slideAt(chapter, place, place + 1)}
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

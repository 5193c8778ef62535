/** The teacher's guide: every lesson on paper, from the same words. Numbers of a run stay open, to be filled in by the class. */
import { words } from '../../words.js';
import { factsOf, filled, wordsOf } from './takes.js';

/** @import { Lesson } from './types.js' */

const STYLE = `
  body { font: 11pt/1.45 Georgia, serif; max-width: 44em; margin: 2em auto; padding: 0 1em; color: #14171c; background: #fff; }
  h1, h2 { font-family: system-ui, sans-serif; line-height: 1.2; }
  article { break-inside: avoid-page; border-top: 1px solid #828a95; }
  h2 { font-size: 14pt; break-after: avoid; }
  code { font-size: 9pt; }
  td { border: 1px solid #828a95; padding: 0.2em 0.6em; }
  table { border-collapse: collapse; }
  .ask { border-left: 3px solid #c44900; padding-left: 0.8em; }
`;

/** @param {readonly Lesson[]} course @returns {string} */
export function guideHtml(course) {
  const { title, intro } = words.guide;
  return `<!doctype html>
<html lang="${words.locale}"><head><meta charset="utf-8"><title>${title}</title><style>${STYLE}</style></head>
<body><h1>${title}</h1>
<p>${intro}</p>
${course.map(lessonHtml).join('\n')}
</body></html>`;
}

/** @param {Lesson} lesson */
function lessonHtml(lesson) {
  const { id, minutes, steps, scenario } = lesson;
  const { name, steps: sentences, question, options, why, takeaway, table = [], teacher, next } = wordsOf(lesson);
  const said = (/** @type {string} */ text) => escaped(filled(text, shares(lesson)).replace(/\{\w+\}/g, '…'));
  const terms = lesson.terms.map((term) => words.glossary.terms[term]);
  const told = steps.map((step) => {
    const deeds = step.does ? ` <code>${said(step.does.join('; '))}</code>` : '';
    const asked = step.asks ? `<p class="ask"><b>${said(question)}</b><br>${step.asks.map((option) => `☐ ${said(options[option])}`).join('<br>')}</p>` : '';
    return `<li>${said([sentences[step.name]].flat().join(' '))}${deeds}${asked}</li>`;
  });
  return `<article><h2>${escaped(name)} <small>${words.course.minutes(minutes)}</small></h2>
<ol>${told.join('\n')}</ol>
<p><b>${words.guide.answer}</b> ${said(why)}</p>
<p><b>${words.lesson.takeaway}.</b> ${said(takeaway)}</p>
${terms.map(({ term, definition }) => `<p><b>${escaped(term)}:</b> ${escaped(definition)}</p>`).join('')}
<table>${table.map((row) => `<tr>${row.map((cell) => `<td>${said(cell)}</td>`).join('')}</tr>`).join('')}</table>
<p><b>${words.guide.notes}</b> ${said(teacher)}</p>
<p><b>${words.guide.try}</b> ${said(next)}</p>
<p><code>#lesson=${id}</code> · <code>${escaped(scenario)}</code></p></article>`;
}

/** The facts that need no run: shares that were measured over many. @param {Lesson} lesson */
const shares = (lesson) => factsOf({ ...lesson, facts: () => ({}) }, /** @type {any} */ ({}));

/** @param {string} text */
const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

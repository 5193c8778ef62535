/** The followed message: what it is, where it is, what came of it. */
import { button } from '../../actions/buttons.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { bytes, seconds, words } from '../../words/words.js';
import { fateSentence } from './fate.js';

/** @import { App } from '../../app.js' */

/** The same as one sentence; '' while no message is followed. @param {App} app */
export function messageSentence(app) {
  const told = about(app);
  return told ? `${told.title}: ${told.fate}.` : '';
}

/** @param {App} app */
function about({ run, protocol }) {
  const { tracked: name, frame: { tracked: message }, clock } = run;
  if (!name) return null;
  const isOver = message !== null && message.ended_at !== null;
  return { name, message, title: words.fate.title(protocol.messages[name.kind]?.label ?? '', name.from, name.to), fate: fateSentence(name, message, isOver, clock) };
}

/** @param {App} app */
export function messageSheet(app) {
  const told = about(app);
  if (!told) return '';
  const { name, message, title, fate } = told;
  const say = words.message;
  const rows = [
    [say.sent, seconds(name.sent_at)],
    [say.arrives, message ? seconds(message.arrives_at) : '–'],
    [say.size, message ? bytes(message.bytes) : '–'],
    [say.news, message ? (message.carries ? say.carried : say.notInIt) : '–'],
  ];
  return html`<h3 class="subject">${title}</h3><p aria-live="polite">${fate}.</p>
    <dl class="facts">${rows.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>
    <p class="group">${button(app, 'showState', { look: 'small', text: say.showContents })}
      ${button(app, 'letGo', { look: 'small' })}</p>`;
}

/**
 * The window of the speaker's view: this page again, without an engine. It shows what its opener sends, and asks again
 * twice a second, so either window can be reloaded. From disk the two have different origins, and can only post messages.
 */
import { entryValue } from '../../session/address.js';
import { el } from '../../ui/dom.js';
import { keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';

/**
 * @typedef {object} SpeakerState
 * @property {string} lang
 * @property {string} title
 * @property {string} hint What the speaker has to do in the other window, if anything.
 * @property {string} heading
 * @property {string} step
 * @property {{ heading: string, lines: { text: string, look?: string }[], options?: string[], chosen?: number }[]} sections
 * @property {{ label: string, move: 'back' | 'forward', disabled?: boolean }[]} buttons
 */
/** @typedef {{ press?: { key: string, code: string, shiftKey: boolean }, move?: 'back' | 'forward' }} SpeakerRequest */

const POLL_MS = 500;
const STYLE = `
  :root { color-scheme: light dark; font: 20px/1.4 system-ui, sans-serif; }
  body { margin: 1rem 1.5rem; max-width: 44em; }
  header, .ways { display: flex; gap: 1rem; align-items: baseline; }
  header b { margin-right: auto; }
  h2 { margin: 1.2rem 0 0.2rem; font-size: 0.8rem; font-weight: 600; opacity: 0.7; }
  p { margin: 0 0 0.4rem; white-space: pre-wrap; overflow-wrap: anywhere; }
  ol { margin: 0 0 0.4rem; }
  [aria-current=true], .guess, .strong { font-weight: 700; }
  .keys { font-size: 0.8rem; opacity: 0.7; }
  .now { font-size: 1.5rem; font-weight: 600; line-height: 1.2; }
  .ways { position: sticky; bottom: 0; padding: 1rem 0; background: Canvas; }
  button { font: inherit; padding: 0.4rem 1.4rem; border: 1px solid; border-radius: 2rem; background: none; color: inherit; }
  button.primary { background: CanvasText; color: Canvas; }
  button:disabled { opacity: 0.4; }
`;

/** @param {SpeakerRequest} request */
const send = (request) => (window.opener && !window.opener.closed ? window.opener.postMessage(request, '*') : close());

export function startSpeakerWindow() {
  for (const sheet of document.querySelectorAll('style, link[rel=stylesheet]')) sheet.remove();
  document.head.append(el('style', {}, STYLE));
  document.body = el('body');
  const openedAt = Number(entryValue('gossip-workshop.speaker', String(Date.now())));
  addEventListener('message', ({ source, data }) => source === window.opener && draw(data, openedAt));
  // A remote may send its keys to this window. Keyboard users keep Tab, F11 and the keys that press a button.
  addEventListener('keydown', (event) => {
    const { key, code, shiftKey, ctrlKey, metaKey, altKey } = event;
    const pressesButton = (key === 'Enter' || key === ' ') && document.activeElement?.matches('button');
    if (pressesButton && key === 'Enter' && event.repeat) event.preventDefault();
    if (ctrlKey || metaKey || altKey || key === 'Tab' || key === 'F11' || pressesButton) return;
    event.preventDefault();
    if (!event.repeat) send({ press: { key, code, shiftKey } });
  });
  addEventListener('mousedown', keepFocus);
  send({});
  setInterval(() => send({}), POLL_MS);
}

/**
 * @param {SpeakerState} state
 * @param {number} openedAt
 */
function draw({ lang, title, hint, heading, step, sections, buttons }, openedAt) {
  document.documentElement.lang = lang;
  document.title = title;
  const seconds = Math.floor((Date.now() - openedAt) / 1000);
  const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  const controls = buttons.map(
    ({ label, move, disabled }) => html`<button type="button" class=${move === 'forward' ? 'primary' : ''}
      ?disabled=${disabled} @click=${() => send({ move })}>${label}</button>`,
  );
  render(
    html`<header><b>${heading}</b><span>${step}</span><span>${clock}</span></header>
      <p class="strong" role="status">${hint}</p>${sections.map(section)}<div class="ways">${controls}</div>`,
    document.body,
  );
}

/** @param {SpeakerState['sections'][number]} content */
function section({ heading, lines, options, chosen }) {
  const items = options?.map((option, index) => html`<li dir="auto" aria-current=${index === chosen}>${option}</li>`);
  return html`<h2>${heading}</h2>${items ? html`<ol type="A">${items}</ol>` : nothing}
    ${lines.map(({ text, look = '' }) => html`<p class=${look} dir="auto">${text}</p>`)}`;
}

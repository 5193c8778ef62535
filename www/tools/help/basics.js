/** Help's first tab: the gestures, what each tool is for, and real nodes. */
import { named } from '../../actions/buttons.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { Dialog } from '../../ui/dialog.js' */
/** @typedef {keyof typeof words.help.tools} Tool */

/** @param {string} text */
function gesture(text) {
  const leadEnd = text.indexOf(':') + 1;
  return html`<p><b>${text.slice(0, leadEnd)}</b>${text.slice(leadEnd)}</p>`;
}

/**
 * @param {App} app
 * @param {Dialog} dialog
 * @param {Tool} name
 */
function tool(app, dialog, name) {
  const isOpen = app.gate.actions[name].on?.(app);
  const open = () => {
    dialog.close();
    // The action of a tool that is open would close it.
    if (!isOpen) app.press(name);
  };
  return html`<li><button type="button" class="button" aria-describedby="help-${name}"
    ?disabled=${!isOpen && !app.gate.can(name)} @click=${open}>${named(app, name)[0]}</button>
    <span id="help-${name}">${words.help.tools[name]}</span></li>`;
}

/**
 * @param {App} app
 * @param {Dialog} dialog
 */
export function basics(app, dialog) {
  const { pointing, picture, gestures, toolsTitle, real } = words.help;
  const tools = /** @type {Tool[]} */ (Object.keys(words.help.tools));
  // The editor and embeds have no room for the workbench.
  const hasRoom = (/** @type {Tool} */ name) => name !== 'workbench' || !app.session.modes.has('writing', 'embed');
  const offered = tools.filter((name) => name in app.gate.actions && app.gate.isAllowed(name) && hasRoom(name));
  return html`<div class="help-basics">
    <section><h3>${pointing}</h3><p>${picture}</p>${gestures.map(gesture)}</section>
    <section class="help-tools"><h3>${toolsTitle}</h3>
      <ul>${offered.map((name) => tool(app, dialog, name))}</ul></section>
    <section class="help-real"><h3>${real.title}</h3>
      <p>${real.about}</p>
      <p><code>gossip-node up 4</code> ${real.up}</p>
      <p><code>gossip-node class</code> ${real.class}</p></section></div>`;
}

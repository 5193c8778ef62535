/** The dialog that says how to make each student's phone a node. */
import { copyText } from '../../ui/clipboard.js';
import { Dialog } from '../../ui/dialog.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** By step. The last step has none. */
const COMMANDS = ['cargo install --locked --profile node --path node', 'gossip-node class'];

export class Phones {
  #dialog = new Dialog('phones');
  #copied = '';

  open() {
    this.#copied = '';
    this.#draw();
    this.#dialog.open();
  }

  #draw() {
    const say = words.phones;
    const steps = say.steps.map(
      (text, step) =>
        html`<li><p id="phones-step-${step}">${text}</p>${COMMANDS[step] ? this.#command(step) : nothing}</li>`,
    );
    const body = html`<p>${say.about}</p><ol>${steps}</ol><p class="hint">${words.classroom.nobody}</p>`;
    this.#dialog.render({ title: words.actions.phones[0], body });
  }

  /** @param {number} step */
  #command(step) {
    const { copied, copyCommand } = words.share;
    const command = COMMANDS[step];
    const copy = async () => {
      // If the browser refuses, the user can copy the selected text.
      if (!(await copyText(command))) return this.#dialog.element.querySelectorAll('input')[step].select();
      this.#copied = command;
      this.#draw();
      this.#dialog.announce(copied);
    };
    const label = command === this.#copied ? copied : copyCommand;
    return html`<div class="group fields">
      <div class="field"><input type="text" readonly aria-labelledby="phones-step-${step}" .value=${command}></div>
      <button type="button" class="button" @click=${copy}>${label}</button></div>`;
  }
}

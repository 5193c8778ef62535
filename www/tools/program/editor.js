/** The editor: a library's, with a way out for keyboards and a mark at the line that a mistake is in. */
import { createEditor, defaultKeymap, editHistory, editorCommands, setIgnoreTab } from '../../vendor/prism-code-editor-5.4.1.js';
import { words } from '../../words/words.js';

/** The keys that run the program. The library takes `Mod` for Command on Apple's systems, by the same test. */
export const RUN_KEYS = /Mac|iPhone|iP[ao]d/.test(globalThis.navigator?.platform ?? '') ? '⌘ ↵' : 'Ctrl ↵';

export class Editor {
  #editor;
  /** Whether the text is being set, which is not an edit. */
  #isLoading = false;

  /** @param {HTMLElement} host @param {{ run: () => void, changed: (text: string) => void }} callbacks */
  constructor(host, { run, changed }) {
    const keys = { ...defaultKeymap, 'Mod+Enter': () => (run(), true) };
    const onUpdate = (/** @type {string} */ text) => {
      if (!this.#editor) return; // it is still being made
      this.mark(0);
      if (!this.#isLoading) changed(text);
    };
    this.#editor = createEditor(host, { language: 'python', value: '', tabSize: 4, onUpdate }, editorCommands(keys), editHistory());
    const { textarea } = this.#editor;
    textarea.setAttribute('aria-label', words.program.editor);
    textarea.setAttribute('aria-describedby', 'editor-exit');
    // The Tab key writes, until Escape gives it back to whoever moves by keyboard; whoever writes on has it write again.
    const keeps = ['Tab', 'Shift'];
    textarea.addEventListener('keydown', ({ key }) => keeps.includes(key) || setIgnoreTab(key === 'Escape'), { capture: true });
  }

  get text() {
    return this.#editor.value;
  }

  /** @param {string} text */
  set text(text) {
    this.#isLoading = true;
    if (text !== this.#editor.value) this.#editor.setOptions({ value: text });
    this.#isLoading = false;
  }

  /** Puts another program in the place of the visitor's in one step, as if it were typed: undoing brings that back. @param {string} text */
  replace(text) {
    const { textarea } = this.#editor;
    const tell = (/** @type {string} */ event) => textarea.dispatchEvent(new InputEvent(event, { inputType: 'insertReplacementText' }));
    tell('beforeinput');
    textarea.value = text;
    tell('input');
    textarea.focus();
  }

  /** Marks the line that a sentence names. @param {number} line  0 = none. */
  mark(line) {
    // An edit above the marked line has moved it.
    for (const row of this.#editor.lines) row.classList.remove('wrong');
    if (line > 0) this.#editor.lines[line]?.classList.add('wrong');
    if (line > 0) this.#reveal(line);
  }

  /**
   * Takes the focus, with the cursor at the end of a line.
   * @param {number} line 0 leaves the cursor where it is.
   */
  focusLine(line) {
    const { textarea, value } = this.#editor;
    const end = value.split('\n').slice(0, line).join('\n').length;
    if (line > 0) textarea.setSelectionRange(end, end);
    textarea.focus({ preventScroll: true });
    if (line > 0) this.#reveal(line);
  }

  /**
   * Scrolls the editor, but not the page, so that a line is in its upper part.
   * @param {number} line
   */
  #reveal(line) {
    const row = this.#editor.lines[line];
    const scroller = row?.closest('.prism-code-editor');
    if (!scroller) return;
    const offset = row.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    if (offset < 0 || offset > scroller.clientHeight * 0.6) scroller.scrollTop += offset - scroller.clientHeight / 3;
  }
}

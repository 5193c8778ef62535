/**
 * The page's side of an embedding. The run waits while its frame is out of sight. With a snippet from
 * tools/share/snippets.js, the host also says when its slide is shown, and the two share the presenter's remote.
 *
 * Messages are `{ gossipWorkshop: … }` with `shown`, `passesKeys` or `key` from the host, and `ready` or `key` from the
 * page. Decks keep the snippet that they were made with, so the page must go on understanding every released one.
 */
import { frameLoop } from '../../ui/frame-loop.js';
import { answerSpeakerView, SpeakerCopy } from './deck-speaker-view.js';

/**
 * The page's key for each key that moves through slides.
 * @type {Readonly<Record<string, string>>}
 */
const REMOTE_KEYS = {
  PageDown: 'PageDown',
  ArrowRight: 'PageDown',
  ArrowDown: 'PageDown',
  ' ': 'PageDown',
  PageUp: 'PageUp',
  ArrowLeft: 'PageUp',
  ArrowUp: 'PageUp',
};
const TAKES_KEYS = 'dialog[open], select, textarea, input:not([type=range], [type=checkbox], [type=radio])';

/** @param {{ ready: true } | { key: string }} message */
const send = (message) => parent.postMessage({ gossipWorkshop: message }, '*');

export class HostDeck {
  #app;
  #lessons;
  #isLoading;
  #hasHost = false;
  /** Within slides, only the host can tell whether the frame is on screen. */
  #isOnSlide = new URLSearchParams(location.search).get('embed') === 'slides';
  #isShown = false;
  #isHolding = false;
  /** Whether the user came by the Tab key, and so needs the arrow keys for the page's controls. */
  #usesKeyboard = false;
  /** @type {SpeakerCopy | null} */
  #speakerCopy = null;

  /**
   * @param {import('../../app.js').App} app
   * @param {() => import('../lessons.js').Lessons | undefined} lessons Returns nothing until they have loaded.
   * @param {() => boolean} isLoading Whether a lesson's link is waiting for them.
   */
  constructor(app, lessons, isLoading) {
    this.#app = app;
    this.#lessons = lessons;
    this.#isLoading = isLoading;
    if (parent === window) return;
    addEventListener('pointerdown', () => this.#takeFocus(), { capture: true });
    if (!app.session.modes.has('embed')) return;
    addEventListener('message', ({ source, data }) => source === parent && this.#receive(data?.gossipWorkshop ?? {}));
    addEventListener('keydown', (event) => this.#onKey(event), { capture: true });
    addEventListener('keyup', ({ key }) => {
      this.#usesKeyboard ||= key === 'Tab';
    });
    new IntersectionObserver((entries) => {
      if (!this.#isOnSlide) this.#setShown(entries[entries.length - 1].isIntersecting);
    }).observe(document.documentElement);
    // This listener is older than the app's, so it stops the clock before any time passes.
    frameLoop.add(() => this.#hold());
    if (this.#isOnSlide) {
      answerSpeakerView({ lessons, isShown: () => this.#isShown, press: (key) => this.#receive({ key }) });
      if (top?.opener) this.#speakerCopy = new SpeakerCopy(lessons);
    }
    send({ ready: true });
  }

  /** Buttons do not take the focus, so a click on one would leave the keys with the host. */
  #takeFocus() {
    window.focus();
    this.#usesKeyboard = false;
    this.#setShown(true);
  }

  /** @param {boolean} isShown */
  #setShown(isShown) {
    this.#isShown = isShown;
    this.#speakerCopy?.setShown(isShown);
    if (!isShown) return this.#hold();
    if (this.#isHolding) this.#app.session.play();
    this.#isHolding = false;
  }

  #hold() {
    if (this.#isShown || !this.#app.session.isTicking) return;
    this.#isHolding = true;
    this.#app.session.pause();
  }

  /** @param {{ shown?: boolean, passesKeys?: boolean, key?: string }} message */
  #receive({ shown, passesKeys, key }) {
    if (passesKeys && this.#speakerCopy) this.#speakerCopy.hostPassesKeys = true;
    if (typeof shown === 'boolean') {
      if (!this.#hasHost) send({ ready: true });
      this.#hasHost = true;
      this.#setShown(shown);
    }
    if (typeof key === 'string' && Object.hasOwn(REMOTE_KEYS, key)) this.#press(key);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, isTrusted, ctrlKey, metaKey, altKey } = event;
    if (!this.#hasHost || !isTrusted || ctrlKey || metaKey || altKey) return;
    if (/** @type {HTMLElement} */ (event.target).closest(TAKES_KEYS)) return;
    const pausesRun = key === ' ' && !this.#lessons()?.track;
    const isRemote = key.startsWith('Page') || (Object.hasOwn(REMOTE_KEYS, key) && !this.#usesKeyboard && !pausesRun);
    if (!isRemote && key !== '.') {
      // Other keys would change only the lecturer's copy.
      if (this.#speakerCopy?.isLinked) event.stopImmediatePropagation();
      return;
    }
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.repeat) return;
    if (isRemote) this.#press(key);
    else send({ key }); // The host blanks the whole screen.
  }

  /**
   * Gives a key to the page if What if or the lesson has a use for it, and otherwise to the host.
   * @param {string} key
   */
  #press(key) {
    if (this.#speakerCopy?.forward(key)) return;
    if (this.#isLoading()) return; // The host would skip the slide.
    const pageKey = REMOTE_KEYS[key];
    const { track, offersBack } = this.#lessons() ?? {};
    const goesBack = Boolean(pageKey === 'PageUp' ? !track?.asks : offersBack);
    const isUsed = this.#whatIfUses(pageKey) || this.#lessonUses(pageKey, goesBack);
    if (isUsed) document.body.dispatchEvent(new KeyboardEvent('keydown', { key: pageKey, bubbles: true }));
    else send({ key: offersBack && goesBack ? 'PageUp' : key });
  }

  /** @param {string} pageKey */
  #whatIfUses(pageKey) {
    if (!this.#app.session.modes.has('what-if')) return false;
    // Beside a lesson, the forward key is What if's only to confirm what the back key has selected.
    const hasSelection = Boolean(document.body.dataset.remote);
    return pageKey === 'PageUp' || hasSelection || !this.#lessons()?.track;
  }

  /**
   * @param {string} pageKey
   * @param {boolean} goesBack
   */
  #lessonUses(pageKey, goesBack) {
    const lessons = this.#lessons();
    if (!lessons?.track) return Boolean(lessons?.coming);
    // In free play, as after “Your turn”, the back key would only rewind the run.
    if (pageKey === 'PageUp' && this.#app.session.isIn('free')) return false;
    const { track, turn, plan } = lessons;
    const isAtEnd = goesBack ? track.isFirst : pageKey === 'PageDown' && (track.over || turn.isOn);
    return !isAtEnd || Boolean(plan && lessons.neighbor(goesBack ? -1 : 1));
  }
}

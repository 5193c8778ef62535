/**
 * Links an embedded page with its copy in the speaker view of reveal.js or Marp.
 *
 * Both tools open a second window with another copy of the deck, and share only the slide number with it. The page in
 * that window polls the frames of the window that opened it. Once the projected page answers, the copy sends it the
 * remote's keys, shows the step that it reports, and takes no other input.
 *
 * Messages are `{ gossipWorkshop: … }` with a `poll` from the copy, and a `projected` from the projected page.
 */
import { el, say } from '../../ui/dom.js';
import { words } from '../../words/words.js';

/** @import { Lessons } from '../lessons.js' */
/**
 * @typedef {object} Position
 * @property {string} lesson The lesson's id.
 * @property {number} item Its index in the plan, if there is a plan.
 * @property {number} place
 * @property {string | null} guess
 * @property {boolean} offersBack
 */
/** @typedef {{ subject: string, key?: string }} Poll */
/** @typedef {{ isShown: boolean, position: Position | null }} Projected */

const POLL_MS = 200;

/** Names what this frame was embedded to show: the start of a lesson's or a plan's link, or nothing for a run. */
const subjectOf = (/** @type {string} */ hash) => /^#(lesson|plan)=[^&]{1,200}/.exec(hash)?.[0] ?? '';

/**
 * @param {Lessons | undefined} lessons
 * @returns {Position | null}
 */
function positionOf(lessons) {
  if (!lessons?.track) return null;
  const { track, plan, offersBack } = lessons;
  const item = plan ? (lessons.neighbor(1)?.index ?? plan.lessons.length) - 1 : 0;
  return { lesson: track.lesson.id, item, place: track.place, guess: track.guess, offersBack };
}

/**
 * Answers the polls of this page's copy in a speaker view.
 * @param {object} page
 * @param {() => Lessons | undefined} page.lessons
 * @param {() => boolean} page.isShown Whether its slide is on screen.
 * @param {(key: string) => void} page.press
 */
export function answerSpeakerView({ lessons, isShown, press }) {
  const subject = subjectOf(location.hash);
  addEventListener('message', ({ source, data }) => {
    const copy = /** @type {Window | null} */ (source);
    /** @type {Poll | undefined} */
    const poll = data?.gossipWorkshop?.poll;
    if (poll?.subject !== subject || copy?.top?.opener !== parent) return;
    if (poll.key && isShown()) press(poll.key);
    /** @type {Projected} */
    const projected = { isShown: isShown(), position: positionOf(lessons()) };
    copy.postMessage({ gossipWorkshop: { projected } }, '*');
  });
}

/** The page within a speaker view. In any other window that a script opened, no frame answers and it does nothing. */
export class SpeakerCopy {
  /** Whether the host passes on the speaker view's keys. reveal.js, which nests the deck, needs a current snippet. */
  hostPassesKeys = parent === top;
  #subject = subjectOf(location.hash);
  #lessons;
  #note = el('p', { className: 'speaker-copy-note', hidden: true });
  /** @type {{ frame: Window, position: Position | null } | null} */
  #projected = null;
  #isShown = false;
  #isMoving = false;
  #timer = 0;

  /** @param {() => Lessons | undefined} lessons */
  constructor(lessons) {
    this.#lessons = lessons;
    document.body.append(this.#note);
    addEventListener('message', ({ source, data }) => {
      const frame = /** @type {Window | null} */ (source);
      const projected = data?.gossipWorkshop?.projected;
      if (projected && frame && frame.parent === top?.opener) this.#receive(frame, projected);
    });
  }

  /** Whether the projected page is showing the same slide. */
  get isLinked() {
    return this.#projected?.frame.closed === false;
  }

  /** @param {boolean} isShown */
  setShown(isShown) {
    if (isShown === this.#isShown) return;
    this.#isShown = isShown;
    clearInterval(this.#timer);
    this.#projected = null;
    this.#showNote();
    if (!isShown) return;
    this.#timer = setInterval(() => this.#poll(), POLL_MS);
    this.#poll();
  }

  /**
   * Sends a key to the projected lesson, which passes it on to its own deck at either end. Returns false if there is no
   * such lesson.
   * @param {string} key
   */
  forward(key) {
    if (!this.isLinked || !(this.#subject || this.#projected?.position)) return false;
    this.#projected?.frame.postMessage({ gossipWorkshop: { poll: { subject: this.#subject, key } } }, '*');
    return true;
  }

  #poll() {
    const deck = top?.opener;
    for (let index = 0; index < (deck?.length ?? 0); index += 1) {
      deck[index].postMessage({ gossipWorkshop: { poll: { subject: this.#subject } } }, '*');
    }
    this.#showNote();
  }

  /**
   * @param {Window} frame
   * @param {Projected} projected
   */
  #receive(frame, { isShown, position }) {
    if (!this.#isShown || (this.isLinked && frame !== this.#projected?.frame)) return;
    this.#projected = isShown ? { frame, position } : null;
    this.#showNote();
    if (isShown && position) this.#follow(position);
  }

  #showNote() {
    const text = words.share.speakerCopy;
    const { isLinked } = this;
    if (isLinked) say(this.#note, this.#projected?.position ? text[this.hostPassesKeys ? 'steps' : 'skips'] : text.run);
    this.#note.hidden = !isLinked;
    for (const region of document.body.children) region.toggleAttribute('inert', isLinked && region !== this.#note);
  }

  /**
   * Goes to the end of the projected step. What is left to do follows with the next poll.
   * @param {Position} wanted
   */
  async #follow(wanted) {
    const lessons = this.#lessons();
    const own = positionOf(lessons);
    if (!lessons || !own || this.#isMoving) return;
    const { plan } = lessons;
    this.#isMoving = true;
    try {
      if (plan && wanted.item !== own.item) await lessons.openPlan(plan, wanted.item, wanted.place);
      else if (!plan && wanted.lesson !== own.lesson) await lessons.open(wanted.lesson, wanted.place);
      else if (wanted.place !== own.place) await lessons.goTo(wanted.place);
      else if (lessons.asks && (wanted.guess !== own.guess || wanted.offersBack !== own.offersBack)) {
        if (wanted.guess !== null || wanted.offersBack) lessons.choose(wanted.guess);
        else await lessons.goTo(wanted.place);
      }
    } finally {
      this.#isMoving = false;
    }
  }
}

/** Tells the speaker's view what the class reads, what comes next, the answer and the notes, and obeys its keys. */
import { byId } from '../../ui/dom.js';
import { words } from '../../words/words.js';
import { warningMessages } from '../custom/warning-order.js';
import { advance } from '../keys.js';
import { hasMarkdown, nameOf } from '../plans/plan.js';
import { wordsOf } from '../takes.js';
import { isFromSpeakerWindow } from './speaker-opener.js';

/** @import { SpeakerRequest, SpeakerState } from './speaker-window.js' */
/** @import { Track } from '../track.js' */

/** The class cannot see the lesson, so the speaker must not move it. */
const isBehindDialog = () => document.querySelector('dialog:modal') !== null;

export class Speaker {
  #app;
  #lessons;
  /** @type {Window | null} */
  #window = null;
  /** Whether F5 was pressed in the speaker's window, and this window has had no gesture since. */
  #wantsFullScreen = false;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
    addEventListener('message', (event) => {
      if (!isFromSpeakerWindow(event)) return;
      this.#window = /** @type {Window} */ (event.source);
      this.#obey(event.data ?? {});
      this.update();
    });
    addEventListener('click', (event) => this.#enterFullScreen(event), { capture: true });
    document.addEventListener('fullscreenchange', () => {
      this.#wantsFullScreen = false;
    });
  }

  get #awaitsClick() {
    return this.#wantsFullScreen && this.#app.session.modes.has('presenter') && !document.fullscreenElement;
  }

  /** @param {MouseEvent} event */
  #enterFullScreen({ isTrusted }) {
    if (!isTrusted || !this.#awaitsClick) return;
    this.#wantsFullScreen = false;
    document.documentElement.requestFullscreen().catch(() => {});
  }

  get isOpen() {
    return this.#window?.closed === false;
  }

  /** Brings the speaker's window to the front. Returns false if there is none. */
  focus() {
    if (this.#window?.closed !== false) return false;
    this.#window.focus();
    return true;
  }

  /** @param {SpeakerRequest} request */
  #obey({ press, move }) {
    if (isBehindDialog()) return;
    // A browser goes full screen only after a gesture in the window itself.
    if (press?.key === 'F5') this.#wantsFullScreen = document.fullscreenEnabled;
    if (press) document.body.dispatchEvent(new KeyboardEvent('keydown', { ...press, bubbles: true }));
    if (move) this.#move(move);
  }

  /**
   * Handles Previous and Next. If the screen is blank or What if is open, the press only brings the lesson back.
   * @param {'back' | 'forward'} move
   */
  #move(move) {
    const { modes } = this.#app.session;
    if (modes.has('dark')) return this.#app.press('blank');
    if (modes.has('what-if')) return this.#app.press('closeWhatIf');
    return move === 'back' ? this.#lessons.back() : advance(this.#app, this.#lessons);
  }

  update() {
    if (this.#window?.closed === false) this.#window.postMessage(this.#state, '*');
  }

  /** @returns {SpeakerState} */
  get #state() {
    const { track } = this.#lessons;
    const text = words.speaker;
    const page = {
      lang: document.documentElement.lang,
      title: text.title,
      hint: this.#awaitsClick ? words.myLessons.fullScreen : '',
    };
    const { modes } = this.#app.session;
    const shown = modes.has('dark') ? text.blank : (byId('sentence').textContent ?? '');
    const keys = modes.has('what-if') && !modes.has('dark') ? [{ text: text.inWhatIf, look: 'keys' }] : [];
    const now = { heading: text.now, lines: [{ text: shown, look: 'now' }, ...keys] };
    if (!track) {
      const sections = [now, { heading: text.notes, lines: [{ text: text.noLesson }] }];
      return { ...page, heading: text.title, step: '', sections, buttons: [] };
    }
    const options = modes.has('dark', 'what-if') ? [] : [this.#options(track)];
    const { plan, index } = this.#lessons.position;
    const isCopy = track.lesson.id === 'custom' && !hasMarkdown(plan.lessons[index]);
    const isAtStart = track.isFirst && !this.#lessons.neighbor(-1);
    return {
      ...page,
      heading: wordsOf(track.lesson).name,
      step: track.progress,
      sections: [now, ...options, ...notesOf(track, this.#ending, isCopy)].filter(({ lines }) => lines.length > 0),
      buttons: [
        { label: words.lesson.previous, move: 'back', disabled: isBehindDialog() || isAtStart },
        { label: words.lesson.next, move: 'forward', disabled: isBehindDialog() },
      ],
    };
  }

  /** The text shown as “Next” on the lesson's last step. */
  get #ending() {
    const following = this.#lessons.neighbor(1);
    const item = following?.plan.lessons[following.index];
    return item ? words.speaker.nextLesson(nameOf(item)) : words.speaker.end;
  }

  /**
   * An open question's options, with the remote's keys; once it is answered, what the class chose.
   * @param {Track} track
   */
  #options(track) {
    const text = words.speaker;
    const guess = track.guess === null ? [] : [{ text: text.guess(track.option(track.guess)), look: 'guess' }];
    if (!this.#lessons.asks) return { heading: text.options, lines: track.step.reveals ? guess : [] };
    const { asks = [] } = track.step;
    return {
      heading: track.question.text,
      options: asks.map((name) => track.option(name)),
      chosen: asks.indexOf(track.guess ?? ''),
      lines: [...guess, { text: this.#lessons.offersBack ? text.goBack : text.choose, look: 'keys' }],
    };
  }
}

/**
 * @param {Track} track
 * @param {string} ending
 * @param {boolean} isCopy Whether the lesson is a students' copy.
 */
function notesOf(track, ending, isCopy) {
  const text = words.speaker;
  const { why, teacher } = wordsOf(track.lesson);
  const { text: question, answer } = track.question;
  const next = track.place + 1;
  const { steps } = track.lesson;
  const upcoming = [
    { text: next < steps.length ? track.said(next, true) : ending },
    ...(steps[next]?.asks ? [{ text: track.questionAt(next).text, look: 'strong' }] : []),
  ];
  const solution = () => [
    { text: question },
    { text: `${track.option(answer)}.`, look: 'strong' },
    { text: track.words(why) },
  ];
  const notes = [track.step.note ?? '', teacher]
    .flatMap((note) => note.split('\n\n'))
    .filter(Boolean)
    .map((paragraph) => ({ text: track.words(paragraph) }));
  const warnings = track.isFirst ? warningMessages(track.lesson.warnings ?? []) : [];
  return [
    { heading: text.next, lines: upcoming },
    { heading: text.answer, lines: question ? solution() : [] },
    { heading: text.notes, lines: isCopy ? [{ text: words.myLessons.noNotes, look: 'keys' }] : notes },
    { heading: words.lessonWarnings.title, lines: warnings.map((warning) => ({ text: warning, look: 'keys' })) },
  ];
}

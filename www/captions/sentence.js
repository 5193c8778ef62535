/** The sentence over the stage: what to look at now. Screen readers announce it; the status line, which changes all the time, they read only on request. */
import { lastActionAt } from '../engine/acts.js';
import { byId, say } from '../ui/dom.js';
import { frameLoop } from '../ui/frame-loop.js';
import { crashCaption } from './crash.js';
import { Events } from './events.js';
import { exchangeCaption } from './exchange.js';
import { gestureHint } from './gesture-hint.js';
import { operationScene } from './operations.js';
import { FADE_IN_MS } from './passages.js';
import { wantsStillness } from '../ui/look.js';
import { heldCommandCaption, questionScene, unaskedUpdateScene } from './question.js';
import { currentReply, hasCount, questionOf, timedCountText } from '../stage/question.js';
import { figuresIn } from '../stage/figures.js';
import { ruleLineOf } from '../stage/stop-rule.js';
import { sceneOf } from './story.js';
import { withoutHints } from './task.js';
import { headline, statusSentence, words } from '../words/words.js';

/** @import { App } from '../app.js' */

/** A refusal stays this long before the story goes on, and the news of what has just happened this long. */
const REMARK_MS = 6000;
const HAPPENED_MS = 2500;
const SETTLED = 4; // looks before a new sentence stands: the log, which tells what has happened, is read later than the state
/** A caption whose numbers change sooner than this is counting, and is not announced again. */
const COUNTING_MS = 2000;
/** A node's reply waits this long, because the next node's reply or a plainer caption often follows at once. */
const REPLY_DELAY_MS = 400;
/** The classes that make the text smaller. */
const SIZES = ['long', 'longer'];
const NUMBERS = /[\d.,\s]+/g;

export class Sentence {
  #app;
  #host = byId('sentence');
  /** @type {{ text: string, until: number, nodes?: number[] }} */
  #passing = { text: '', until: 0 };
  /** What was fitted into which window. */
  #room = '';
  #due = 0;
  #changedAt = 0;
  /** When the reply that is waiting may be shown; 0 if none is. */
  #replyDueAt = 0;
  /** What was announced since the user last acted. A caption that comes back is not news. @type {Set<string>} */
  #announced = new Set();
  /** The questions and answers that were announced in this run. @type {Set<string>} */
  #topics = new Set();
  #events;
  /** What the opening's table, or else the question on the stage, says now. @type {import('./story.js').Scene | null} */
  scene = null;
  /** The view's `earlierThan` at the last update. @type {number | null} */
  #earlierThan = null;
  /** Whether that scene is the opening's. */
  #isStory = false;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.#events = new Events(app);
  }

  /** Each piece of news is a word that was not there yet, as long as there are any. */
  get nextWord() {
    const { told } = this.#events;
    return told ? (words.news.find((word) => !told.includes(word)) ?? words.news[told.length % words.news.length]) : '';
  }

  /** Something that should be read now; '' lets the run speak again. @param {string} text @param {number[]} [nodes] */
  remark(text, nodes) {
    this.#announced.clear();
    this.#passing = { text, until: text ? performance.now() + REMARK_MS : 0, nodes };
    if (text) frameLoop.wakeAfter(REMARK_MS);
  }

  /** The nodes that the remark on screen is about, if it names any. */
  get remarked() {
    return performance.now() < this.#passing.until ? this.#passing.nodes : undefined;
  }

  /** Another run is on screen. */
  reset() {
    this.scene = null;
    this.#topics.clear();
    this.#app.view.asks = !this.#app.isOpening && !this.#app.session.modes.has('lesson');
  }

  /**
   * What somebody has just done. The opening's story, a new question and a reply each speak for themselves instead.
   * @param {string} did @param {import('../engine/types.js').Frame} before @param {boolean} isBranched
   */
  happened(did, before, isBranched) {
    const { run: { shown }, view } = this.#app;
    const [was, is] = [before, shown].map(({ questions }) => questions?.questions[0]?.id);
    const isAnswered = was !== is || Boolean(shown.questions?.replies.length);
    const text = isBranched ? `${did} ${words.did.branched}` : isAnswered ? '' : did;
    if (was === is && !shown.questions?.questions[0]?.interrupts) view.earlierThan = null;
    if (isBranched) this.#topics.clear();
    this.#announced.clear();
    // A click that leaves the story's caption as it was still gets a reply.
    const state = this.#isStory ? this.#storyState() : null;
    const reply = (was !== is && state?.written) || did;
    const storyText = state && sceneOf(state).text === this.scene?.text ? reply : '';
    this.#passing = { text: this.#isStory ? storyText : text, until: performance.now() + HAPPENED_MS };
    frameLoop.wakeAfter(HAPPENED_MS);
  }

  /** Another text size, or another place for it. */
  restyle() {
    this.#room = '';
  }

  /** @param {string} text @param {boolean} isAnother  Whether more than its numbers differ. @param {string} [topic] */
  #show(text, isAnother, topic) {
    const now = performance.now();
    const isNews = topic ? !this.#topics.has(topic) : (isAnother || now - this.#changedAt > COUNTING_MS) && !this.#announced.has(text);
    if (isNews) (topic ? this.#topics : this.#announced).add(topic ?? text);
    this.#host.setAttribute('aria-live', isNews ? 'polite' : 'off');
    this.#host.textContent = text;
    this.#changedAt = now;
  }

  /**
   * The line keeps its height whatever is said: two lines are set smaller, and more than two smaller still. The captions
   * of one lesson step share a size, and so do those of free play, unless one would overflow.
   */
  #fit() {
    const host = this.#host;
    const text = host.textContent ?? '';
    const captions = this.#app.view.step?.captions() ?? [];
    // Screen readers would announce each text that is tried in the line itself.
    const probe = /** @type {HTMLElement} */ (host.cloneNode());
    for (const name of ['id', 'role', 'aria-live']) probe.removeAttribute(name);
    probe.style.cssText = `position: absolute; visibility: hidden; box-sizing: border-box; width: ${host.offsetWidth}px`;
    host.after(probe);
    probe.classList.remove(...SIZES);
    if (this.#app.view.asks) probe.classList.add(SIZES[0]);
    for (const tried of captions.includes(text) ? captions : [text]) {
      probe.textContent = tried;
      for (const size of SIZES) if (probe.scrollHeight > probe.clientHeight + 1) probe.classList.add(size);
    }
    host.className = probe.className;
    probe.remove();
  }

  /** Returns the run as the opening's story sees it, if that story is told. */
  #storyState() {
    const { isOpening, session, run } = this.#app;
    const hasQuestion = Boolean(run.shown.questions?.questions.length);
    // The opening's story knows nothing of single links or added nodes.
    const isRewired = run.acts.some(({ at, verb }) => at <= run.shown.now && ['cut', 'add-node'].includes(verb));
    return (isOpening && !isRewired) || session.modes.has('lesson', 'real') || !hasQuestion ? this.#events.state() : null;
  }

  /** Returns the status line, which states the run and the question's count. */
  #status() {
    const { run: { shown }, view, beside, stage } = this.#app;
    const rule = stage.scene && ruleLineOf(stage.scene);
    const question = questionOf(shown, view);
    return [
      statusSentence(shown),
      ...(question && hasCount(question) ? [timedCountText(question, shown)] : []),
      ...figuresIn({ frame: shown, view }).map(({ headings, value, labels }) => `${headings ? `${headings[0]}: ` : ''}${value} ${labels[0]}`),
      ...(rule ? [rule.texts[0]] : []),
      ...(beside ? [`${beside.words}: ${headline(beside.run.shown)}`] : []),
    ].join('; ');
  }

  update() {
    const app = this.#app;
    const state = this.#storyState();
    const isTold = state !== null && (app.isOpening || state.value !== '');
    const unasked = state ? null : unaskedUpdateScene(app);
    app.view.asks = !isTold && !unasked && !app.session.modes.has('lesson');
    this.#isStory = isTold;
    // A question that the user brings back is announced again.
    if (this.#earlierThan !== app.view.earlierThan) this.#topics.clear();
    this.#earlierThan = app.view.earlierThan;
    const main = /** @type {const} */ (['put', 'get', 'own']).find((name) => app.gate.placeOf(name) === 'deck');
    const scene = state ? sceneOf(state) : (unasked ?? questionScene(app, main && app.gate.actions[main].name?.(app)));
    if (state && !app.isOpening && app.run.acts.length === 0) scene.text = operationScene(app)?.text || gestureHint(app, 'inject') || scene.text;
    const isRewound = state && app.isOpening && app.run.acts[0]?.at > app.run.shown.now;
    if (isRewound && !app.run.playing) Object.assign(scene, { text: words.story.rewound(), button: undefined });
    if (app.view.hasTask) Object.assign(scene, withoutHints(scene, app));
    this.scene = scene;
    const passing = performance.now() < this.#passing.until ? this.#passing.text : '';
    // Where comparing is how the protocol spreads everything, a single exchange is not worth a caption.
    const tellsExchanges = state && state.antiEntropy !== null && !scene.isKept;
    const hasOtherNews = Boolean(state?.telling) || performance.now() < this.#passing.until;
    // An exchange from before the latest click must not hide the answer to that.
    const actedAt = lastActionAt(app.run.acts, app.run.shown.now);
    const exchanges = app.stage.scene?.exchanges.filter(({ changedAt }) => changedAt > actedAt) ?? [];
    const compared = tellsExchanges ? exchangeCaption(exchanges, hasOtherNews) : '';
    const followsStage = isTold || Boolean(compared);
    const text = passing || app.told || crashCaption(app) || compared || (app.view.asks && heldCommandCaption(app)) || scene.text;
    say(byId('status'), this.#status());
    const before = this.#host.textContent ?? '';
    const isNewReply = text !== before && text === scene.text && currentReply(app) !== undefined;
    this.#replyDueAt = isNewReply ? this.#replyDueAt || performance.now() + REPLY_DELAY_MS : 0;
    if (performance.now() < this.#replyDueAt) return frameLoop.wake();
    // A number that counts must not flicker, nor a sentence that what has just happened will replace.
    const isAnother = before.replace(NUMBERS, '') !== text.replace(NUMBERS, '');
    this.#due = isAnother && !followsStage && !app.told && !scene.topic && performance.now() > this.#passing.until ? this.#due + 1 : 0;
    if (this.#due > 0 && this.#due < SETTLED) return frameLoop.wake();
    const room = `${innerWidth} ${innerHeight} ${text.replace(/\d/g, '0')}`;
    if (before !== text) this.#show(text, isAnother, text === scene.text ? scene.topic : undefined);
    if (isAnother) app.captionChanged();
    app.session.activity.markCaption?.(this.#host);
    if (this.#room !== room) this.#fit();
    this.#room = room;
    if (isAnother && !wantsStillness()) this.#host.animate([{ opacity: 0 }, { opacity: 1 }], { duration: FADE_IN_MS });
  }
}

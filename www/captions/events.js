/** A small run as the opening's table of states sees it. */
import { NODE } from '../engine/frame.js';
import { declaredCaption } from './declared.js';
import { versionText } from './steps.js';
import { caughtUpText, missedText, restartableInTime } from './stop-rule.js';

/** @import { App } from '../app.js' */
/** @import { State } from './story.js' */

/** Up to so many nodes the engine sends what each of them says. */
const MOST_NODES = 12;

export class Events {
  #app;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /** What was injected so far, the newest last; null if any of it has no words. */
  get told() {
    const { acts, shown } = this.#app.run;
    const told = acts.flatMap(({ at, command }) => (command?.kind === 'inject' && at <= shown.now ? [command.word] : []));
    return told.includes(null) ? null : /** @type {string[]} */ (told);
  }

  /** Null where the table does not apply: to many nodes, to news without words, to protocols that are about who is alive. @returns {State | null} */
  state() {
    const { run, protocol } = this.#app;
    const { shown, tables, frame } = run;
    const { told } = this;
    if (shown.nodes > MOST_NODES || tables.length < shown.nodes || shown.believes || declaredCaption(this.#app, 'opening') || !told || told.length < Math.min(1, shown.updates)) return null;
    if (shown.state.some((state) => state & NODE.ABSENT)) return null;
    if (shown.updates > 0 && !shown.watched_says) return null; // under a merge rule, the newest word need not win
    const isRepair = (/** @type {number} */ i) => protocol.messages[frame.kind[i]]?.shape === 'repair';
    const underWay = frame.carries.some((carries, i) => carries && frame.arrives_at[i] > shown.now && !isRepair(i));
    const telling = shown.rumor?.is_active ?? (underWay || tables.some(({ up, known }) => up && known.some(({ hot, says }) => hot && says !== null)));
    const question = shown.questions?.questions[0];
    return {
      nodes: tables.map(({ node, up, known }) => ({
        id: node,
        up,
        knows: Boolean(shown.state[node - 1] & NODE.KNOWS),
        isPaused: Boolean(shown.state[node - 1] & NODE.FROZEN),
        says: known.find(({ says }) => says !== null)?.says ?? null,
      })),
      value: shown.watched_says ?? '',
      telling,
      antiEntropy: shown.anti_entropy,
      rule: declaredCaption(this.#app, 'spreading'),
      isRepaired: Boolean(shown.rumor?.late_repair_at),
      sides: [...(question?.side_of ?? [])],
      restarted: shown.rumor?.restarted,
      restartable: restartableInTime(this.#app),
      written: question && versionText(question),
      caughtUp: caughtUpText(run),
      whyMissed: missedText(run),
    };
  }
}

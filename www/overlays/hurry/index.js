/** Paces playback by the question on the stage, unless the user has chosen a speed. */
import { currentReply, questionOf, showsQuestions } from '../../stage/question.js';
import { Pacer } from './pacer.js';

/** @import { Move } from '../../session/playback.js' */
/** @import { Run } from '../../session/run.js' */

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, view, session } = app;
  /** @type {WeakMap<Run, { topic: string, pacer: Pacer }>} */
  const pacers = new WeakMap();

  /**
   * Returns a run's question with its pacer. A command or a jump in time starts a new one.
   * @param {Run} one
   */
  function pacingOf(one) {
    const question = one.shown && questionOf(one.shown, view);
    if (!question) return [];
    const topic = `${one.jumps} ${one.acts.findLastIndex(({ at }) => at <= one.shown.now)} ${question.id}`;
    const known = pacers.get(one);
    const pacer = known?.topic === topic ? known.pacer : new Pacer();
    pacers.set(one, { topic, pacer });
    return [{ frame: one.shown, question, pacer }];
  }

  const pacings = () => (app.beside ? [run, app.beside.run] : [run]).flatMap(pacingOf);

  /**
   * @param {number} ms
   * @returns {Move | undefined}
   */
  function move(ms) {
    if (session.isIn('real') || !showsQuestions(view)) return undefined;
    const { clock, speed, shown, acts } = run;
    const moves = pacings().flatMap(({ pacer, ...rest }) => pacer.move({ ...rest, clock, speed }, ms) ?? []);
    if (!session.hasDefaultSpeed) return undefined;
    // An action's first causes must not leave before they are known.
    if (run.isLookingAhead && acts.some(({ at }) => at === clock)) return { clock, tempo: 1 };
    const usual = { clock: Math.ceil(clock + 1000 * ms * speed), tempo: 1 };
    if (moves.length > 0 && currentReply(app)) moves.push(usual);
    const slowest = moves.sort((a, b) => a.clock - b.clock).at(0);
    // A scripted command's first steps may follow it within a frame.
    const next = acts.find(({ at }) => at > shown.now)?.at ?? Infinity;
    return next < (slowest ?? usual).clock ? { clock: next, tempo: 1 } : slowest;
  }

  session.addPacer(move);
  return {
    paint() {
      view.isOverdue = pacings().some(({ pacer }) => pacer.isOverdue);
    },
  };
};

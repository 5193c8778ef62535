/** Speeds up playback while the question on the stage waits for its answer, and nothing changes. */
import { FATE, fateOf } from '../../engine/frame.js';
import { ANSWER } from '../../engine/questions.js';
import { currentReply, questionOf } from '../../stage/question.js';
import { Pacer } from './pacer.js';

/** @import { ActionQuestion, Frame } from '../../engine/types.js' */

/** A longer frame means that the tab slept, or that the machine stalled. Nobody watched the run meanwhile. */
const MAX_FRAME_MS = 250;
/** Playback is never so fast that it would reach the first verdict in less wall time. */
const BRAKE_US = 300_000;
const MAX_FOLLOWED_NODES = 12;

/** @param {ActionQuestion} question */
const awaitsClient = ({ store }) => store?.client?.verdict === 'waiting';

/** @param {ActionQuestion} question */
function progressOf({ yes, answers, steps, store }) {
  let doubts = 0;
  for (const answer of answers) if (answer === ANSWER.DOUBT) doubts += 1;
  return `${yes} ${doubts} ${steps.length} ${store?.client?.verdict}`;
}

/**
 * Returns what kinds of message, sent since the action, get no answer. All that a partition blocks count as one.
 * @param {Frame} frame
 * @param {ActionQuestion} question
 */
function* unanswered({ fate, kind, sent_at: sentAt }, { start }) {
  for (let i = 0; i < fate.length; i += 1) {
    if (sentAt[i] <= start) continue;
    if (fateOf(fate[i]) === FATE.DOWN) yield kind[i];
    if (fateOf(fate[i]) === FATE.CUT) yield 'blocked';
  }
}

/**
 * Returns whether a message that can be followed by eye is bringing a node the update.
 * @param {Frame} frame
 */
const hasVisibleNews = ({ nodes, news, fate, arrives_at: arrivesAt, now }) =>
  nodes <= MAX_FOLLOWED_NODES &&
  news.some((isNews, i) => isNews && arrivesAt[i] > now && fateOf(fate[i]) === FATE.ARRIVES);

/**
 * Returns the time until the first suspicion timeout runs out. The verdict spreads too fast to slow down only then.
 * @param {Frame} frame
 * @param {ActionQuestion} question
 */
function untilFirstVerdict({ suspicion_ends: ends, now }, { steps }) {
  if (steps.some(({ id }) => id === 'declared-dead')) return Infinity;
  return ends.reduce((least, end) => (end > now ? Math.min(least, end - now) : least), Infinity);
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, view, session } = app;
  const pacer = new Pacer();
  /** The unanswered kinds of message that have been shown for a topic. The first of each is worth slowing down for. */
  let shown = { topic: '', kinds: new Set() };
  let tempo = 1;
  /** A rewind restarts the pacing of a question. */
  let [rewinds, lastNow] = [0, 0];

  /** @param {number} ms */
  function nextTempo(ms) {
    const questions = [run, app.beside?.run].flatMap((one) => (one?.shown && questionOf(one.shown, view)) || []);
    const open = questions.filter((question) => question.state === 'open' || awaitsClient(question));
    if (run.shown.now < lastNow) rewinds += 1;
    lastNow = run.shown.now;
    const topic = open.length > 0 ? `${run.generation} ${rewinds} ${questions[0].id} ${questions[0].start}` : '';
    if (shown.topic !== topic) shown = { topic, kinds: new Set() };
    for (const kind of topic ? unanswered(run.frame, open[0]) : []) shown.kinds.add(kind);
    const isReplying = currentReply(app) !== undefined;
    const sight = `${questions.map(progressOf)} ${shown.kinds.size} ${isReplying}`;
    pacer.watch(topic, sight, topic && session.isTicking && !isReplying ? Math.min(ms, MAX_FRAME_MS) : 0);
    view.isOverdue = pacer.isOverdue;
    // Only the latest question has the client, and the earlier one may be on the stage.
    const hasClient = [...open, ...(run.shown.questions?.questions ?? [])].some(awaitsClient);
    if (!topic || isReplying || hasClient || !session.hasDefaultSpeed) return 1;
    if (open[0].kind === 'update' && hasVisibleNews(run.frame)) return 1;
    const braked = Math.max(1, untilFirstVerdict(run.shown, open[0]) / (BRAKE_US * run.speed));
    return Math.min(braked, pacer.tempo(run.speed, run.shown.now - open[0].start));
  }

  return {
    frame(ms) {
      const next = session.isIn('real') ? 1 : nextTempo(ms);
      // Waiting for the next paint would run far past what there is to see.
      if (next === 1 && tempo > 1) app.refresh();
      tempo = next;
    },
    tempo: () => (tempo > 1 ? tempo : undefined),
  };
};

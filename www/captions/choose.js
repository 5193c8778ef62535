/** Chooses the caption for the frame on screen. Nothing here changes the page or keeps time. */
import { words } from '../words/words.js';
import { crashCaption } from './crash.js';
import { fitsStory } from './events.js';
import { gestureHint } from './gesture-hint.js';
import { operationScene } from './operations.js';
import { heldCommandCaption, questionScene, unaskedUpdateScene } from './question.js';
import { sceneOf } from './story.js';
import { withoutHints } from './task.js';

/** @import { App } from '../app.js' */
/** @import { Scene, State } from './story.js' */

/**
 * Returns whether the opening's table of states applies, and whether its story or a question has the stage. This runs
 * in every frame, so it builds no sentences.
 * @param {App} app
 */
export function sourceOf(app) {
  const { isOpening, session, run } = app;
  const hasQuestion = Boolean(run.shown.questions?.questions.length);
  // The opening's story knows nothing of single links or added nodes.
  const isRewired = run.acts.some(({ at, verb }) => at <= run.shown.now && ['cut', 'add-node'].includes(verb));
  const applies = (isOpening && !isRewired) || session.modes.has('lesson', 'real') || !hasQuestion;
  const hasState = applies && fitsStory(app);
  const isStory = hasState && (isOpening || Boolean(run.shown.watched_says));
  const isUnasked = !hasState && unaskedUpdateScene(app) !== null;
  return { hasState, isStory, asks: !isStory && !isUnasked && !session.modes.has('lesson') };
}

/**
 * @param {App} app
 * @param {State | null} state
 * @returns {Scene}
 */
function ownScene(app, state) {
  const { run, gate, isOpening } = app;
  if (!state) {
    const main = /** @type {const} */ (['put', 'get', 'own']).find((name) => gate.placeOf(name) === 'deck');
    return unaskedUpdateScene(app) ?? questionScene(app, main && gate.actions[main].name?.(app));
  }
  if (isOpening && run.acts[0]?.at > run.shown.now && !run.playing) return { text: words.story.rewound() };
  const scene = sceneOf(state);
  if (isOpening) return scene;
  const invitation = run.acts.length === 0 && (operationScene(app)?.text || gestureHint(app, 'inject'));
  return { ...scene, text: invitation || scene.text };
}

/**
 * Returns the run's own scene, and the text to show. `view.asks` must already be that of `sourceOf`.
 * @param {App} app
 * @param {State | null} state
 * @param {string} remark
 */
export function chooseCaption(app, state, remark) {
  const own = ownScene(app, state);
  const scene = app.view.hasTask ? withoutHints(own, app) : own;
  const text = remark || app.told || crashCaption(app) || (app.view.asks && heldCommandCaption(app)) || scene.text;
  return { scene, text };
}

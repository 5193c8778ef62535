/** Slows nodes down, ends that, and shows how many messages wait at a slow node. */
import { commandAndSay } from '../../actions/cluster.js';
import { isUp, targets } from '../../actions/targets.js';
import { settingNow } from '../../captions/declared.js';
import { namesOf } from '../../engine/acts.js';
import { amountOf } from '../../engine/amount.js';
import { drawNote } from '../../stage/marks/badges.js';
import { showsQuestions } from '../../stage/question.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */

/** At this time per message, a node falls behind within seconds in clusters of 6 to 50 nodes. */
const SLOW_HANDLING = '300ms';
/** More notes would hide the nodes. */
const MAX_NOTES = 4;

/** Returns the slow nodes, or undefined if a slowdown raises no question in this protocol. */
const slowNodes = (/** @type {App} */ { run }) => run.shown?.questions?.slow_nodes ?? undefined;

const isUsuallyFaster = (/** @type {App} */ app) => amountOf(settingNow(app, 'handling')) < amountOf(SLOW_HANDLING);

/** @type {import('../../actions/gate.js').Actions} */
export const SLOWDOWN_ACTIONS = {
  slowDown: {
    gives: 'slow',
    place: (app) => (slowNodes(app) ? 'more' : undefined),
    can: (app) => app.run.shown.up > 0 && slowNodes(app) !== undefined && isUsuallyFaster(app),
    act: (app, nodes = targets(app, isUp)) =>
      commandAndSay(app, `slow ${namesOf(nodes)} ${SLOW_HANDLING}`, words.did.slowedDown(words.named(nodes))),
  },
  speedUp: {
    gives: 'slow',
    act(app, /** @type {number[]} */ nodes) {
      // No command clears a node's own time, so it keeps this one if the setting changes later.
      const command = `slow ${namesOf(nodes)} ${settingNow(app, 'handling')}`;
      return commandAndSay(app, command, words.did.spedUp(words.named(nodes)));
    },
  },
};

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import('../../stage/scene.js').Scene} scene
 */
export function drawSlowNodes(context, scene) {
  const { frame, view } = scene;
  const nodes = frame.questions?.slow_nodes?.filter((node) => isUp(frame.state[node - 1])) ?? [];
  if (!showsQuestions(view) || nodes.length > MAX_NOTES) return;
  const { slow, waiting } = words.load;
  for (const node of nodes) {
    const forms = [[{ text: slow }, { text: waiting(frame.inbox[node - 1]) }]];
    drawNote(context, scene, { key: `slow ${node}`, index: node - 1, forms, isBubble: true, isRequired: true });
  }
}

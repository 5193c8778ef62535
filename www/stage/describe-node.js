/** A node's accessible name, which tells what the stage shows of it. */
import { nodeName } from '../words/words.js';
import { describeAttachments } from './marks/attached.js';
import { describeComparison } from './marks/comparison-card.js';
import { describeAnswer, showsQuestions } from './question.js';
import { describeSends } from './stop-rule.js';

/** @import { Scene } from './scene.js' */

/**
 * Returns whether the nodes show who has the latest update, and what it says.
 * @param {Scene} scene
 */
function showsUpdate({ frame: { questions }, question, view }) {
  if (question) return question.kind === 'update' && !('isRenewal' in question);
  return !showsQuestions(view) || !(questions?.lookup || questions?.rolling);
}

/**
 * @param {Scene} scene
 * @param {number} node
 */
export function describeNode(scene, node) {
  const { shown, tables, names } = scene.run;
  const table = tables.find((one) => one.node === node);
  return [
    nodeName(shown, node, table, names[node - 1], showsUpdate(scene)),
    ...describeAnswer(scene, node),
    ...describeSends(scene, node),
    ...describeAttachments(scene.attached, node),
    ...describeComparison(scene, node),
  ].join(', ');
}

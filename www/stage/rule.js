/** The one line below the nodes. It states the rule that the engine names, or else a rumor's stop rule. */
import { words } from '../words/words.js';
import { showsQuestions } from './question.js';
import { hasStopRule, stopRuleLine } from './stop-rule.js';

/** @import { DecidingRule } from '../engine/generated.js' */
/** @import { Scene } from './scene.js' */

/** @param {import('./operations.js').Shown} shown */
export const ruleIn = ({ frame, view }) => (showsQuestions(view) && frame.questions?.rule) || null;

/**
 * Returns whether the layout must leave room for the line, so that no node moves when it appears.
 * @param {Pick<Scene, 'frame' | 'view'>} scene
 */
export const hasRuleLine = (scene) =>
  scene.view.showsRule &&
  (hasStopRule(scene) || Boolean(showsQuestions(scene.view) && scene.frame.questions?.has_rules));

/**
 * Returns the line, from its full wording to the shortest. `isLegend` puts sample dots before it.
 * @param {Scene} scene
 * @returns {{ texts: string[], isLegend?: boolean } | null}
 */
export function ruleLineOf(scene) {
  if (!scene.view.showsRule) return null;
  const rule = ruleIn(scene);
  if (!rule) return stopRuleLine(scene);
  const say = /** @type {(rule: DecidingRule) => string[]} */ (words.decidingRules[rule.id]);
  return { texts: say(rule) };
}

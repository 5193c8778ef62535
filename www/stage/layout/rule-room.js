/** Makes room below the nodes for the line that states a rule. */
import { MIN_TEXT_PX } from '../visual-language.js';

/** @import { Layout, Size } from './layout.js' */

/** In ems. */
export const RULE_HEIGHT = 1.4;

/**
 * @param {(size: Size) => Layout} place Lays out the nodes alone.
 * @returns {(size: Size) => Layout}
 */
export const withRuleRoom = (place) => (size) => {
  const { width, letters = MIN_TEXT_PX } = size;
  const height = RULE_HEIGHT * letters;
  const top = size.height - height;
  const ruleRoom = { x: width / 2, y: top + height / 2, width: width - letters, height };
  return { ...place({ ...size, height: top }), ruleRoom };
};

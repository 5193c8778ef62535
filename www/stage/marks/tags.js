/** Tags, which name the roles of nodes. */
import { isUp, NODE } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { tagBox } from '../layout/boxes.js';
import { showsOperation } from '../operations.js';
import { showsQuestions } from '../question.js';
import { groupTag } from '../roles.js';
import { ruleIn } from '../rule.js';
import { DIMMED, TAG } from '../visual-language.js';
import { drawNote } from './badges.js';
import { hasRolesOnFaces } from './nodes.js';
import { drawBackdrop, measure, write } from './text.js';

/** @import { Scene } from '../scene.js' */

/** How many members of a group are tried for its one tag. */
const MAX_TRIES = 4;

/**
 * Draws a tag below each node, if the layout has room for that.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawTags(context, { tags, layout, palette, letters, view }) {
  context.fillStyle = palette[TAG.color];
  context.textAlign = 'center';
  for (const [i, tag] of tags.entries()) {
    const { x, y } = tagBox(layout, i);
    context.globalAlpha = view.dim.includes(i + 1) ? DIMMED : 1;
    if (tag) write(context, tag, x, y, TAG.weight, letters);
  }
  context.globalAlpha = 1;
}

/**
 * Says how many members a claimant knows to have the new ring. That is too long for the room below a node.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Extract<import('../../engine/generated.js').DecidingRule, { id: 'ring-agreement' }>} rule
 */
function drawClaimantTag(context, scene, { claimant, confirmed, required }) {
  const index = claimant - 1;
  const role = scene.layout.tagWidth ? [] : [words.marks.roles.claimant];
  const tally = isUp(scene.frame, index) ? [words.question.newcomer.confirmed(confirmed, required)] : [];
  const rows = [...role, ...tally].map((text) => ({ text }));
  if (rows.length > 0)
    drawNote(context, scene, { key: `tag ${index}`, index, forms: [rows], isRequired: true, hasLeader: true });
}

/**
 * Where the layout has no room for tags, tags one node of each group, which explains the sizes of the rest.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawSampleTags(context, scene) {
  const { frame, groups, layout, view, question } = scene;
  const rule = ruleIn(scene);
  if (rule?.id === 'ring-agreement' && layout.style !== 'dots') return drawClaimantTag(context, scene, rule);
  if (groups.length < 2 || layout.tagWidth || layout.isPlaced || frame.estimates.length > 0 || layout.style === 'dots')
    return;
  if (layout.hub || showsOperation(scene)) return;
  for (const node of (showsQuestions(view) && frame.questions?.leaders) || []) {
    const forms = [[{ text: words.question.tags.leaderIs(node), weight: TAG.weight, color: TAG.color }]];
    // Among close neighbors, position alone does not show whose tag it is.
    drawNote(context, scene, { key: `tag ${node - 1}`, index: node - 1, forms, isBubble: true, isRequired: true });
  }
  // A question decides the sizes instead, but roles explain whom a new node contacts.
  if ((question && !question.newcomer) || hasRolesOnFaces(scene)) return;
  for (const [group, text] of groups.map(groupTag).entries()) {
    const forms = [[{ text, weight: TAG.weight, color: TAG.color }]];
    let index = frame.group.indexOf(group);
    for (let tries = 0; text && index >= 0 && tries < MAX_TRIES; tries += 1) {
      const isPresent = !(frame.state[index] & NODE.ABSENT);
      if (isPresent && drawNote(context, scene, { key: `tag ${index}`, index, forms })) break;
      index = frame.group.indexOf(group, index + 1);
    }
  }
}

/**
 * Returns the box around the text of a node's tag.
 * @param {CanvasRenderingContext2D} context
 * @param {import('../scene.js').Scene} scene
 * @param {number} index
 */
export const measuredTagBox = (context, { layout, tags, letters }, index) => ({
  ...tagBox(layout, index),
  width: measure(context, tags[index], TAG.weight, letters),
});

/**
 * Draws a node's tag again, over the tail of a bubble that may cross it.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {number} index
 */
export function drawTagOnTop(context, scene, index) {
  const { tags, palette, letters } = scene;
  if (!tags[index]) return;
  const box = measuredTagBox(context, scene, index);
  drawBackdrop(context, box, palette.paper);
  context.fillStyle = palette[TAG.color];
  context.textAlign = 'center';
  write(context, tags[index], box.x, box.y, TAG.weight, letters);
}

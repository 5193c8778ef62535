/** A service lookup: its request, the answering server's catalog rows, and the reply. */
import { FATE, keyOf } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { endOf } from '../flights.js';
import { lengthOf, pathBetween } from '../layout/paths.js';
import { messageOf } from '../narrative.js';
import { isFresh, lookupIn, lookupResultText, serviceName } from '../operations.js';
import { flownShare } from '../transit.js';
import { drawNote } from './badges.js';
import { failureLabel } from './failure-label.js';
import { reachOf } from './reach.js';
import { drawTagOnTop } from './tags.js';

/** @import { Scene } from '../scene.js' */

/** With more instances, the catalog has one row for each state of health. */
const MAX_ROWS = 4;
/** A shorter pair of arrows has no room for two labels, in ems. */
const MIN_LABELED_LENGTH = 13;

/** @param {import('../../engine/generated.js').Lookup} lookup */
const replyColor = ({ result }) => (result && isFresh(result) ? 'knows' : 'doubt');

/**
 * Returns whether the arrows carry the question and the answer. Otherwise a bubble at the asking node does.
 * @param {Scene} scene
 * @param {import('../../engine/generated.js').Lookup} lookup
 */
function hasLabeledArrows({ layout, letters }, { messages }) {
  const lengths = messages.map(({ from, to }) => lengthOf(pathBetween(layout, from - 1, to - 1)));
  return lengths.length > 0 && Math.min(...lengths) >= MIN_LABELED_LENGTH * letters;
}

/**
 * @param {Scene} scene
 * @returns {Scene['arrows']}
 */
export function lookupArrows(scene) {
  const lookup = lookupIn(scene);
  if (!lookup || scene.layout.style === 'dots') return [];
  const { messages, result, service } = lookup;
  const isLabeled = hasLabeledArrows(scene, lookup);
  return messages.map((one, index) => {
    const { from, to, kind, sent, arrives, fate, is_reply: isReply } = one;
    const message = messageOf(one);
    const done = flownShare(scene, message, sent + (arrives - sent) * endOf(fate));
    const reach = reachOf(scene, pathBetween(scene.layout, from - 1, to - 1), fate, done);
    const reply = result ? lookupResultText(result) : scene.kinds[kind].label;
    const label = isReply ? reply : words.services.request(serviceName(service));
    const arrow = {
      ...reach,
      message,
      label: isLabeled ? label : undefined,
      key: keyOf(message),
      labelRank: messages.length - index,
    };
    if (fate !== FATE.ARRIVES && done === 1)
      return { ...arrow, variant: 'lost', color: 'ink', label: failureLabel(label, fate) };
    if (!isReply) return { ...arrow, variant: 'routine', color: 'ink' };
    return { ...arrow, variant: 'news', color: replyColor(lookup), isCause: true };
  });
}

/**
 * @param {Pick<Scene, 'frame' | 'view'>} scene
 * @returns {import('./panel.js').Panel[]}
 */
export function catalogPanels(scene) {
  const result = lookupIn(scene)?.result;
  if (!result?.server) return [];
  const say = words.services;
  const { server, service, passing, critical } = result;
  const all = [...passing, ...critical].sort((a, b) => a - b);
  const groups =
    all.length > MAX_ROWS ? [passing, critical].filter(({ length }) => length > 0) : all.map((node) => [node]);
  const rows = groups.map((nodes) => {
    const isCritical = critical.includes(nodes[0]);
    return { name: say.on(nodes), value: isCritical ? say.critical : say.passing, glows: isCritical };
  });
  return [{ key: 'catalog', index: server - 1, title: say.catalog(serviceName(service)), rows, dots: [] }];
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawLookupBubble(context, scene) {
  const lookup = lookupIn(scene);
  if (!lookup || scene.layout.style === 'dots' || hasLabeledArrows(scene, lookup)) return;
  const { node, service, result, end } = lookup;
  /** @type {import('./badges.js').Row[]} */
  const rows = [{ text: words.services.request(serviceName(service)) }];
  if (result && end !== null) rows.push({ text: lookupResultText(result), weight: 700, color: replyColor(lookup) });
  drawNote(context, scene, { key: 'lookup', index: node - 1, forms: [rows], isBubble: true, isRequired: true });
  drawTagOnTop(context, scene, node - 1);
}

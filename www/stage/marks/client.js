/** What a store's client got, in a bubble beside the node that it asked. */
import { words } from '../../words/words.js';
import { drawNote } from './badges.js';
import { drawTagOnTop } from './tags.js';

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import('../scene.js').Scene} scene
 */
export function drawClient(context, scene) {
  const client = scene.question?.store?.client;
  if (!client || scene.layout.style === 'dots') return;
  const say = words.question.client;
  const verdict = { text: say.verdicts[client.verdict], weight: 700 };
  const name = { text: say.name(client.is_write), weight: 500, color: /** @type {const} */ ('soft') };
  const hasValues = client.verdict === 'fresh' || client.verdict === 'stale';
  const got = hasValues ? [[{ ...name, text: say.got(client.values) }, verdict]] : [];
  const narrow = client.verdict === 'acknowledged' ? [say.ok] : verdict.text.split(' ');
  const forms = [...got, [name, verdict], [verdict], narrow.map((text) => ({ ...verdict, text }))];
  drawNote(context, scene, { key: 'client', index: client.node - 1, forms, isBubble: true, isRequired: true });
  drawTagOnTop(context, scene, client.node - 1);
}

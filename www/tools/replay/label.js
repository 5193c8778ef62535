/** Names a gesture in a few words, from its commands. */
import { parseNodes } from '../../views/focus.js';
import { words } from '../../words/words.js';

const LINK = /^(cut|heal|drop) (\d+) ([|>]) (\d+)(?: |$)/;
const NODES = /^\d+(?:[-,]\d+)*$/;

/**
 * Returns a label such as “kill node 2” or “cut 1–3”.
 * @param {Pick<import('../../session/undo.js').Gesture, 'texts'>} gesture
 */
export function labelOf({ texts }) {
  const say = words.replay;
  if (texts.length === 0) return say.switchBranch;
  const commands = texts.map((text) => text.split(' '));
  const [[verb, target = '', separator]] = commands;
  const name = Object.hasOwn(say.verbs, verb) ? say.verbs[verb] : verb;
  const [, , from, sign, to] = LINK.exec(texts[0]) ?? [];
  if (sign) return `${verb === 'heal' ? say.restore : name} ${from}${sign === '|' ? '–' : '→'}${to}`;
  if (verb === 'add-node' || separator === '|' || separator === '>') return name;
  if (!NODES.test(target)) return [name, ...commands[0].slice(1)].join(' ');
  const alike = commands.filter((command) => command[0] === verb && NODES.test(command[1]));
  const nodes = parseNodes(alike.map(([, list]) => list).join(), Infinity, Infinity) ?? [];
  return `${name} ${words.named(nodes)}`;
}

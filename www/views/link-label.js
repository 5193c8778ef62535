/** Names a command that is about one link. */
import { numberedNodes } from '../engine/acts.js';
import { words } from '../words/words.js';

/**
 * Returns “cut 1–3” or “drop 1→3” if a command cuts or restores one link or drops a message, and otherwise ''.
 * @param {import('../engine/generated.js').CommandView} [command]
 */
export function linkLabel(command) {
  const { verbs, restore } = words.replay;
  if (command?.kind === 'drop') return `${verbs.drop} ${command.from}→${command.to}`;
  if (command?.kind !== 'cut' && command?.kind !== 'restore') return '';
  const [from, to] = [command.from, command.to].map(numberedNodes);
  if (from.length !== 1 || to.length !== 1) return '';
  return `${command.kind === 'cut' ? verbs.cut : restore} ${from[0]}${command.one_way ? '→' : '–'}${to[0]}`;
}

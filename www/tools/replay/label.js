/** Names a gesture in a few words, from its commands. */
import { numberedNodes, readAct, settingsAt } from '../../engine/acts.js';
import { linkLabel } from '../../views/link-label.js';
import { words } from '../../words/words.js';

/** @import { CommandView } from '../../engine/generated.js' */

/**
 * Returns the selection that a command acts on, or null if it has none or is about two or more groups.
 * @param {CommandView} command
 */
function targetOf(command) {
  if ('nodes' in command) return command.nodes;
  // `block-udp 3` is short for `block-udp 3 | all`.
  if (command.kind === 'block-udp' && command.to.kind === 'all' && !command.one_way) return command.from;
  return null;
}

/**
 * @param {[string, string]} setting Its name and value.
 * @param {readonly import('../../engine/types.js').Knob[]} knobs
 */
function settingLabel([name, value], knobs) {
  if (name === 'anti-entropy') return words.replay.antiEntropy(value === 'on' || value === 'true');
  return words.replay.set(knobs.find((knob) => knob.name === name) ?? { name, label: name }, value);
}

/**
 * Returns a label such as “kill node 2” or “cut 1–3”.
 * @param {Pick<import('../../session/undo.js').Gesture, 'texts' | 'acts'>} gesture
 * @param {import('../../engine/types.js').Frame} [frame] Where its nodes run services, an inject updates one.
 * @param {readonly import('../../engine/types.js').Knob[]} [knobs] The settings of the run's protocol.
 */
export function labelOf({ texts, acts = [] }, frame, knobs = []) {
  const say = words.replay;
  if (texts.length === 0) return say.switchBranch;
  // A gesture that an older release saved has only its text.
  const { verb, text, command } = acts[0] ?? readAct(`0s ${texts[0]}`);
  const [setting] = Object.entries(settingsAt([{ at: 0, text }]));
  if (setting) return settingLabel(setting, knobs);
  const usualName = Object.hasOwn(say.verbs, verb) ? say.verbs[verb] : verb;
  const name = verb === 'inject' && frame?.questions?.services ? say.updateService : usualName;
  const asWritten = name + text.slice(verb.length);
  if (!command) return asWritten;
  const link = linkLabel(command);
  if (link) return link;
  const target = targetOf(command);
  if (!target) return name;
  if (target.kind !== 'numbers') return asWritten;
  const targets = acts.map((act) => (act.verb === verb && act.command ? targetOf(act.command) : null));
  const nodes = new Set(targets.flatMap((selection) => (selection ? numberedNodes(selection) : [])));
  return `${name} ${words.named([...nodes])}`;
}

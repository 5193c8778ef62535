/** Names what What if or the Lab measures in one line, such as “One update, with node 3 down”. */
import { numberedNodes, readAct } from '../engine/acts.js';
import { words } from '../words/words.js';

/** More nodes than this are counted, not listed. */
const MAX_LISTED_NODES = 3;
/** @type {Record<string, 'partition' | 'cut'>} */
const LINK_FAULTS = { partition: 'partition', isolate: 'partition', cut: 'cut', 'block-udp': 'cut' };

/**
 * Returns the nodes that commands such as `kill 2,5-7` name, as the words take them.
 * @param {{ text: string }[]} acts
 * @returns {{ listed: number[], size: number }}
 */
function nodesIn(acts) {
  const ends = acts.flatMap(({ text }) => text.split(' ')[1].split(',')).map((range) => range.split('-').map(Number));
  const all = numberedNodes({ kind: 'numbers', ranges: ends.map(([first, last = first]) => [first, last]) });
  return { listed: all.length > MAX_LISTED_NODES ? [] : all.sort((a, b) => a - b), size: all.length };
}

/**
 * @param {string[]} commands Those of a situation (session/situation.js), with their times.
 * @param {string} [added] The name of what the engine does after them, if that is more than a plain update.
 */
export function experimentName(commands, added = '') {
  const say = words.whatIf.experiment;
  const acts = commands.map(readAct);
  const withVerb = (/** @type {string[]} */ ...verbs) => acts.filter(({ verb }) => verbs.includes(verb));
  const updates = withVerb('inject', 'remove').length;
  const own = [updates > 0 && say.updates(updates), withVerb('rolling').length > 0 && say.rollingRestart];
  const action = added || own.find(Boolean);
  const form = action ? say.during : say.alone;
  const links = acts.map(({ verb }) => LINK_FAULTS[verb]);
  const cuts = links.filter((kind) => kind === 'cut').length;
  const faults = [
    withVerb('kill').length > 0 && form.kill(nodesIn(withVerb('kill'))),
    withVerb('freeze').length > 0 && form.freeze(nodesIn(withVerb('freeze'))),
    links.includes('partition') && form.partition,
    cuts > 0 && form.cut(cuts),
    withVerb('add-node').length > 0 && say.joins(withVerb('add-node').length),
    withVerb('delay', 'slow').length > 0 && form.delays,
    withVerb('clock', 'drift').length > 0 && form.clocks,
  ].filter((fault) => fault !== false);
  if (faults.length > 0) return say.sentence(action || '', faults);
  // The class may have just watched a fault and its repair, and must not think that those are measured.
  return added || (action ? say.inFreshCluster(action) : say.untouched);
}

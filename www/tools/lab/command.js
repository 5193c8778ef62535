/** The `gossip-lab` command that prints a result's CSV. */
import { valuesIn } from './values.js';

/** Longer neighbor lists come from an edge list, and would not fit on a command line. */
const MAX_SHOWN_TOPOLOGY = 4000;
/** Stands for a program or an edge list, whose path the page does not know. */
export const FILE = 'FILE';

/** @param {Pick<import('./result.js').Result, 'question' | 'scope' | 'scenario'>} result */
export function commandLine({ question, scope, scenario }) {
  const { setup, knob, until, runs } = question;
  const [nodes, values] = [question.nodes, question.values].map((list) => valuesIn(list).join(','));
  const topology = knob === 'topology' ? values : setup.topology || 'mesh';
  const varied = knob && knob !== 'topology' ? [[knob, values]] : [];
  const fixed = Object.entries(setup.knobs).filter(([name]) => name !== knob);
  // Flags describe commands for the first size. Only a scenario can say that they were written for another.
  const needsScenario = setup.commands.length > 0 && Number(setup.nodes) !== Number(valuesIn(nodes)[0]);
  const flags = [
    ['--protocol', needsScenario ? '' : setup.protocol],
    ['--program', setup.program ? FILE : ''],
    ['--preset', 'classroom'],
    ['--nodes', nodes],
    ['--seed', String(setup.seed)],
    ['--runs', runs],
    ['--topology', topology === 'mesh' ? '' : topology.length > MAX_SHOWN_TOPOLOGY ? FILE : topology],
    ...[...varied, ...fixed.sort()].map(([name, value]) => ['--set', `${name}=${value}`]),
    ...(needsScenario ? [] : setup.commands.map((command) => ['--at', command])),
    ...(scope ? scopeFlags(scope) : [['--until', until]]),
  ];
  const options = flags.filter(([, value]) => value).map(([flag, value]) => `${flag} ${quoted(value)}`);
  if (!needsScenario) return `gossip-lab sweep ${options.join(' ')} --csv`;
  const lines = scenario.trim().split('\n').map(quoted);
  return `printf '%s\\n' ${lines.join(' ')} | gossip-lab sweep - ${options.join(' ')} --csv`;
}

/** @param {import('../../engine/types.js').Scope} scope */
const scopeFlags = ({ measures, window, own_windows: ownWindows = [], horizon }) => [
  ['--measure', measures.join(',')],
  ['--window', `${window / 1e6}s`],
  ...ownWindows.map((own) => ['--window', `${own.measure}=${own.window / 1e6}s`]),
  ['--horizon', `${horizon / 1e6}s`],
];

/**
 * Prefers double quotes, which Windows' shells accept too. Text that a POSIX shell would expand there gets single ones.
 * @param {string} word
 */
function quoted(word) {
  if (/^[\w.,=%:-]+$/.test(word)) return word;
  return /["\\$`!]/.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`;
}

/** Reads the `gossip` block of a step: engine commands, and the lines that direct the player. */
import { parseDuration } from '../../engine/duration.js';
import { parseNodes } from '../../views/focus.js';
import { kindsWith, VIEW_KINDS } from '../../views/kinds.js';
import { words } from '../../words/words.js';
import { nodesIn, WAIT_EXAMPLES, waitFor } from '../rehearsal/waits.js';
import { closest, unknown } from './lesson-error.js';
import { readStageDirection, STAGE_KEYWORDS } from './staging.js';

/** @import { Line, Mistakes } from './lesson-error.js' */
/**
 * @typedef {object} PlayDirections
 * @property {Line[]} commands
 * @property {Line} [until]
 * @property {{ kind: string, report?: string, line: number }[]} [view] `report` names a listing, gauge or graph.
 * @property {number[]} [focus]
 * @property {number} [duration] In real seconds.
 * @property {Line} [slider]
 * @property {boolean} [isIncomplete] Whether a command or a wait was left out because of a mistake.
 */
/** @typedef {PlayDirections & import('./staging.js').StageDirections} Directions */

export const SETUP_KEYWORDS = ['protocol', 'nodes', 'seed', 'topology', 'set'];
const KEYWORDS = ['until', 'view', 'focus', 'duration', 'slider'];
const VIEWS = ['stage', ...kindsWith('markdown')];
const MAX_VIEWS = 2;
const MAX_STEP_SECONDS = 1000;
const MAX_FOCUS = 12;
/** Longer statements are left as typed, since unmatched quotes take quadratic time to read. */
const MAX_NORMALIZED = 1000;
/** The statements that take durations. In others, “5 seconds” could be a value. */
const TIMED = /^(until|duration|slider|set|slow|delay|clock|rolling)\s/;
const UNITS = {
  us: 'microseconds?',
  ms: 'milliseconds?|msecs?',
  s: 'seconds?|secs?',
  m: 'minutes?|mins?',
  h: 'hours?',
};
const DECIMAL_COMMA = /(?<![\d,-])\d+,\d+(?=\s?(%|[mu]?s\b|m\b|h\b|rounds?\b))|(?<=^set \S+ )\d+,\d+$/;

/**
 * Undoes what word processors do to quotes and hyphens, and shortens units that are spelled out.
 * @param {string} statement
 */
function normalized(statement) {
  if (statement.length > MAX_NORMALIZED) return statement;
  const text = statement
    .replace(/(?<=\s)[“„”«»‘‚'](.+)[”“»«’‘'](?=\s|$)/, (typed, value) =>
      statement.includes('"') ? typed : `"${value}"`,
    )
    .replace(/(?<=\s[\d,-]*\d)[–‑](?=\d)/g, (dash) => (statement.includes('"') ? dash : '-'));
  if (!TIMED.test(text)) return text;
  return Object.entries(UNITS).reduce(
    (short, [unit, names]) => short.replace(new RegExp(`(?<=\\d)\\s*(${names}|${unit})\\b`, 'gi'), unit),
    text,
  );
}

/**
 * Splits lines at semicolons and drops comments, as in a scenario.
 * @param {Line[]} code
 */
export const statementsOf = (code) =>
  code
    .flatMap(({ text, line }) =>
      text
        .split('#')[0]
        .split(';')
        .map((part) => ({ text: normalized(part.trim()), line })),
    )
    .filter(({ text }) => text);

/**
 * Names the cause of a refusal where it is a habit of writing. A comma is never guessed at: 1,500 has two readings.
 * @param {string} message
 * @param {string} statement
 */
export function withHint(message, statement) {
  const [number] = DECIMAL_COMMA.exec(statement) ?? [];
  return number ? words.lessonErrors.comma(number) : message;
}

/**
 * Explains a refused command. `message` is the explanation unless the line was not meant as a command.
 * @param {string} statement
 * @param {string} message
 */
export function commandMistake(statement, message) {
  const errors = words.lessonErrors;
  const [verb] = statement.split(/\s/);
  if (['at', 'wait', 'sleep'].includes(verb)) return errors.timed(verb);
  if (verb !== 'set' && ['gossip', ...SETUP_KEYWORDS].includes(verb)) return errors.setupOnly;
  // These are short, so only a word with the same start counts as a typo of one.
  const stageWords = STAGE_KEYWORDS.filter((keyword) => keyword.slice(0, 2) === verb.slice(0, 2));
  if (closest(verb, stageWords)) return unknown(verb, stageWords);
  return closest(verb, KEYWORDS) ? unknown(verb, KEYWORDS) : withHint(message, statement);
}

/** @param {Line} argument */
function readViews({ text, line }) {
  const views = text.split(',').map((part) => {
    const [kind, ...rest] = part.trim().split(' ');
    if (!VIEWS.includes(kind)) throw new Error(unknown(kind, VIEWS));
    if (rest.length > (VIEW_KINDS[kind]?.markdown?.reports ? 1 : 0)) throw new Error(words.lessonErrors.views);
    return { kind, report: rest.at(0), line };
  });
  if (views.length > MAX_VIEWS) throw new Error(words.lessonErrors.views);
  return views;
}

/**
 * @param {Line} argument
 * @param {number} nodes
 */
function readWait({ text: typed, line }, nodes) {
  const text = typed.toLowerCase().replace(/\.$/, '');
  try {
    waitFor(text);
  } catch (cause) {
    const [node = 3] = nodesIn(text);
    const examples = WAIT_EXAMPLES.map((example) => example.replace('node 3', `node ${node}`));
    throw new Error(unknown(typed, examples), { cause });
  }
  if (nodesIn(text).some((node) => node < 1 || node > nodes)) throw new Error(words.lessonErrors.node(nodes));
  return { text, line };
}

/**
 * Adds one statement to `directions`, or throws a message for the author.
 * @param {Directions} directions
 * @param {Line} statement
 * @param {number} nodes
 */
function readStatement(directions, statement, nodes) {
  const errors = words.lessonErrors;
  const [keyword, ...rest] = statement.text.split(/\s+/);
  const { line } = statement;
  const text = rest.join(' ');
  if (KEYWORDS.includes(keyword) && keyword in directions) throw new Error(errors.twice(keyword));
  if (keyword === 'until') {
    directions.until = readWait({ text, line }, nodes);
  } else if (keyword === 'view') {
    directions.view = readViews({ text, line });
  } else if (keyword === 'focus') {
    if (nodes === Infinity) return;
    directions.focus = parseNodes(text, nodes, MAX_FOCUS) ?? [];
    if (directions.focus.length === 0) throw new Error(errors.focus(Math.min(nodes, MAX_FOCUS), nodes));
  } else if (keyword === 'duration') {
    directions.duration = parseDuration(text) / 1_000_000;
    if (!directions.duration || directions.duration >= MAX_STEP_SECONDS) throw new Error(errors.duration);
  } else if (keyword === 'slider') {
    directions.slider = { text, line };
  } else if (STAGE_KEYWORDS.includes(keyword)) {
    if (nodes < Infinity) readStageDirection(directions, keyword, { text, line }, nodes);
  } else if (directions.until) {
    throw new Error(commandMistake(statement.text, errors.afterUntil));
  } else {
    directions.commands.push(statement);
  }
}

/**
 * @param {Line[]} code
 * @param {number} nodes The size of the cluster, or Infinity if the setup has a mistake.
 * @param {Mistakes} mistakes
 */
export function directionsOf(code, nodes, mistakes) {
  /** @type {Directions} */
  const directions = { commands: [] };
  for (const statement of statementsOf(code)) {
    try {
      readStatement(directions, statement, nodes);
    } catch (error) {
      mistakes.add(statement.line, withHint(/** @type {Error} */ (error).message, statement.text));
      const [keyword] = statement.text.split(/\s/);
      if (keyword === 'until' || ![...KEYWORDS, ...STAGE_KEYWORDS].includes(keyword)) directions.isIncomplete = true;
    }
  }
  return directions;
}

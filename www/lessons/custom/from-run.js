/** Writes a run as a Markdown lesson: one step for each moment at which the user acted. */
import { readAct } from '../../engine/acts.js';
import { words } from '../../words/words.js';
import { MAX_LESSON_BYTES } from './blocks.js';
import { LessonError } from './lesson-error.js';
import { MAX_CAPTION } from './markdown.js';

/** Each step gets a field in the editor. */
const MAX_STEPS = 200;
const SECOND_US = 1_000_000;
/** Real seconds. Longer waits are sped up, the idle time before the first action most of all. */
const MAX_DURATION = { intro: 1, step: 10 };
/** Few enough to simulate well within the time limit of a lesson. */
const MAX_MESSAGES = 2_000_000;

/** @param {string[]} lines */
const block = (lines) => (lines.length > 0 ? `\n\`\`\`gossip\n${lines.join('\n')}\n\`\`\`\n` : '');

/** @param {string} command */
function describe(command) {
  const text = words.myLessons.captions;
  const [verb, target = '', ...rest] = command.split(' ');
  if ((verb === 'inject' || verb === 'kill' || verb === 'restart') && /^[\d,-]+$/.test(target)) {
    return text[verb][Number(/\D/.test(target))].replace('#', target.replaceAll(',', ', '));
  }
  if (verb === 'partition' || (verb === 'heal' && !target)) return text[verb];
  if (verb === 'anti-entropy') return target === 'off' ? text.repairOff : text.repairOn;
  return verb === 'set' ? text.set(target, rest.join(' ')) : `${command}.`;
}

/** @param {string} text */
const escaped = (text) => text.replace(/[\\`*[<{$~^&]|(?<!\w)_|([%=])(?=\1)/g, '\\$&');

/** @param {string[]} commands */
function captionOf(commands) {
  const caption = commands.map(describe).join(' ');
  return escaped(caption.length > MAX_CAPTION ? `${caption.slice(0, MAX_CAPTION - 1).toWellFormed()}…` : caption);
}

/**
 * Returns the steps that fit into a lesson, leaving room for a last one that says so.
 * @param {string} head
 * @param {string[]} steps
 */
function fitting(head, steps) {
  let size = new Blob([head, words.myLessons.captions.truncated, '\n## \n']).size;
  return steps.slice(0, MAX_STEPS - 1).filter((step) => {
    size += new Blob([step, '\n']).size;
    return size <= MAX_LESSON_BYTES;
  });
}

/**
 * The waits are exact to the microsecond, so the lesson replays the same run. Other branches are left out, and so is
 * the end of a run that exceeds a lesson's limits.
 * @param {{ scenario: string, at: number }} run As the engine shares it.
 * @param {{ title: string, speed: number, messages?: number }} options `speed` is simulated time per real time.
 */
export function lessonFromRun({ scenario, at: runEnd }, { title, speed, messages = 0 }) {
  const text = words.myLessons;
  // The version line stays as it is, since defaults differ between versions.
  const setup = scenario.split('\n').filter((line) => line && !/^(at|branch) /.test(line));
  const now = Math.floor(runEnd * Math.min(1, MAX_MESSAGES / messages));
  const acts = [...scenario.split('\nbranch ')[0].matchAll(/^at (.*)$/gm)]
    .map(([, timed]) => readAct(timed))
    .filter(({ at }) => now === runEnd || at < now);
  const moments = [...new Set(acts.map(({ at }) => at))];
  const wait = (/** @type {number} */ us, /** @type {number} */ limit) => [
    ...(us > 0 ? [`until ${us / SECOND_US} s`] : []),
    ...(us / SECOND_US / speed > limit ? [`duration ${limit}s`] : []),
  ];
  const played = moments.map((at, index) => {
    const commands = acts.filter((act) => act.at === at).map(({ text }) => text);
    const end = moments[index + 1] ?? now;
    const waits = end > at ? wait(end - at, MAX_DURATION.step) : ['until 5 rounds'];
    return `## ${captionOf(commands)}\n${block([...commands, ...waits])}`;
  });
  const idle = acts.length > 0 ? wait(acts[0].at, MAX_DURATION.intro) : wait(now, MAX_DURATION.step);
  const head = `<!-- ${text.exactTimes} -->\n\n# ${escaped(title)}\n${block(setup)}`;
  const steps = fitting(head, [`## ${text.captions.start}\n${block(idle)}`, ...played]);
  const isWhole = now === runEnd && steps.length > played.length;
  return [head, ...steps, ...(isWhole ? [] : [`## ${text.captions.truncated}\n`])].join('\n');
}

/**
 * A run ignores a `drop` that matches no message, but a lesson refuses it. This turns each one into a comment.
 * @param {string} markdown
 * @param {(markdown: string) => Promise<unknown>} load
 */
export async function withoutRefused(markdown, load) {
  if (!/^drop /m.test(markdown)) return markdown;
  const error = await load(markdown).catch((error) => error);
  const refused = new Set(error instanceof LessonError ? error.mistakes.map(({ line }) => line) : []);
  return markdown
    .split('\n')
    .map((text, index) => (refused.has(index + 1) && text.startsWith('drop ') ? `# ${text}` : text))
    .join('\n');
}

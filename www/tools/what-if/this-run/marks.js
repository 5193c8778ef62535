/** The actions on This run's time axis, in the story's words. */
import { lineWords } from '../../../captions/story-lines.js';
import { timedEvent } from '../../../stage/question.js';
import { textWidth, truncate } from '../../../views/text.js';
import { words } from '../../../words/words.js';

/** @import { Run } from '../../../session/run.js' */
/** @import { Sample } from './trace.js' */
/**
 * @typedef {object} Mark
 * @property {number} at
 * @property {number | null} side The side that has the command, unless both do.
 * @property {string} text '' for the later commands of one story line.
 * @property {string} event The words that follow “after”, such as “the kill”.
 */
/**
 * Positions and widths are percentages of the axis.
 * @typedef {{ x: number, left: number, width: number, line: number, text: string, side: number | null }} PlacedText
 */

/** The room beside a text, in ems. */
const PADDING = 0.5;
/** No axis has room for more. */
const MAX_TEXTS = 12;

/**
 * Returns a mark for each command so far, in order of time.
 * @param {Run[]} runs Left and right.
 * @returns {Mark[]}
 */
export function marksOf(runs) {
  const marks = runs.flatMap((run, side) => {
    const others = new Set(runs[1 - side].history.commands);
    return (run.shown.story?.lines ?? []).flatMap((line) => {
      if (line.event.type !== 'action') return [];
      const { action, command } = line.event;
      // While the run is playing, the story can be older than the history.
      const commands = line.event.commands.filter((index) => index < run.acts.length);
      const isShared = commands.every((index) => others.has(run.history.commands[index]));
      if (isShared && side === 1) return [];
      // How far an update had spread is true of one side only.
      const { what } = lineWords(run, { ...line, event: { ...line.event, during: null }, result: null });
      const event = action ? timedEvent({ action, command }) : words.compare.anyAction;
      const common = { side: isShared ? null : side, event };
      return commands.map((index, i) => ({ ...common, at: run.acts[index].at, text: i === 0 ? what : '' }));
    });
  });
  return marks.sort((a, b) => a.at - b.at);
}

/**
 * Returns what times count from, as in “after the kill”, or '' unless both sides had such an action at that moment.
 * @param {Mark[]} marks
 * @param {number} origin
 * @param {Sample['cause']} cause
 */
export function originText(marks, origin, cause) {
  const [left, right] = [0, 1].map((side) => marks.filter((mark) => (mark.side ?? side) === side));
  const events = [left, right].map((own) => own.findLast(({ at }) => at === origin)?.event);
  const event = cause ? timedEvent(cause) : events[0] === events[1] && events[0];
  if (!event) return '';
  const text = words.question.stopwatch.after(event);
  const times = [...new Set(left.filter((mark) => mark.event === event).map(({ at }) => at))];
  return times.length > 1 && times.includes(origin) ? words.compare.numbered(text, times.indexOf(origin) + 1) : text;
}

/**
 * Puts each text on the first line that has room for it, in order of time.
 * @param {(Mark & { x: number })[]} marks
 * @param {number} ems The axis's width.
 */
function stacked(marks, ems) {
  /** @type {PlacedText[]} */
  const placed = [];
  for (const { x, side, text: whole } of marks) {
    const text = truncate(whole, ems - 2 * PADDING, 1);
    const width = (100 * (textWidth(text, 1) + PADDING)) / ems;
    // A text begins at its mark or else, near the right edge, ends there.
    const left = x + width <= 100 ? x : Math.max(0, x - width);
    const touching = placed.filter((other) => other.left < left + width && left < other.left + other.width);
    let line = 0;
    while (touching.some((other) => other.line === line)) line += 1;
    placed.push({ x, left, width, line, text, side });
  }
  return placed;
}

/**
 * Places as many texts as the lines have room for: first those of the actions that times count from, then the latest.
 * @param {(Mark & { x: number })[]} marks
 * @param {(number | undefined)[]} origins
 * @param {number} ems The axis's width.
 * @param {number} maxLines
 */
export function placeTexts(marks, origins, ems, maxLines) {
  const latestFirst = marks.filter(({ text }) => text).toReversed();
  const wanted = new Set([...latestFirst.filter(({ at }) => origins.includes(at)), ...latestFirst]);
  /** @type {typeof marks} */
  let chosen = [];
  for (const mark of [...wanted].slice(0, MAX_TEXTS)) {
    const more = marks.filter((one) => one === mark || chosen.includes(one));
    if (stacked(more, ems).every(({ line }) => line < maxLines)) chosen = more;
  }
  return stacked(chosen, ems);
}

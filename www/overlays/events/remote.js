/** Going back and forth in the story: by a click, with Backspace, or with a presenter's remote. */
import { showsQuestions } from '../../stage/question.js';
import { tellsOf } from './story.js';

/** @import { App, Hooks } from '../../app.js' */
/** @import { ActionQuestion } from '../../engine/types.js' */
/** @import { Column } from './column.js' */
/** @typedef {{ line: number, at: number }} Place A line of the story, or -1 for none, and a moment. */

/**
 * Returns the moments at which the remote stops within the current line, in order: its action, its steps or rounds,
 * and its result.
 * @param {Column} column
 */
function momentsOf({ story, stops }) {
  const { lines, current } = story;
  const line = lines[current];
  if (line && line.event.type !== 'action') return [line.at];
  const ends = line ? [line.at, story.endOf(current)] : [];
  const last = Math.max(story.lastMomentOf(current), ...ends);
  // An update's bars go on through several lines.
  const own = stops.map(({ at }) => at).filter((at) => at >= (line?.at ?? 0) && at <= last);
  return [...new Set([...ends, ...own])].sort((a, b) => a - b);
}

/**
 * Returns where Back goes, or undefined if there is nothing to walk through.
 * @param {Column} column
 * @param {number} now
 * @returns {Place | undefined}
 */
function previousPlace(column, now) {
  const { story } = column;
  const { current: line, previous } = story;
  // The last of these is on screen already.
  const passed = momentsOf(column).filter((at) => at <= now);
  if (passed.length > 1 && previous < line) return { line, at: passed[passed.length - 2] };
  if (previous >= 0) return { line: previous, at: story.endOf(previous) };
  return passed.length > 0 ? { line, at: passed[0] } : undefined;
}

/**
 * Returns where Forward goes, or undefined at the present.
 * @param {Column} column
 * @param {number} now
 * @returns {Place | undefined}
 */
function nextPlace(column, now) {
  const { lines, current, happened, isPicked, present } = column.story;
  const at = momentsOf(column).find((moment) => moment > now);
  if (at !== undefined) return { line: current, at };
  // A result can come after the next line's action, so a walk through the lines may go back in time.
  const next = isPicked ? current + 1 : happened;
  if (next < lines.length) return { line: next, at: lines[next].at };
  return now < present && (lines.length > 0 || column.stops.length > 0) ? { line: -1, at: present } : undefined;
}

/**
 * Pauses at a place, with its line's question on the stage if the engine still has that.
 * @param {App} app
 * @param {Column} column
 * @param {Place} place
 */
async function visit({ gate, run, view }, column, { line, at }) {
  await gate.now('seek', at);
  // The activity may have refused, or the user may have stopped a long seek.
  if (run.shown.now !== at) return;
  const { story, questions } = run.shown;
  const picked = story?.lines[line];
  const tellsOfLine = (/** @type {ActionQuestion} */ question) => picked !== undefined && tellsOf(question, picked);
  view.question.pick(picked ? { line, at, acts: run.acts } : null, questions?.questions ?? [], tellsOfLine);
  column.update();
}

/**
 * @param {App} app
 * @param {Column} column
 * @returns {Pick<Hooks, 'actions' | 'overrides'>}
 */
export function remoteActions(app, column) {
  const { gate, run, view, session } = app;
  const { story } = column;

  /** @param {typeof nextPlace} find */
  function placeBy(find) {
    if (!showsQuestions(view) || session.modes.has('what-if', 'embed')) return undefined;
    column.update();
    return find(column, run.shown.now);
  }

  /** @type {(place: Place | undefined) => unknown} */
  const goTo = (place) => place && visit(app, column, place);
  /** @type {(line: number, at?: number) => unknown} */
  const goToLine = (line, at) => {
    column.update();
    // A click may have waited for its turn behind an Undo.
    return line < story.lines.length && goTo({ line, at: at ?? story.endOf(line) });
  };

  return {
    actions: {
      nextStep: {
        can: () => !run.playing && placeBy(nextPlace) !== undefined,
        async act() {
          const place = placeBy(nextPlace);
          const isUnseen = place && place.line > story.current && !column.hasSeen(place.line);
          // The engine tells a line's steps only once they have happened.
          if (isUnseen) await goToLine(place.line);
          await goTo(place);
        },
      },
      storyLine: { act: (_, line, at) => session.pauseFor(() => goToLine(line, at)) },
      bar: { act: (_, at) => session.pauseFor(() => gate.now('seek', at)) },
      earlier: {
        keys: ['Backspace'],
        can() {
          story.update();
          return story.previous >= 0 && !session.modes.has('what-if');
        },
        act: () => goToLine(story.previous),
      },
    },
    overrides: {
      free: {
        backward: {
          act() {
            const place = placeBy(previousPlace);
            return place ? goTo(place) : gate.declared('backward').act(app);
          },
        },
      },
    },
  };
}

/** Tells a lesson's commands from the user's, so that no caption says “You” about what the lesson did. */
import { commonPrefixLength } from '../session/undo.js';

/**
 * Records which commands a lesson gave, and counts those on the current branch. The record outlasts the lesson.
 * @param {import('../app.js').App} app
 * @param {import('./track.js').Track | null | undefined} track
 */
export function updateLessonCommands({ run, view }, track) {
  if (track?.strayed === false) view.lessonCommands = track.moment.commands;
  view.lessonActs = commonPrefixLength(view.lessonCommands, run.history.commands);
}

/**
 * Returns the hooks that keep the record with its run, also across a reload or Back.
 * @param {import('../app.js').App} app
 * @returns {import('../app.js').Hooks}
 */
export const lessonCommandHooks = ({ run, view }) => ({
  opened() {
    // In a new run, the user may happen to repeat a command of the lesson.
    const shared = commonPrefixLength(view.lessonCommands, run.history.commands);
    view.lessonCommands = view.lessonCommands.slice(0, shared);
  },
  remember: () => ({ lessonCommands: view.lessonCommands, turnStart: view.turnStart }),
  recall({ lessonCommands = [], turnStart = null }) {
    view.turnStart = turnStart;
    view.lessonCommands = lessonCommands;
  },
});

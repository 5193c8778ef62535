/** Tells a lesson's commands from the user's, so that no caption says “You” about what the lesson did. */
import { commonPrefixLength } from '../session/undo.js';

/**
 * Records which commands a lesson gave. The record outlasts the lesson, for as long as the run begins with them.
 * @param {import('../app.js').App} app
 * @param {import('./track.js').Track | null | undefined} track
 */
export function updateLessonCommands({ run, view }, track) {
  const scripted = track?.strayed === false ? track.moment.commands : view.lessonCommands;
  view.lessonCommands = scripted.slice(0, commonPrefixLength(scripted, run.history.commands));
}

/**
 * Returns the hooks that save the record with the run, for a reload or Back.
 * @param {import('../app.js').App} app
 * @returns {import('../app.js').Hooks}
 */
export const lessonCommandHooks = ({ view }) => ({
  remember: () => ({ lessonCommands: view.lessonCommands }),
  recall({ lessonCommands = [] }) {
    view.lessonCommands = lessonCommands;
  },
});

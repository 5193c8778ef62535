/** The speed at which a lesson's step plays. */

/**
 * Plays a step that has a `duration` in that time, however much simulated time it covers.
 * @param {import('../app.js').App} app
 * @param {import('./track.js').Track | null} track
 */
export function keepPace({ run, session }, track) {
  if (!session.isIn('lesson')) return;
  if (!track?.step.duration || !track.runs || track.moment.at === track.moment.from) session.restoreSpeed();
  else session.borrowSpeed((track.moment.at - track.moment.from) / (track.step.duration * 1_000_000) / run.tempo);
}

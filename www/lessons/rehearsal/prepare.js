/** Rehearses a built-in lesson's runs in the pool, and makes its track. */
import { words } from '../../words/words.js';
import { scriptsOf, singleRun, takesLong, takesOf } from '../takes.js';
import { Track } from '../track.js';
import { bandOf } from './theory.js';

/** @import { App } from '../../app.js' */
/** @import { Player } from '../track.js' */
/** @import { Lesson, Moment } from '../types.js' */

/**
 * @param {App} app
 * @param {ReturnType<typeof scriptsOf>} scripts
 * @param {AbortSignal} [signal]
 */
async function play({ pool }, scripts, signal) {
  const played = scripts.map(
    async ([name, script]) => /** @type {[string, Moment[]]} */ ([name, await pool.ask(signal, 'rehearse', script)]),
  );
  return takesOf(await Promise.all(played));
}

/**
 * Returns what theory says about the answer, if anything.
 * @param {App} app
 * @param {Track} track
 */
async function expected({ client }, track) {
  const { expects } = track.lesson;
  if (!expects) return '';
  const setup = track.setup(expects.on);
  const band = bandOf(await client.ask('forecast', { ...setup, commands: [] }), expects.share, Number(setup.nodes));
  return band ? words.lesson.between(...band) : '';
}

/**
 * Returns a track as soon as it can start. Its slow runs finish in the background.
 * @param {App} app
 * @param {Lesson} lesson
 * @param {Player} player
 * @param {AbortSignal} signal
 */
export async function quickTrack(app, lesson, player, signal) {
  const scripts = scriptsOf(lesson, await app.client.ask('parse', lesson.scenario));
  /** @type {typeof scripts} */
  const singleRuns = scripts.map(([name, script]) => [name, singleRun(script)]);
  const track = new Track(lesson, scripts, await play(app, singleRuns, signal), player);
  if (lesson.steps.some(takesLong)) track.wait(play(app, scripts));
  track.expected = await expected(app, track);
  return track;
}

/**
 * Returns a track with all of its results.
 * @param {App} app
 * @param {Lesson} lesson
 * @param {Player} player
 */
export async function fullTrack(app, lesson, player) {
  const scripts = scriptsOf(lesson, await app.client.ask('parse', lesson.scenario));
  const track = new Track(lesson, scripts, await play(app, scripts), player);
  track.expected = await expected(app, track);
  return track;
}

/** Replays a run in another engine, so that exporting never moves the run on screen. */
import { Playback } from '../../session/playback.js';
import { Run } from '../../session/run.js';

/**
 * @param {import('../../engine/client.js').EngineClient} client
 * @param {import('../../engine/types.js').Setup} setup
 * @param {number} at In microseconds.
 * @param {number} [speed] Decides how long the ends of messages stay in the picture.
 */
export async function replay(client, setup, at, speed = 1) {
  const run = new Run(client, { ...new Playback(), speed });
  await run.create(setup);
  await run.seek(at);
  return { client, run };
}

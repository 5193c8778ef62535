/** Records a time range of the run as a video, in real time, with the browser's own encoder. */
import { el } from '../../ui/dom.js';
import { words } from '../../words/words.js';
import { replay } from './replay.js';
import { delay, openSlide } from './slide.js';

/** @import { EngineClient } from '../../engine/client.js' */

/** H.264 comes first, because presentation programs play it. */
const TYPES = ['video/mp4;codecs=avc1', 'video/webm;codecs=vp8', 'video/webm', 'video/mp4'];
const BITS_PER_SECOND = 6_000_000;
const FRAME_MS = 1000 / 30;
/** A slow computer makes a longer video rather than skipping more than this between two frames. */
const MAX_FRAME_MS = 200;
/** The last frame stays up long enough to read. */
const HOLD_MS = 1000;

/** Returns undefined if this browser cannot record. */
export const videoType = () => TYPES.find((type) => globalThis.MediaRecorder?.isTypeSupported(type));

/**
 * @param {(share: number) => Promise<HTMLCanvasElement>} frameAt
 * @param {number} lengthMs
 */
async function encode(frameAt, lengthMs) {
  // A slide is drawn piece by piece, so only finished frames are copied to the recorded canvas.
  const first = await frameAt(0);
  const output = el('canvas', { width: first.width, height: first.height });
  const context = /** @type {CanvasRenderingContext2D} */ (output.getContext('2d', { alpha: false }));
  context.drawImage(first, 0, 0);
  const stream = output.captureStream();
  const recorder = new MediaRecorder(stream, { mimeType: videoType(), videoBitsPerSecond: BITS_PER_SECOND });
  /** @type {Promise<Blob | Error>} */
  const finished = new Promise((resolve) => {
    recorder.ondataavailable = ({ data }) => resolve(data);
    recorder.onerror = ({ error }) => resolve(error);
  });
  recorder.start();
  try {
    for (let playedMs = 0; playedMs < lengthMs + HOLD_MS && recorder.state === 'recording';) {
      const started = performance.now();
      context.drawImage(await frameAt(Math.min(1, playedMs / lengthMs)), 0, 0);
      await delay(started + FRAME_MS - performance.now());
      playedMs += Math.min(MAX_FRAME_MS, performance.now() - started);
    }
  } finally {
    recorder.stop();
    for (const track of stream.getTracks()) track.stop();
  }
  const result = await finished;
  if (result instanceof Blob && result.size > 0) return result;
  throw new Error(words.share.noVideo, { cause: result });
}

/**
 * Rejects when `signal` aborts.
 * @param {import('./types.js').SlideSource} onScreen
 * @param {() => Promise<{ client: EngineClient }>} another Starts the engine that replays the run.
 * @param {import('./types.js').SlideFigure} figure
 * @param {Required<import('./types.js').Clip>} clip
 * @param {{ signal: AbortSignal, onProgress(share: number): void }} options
 */
export async function recordVideo({ client, run }, another, figure, { from, to, seconds }, { signal, onProgress }) {
  const { client: replayer } = await another();
  const lifetime = new AbortController();
  // Canceling must not wait for an engine that is busy with a long range.
  /** @type {Promise<never>} */
  const canceled = new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { signal: lifetime.signal });
  });
  try {
    // Only the page knows which settings are the user's, and the title names those.
    const setup = { ...(await Promise.race([canceled, client.ask('setup')])), changed: run.setup.changed };
    signal.throwIfAborted();
    const speed = (to - from) / (seconds * 1_000_000);
    const source = await Promise.race([canceled, replay(replayer, setup, from, speed)]);
    const draw = await Promise.race([canceled, openSlide(figure, source, { signal: lifetime.signal, isVideo: true })]);
    return await encode((share) => {
      onProgress(share);
      return Promise.race([canceled, source.run.seek(Math.round(from + share * (to - from))).then(draw)]);
    }, seconds * 1000);
  } finally {
    lifetime.abort();
    replayer.end();
  }
}

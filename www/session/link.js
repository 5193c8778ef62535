/**
 * How a run travels: the engine's text form with a last line that says where the run stood and what its digest was
 * there, and that text in an address, compressed, behind the version of this form.
 */

import { fromBase64, toBase64 } from '../engine/base64.js';
import { words } from '../words/words.js';

/** @typedef {{ at: number, digest: string }} Standing  A moment in microseconds, and the sixteen digits of the run there. */

const VERSION = 1;
const NAME = 'run';
/** Messengers cut longer addresses, and browsers differ in what they take. */
export const LONGEST_LINK = 8_000;
/** A link unpacks to no more than this: a few bytes could else become gigabytes. */
export const LONGEST_LINKED = 1 << 17;
/** The limit for version 2 links, whose JSON can compress by more than `MAX_EXPANSION`. */
const LONGEST_LINKED_JSON = 1 << 24;
/** A saved page may hold a longer run, as long as it unpacks to no more than this many times its size. */
const MAX_EXPANSION = 100;
/** A saved page opens its run through the address, which browsers limit. */
export const MAX_SAVED_PAGE_HASH = 1_000_000;
/** The longest program that the page opens or stores. */
export const LONGEST_TEXT = 1 << 20;
/** The limit for a scenario, as in src/sim/scenario.rs. */
export const MAX_SCENARIO_BYTES = 4 << 20;
/** The limit for a recording of real nodes, as in src/sim/scenario.rs. */
export const MAX_RECORDING_BYTES = 320 << 20;

const STANDING = /^# stands at (\d{1,15}) us, digest ([0-9a-f]{16})$/m;

/** @param {string} scenario @param {Standing} standing */
export const withStanding = (scenario, { at, digest }) => `${scenario}# stands at ${at} us, digest ${digest}\n`;

/** @param {string} text @returns {Standing | null} */
export function standingOf(text) {
  const found = STANDING.exec(text);
  return found && { at: Number(found[1]), digest: found[2] };
}

/** @param {string} text @param {string} [name] @returns {Promise<string>} what stands behind the # of an address */
export async function pack(text, name = NAME, version = VERSION) {
  const packed = await collect(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw')), Infinity);
  // Markdown ends a link before a final underscore.
  return `${name}=${version}.${toBase64url(packed).replace(/_$/, '%5F')}`;
}

/**
 * The text behind the # of an address, or null if there is no run in it.
 * @param {string} hash @param {string} [name] @returns {Promise<string | null>}
 * @throws {Error} with the sentence to show
 */
export async function unpack(hash, name = NAME, newest = VERSION) {
  const packed = new URLSearchParams(hash.replace(/^#/, '')).get(name);
  if (packed === null) return null;
  const [, version, body] = /^(\d{1,6})\.(.*)$/s.exec(packed) ?? [];
  if (version === undefined) throw new Error(words.link.noRun);
  if (Number(version) > newest) {
    throw new Error(words.link.newer(Number(version), newest));
  }
  if (Number(version) < VERSION) throw new Error(words.link.noSuch(Number(version)));
  const bytes = fromBase64url(body);
  const limit = Math.max(Number(version) > 1 ? LONGEST_LINKED_JSON : LONGEST_LINKED, MAX_EXPANSION * bytes.length);
  try {
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
    return new TextDecoder('utf-8', { fatal: true }).decode(await collect(stream, limit));
  } catch (error) {
    if (error instanceof RangeError) throw new Error(words.link.tooLarge(limit));
    throw new Error(words.link.changed);
  }
}

/** @param {ReadableStream<Uint8Array>} stream @param {number} most  Bytes. */
async function collect(stream, most) {
  const reader = stream.getReader();
  const chunks = [];
  let size = 0;
  for (let { done, value } = await reader.read(); !done && value; { done, value } = await reader.read()) {
    size += value.length;
    if (size > most) {
      reader.cancel().catch(() => {});
      throw new RangeError();
    }
    chunks.push(/** @type {Uint8Array<ArrayBuffer>} */ (value));
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/** @param {Uint8Array} bytes */
function toBase64url(bytes) {
  return toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** @param {string} text */
function fromBase64url(text) {
  if (!/^[\w-]+$/.test(text)) throw new Error(words.link.signs);
  try {
    return fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
  } catch {
    throw new Error(words.link.cutOff);
  }
}

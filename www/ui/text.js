/** Decodes the files that users open, by the same rules as src/text.rs. */
import { words } from '../words/words.js';

/** How the files of gzip, bzip2, xz and Zstandard begin, as in src/cli/input.rs. */
const COMPRESSED = ['\x1f\x8b', 'BZh', '\xfd7zXZ', '\x28\xb5\x2f\xfd'];

/**
 * Recognizes UTF-16 by its byte order mark, or by a first character that is ASCII.
 * @param {Uint8Array} bytes
 */
function encodingOf([first, second]) {
  const isAscii = (/** @type {number} */ byte) => byte > 0 && byte < 0x80;
  if ((first === 0xff && second === 0xfe) || (isAscii(first) && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && isAscii(second))) return 'utf-16be';
  return 'utf-8';
}

/**
 * Reads UTF-8 or UTF-16, without a byte order mark and with LF line endings.
 * @param {Blob} file
 * @returns {Promise<string>} Rejects with a message for the user if the file has another encoding.
 */
export async function readText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n');
  } catch (cause) {
    const start = String.fromCharCode(...bytes.subarray(0, 8));
    const isCompressed = COMPRESSED.some((signature) => start.startsWith(signature));
    throw new Error(isCompressed ? words.notice.compressed : words.notice.encoding, { cause });
  }
}

/** Converts between bytes and Base64. */

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));

/**
 * Throws if the text is not Base64.
 * @param {string} text
 */
export function fromBase64(text) {
  const binary = atob(text);
  // For the engine's megabytes, a loop is many times as fast as `Uint8Array.from`.
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

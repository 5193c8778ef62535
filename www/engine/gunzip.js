/** @param {string} base64 */
function decode(base64) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(base64);
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/**
 * Unpacks gzipped data.
 * @param {string} base64
 * @returns {Response}
 */
export const gunzip = (base64) =>
  new Response(new Response(decode(base64)).body?.pipeThrough(new DecompressionStream('gzip')));

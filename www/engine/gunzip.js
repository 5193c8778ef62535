import { fromBase64 } from './base64.js';

/**
 * Unpacks gzipped data.
 * @param {string} base64
 * @returns {Response}
 */
export const gunzip = (base64) =>
  new Response(new Response(fromBase64(base64)).body?.pipeThrough(new DecompressionStream('gzip')));

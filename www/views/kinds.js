/** The built-in views, by the `kind` of their specs. */

/** @type {Record<string, import('./types.js').ViewKind>} */
export const VIEW_KINDS = {};

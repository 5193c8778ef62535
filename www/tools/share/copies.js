/** A page that is one file can give away copies of itself, with a run inside; whoever built it says how. */

/**
 * `restrictions` is a query with `only` and `lock`, which binds whoever opens the copy.
 * @type {{ copy: ((hash: string, images?: string[], restrictions?: string) => Blob) | null }}
 */
export const self = { copy: null };

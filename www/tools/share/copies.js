/** A page that is one file can give away copies of itself, with a run inside; whoever built it says how. */

/** @type {{ copy: ((hash: string, images?: string[]) => Blob) | null }} */
export const self = { copy: null };

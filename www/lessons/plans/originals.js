/** The address holds only the students' copy of a plan. The tab that opened it keeps the original, with its notes. */
import { tabStorage } from '../../ui/storage.js';

/** @import { Plan } from './plan.js' */

const KEY = 'gossip-workshop.originals.1';
/** Older plans are dropped above this many characters, to leave room for the runs that a reload brings back. */
const MAX_STORED = 1_500_000;

/**
 * Newest first, each with its students' link.
 * @type {[link: string, plan: Plan][]}
 */
let originals = tabStorage.getJson(KEY) ?? [];

/** @param {string} hash With or without its `#`, and perhaps with a step. */
const linkIn = (hash) => new URLSearchParams(hash.replace(/^#/, '')).get('plan') ?? '';

/**
 * @param {string} hash Of the students' copy.
 * @param {Plan} plan
 */
export function keepOriginal(hash, plan) {
  const link = linkIn(hash);
  originals = [[link, plan], ...originals.filter(([other]) => other !== link)];
  while (originals.length > 1 && JSON.stringify(originals).length > MAX_STORED) originals.pop();
  tabStorage.set(KEY, JSON.stringify(originals));
}

/** @param {string} hash */
export const originalOf = (hash) => new Map(originals).get(linkIn(hash));

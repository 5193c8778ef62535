/**
 * What a link lets its visitor do: `?only=inject,kill` allows no other actions, `?lock=fanout,loss` keeps these
 * settings as they are, and `?lock=all` every setting. A saved page carries the same query in `data-restrictions`.
 * actions/permission.js applies them to commands and runs.
 */

/**
 * @typedef {object} Restrictions
 * @property {readonly string[] | null} only The names that are allowed; null = all.
 * @property {readonly string[]} lock
 */

/**
 * Released links may name the tools that these actions replaced.
 * @type {Map<string, string>}
 */
const RENAMED = new Map([['split', 'cutOff'], ['close', 'cutLink']]);

/**
 * Returns a parameter's names, or null if it is absent. Share writes them into links, so anything else is dropped.
 * @param {URLSearchParams} query
 * @param {string} parameter
 */
const listed = (query, parameter) => query.get(parameter)?.split(',').filter((name) => /^[\w-]+$/.test(name)) ?? null;

/**
 * The address can add to a saved page's restrictions, but lifts none.
 * @param {string} search
 */
function parse(search) {
  const address = new URLSearchParams(search);
  const saved = new URLSearchParams(globalThis.document?.documentElement?.dataset?.restrictions);
  const byAddress = listed(address, 'only')?.map((name) => RENAMED.get(name) ?? name);
  const bySaved = listed(saved, 'only');
  const only = byAddress?.filter((name) => !bySaved || bySaved.includes(name)) ?? bySaved ?? null;
  const lock = [address, saved].flatMap((query) => listed(query, 'lock') ?? []);
  return { search, only, lock, hide: listed(address, 'hide') ?? [] };
}

/** @type {ReturnType<typeof parse> | undefined} */
let parsed;

/** Returns this page's restrictions. @returns {Restrictions & { hide: readonly string[] }} */
export function restrictions() {
  const search = globalThis.location?.search ?? '';
  if (parsed?.search !== search) parsed = parse(search);
  return parsed;
}

/** Whether `?only=` is absent, or lists this name. @param {string} name */
export const allows = (name) => restrictions().only?.includes(name) ?? true;

/** @param {string} part A name that `?hide` accepts. */
export const isHidden = (part) => restrictions().hide.includes(part);

/** Whether the link shows any settings. */
export const showsSettings = () => !isHidden('settings');

/** Whether nobody may change a setting, not even a tool for an experiment. @param {string} knob */
export const isLocked = (knob) => restrictions().lock.some((name) => name === 'all' || name === knob);

/**
 * Whether the visitor may not choose a setting: it is locked, or `?only=` leaves out the title's menu, which has it.
 * @param {string} name
 */
export function isFixed(name) {
  if (isLocked(name)) return true;
  if (name === 'topology') return !allows('title') && !allows('toggleLink');
  return (name === 'protocol' || name === 'nodes') && !allows('title');
}

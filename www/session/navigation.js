/**
 * Opens what the address names: at startup, after a reload, from a link, and on Back or Forward.
 *
 * Each detour, such as a lesson or a dropped file, gets a history entry that knows its origin: the entry it was started
 * from. The run on screen is saved whenever an entry is left, so Back, Close and Leave can all return to it.
 */
import { tabStorage } from '../ui/storage.js';
import { entryValue, expandLessonParameter, pushEntry, ROUTES } from './address.js';
import { LONGEST_TEXT } from './link.js';
import { RunKeeper } from './reload.js';
import { FREE_PLAY } from './session.js';

/** @import { SavedRun } from './reload.js' */
/**
 * Each handler returns whether it opened something, or throws an error for the user.
 * @typedef {Partial<Record<import('./address.js').RouteName, (hash: string) => Promise<boolean>>>} RouteHandlers
 */

const DEPARTURES_KEY = 'gossip-workshop.departures.1';
const ENTRY_KEY = 'gossip-workshop.entry';
const ORIGIN_KEY = 'gossip-workshop.origin';
/** Browsers keep about 50 history entries. */
const MAX_DEPARTURES = 100;

const newId = () => Math.random().toString(36).slice(2);

/** @param {string} origin Used only if the entry is new. */
const currentEntry = (origin) => ({ id: entryValue(ENTRY_KEY, newId()), origin: entryValue(ORIGIN_KEY, origin) });

/** @param {import('./address.js').Route['opens']} kind */
const routeOf = (kind) => ROUTES.find(({ opens, matches }) => opens === kind && matches(location.hash));

export class Navigation {
  /** @type {RouteHandlers} */
  handlers = {};
  keeper;
  #app;
  #entry = { id: '', origin: '' };
  /** How many entries are still being opened. */
  #opening = 0;
  /** How many activities are being opened by their address, and so have an entry already. */
  #routing = 0;
  /**
   * The run that was on screen when each history entry was left. Like the entries, it survives a reload.
   * @type {Map<string, (SavedRun & { origin?: string }) | null>}
   */
  #departures = new Map(Object.entries(tabStorage.getJson(DEPARTURES_KEY) ?? {}));

  /** @param {import('../app.js').App} app */
  constructor(app) {
    this.#app = app;
    this.keeper = new RunKeeper(app);
    // Storage is limited, so the keeper must find it empty and save the run on screen first.
    tabStorage.remove(DEPARTURES_KEY);
    addEventListener('pagehide', () => {
      // One long recording would exceed the quota, and take all other runs with it.
      const stored = [...this.#departures].filter(([, saved]) => (saved?.setup.program?.length ?? 0) <= LONGEST_TEXT);
      tabStorage.set(DEPARTURES_KEY, JSON.stringify(Object.fromEntries(stored)));
    });
  }

  /** @param {() => Promise<void>} openDefault Called if the address names no run. */
  async start(openDefault) {
    expandLessonParameter();
    this.#entry = currentEntry('');
    addEventListener('popstate', () => this.#follow());
    if (!(await this.#openRun(this.keeper.takeSaved()))) await openDefault();
    await this.#open('dialog');
  }

  /** Whether there is a run to return to. */
  get hasOrigin() {
    return Boolean(this.#departures.get(this.#entry.origin));
  }

  /**
   * Saves the run on screen. Returns a function that starts the detour, for a caller that may yet fail.
   * @returns {() => void}
   */
  prepareDetour() {
    if (this.#routing > 0) return () => {};
    const depart = this.#prepareDeparture();
    return () => {
      depart();
      this.#push(location.hash, this.#entry.id);
    };
  }

  /**
   * Returns to the run from which this detour started. Resolves to false if there is none.
   * @param {import('./session.js').ActivityName} [activity] Goes further back, to before this activity began.
   */
  async returnToOrigin(activity) {
    let saved = this.#departures.get(this.#entry.origin);
    while (activity && saved?.activity === activity) saved = this.#departures.get(saved.origin ?? '');
    if (!saved) return false;
    this.#prepareDeparture()();
    // `history.back()` could move a host page, or land on an entry that the browser has dropped.
    this.#push(saved.hash ?? '', saved.origin ?? '');
    await this.#arrive(saved);
    return true;
  }

  /**
   * @param {string} hash
   * @param {string} origin
   */
  #push(hash, origin) {
    this.#entry = { id: newId(), origin };
    pushEntry(hash, { [ENTRY_KEY]: this.#entry.id, [ORIGIN_KEY]: origin });
  }

  /** Returns a function that stores the run, as it is now, under the current entry. */
  #prepareDeparture() {
    const { id, origin } = this.#entry;
    // After a quick second Back, the run on screen does not belong to the entry that is being left.
    if (this.#opening > 0) return () => {};
    const saved = this.keeper.snapshot();
    return () => this.#store(id, saved && { ...saved, origin });
  }

  /**
   * @param {string} id
   * @param {(SavedRun & { origin?: string }) | null} saved
   */
  #store(id, saved) {
    this.#departures.delete(id);
    this.#departures.set(id, saved);
    if (this.#departures.size > MAX_DEPARTURES) this.#departures.delete([...this.#departures.keys()][0]);
  }

  async #follow() {
    this.#prepareDeparture()();
    this.#entry = currentEntry(this.#entry.id);
    const isOpened = await this.#arrive(this.#departures.get(this.#entry.id) ?? null);
    if (!(await this.#open('dialog')) && !isOpened && !location.hash) this.#app.session.start(FREE_PLAY);
  }

  /**
   * Opens the current entry, and returns whether it has a run.
   * @param {SavedRun | null} saved
   */
  async #arrive(saved) {
    const { session } = this.#app;
    if (saved) this.#store(this.#entry.id, { ...saved, origin: this.#entry.origin });
    if (saved && !routeOf('activity')) session.dismiss();
    const isInPlace = saved?.isReproducible === false && session.activity.hash?.() === saved.hash && saved.hash;
    this.#opening += 1;
    try {
      return await (isInPlace ? this.keeper.restore(saved, true) : this.#openRun(saved));
    } finally {
      this.#opening -= 1;
    }
  }

  /**
   * A saved run wins over the address, because it also holds what the user did since.
   * @param {SavedRun | null} saved
   */
  async #openRun(saved) {
    const { id } = this.#entry;
    this.#routing += 1;
    const hasActivity = await this.#open('activity');
    this.#routing -= 1;
    if (id !== this.#entry.id) return true; // The user has moved on.
    // Runs saved by earlier releases do not say whether they are reproducible.
    const isNeeded = saved && (!hasActivity || saved.isReproducible === false);
    if (isNeeded && (await this.keeper.restore(saved, hasActivity))) return true;
    return hasActivity || this.#open('run');
  }

  /** @param {import('./address.js').Route['opens']} kind */
  async #open(kind) {
    const route = routeOf(kind);
    try {
      return (route && (await this.handlers[route.name]?.(location.hash))) ?? false;
    } catch (error) {
      this.#app.refuse(/** @type {Error} */ (error).message);
      return false;
    }
  }
}

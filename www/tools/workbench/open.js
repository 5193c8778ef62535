/** Whether the workbench stands open: one click, and it is remembered. It takes turns with What if. */
import { browserStorage } from '../../ui/storage.js';

/** @import { App } from '../../app.js' */

const KEY = 'gossip-workshop.workbench';

/** Whether the logo has closed the workbench, and the user has not opened or closed it since. */
let isSetAside = false;

/** @param {App} app */
export const isOpen = (app) => app.session.modes.has('workbench');

/** Present and embeds hide the columns of an open workbench. @param {App} app */
export const isVisible = (app) => isOpen(app) && !app.session.modes.has('presenter', 'embed');

/**
 * Returns whether the workbench is hidden only until What if closes.
 * @param {App} app
 */
export const isWaiting = (app) => app.session.modes.has('workbench-waits');

/** @param {App} app */
export const isInUse = (app) => isOpen(app) || isWaiting(app);

/**
 * @param {App} app
 * @param {'open' | 'waiting' | 'closed'} state
 */
function setState(app, state) {
  const isChange = isOpen(app) !== (state === 'open');
  app.session.modes.set('workbench', state === 'open');
  app.session.modes.set('workbench-waits', state === 'waiting');
  if (isChange) app.restyle();
}

/** For a look inside it opens, but that is no wish for the next visit. @param {App} app @param {boolean} open */
export function show(app, open) {
  const { modes } = app.session;
  if (open && modes.has('presenter')) app.press('presenter');
  if (open && modes.has('what-if') && !modes.has('embed')) app.press('closeWhatIf', { isForWorkbench: true });
  isSetAside = false;
  setState(app, open ? 'open' : 'closed');
}

/**
 * Closes the workbench for the first screen.
 * @param {App} app
 */
export function setAside(app) {
  isSetAside ||= isInUse(app);
  setState(app, 'closed');
}

/**
 * Reopens a workbench that was set aside, because a run that had it is back.
 * @param {App} app
 */
export function bringBack(app) {
  if (isSetAside) setState(app, app.session.modes.has('what-if') ? 'waiting' : 'open');
}

/**
 * Hides an open workbench while What if has its room, and brings it back afterward.
 * @param {App} app
 * @param {boolean} isRoomTaken
 */
export function takeTurns(app, isRoomTaken) {
  if (isInUse(app)) setState(app, isRoomTaken ? 'waiting' : 'open');
}

/** @param {App} app */
export function toggle(app) {
  app.userActed();
  show(app, !isOpen(app) || app.session.modes.has('presenter'));
  browserStorage.set(KEY, isOpen(app) ? 'open' : 'closed');
}

export const wasOpen = () => browserStorage.get(KEY) === 'open';

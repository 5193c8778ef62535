/** Whether the workbench stands open: one click, and it is remembered. */
import { browserStorage } from '../../ui/storage.js';

const KEY = 'gossip-workshop.workbench';

/** @param {import('../../app.js').App} app */
export const isOpen = (app) => app.session.modes.has('workbench');

/** Present hides the columns of an open workbench. @param {import('../../app.js').App} app */
export const isVisible = (app) => isOpen(app) && !app.session.modes.has('presenter');

/** For a look inside it opens, but that is no wish for the next visit. @param {import('../../app.js').App} app @param {boolean} open */
export function show(app, open) {
  if (open && app.session.modes.has('presenter')) app.press('presenter');
  if (open === isOpen(app)) return;
  app.session.modes.set('workbench', open);
  app.restyle();
}

/** @param {import('../../app.js').App} app */
export function toggle(app) {
  app.userActed();
  show(app, !isVisible(app));
  browserStorage.set(KEY, isOpen(app) ? 'open' : 'closed');
}

export const wasOpen = () => browserStorage.get(KEY) === 'open';

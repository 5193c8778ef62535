/** Whether the workbench stands open: one click, and it is remembered. */
import { browserStorage } from '../../ui/storage.js';

const KEY = 'gossip-workshop.workbench';

/** @param {import('../../app.js').App} app */
export const isOpen = (app) => app.session.modes.has('workbench');

/** For a look inside it opens, but that is no wish for the next visit. @param {import('../../app.js').App} app @param {boolean} open */
export function show(app, open) {
  if (open === isOpen(app)) return;
  app.session.modes.set('workbench', open);
  app.restyle();
}

/** @param {import('../../app.js').App} app */
export function toggle(app) {
  // Present has no room for the columns, so its settings are those of What if.
  if (app.session.modes.has('presenter')) return app.press('whatIf');
  app.userActed();
  show(app, !isOpen(app));
  browserStorage.set(KEY, isOpen(app) ? 'open' : 'closed');
}

export const wasOpen = () => browserStorage.get(KEY) === 'open';

/** The Actions tab: every action that would do something now and has no button elsewhere. */

import { entry } from '../../actions/buttons.js';
import { TIME } from '../../actions/time.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { Action } from '../../actions/gate.js' */

const GROUPS = /** @type {const} */ (['cluster', 'time', 'view']);

/** @param {string} key */
const isRemoteKey = (key) => key.startsWith('Page') || key === 'Escape';

/** @param {Action} action */
const isListed = ({ place, keys, tool }) => !place && (tool || (keys && !keys.some(isRemoteKey)));

/** @param {import('../../app.js').App} app */
export function actionList(app) {
  const { gate } = app;
  const names = gate.names.filter((name) => isListed(gate.actions[name]) && gate.isAllowed(name) && gate.can(name));
  const groups = Map.groupBy(names, (name) => {
    if (name in TIME) return 'time';
    return gate.actions[name].gives ? 'cluster' : 'view';
  });
  /** @type {Record<string, string>} */
  const labels = words.workbench.actionLabels;
  return GROUPS.filter((group) => groups.has(group)).map(
    (group) => html`<h3>${words.workbench.actionGroups[group]}</h3>
      <div class="action-list">${groups.get(group)?.map((name) => entry(app, name, '', labels[name]))}</div>`,
  );
}

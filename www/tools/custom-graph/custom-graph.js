/** Leads to the link editor, and opens edge lists. */
import { allows, isLocked, showsSettings } from '../../session/allowed.js';
import { OPENING, reshaped, resized } from '../../session/opening.js';
import { el } from '../../ui/dom.js';
import { MAX_EDITABLE_NODES } from '../../views/topology/link-editor.js';
import { shortLabel, translated, words } from '../../words/words.js';

/** @import { App } from '../../app.js' */

/**
 * Returns why the link editor cannot open, or ''.
 * @param {App} app
 */
function editorObstacle({ protocol, run, session, beside }) {
  const say = words.customGraph;
  if (protocol.topology !== 'used') return say.noTopology(shortLabel(protocol));
  if (run.shown.nodes > MAX_EDITABLE_NODES) return say.tooLarge(MAX_EDITABLE_NODES);
  if (run.acts.some(({ verb }) => verb === 'add-node')) return say.hasGrown;
  if (!allows('toggleLink') || !showsSettings()) return say.locked;
  return beside || session.isIn('real') || session.modes.has('lesson', 'writing', 'embed') ? say.notHere : '';
}

/**
 * Opens the link editor, or says why not. Either way, a button leads to the file picker.
 * @param {App} app
 */
export async function offerCustom(app) {
  const say = words.customGraph;
  if (isLocked('topology')) return app.say(say.locked);
  const obstacle = editorObstacle(app);
  if (obstacle) return app.notice.show(obstacle, [{ label: say.open, act: () => pickEdgeList(app) }]);
  app.notice.clear();
  // Present hides the tabs, so there would be no way back to the stage.
  if (app.session.modes.has('presenter')) await app.press('presenter');
  await app.press('editLinks');
}

/** It outlives each call, because Safari may otherwise collect it while the picker is open. */
const picker = el('input', { type: 'file' });

/** @param {App} app */
export function pickEdgeList(app) {
  picker.onchange = (event) => app.files.openPicked(event, 'graph');
  picker.click();
}

/**
 * Starts the system on screen on a graph, or the opening's rumor if that system cannot use one.
 * @param {App} app
 * @param {string} text
 * @param {string} name
 * @throws {Error} With a message for the user.
 */
export async function openEdgeList(app, text, name) {
  const say = words.customGraph;
  const switched = app.protocol.topology === 'used' ? '' : say.switched(shortLabel(app.protocol));
  if (isLocked('topology') || isLocked('nodes') || (switched && isLocked('protocol'))) throw new Error(say.locked);
  const navigation = app.currentNavigation();
  const { nodes, topology, summary } = await app.client.ask('readEdgeList', text);
  const base = switched ? OPENING : app.setup;
  const sized = isLocked('clock') || isLocked('k') ? { ...base, commands: [], branches: [] } : resized(base, nodes);
  const setup = reshaped(sized, topology, nodes);
  if (navigation.aborted || !(await app.open(setup))) return;
  app.notice.show(`${name}: ${translated(summary)} ${switched}`.trim(), []);
}

/** The actions that begin a rolling restart: in the run on screen, as a storm, or again at the other pace. */

import { whyLocked } from '../../actions/permission.js';
import { fitting, isUp } from '../../actions/targets.js';
import { otherPaceOf } from '../../captions/operations.js';
import { namesOf } from '../../engine/acts.js';
import { isLocked } from '../../session/allowed.js';
import { changeSetup } from '../../session/setup.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { Action } from '../../actions/gate.js' */
/** @import { RollingRestart } from '../../engine/generated.js' */

/**
 * @param {RollingRestart} offer
 * @param {number} size
 */
function defaultNodes({ spared }, size) {
  // The first nodes stay up for the others to rejoin through. At least half of a small cluster still restarts.
  const first = Math.min(spared, Math.floor(size / 2)) + 1;
  return Array.from({ length: size - first + 1 }, (_, i) => first + i);
}

/**
 * Returns the selected nodes that are up, or else the default ones.
 * @param {App} app
 * @param {RollingRestart} offer
 */
function nodesToRestart(app, offer) {
  const selected = fitting(app, app.view.chosen, isUp);
  return selected.length > 0 ? selected : defaultNodes(offer, app.run.shown.nodes);
}

/**
 * Says which nodes a rolling restart would apply to.
 * @param {App} app
 * @param {RollingRestart} offer
 */
export function scopeText(app, offer) {
  const nodes = nodesToRestart(app, offer);
  const ranges = namesOf(nodes).replaceAll('-', '–').split(',');
  return words.load.rolling.menu.scope(nodes.length, ranges);
}

/**
 * @param {RollingRestart} offer
 * @param {number[]} nodes
 * @param {number} gap
 */
const rollingCommand = ({ downtime }, nodes, gap) => `rolling ${namesOf(nodes)} 1 ${gap / 1000}ms ${downtime / 1000}ms`;

/**
 * Returns the commands so far, with another gap for the last, which must be a rolling restart.
 * @param {App['run']} run
 * @param {number} gap
 */
export function commandsWithGap({ history, acts, shown }, gap) {
  const last = acts.findLastIndex(({ at }) => at <= shown.now);
  const parts = history.commands[last].split(/\s+/);
  // The command ends in `GAP DOWN [empty]`, and its nodes may take several words.
  parts[parts.length - (parts.at(-1) === 'empty' ? 3 : 2)] = `${gap / 1000}ms`;
  return [...history.commands.slice(0, last), parts.join(' ')];
}

/**
 * Returns the run of a protocol's storm, with the seed on screen.
 * @param {Pick<App, 'setup' | 'protocol'>} app
 * @param {RollingRestart} offer
 */
export function stormSetup({ setup, protocol }, offer) {
  const { nodes, settings, start } = offer.storm;
  const choices = { protocol: protocol.name, nodes: String(nodes), topology: 'mesh', ...settings };
  const commands = [`${start / 1000}ms ${rollingCommand(offer, defaultNodes(offer, nodes), offer.fast_gap)}`];
  return { ...changeSetup(setup, choices, protocol.knobs), commands, branches: [] };
}

/** @param {App} app */
export const offersRollingRestart = ({ protocol, session }) =>
  Boolean(protocol.rolling_restart) && session.isIn('free');

/**
 * @param {(app: App, offer: RollingRestart, ...args: any[]) => unknown} act
 * @param {(app: App, offer: RollingRestart) => boolean} can
 * @returns {Action}
 */
function rollingAction(act, can) {
  const offerOf = (/** @type {App} */ app) => /** @type {RollingRestart} */ (app.protocol.rolling_restart);
  return {
    gives: 'rolling',
    can: (app) => offersRollingRestart(app) && can(app, offerOf(app)),
    act: (app, ...args) => act(app, offerOf(app), ...args),
  };
}

/** @param {App} app */
async function repeatAtOtherPace(app) {
  const { run, setup, session } = app;
  const start = run.shown.questions?.rolling?.start ?? 0;
  const commands = commandsWithGap(run, otherPaceOf(app)?.gap ?? 0);
  if (!(await app.open({ ...setup, commands, branches: [] }, { paused: true }))) return;
  // Both runs are the same until the first restart.
  if (await run.replay(start, () => {})) session.play();
}

export const ROLLING_ACTIONS = {
  restartInTurn: rollingAction(
    (app, offer, gap) => app.command(rollingCommand(offer, nodesToRestart(app, offer), gap), ''),
    ({ run }) => run.shown.up > 0,
  ),
  startStorm: rollingAction(
    (app, offer) => app.open(stormSetup(app, offer)),
    (app, offer) => !whyLocked(app, stormSetup(app, offer), isLocked),
  ),
  otherPace: {
    ...rollingAction(repeatAtOtherPace, (app) => otherPaceOf(app) !== undefined),
    name: (/** @type {App} */ app) => otherPaceOf(app)?.name ?? 'restartSlowly',
  },
};

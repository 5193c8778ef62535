/** What can be done to the cluster from within the workbench alone, and the protocol's own commands. */
import { deedOf, moreInWorkbench } from '../../actions/cluster.js';
import { otherDeeds, OWN } from '../../actions/permission.js';
import { servicesOf } from '../../actions/services.js';
import { available, replicasOf } from '../../actions/targets.js';
import { nextItemIn } from '../../captions/events.js';
import { specialZero, zeroText } from '../../captions/zeros.js';
import { namesOf, numberedNodes } from '../../engine/acts.js';
import { commandedSettings } from '../../session/setup.js';
import { isUp } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { localized, readable } from './values.js';

/** @import { App } from '../../app.js' */
/** @import { Deed, Knob } from '../../engine/types.js' */

/**
 * Returns a setting's new value, or what it stands for under the settings on screen if it is a special zero.
 * @param {App} app
 * @param {Knob} knob
 * @param {string} value
 */
async function effectiveValue({ client, setup, run, protocol }, { name, kind }, value) {
  if (!specialZero(protocol.zeros, name, value)) return localized(value, kind);
  const zeros = await client.ask('zeros', { ...setup, knobs: { ...setup.knobs, ...commandedSettings(run) } });
  const zero = specialZero(zeros, name, value);
  return zero ? zeroText(zero, readable) : value;
}

/** @param {Pick<Deed, 'name' | 'label'>} deed */
export const deedName = ({ name, label }) => words.inspector.deeds[name] ?? label;

/**
 * Returns the actions for the protocol's own commands. A store's write and read are in the button bar. Otherwise the
 * first command is, if the protocol has no anti-entropy switch to take that place. The others are under More.
 * @param {App} app
 * @returns {Record<string, import('../../actions/gate.js').Action>}
 */
export function ownDeeds(app) {
  const hasRoom = () => app.run.shown?.anti_entropy === null && !deedOf(app, 'get');
  return Object.fromEntries([
    ...['put', 'get'].map((name) => [name, { ...deedAction(app, () => deedOf(app, name), () => true), gives: name }]),
    ...OWN.map((own, i) => [own, deedAction(app, () => otherDeeds(app.protocol)[i], () => i === 0 && hasRoom())]),
  ]);
}

/**
 * @param {App} app
 * @param {() => Deed | undefined} find Returns the command in the protocol on screen.
 * @param {() => boolean} isMain
 * @returns {import('../../actions/gate.js').Action}
 */
function deedAction(app, find, isMain) {
  const deed = () => /** @type {Deed} */ (find());
  return {
    place() {
      // A lookup has a button of its own.
      if (!find() || deed().name === servicesOf(app)?.command) return undefined;
      return isMain() ? 'deck' : 'more';
    },
    gives: () => find()?.name ?? '',
    can: ({ run }) => run.shown.up > 0 && find() !== undefined,
    name: () => deedName(deed()),
    help: () => deed().help,
    act: (_, nodes = someone(app, deed().name), item = newItem(app, deed(), nodes)) => app.gate.now('deed', deed(), nodes, item && `item ${item}`),
  };
}

/**
 * Returns the item for a write at one node, which might otherwise repeat one that is there already. Several nodes that
 * write at once choose their own items, so that the writes conflict.
 * @type {(app: App, deed: Deed, nodes: number[]) => string}
 */
const newItem = ({ run }, { name }, nodes) =>
  name === 'put' && nodes.length === 1 && run.protocol.items.length > 0 ? nextItemIn(run) : '';

/** Commands that only some take, by the group of these: others answer with an error. @type {Readonly<Record<string, string>>} */
const TAKEN_BY = Object.freeze({ failover: 'replica', takeover: 'replica', 'move-slots': 'master' });

/** The selected nodes that run, else any that does and takes the command. @param {App} app @param {string} name  Of the command. */
function someone(app, name) {
  const { run: { shown, acts }, protocol, view } = app;
  const running = (/** @type {readonly number[]} */ nodes) => nodes.filter((node) => isUp(shown, node - 1));
  const chosen = running(view.chosen);
  if (chosen.length > 0) return chosen;
  // Each node has its own client, and only the one that has read can write without creating a sibling.
  const latest = acts.findLast(({ at }) => at <= shown.now)?.command;
  const isPlainRead = latest?.kind === 'own' && latest.name === 'get' && latest.words.length === 0;
  const readers = isPlainRead ? numberedNodes(latest.nodes) : [];
  const all = available(app);
  if (name === 'put' && readers.length === 1 && all.includes(readers[0])) return readers;
  const group = protocol.groups.findIndex((one) => one.name === TAKEN_BY[name]);
  // Writes avoid the first fallback node. If that node coordinated, a hint there could belong to either role.
  const [ring, replicas] = [shown.questions?.ring?.nodes ?? [], replicasOf(app)];
  const next = [...ring, ...ring].slice(ring.indexOf(replicas[0])).find((node) => !replicas.includes(node));
  const fit = all.filter((node) => (name === 'put' ? node !== next : shown.group[node - 1] === group));
  const some = fit.length > 0 ? fit : all;
  return [some[Math.floor(Math.random() * some.length)]];
}

/** @param {App} app */
const leaveDeed = (app) => deedOf(app, 'leave') ?? deedOf(app, 'decommission');

/** @type {Record<string, import('../../actions/gate.js').Action>} */
export const DEEDS = {
  /** The engine picks whom. */
  killTenth: {
    keys: ['d'],
    gives: 'kill 10%',
    place: moreInWorkbench,
    can: ({ run }) => run.shown.up > 0,
    act: (app) => app.command('kill 10%', words.did.killedTenth),
  },
  /** Selected, or a random one, they say goodbye and stop. */
  leave: {
    keys: ['b'],
    gives: 'leave',
    can: (app) => app.run.shown.up > 0 && leaveDeed(app) !== undefined,
    act: (app, nodes = someone(app, 'leave')) =>
      app.command(`${leaveDeed(app)?.name} ${namesOf(nodes)}`, words.did.left(nodes)),
  },
  /** A command of the protocol's own. */
  deed: {
    gives: (_, /** @type {Deed} */ { name }) => name,
    act: (app, /** @type {Deed} */ { name, label }, /** @type {number[]} */ nodes, argument = '') =>
      app.command(`${name} ${namesOf(nodes)} ${argument}`.trim(), words.did.deed(deedName({ name, label }), nodes)),
  },
  /** Dead nodes start again, with nothing. */
  wipe: {
    gives: 'restart 1 empty',
    act: (app, /** @type {number[]} */ nodes) => app.command(`restart ${namesOf(nodes)} empty`, words.did.wiped(nodes)),
  },
  /** Changes a setting of the run on screen. */
  set: {
    gives: (_, /** @type {Knob} */ { name }) => `set ${name}`,
    async act(app, /** @type {Knob} */ knob, /** @type {string} */ value) {
      const { signal } = app.navigation;
      const effective = await effectiveValue(app, knob, value);
      if (!signal.aborted) await app.command(`set ${knob.name} ${value}`, words.did.set(knob.label, effective));
    },
  },
};

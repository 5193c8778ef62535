/** Chooses the nodes and the service for Register and Look up, in a protocol that has services. */
import { namesOf, numberedNodes } from '../engine/acts.js';
import { serviceAt } from '../stage/operations.js';
import { available, fitting, isUp } from './targets.js';

/** @import { App } from '../app.js' */

/** The commands that make a node's service the one to look up. */
const TOUCHING = ['inject', 'kill', 'restart', 'freeze', 'thaw', 'isolate', 'leave'];

/** @param {Pick<App, 'run'>} app */
export const servicesOf = ({ run }) => run.shown?.questions?.services;

/**
 * Returns the nodes of the latest command with one of these verbs.
 * @param {App} app
 * @param {string[]} verbs
 */
function lastNamed({ run }, verbs) {
  const command = run.acts.findLast(({ at, verb }) => at <= run.shown.now && verbs.includes(verb))?.command;
  return command && 'nodes' in command ? numberedNodes(command.nodes) : [];
}

/**
 * Returns the client that has renewed its registration last, if the protocol has services.
 * @param {App} app
 */
export const lastRegistered = (app) => (servicesOf(app) ? lastNamed(app, ['inject']) : []);

/**
 * Returns the selected nodes that are up, or else one client. Without any clients, a server will do.
 * @param {App} app
 * @param {(node: number) => boolean} [isPreferred]
 */
export function clients(app, isPreferred = () => true) {
  const chosen = fitting(app, app.view.chosen, isUp);
  if (chosen.length > 0) return chosen;
  const nodes = available(app);
  const all = nodes.filter((node) => app.protocol.groups[app.run.shown.group[node - 1]].name === 'client');
  return [all.find(isPreferred) ?? all[0] ?? nodes[0]];
}

/** @type {import('./gate.js').Action} */
export const lookUp = {
  gives: (app) => servicesOf(app)?.command ?? '',
  place: (app) => (servicesOf(app) ? 'deck' : undefined),
  can: (app) => Boolean(servicesOf(app)) && app.run.shown.up > 0,
  act(app) {
    const services = servicesOf(app);
    if (!services) return undefined;
    const [touched = 1] = lastNamed(app, TOUCHING);
    const service = serviceAt(services, touched);
    const askers = clients(
      app,
      (node) => node !== touched && (services.count === 1 || serviceAt(services, node) !== service),
    );
    return app.command(`${services.command} ${namesOf(askers)} ${service}`, '');
  },
};

/** Service discovery: what nodes run, registrations, and lookups. */
import { numbersIn } from '../numbers.js';

const { count, list } = numbersIn('en-US');

/** The lesson on Consul looks up the fourth. */
const NAMES = ['web', 'db', 'mail', 'api'];
const MAX_LISTED = 4;

/** @param {number[]} ids */
const named = (ids) =>
  ids.length > MAX_LISTED ? `${count(ids.length)} nodes` : `${ids.length === 1 ? 'node' : 'nodes'} ${list(ids)}`;

export const serviceActions = {
  register: ['Register', 'update the registration of a client’s service'],
  lookUp: ['Look up', 'ask a server where a service runs'],
};

export const services = {
  name: (/** @type {number} */ service) => NAMES[service - 1] ?? `service ${service}`,
  hasRenewal: 'has it',
  unnamed: 'a service',
  runs: (/** @type {string} */ service) => `runs ${service}`,
  invitation: 'The servers know where each service runs. Try Register, Kill and Look up.',
  /** @type {(service: string, node: number) => string} */
  renewed: (service, node) => `Node ${node} updates its registration of ${service}.`,
  /** @type {(service: string, node: number) => string} */
  renewedLine: (service, node) => `Updated ${service} at ${node}`,
  /** @type {(service: string, node: number) => string} */
  lookupLine: (service, node) => `Looked up ${service} at ${node}`,
  request: (/** @type {string} */ service) => `where is ${service}?`,
  /** @param {number[]} ids */
  on(ids) {
    if (ids.length === 0) return 'nowhere';
    return `on ${ids.length > MAX_LISTED ? named(ids) : ids.join(', ')}`;
  },
  /** @type {(reply: string, down: number[]) => string} */
  stale: (reply, down) => `${reply} (${down.length === 1 ? `${down[0]} is stale` : 'stale'})`,
  silentServer: (/** @type {number} */ server) => `server ${server} did not answer`,
  noServer: 'no server reachable',
  catalog: (/** @type {string} */ service) => `Catalog: ${service}`,
  wholeCatalog: 'Catalog',
  passing: 'passing',
  critical: 'critical',
  /** @type {(node: number, service: string) => string} */
  asks: (node, service) => `Node ${node} asks where ${service} runs.`,
  lists: (/** @type {number[]} */ ids) => `The answer lists ${ids.length === 0 ? 'no node' : named(ids)}.`,
  leavesOut: (/** @type {number[]} */ ids) => `The answer leaves out ${named(ids)}.`,
  isStale: (/** @type {number[]} */ ids) => `The answer is stale: it still lists ${named(ids)}.`,
  timedOut: (/** @type {number} */ server) => `Server ${server} did not answer.`,
  failed: 'It reaches no server that can answer.',
};

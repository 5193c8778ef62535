/** What a link shows of the page, and what it lets its visitor do: all of it stands readably in the address. */

/**
 * @typedef {object} Shape
 * @property {'page' | 'present' | 'embed'} show  All of the page, as for a wall, or as within another page.
 * @property {readonly string[] | null} only  The cluster's buttons; null = all.
 * @property {readonly string[]} lock  Settings that stay as they are.
 */

/** Returns the query that restricts a page; '' if nothing does. @param {Pick<Shape, 'only' | 'lock'>} shape */
export const restrictionQuery = ({ only, lock }) =>
  [only && `only=${only.join()}`, lock.length > 0 && `lock=${lock.join()}`].filter(Boolean).join('&');

/** @param {string} page  Where it stands; what its address asks for otherwise is kept. @param {string} hash @param {Shape} shape */
export function shaped(page, hash, { show, only, lock }) {
  const [place, asked = ''] = page.split('#')[0].split('?');
  const query = new URLSearchParams(asked);
  for (const name of ['present', 'embed', 'only', 'lock']) query.delete(name);
  const wishes = [show === 'page' ? '' : show, restrictionQuery({ only, lock })];
  const all = [query.toString(), ...wishes].filter(Boolean).join('&');
  return `${place}${all && `?${all}`}#${hash}`;
}

/** @param {string} text */
export const isWebAddress = (text) => /^https?:\/\/[^\s/?#]+\S*$/i.test(text);

/** For a page of one's own. @param {string} link */
export const recipe = (link) =>
  `<iframe src="${link.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}" title="Gossip Workshop" width="960" height="600" loading="lazy" allow="fullscreen"></iframe>`;

/**
 * Returns the settings that a protocol once had. Stored addresses name them, and the engine migrates them.
 * @param {string} protocol
 */
const retiredSettings = (protocol) =>
  ['swim', 'serf', 'consul', 'cassandra'].includes(protocol) ? ['model', 'tcp'] : ['tcp'];

/**
 * A run described in the address itself: `?protocol=swim&nodes=50&loss=10%`; null if there is none.
 * @param {URLSearchParams} query @param {import('../../engine/types.js').Catalog} catalog  What else stands in an address is not about a run.
 */
export function described(query, { protocols }) {
  const name = query.get('protocol') ?? 'rumor';
  const { knobs = [], default_nodes: nodes } = protocols.find((one) => one.name === name) ?? {};
  const basics = ['protocol', 'nodes', 'seed', 'topology'].filter((key) => query.has(key)).map((key) => `${key} ${query.get(key)}`);
  const known = new Set([...knobs.map((knob) => knob.name), ...retiredSettings(name)]);
  const settings = [...known].filter((key) => query.has(key)).map((key) => `set ${key} ${query.get(key)}`);
  const lines = [...basics, ...settings];
  // An address that names more than a protocol may depend on the scenario format's own default size.
  if (nodes && query.has('protocol') && lines.length === 1) lines.push(`nodes ${nodes}`);
  return lines.length > 0 ? `gossip 8\n${lines.map((line) => line.replace(/[\n;#]/g, ' ')).join('\n')}\n` : null;
}

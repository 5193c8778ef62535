/** A question about a cluster as a link. It holds only what counted: names and secrets of a configuration never get into it. */

/** @typedef {{ assumed: string[], tool: string | null }} Origin What a link says about the input that it was made from. */
/** @typedef {{ text: string, files?: import('./files.js').InputFile[], origin?: Origin, product: string, nodes: number, place: string, pause: string }} Asked */
/** @import { ClusterStep as Step } from '../../engine/types.js' */

/** What is asked where nobody has said anything. @type {Readonly<Asked>} */
export const USUAL = Object.freeze({ text: '', product: '', nodes: 100, place: 'rack', pause: '1s' });

/** Raised whenever a correction changes the answers. Links without it are of revision 1. */
export const MODEL_REVISION = 6;
export const MIN_NODES = 2;
export const MAX_NODES = 10_000;

/** @typedef {{ asked: Asked, step: Step }} Answered */

/**
 * Returns the settings that an answer depends on. A link sets some values that were only assumed when it was made.
 * @param {Answered} answered
 */
export function dependenciesOf({ asked, step }) {
  return step.basis.depends_on.map((dependency) =>
    asked.origin?.assumed.includes(dependency.setting) ? { ...dependency, source: /** @type {const} */ ('assumed') } : dependency);
}

/** @param {Answered} now @param {Answered | null} [before]  What it is compared with. @returns {string} */
export function addressOf({ asked, step }, before) {
  const { nodes, place, pause, origin } = asked;
  const query = new URLSearchParams({ cluster: step.product, nodes: String(nodes), where: place, pause, model: String(MODEL_REVISION) });
  for (const setting of step.basis.settings) query.append('set', setting);
  for (const { setting, source } of dependenciesOf({ asked, step })) {
    const key = setting === 'version' ? 'image' : setting;
    if (source === 'assumed' && step.basis.settings.some((set) => set.includes(`${key}=`))) query.append('assumed', setting);
  }
  const tool = origin?.tool ?? step.basis.tool;
  if (tool) query.set('tool', tool);
  if (before) query.set('before', addressOf(before).slice(1));
  return `#${query}`;
}

/** The command that gives the same numbers. @param {Answered} answered */
export function commandOf({ asked: { nodes, place, pause }, step }) {
  const settings = step.basis.settings.join(' ').replaceAll("'", "'\\''");
  return `echo '${settings}' | gossip-lab advise - --product ${step.product} --nodes ${nodes} --where ${place} --pause ${pause}`;
}

/** @typedef {{ asked: Asked, before?: Asked, isOutdated: boolean }} Link */

/** @param {string} hash @returns {Link | undefined} */
export function readAddress(hash) {
  const query = new URLSearchParams(hash.replace(/^#/, ''));
  const product = query.get('cluster');
  if (product === null) return undefined;
  const asked = {
    text: query.getAll('set').join('\n'),
    origin: { assumed: query.getAll('assumed'), tool: query.get('tool') },
    product,
    nodes: Math.min(MAX_NODES, Math.max(MIN_NODES, Math.round(Number(query.get('nodes'))) || USUAL.nodes)),
    place: query.get('where') ?? USUAL.place,
    pause: query.get('pause') ?? USUAL.pause,
  };
  return { asked, before: readAddress(query.get('before') ?? '')?.asked, isOutdated: product !== '' && Number(query.get('model')) < MODEL_REVISION };
}

/** Handles for adding and removing links: drag from one node to another, or press Enter on each. */
import { svg } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @typedef {import('../shapes.js').Point & { node: number }} Handle */
/** @typedef {NonNullable<import('../types.js').Canvas['press']>} Press */

export const MAX_EDITABLE_NODES = 30;
/** A drop this close to a disc counts. */
const SLACK = 12;

/**
 * Returns the topology, in scenario syntax, that results from adding or removing the link between two nodes.
 * @param {import('../reports.js').Graph} graph The complete graph of neighbors.
 * @param {number} a
 * @param {number} b
 */
export function withLinkToggled({ vertices, edges }, a, b) {
  const nodes = new Map(vertices.map(({ id, node }) => [id, node]));
  const links = edges.flatMap(({ from, to, directed }) => {
    const ends = [nodes.get(from) ?? 0, nodes.get(to) ?? 0];
    return directed ? [ends] : [ends, ends.toReversed()];
  });
  const others = links.filter((ends) => !(ends.includes(a) && ends.includes(b)));
  const added = others.length === links.length;
  if (added) others.push([a, b], [b, a]);
  const lists = vertices.map(({ node }) => {
    const peers = others.filter(([from]) => from === node).map(([, to]) => to);
    return `${node}:${peers.sort((x, y) => x - y).join(',')}`;
  });
  return { topology: `lists ${lists.join(' ')}`, added };
}

/**
 * @param {KeyboardEvent} event
 * @param {number} node
 * @param {Press} press
 */
function pickByKey(event, node, press) {
  const handle = /** @type {SVGElement} */ (event.currentTarget);
  const first = handle.parentElement?.querySelector('[aria-pressed="true"]');
  if (!['Enter', ' '].includes(event.key) && !(first && event.key === 'Escape')) return;
  event.preventDefault();
  (first ?? handle).setAttribute('aria-pressed', String(!first));
  if (first && first !== handle && event.key !== 'Escape') {
    press('toggleLink', Number(first.getAttribute('data-handle')), node);
  }
}

/**
 * Follows a drag with a line, and reports where it was dropped.
 * @param {PointerEvent} down
 * @param {Handle} start
 * @param {(point: DOMPoint, dragged: boolean) => void} onDrop
 */
function followDrag(down, start, onDrop) {
  if (down.button !== 0) return;
  const handle = /** @type {SVGGraphicsElement} */ (down.currentTarget);
  const line = handle.parentElement?.querySelector('.link-draft');
  const locate = (/** @type {PointerEvent} */ { clientX, clientY }) =>
    new DOMPoint(clientX, clientY).matrixTransform(handle.getScreenCTM()?.inverse());
  let dragged = false;
  handle.setPointerCapture(down.pointerId);
  handle.onpointermove = (event) => {
    const { x, y } = locate(event);
    dragged ||= Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) > SLACK;
    line?.setAttribute('d', `M${start.x} ${start.y}L${x} ${y}`);
  };
  handle.onpointerup = (event) => onDrop(locate(event), dragged);
  handle.onlostpointercapture = () => {
    Object.assign(handle, { onpointermove: null, onpointerup: null });
    line?.removeAttribute('d');
  };
}

/**
 * @param {Handle[]} handles
 * @param {number} radius
 * @param {Press} press
 */
export function linkEditor(handles, radius, press) {
  const circles = handles.map((handle) => {
    const drop = (/** @type {DOMPoint} */ point, /** @type {boolean} */ dragged) => {
      const distance = (/** @type {Handle} */ { x, y }) => Math.hypot(x - point.x, y - point.y);
      const target = handles.reduce((a, b) => (distance(b) < distance(a) ? b : a));
      if (!dragged) press('strike', handle.node);
      else if (target !== handle && distance(target) <= radius + SLACK) press('toggleLink', handle.node, target.node);
    };
    return svg`<circle class="link-handle" cx=${handle.x} cy=${handle.y} r=${radius + 5} data-handle=${handle.node}
      role="button" tabindex="0" aria-pressed="false" aria-label=${words.views.linkHandle(handle.node)}
      @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}
      @keydown=${(/** @type {KeyboardEvent} */ event) => pickByKey(event, handle.node, press)}
      @pointerdown=${(/** @type {PointerEvent} */ event) => followDrag(event, handle, drop)} />`;
  });
  return svg`<g><path class="link-draft" />${circles}</g>`;
}

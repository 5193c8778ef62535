/** The shards of a key ring, each as a column of the nodes that store it. With `zones`, each zone is a row. */
import { isUp } from '../../engine/frame.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { servedBy, shardsOf } from '../reading.js';

/** @type {import('../types.js').Figure<'shards'>} */
export function shards({ zones, outage }, { track, app }) {
  const layout = shardsOf(Object.values(track.takes[track.cast])[0]);

  return () => {
    const frame = app.run.shown;
    const text = words.figures;
    const { roles } = text;
    const headings = zones?.map((_, i) => text.zone(i + 1)) ?? [roles.master, roles.replica];
    const dark = zones?.map((zone) => zone.every((node) => !isUp(frame, node - 1))) ?? [];
    const columns = layout.map(({ place, nodes }) => {
      const serving = servedBy({ frame }, place);
      const roleOf = (/** @type {number} */ node) => {
        if (!isUp(frame, node - 1)) return 'crashed';
        if (!serving.includes(node)) return 'replica';
        return node === nodes[0] ? 'master' : 'promoted';
      };
      const rows = zones?.map((zone) => nodes.filter((node) => zone.includes(node))) ?? nodes.map((node) => [node]);
      return { rows: rows.map((row) => row.map(roleOf)), down: serving.length === 0 };
    });
    const isStopped = outage && frame.refusing === frame.up;
    const title = isStopped
      ? text.rejecting(frame.refusing)
      : text.shardsUp(columns.filter(({ down }) => !down).length, columns.length);
    const used = new Set(columns.flatMap(({ rows, down }) => [...rows.flat(), down ? 'down' : '']));
    if (dark.includes(true)) used.add('dark');
    const [master, replica] = [roles.master, roles.replica].map((name) => name[0].toUpperCase());
    /** @type {Record<string, string>} */
    const symbols = { master, replica, promoted: master, crashed: '×' };
    const disc = (/** @type {string} */ role) => html`<i class=${role}>${symbols[role]}</i>`;
    const cell = (/** @type {unknown} */ content, /** @type {number} */ row) =>
      html`<span class=${dark[row] ? 'dark' : ''}>${content}</span>`;
    const verdict = (/** @type {string} */ content) => (isStopped ? html`<strong>${content}</strong>` : nothing);
    const legend = Object.entries(roles).filter(([role]) => used.has(role));
    return html`<figure class="lesson-shards"><figcaption>${title}</figcaption>
      <div role="img" aria-label=${title} class=${isStopped ? 'stopped' : ''}>
        <div><b>${text.shard}</b>${headings.map(cell)}${verdict(text.serves)}</div>
        ${columns.map(
          ({ rows, down }, i) => html`<div class=${down ? 'down' : ''}><b>${i + 1}</b>
            ${rows.map((row, k) => cell(row.map(disc), k))}${verdict(text.no)}</div>`,
        )}
      </div>
      <p>${legend.map(([role, name]) => html`<span>${disc(role)}${name}</span>`)}</p></figure>`;
  };
}

/** The Tally view: the failure reports or votes that a node has collected, against the majority that it needs. */
import { isUp } from '../engine/frame.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { badge } from './marks.js';
import { COLOR, heading, label, NARROW, paragraph, path, rectangle, translate } from './shapes.js';
import { textWidth, truncate } from './text.js';
import { findEvent, loadDetail, loadEvents } from './trace-events.js';

/** @import { TraceEvent } from './trace.js' */
/**
 * `nodes` each get a column. With `subject`, they count reports that it has failed: their own suspicion, and any of
 * `messageKinds` from a voter that suspects it. Otherwise they count replies to their requests of `messageKinds`.
 * Times count from `origin`; `times: false` leaves them out. `detail` names a row of the requests' contents, such as
 * their epoch, to add to each column's heading.
 * @typedef {import('./types.js').BaseSpec & {
 *   nodes: number[], voters: number[], messageKinds: string[], subject?: number, origin?: number,
 *   times?: boolean, detail?: string,
 * }} TallySpec
 */
/** @typedef {'none' | 'crashed' | 'subject' | 'own' | 'report' | 'asked' | 'refused' | 'spent' | 'vote'} EntryState */
/** @typedef {{ state: EntryState, at?: number }} Entry */
/** @typedef {{ node: number, detail: string, entries: Entry[] }} Column */

const COUNTED = new Set(['own', 'report', 'vote']);
const MAX_WIDTH = 760;
const INSET = 18;
const ROW = { min: 32, max: 56 };
const TOTAL_HEIGHT = 84;

/**
 * @param {TraceEvent[]} events
 * @param {TallySpec} spec
 * @param {number} node
 * @param {number} voter
 * @returns {Entry | undefined}
 */
function reportOf(events, { subject, messageKinds }, node, voter) {
  if (voter === subject) return { state: 'subject' };
  const suspicion = findEvent(events, { kind: 'verdict', node: voter, peer: subject, belief: 'suspect' });
  if (!suspicion) return undefined;
  if (voter === node) return { state: 'own', at: suspicion.at };
  const arrival = events.find(
    (event) =>
      event.kind === 'receive' &&
      event.node === node &&
      event.peer === voter &&
      messageKinds.includes(event.name) &&
      (event.cause ?? -1) > events.indexOf(suspicion),
  );
  return arrival && { state: 'report', at: arrival.at };
}

/**
 * @param {TraceEvent[]} events
 * @param {TallySpec} spec
 * @param {number} node
 * @param {number} voter
 * @returns {Entry | undefined}
 */
function voteOf(events, { messageKinds }, node, voter) {
  const request = events.findLastIndex(
    (event) =>
      event.kind === 'receive' && event.node === voter && event.peer === node && messageKinds.includes(event.name),
  );
  if (request < 0) return undefined;
  const { at } = events[request];
  const reply = events.findIndex(({ kind, peer, cause }) => kind === 'send' && peer === node && cause === request);
  if (reply < 0) return { state: 'refused', at };
  return { state: events.some(({ kind, cause }) => kind === 'receive' && cause === reply) ? 'vote' : 'asked', at };
}

/**
 * Returns the row `detail` of a node's latest request, such as "Epoch 11".
 * @param {import('./types.js').Source} source
 * @param {TraceEvent[]} events
 * @param {TallySpec} spec
 * @param {number} node
 */
async function detailOf(source, events, { detail, messageKinds }, node) {
  const send = events.findLast((event) => event.message && event.node === node && messageKinds.includes(event.name));
  return detail && send ? loadDetail(source, send, detail) : '';
}

/**
 * Marks the refusals of voters that had voted for another column.
 * @param {Column[]} columns
 */
function markSpentVotes(columns) {
  for (const [k, entry] of columns.flatMap(({ entries }) => [...entries.entries()])) {
    const hasVoted = columns.some(
      ({ entries }) => entries[k].state === 'vote' && (entries[k].at ?? 0) <= (entry.at ?? 0),
    );
    if (entry.state === 'refused' && hasVoted) entry.state = 'spent';
  }
  return columns;
}

/** @param {Column} column */
const countOf = ({ entries }) => entries.filter(({ state }) => COUNTED.has(state)).length;

/**
 * @param {Entry} entry
 * @param {TallySpec} spec
 */
function entryText({ state, at }, { since = 0, origin = since, nodes, times = true }) {
  // Rival requests arrive within milliseconds.
  const time = at === undefined || !times ? '' : `${decimal((at - origin) / 1e6, nodes.length > 1 ? 3 : 2)} s`;
  return { text: words.tally.states[state], time };
}

/**
 * @param {Entry} entry
 * @param {TallySpec} spec
 * @param {import('./shapes.js').Box} box
 */
function drawEntry(entry, spec, box) {
  const { text, time } = entryText(entry, spec);
  const isCounted = COUNTED.has(entry.state);
  const hasBadge = isCounted && spec.subject !== undefined;
  const [left, right, y] = [
    box.x + (hasBadge ? 50 : box.width < 160 && !isCounted ? 0 : 10),
    box.x + box.width - 10,
    box.y + box.height / 2,
  ];
  const size = box.width > 300 ? 22 : 20;
  const hasTime = left + textWidth(text, size) + textWidth(time) + 12 < right;
  const isStacked = time !== '' && !hasTime && box.height >= ROW.max - 6;
  const style = isCounted ? { size, weight: 700 } : { size, color: COLOR.soft };
  return svg`<g data-entry=${entry.state}>
    ${isCounted ? rectangle(box, { fill: COLOR.wash, stroke: COLOR.ink, radius: 8 }) : nothing}
    ${hasBadge ? badge({ x: box.x + 26, y }, 'suspect') : nothing}
    ${label(left, isStacked ? y - 11 : y, truncate(text, right - left + 14, size), style)}
    ${isStacked ? label(left, y + 11, time, { color: COLOR.soft }) : nothing}
    ${hasTime ? label(right, y, time, { anchor: 'end', color: COLOR.soft }) : nothing}</g>`;
}

/**
 * @param {Column} column
 * @param {TallySpec} spec
 */
function totalText(column, { voters, subject }) {
  const needed = Math.floor(voters.length / 2) + 1;
  const count = countOf(column);
  const say = words.tally;
  const majority = subject ? `${say.majority}: FAIL` : say.majority;
  return [say.total(count, voters.length), count >= needed ? majority : say.needs(needed)];
}

/** @type {import('./types.js').ViewKind<TallySpec, Column[]>} */
export const tallyView = {
  async load(source, spec) {
    const { shown } = source.run;
    const events = await loadEvents(source, { ...spec, nodes: [...new Set([...spec.nodes, ...spec.voters])] });
    const entryOf = spec.subject ? reportOf : voteOf;
    const details = await Promise.all(spec.nodes.map((node) => detailOf(source, events, spec, node)));
    const columns = spec.nodes.map((node, i) => ({
      node,
      detail: details[i],
      entries: spec.voters.map(
        (voter) => entryOf(events, spec, node, voter) ?? { state: isUp(shown, voter - 1) ? 'none' : 'crashed' },
      ),
    }));
    return markSpentVotes(/** @type {Column[]} */ (columns));
  },

  draw(columns, spec, canvas) {
    const say = words.tally;
    const { voters, subject } = spec;
    const width = Math.min(canvas.width, MAX_WIDTH);
    const inner = width - 2 * INSET;
    const title = spec.title || say.title;
    const head = heading(title, inner);
    const noteText = subject ? say.reportsNote : say.votesNote;
    const note = paragraph(0, 0, spec.times === false ? '' : noteText, inner, { color: COLOR.soft });
    const left = textWidth(say.voter(Math.max(...voters))) + 14;
    const pitch = (inner - left) / columns.length;
    const names = columns.map(({ node, detail }, i) =>
      paragraph(
        left + (i + 0.5) * pitch,
        head.height,
        [say.node(node), detail].filter(Boolean).join(' · '),
        pitch - 12,
        { anchor: 'middle', weight: 700 },
      ),
    );
    const hasHeadings = columns.length > 1 || Boolean(spec.detail);
    const top = head.height + 6 + (hasHeadings ? Math.max(...names.map(({ height }) => height)) : 0);
    const rest = top + TOTAL_HEIGHT + note.height + 2 * INSET;
    // Narrow columns put each time on a second line.
    const minRow = width < NARROW && columns.length > 1 && spec.times !== false ? ROW.max : ROW.min;
    const row = Math.max(minRow, Math.min(ROW.max, (canvas.height - rest) / voters.length));
    const bottom = top + row * voters.length;
    const cells = columns.map((column, i) => {
      const x = left + i * pitch;
      const middle = x + pitch / 2;
      const [total, verdict] = totalText(column, spec);
      return [
        hasHeadings ? names[i].body : [],
        column.entries.map((entry, k) =>
          drawEntry(entry, spec, { x: x + 3, y: top + k * row + 3, width: pitch - 6, height: row - 6 }),
        ),
        label(middle, bottom + 31, total, { anchor: 'middle', size: 38, weight: 700 }),
        label(middle, bottom + 65, verdict, { anchor: 'middle', weight: 650 }),
      ];
    });
    const height = rest + row * voters.length;
    const content = [
      head.body,
      voters.map((voter, k) => label(2, top + (k + 0.5) * row, say.voter(voter))),
      cells,
      path(`M0 ${bottom + 5}H${inner}`, { color: COLOR.ink }),
      translate(2, bottom + TOTAL_HEIGHT + 4, note.body),
    ];
    const frame = rectangle({ x: 1, y: 1, width: width - 2, height: height - 2 }, { stroke: COLOR.line, radius: 18 });
    const sentences = columns.flatMap((column) => [
      `${say.node(column.node)}: ${totalText(column, spec).join(', ')}.`,
      ...column.entries.map((entry, k) => `${say.voter(voters[k])}: ${say.states[entry.state]}.`),
    ]);
    const [x, y] = [(canvas.width - width) / 2, Math.max(0, canvas.height - height) / 2];
    const body = translate(x, y, [frame, translate(INSET, INSET, content)]);
    return { title, description: sentences.join(' '), body, height };
  },
};

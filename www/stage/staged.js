/** Reads a lesson's staging: what the engine must report for it, and the text of its labels. */
import { matchesRow } from '../engine/attached.js';
import { count, translated } from '../words/words.js';

/** @import { Frame, MessageKind } from '../engine/types.js' */
/** @import { Row } from '../views/reports.js' */
/** @import { RowText, Staging } from './staging.js' */

/**
 * Returns the reports that a staging needs, or null if it needs none.
 * @param {Staging} staging
 * @param {MessageKind[]} kinds
 * @param {{ cards: number[], progress: number[] }} [more] Further nodes to report on.
 * @returns {import('../engine/attached.js').AttachedQuery | null}
 */
export function queryOf(
  { cards, tags, timers, tallies, messages, since, trail },
  kinds,
  more = { cards: [], progress: [] },
) {
  const tagged = Object.entries(tags).flatMap(([node, tag]) => (typeof tag === 'string' ? [] : [Number(node)]));
  const query = {
    cards: [...new Set([...cards.map(({ node }) => node), ...tagged, ...more.cards])],
    progress: [...new Set([...timers, ...tallies].map(({ node }) => node).concat(more.progress))],
    contents: kinds.flatMap(({ name }, kind) => {
      const { row, about } = messages[name] ?? {};
      return row ? [{ kind, row, about }] : [];
    }),
  };
  return trail || Object.values(query).some(({ length }) => length > 0)
    ? { ...query, since, trail: trail !== false }
    : null;
}

/**
 * Returns how to play the staged step ahead, or null if there is none.
 * @param {Staging} staging
 * @returns {import('../engine/preview.js').PreviewQuery | null}
 */
export function previewQueryOf({ step, since, cards, tags, tallies, timers, badges, eyes, color, about }) {
  if (!step?.setup || since === null) return null;
  const selectorOf = (/** @type {string | RowText} */ row) => (typeof row === 'string' ? { row } : row);
  const shown = [
    ...cards.map(({ node, rows }) => ({ node, rows: rows?.map(selectorOf), isCard: true })),
    ...Object.entries(tags).flatMap(([node, tag]) => (typeof tag === 'string' ? [] : [{ node: +node, rows: [tag] }])),
  ];
  const beliefs =
    badges || ['about', 'aware'].includes(color)
      ? null
      : [{ node: eyes }, { subject: about }, ...timers.filter(({ subject }) => subject)];
  const { setup, from, until } = step;
  return { setup, from, until, since, shown, tallies, beliefs };
}

/**
 * Returns the run's preview if it is that of the step on screen. A followed message needs the run's own frames.
 * @param {import('../session/run.js').Run} run
 * @param {Staging} staging
 */
export function previewIn({ preview, shown, tracked }, { step }) {
  if (!step || !preview || tracked || shown.now < step.from || shown.now > step.until) return null;
  const [{ now, nodes }] = preview.frames;
  return now === step.from && nodes === shown.nodes && preview.frames.at(-1)?.now === step.until ? preview : null;
}

/**
 * @param {Staging} staging
 * @param {string} label A key of `labels`, or the text itself.
 */
export const labelOf = ({ labels }, label) => (Object.hasOwn(labels, label) ? labels[label] : label);

/** @param {Row} row */
export const rowName = ({ label, literal }) => (literal ? label : translated(label));

/**
 * @param {Staging} staging
 * @param {RowText} spec
 * @param {Row} row
 */
export function rowValue(staging, { values = {} }, { items, belief }) {
  const texts = items.map(({ text, number, literal }) => {
    const key = [String(belief ?? number ?? text), '*'].find((one) => Object.hasOwn(values, one));
    if (key) return labelOf(staging, values[key]);
    return literal ? text : translated(text);
  });
  return texts.join(', ');
}

/**
 * Returns a label filled from a row, or without a label the row's value.
 * @param {Staging} staging
 * @param {RowText} spec
 * @param {Row} row
 */
export function rowText(staging, spec, row) {
  const { label = '{value}' } = spec;
  const parts = {
    '{value}': rowValue(staging, spec, row),
    '{version}': row.version === null ? '' : count(row.version),
  };
  return labelOf(staging, label).replace(/\{(value|version)\}/g, (name) => parts[/** @type {'{value}'} */ (name)]);
}

/**
 * Returns the rows of a node's state that match, or else its facts that do.
 * @param {Frame} frame
 * @param {number} node
 * @param {RowText} selector
 */
export function rowsOf({ attached }, node, selector) {
  const [rows, facts] = [attached?.cards, attached?.facts].map(
    (all) => all?.[node]?.filter((row) => matchesRow(row, selector)) ?? [],
  );
  return rows.length > 0 ? rows : facts;
}

/**
 * Returns the tag that a lesson gives a node, if any.
 * @param {Staging} staging
 * @param {Frame} frame
 * @param {number} node
 */
export function stagedTag(staging, frame, node) {
  const tag = staging.tags[node];
  if (typeof tag !== 'object') return tag && labelOf(staging, tag);
  const [row] = rowsOf(frame, node, tag);
  return row && rowText(staging, tag, row);
}

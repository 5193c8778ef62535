/** Draws the stepper: the program with its current line, the call's input and variables, and the controls. */
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { seconds, words } from '../../words/words.js';
import { conditionNote, currentError, currentStep, effectNotes, isFinished, isLocal } from './step-text.js';
import { namesInStatement, tokenize } from './tokens.js';

/** @import { Call, Variable } from './calls.js' */
/**
 * @typedef {object} Panels
 * @property {Call | null} call
 * @property {number} node The node that is followed.
 * @property {number} nodes
 * @property {boolean} isStageEarlier Whether the stage shows the moment before the call.
 * @property {{ title: string, detail: string }} heading
 * @property {(move: import('./stepper.js').Move) => void} move
 * @property {(node: number) => void} select
 * @property {(() => void) | null} edit null in the Code view, which has its own field for the node.
 */

const KEYWORDS = `and as assert break class continue def del elif else except finally for from global if import in is
  lambda nonlocal not or pass raise return try while with yield`.split(/\s+/);
const PARAMETERS = { on_write: ['key', 'value'], on_message: ['sender', 'message'], on_tick: [] };

/** @param {string} line */
function highlight(line) {
  return tokenize(line).map((token, index, tokens) => {
    // Spaces that align a comment would only make the line wrap.
    if (tokens[index + 1]?.startsWith('#')) return token.replace(/ {3,}$/, '  ');
    if (token.startsWith('#')) return html`<span class="comment">${token}</span>`;
    return KEYWORDS.includes(token) ? html`<b>${token}</b>` : token;
  });
}

/**
 * Returns each line that has run, with the outcome of its last condition if that step is loaded.
 * @param {Call} call
 */
function linesRun({ lines, step, steps, first_step: first }) {
  const note = (/** @type {number} */ index) => (index >= first ? conditionNote(steps[index - first]) : '');
  return new Map(lines.slice(0, step).map((line, index) => [line, note(index)]));
}

/** @param {Call} call */
function listing(call) {
  const text = words.stepper;
  const ran = linesRun(call);
  const error = currentError(call);
  const latest = call.lines[call.step] || call.lines[call.step - 1];
  const rows = call.source.trimEnd().split('\n');
  const items = rows.map((row, index) => {
    const line = index + 1;
    const isCurrent = line === call.lines[call.step];
    const state = isCurrent ? 'current' : ran.has(line) ? 'ran' : '';
    const notes = isCurrent ? effectNotes(currentStep(call)) : [ran.get(line)].filter(Boolean);
    const code = row.trimStart();
    return html`<li class=${state} aria-current=${isCurrent ? 'step' : nothing} ?data-latest=${line === latest}>
      <span class="gutter">${state ? html`<span class="unseen">${text.marks[state]}</span>` : nothing}</span>
      <span class="number">${line}</span>
      <span class="text"><code style="--indent: ${row.length - code.length}">${highlight(code)}</code>
        ${notes.map((note) => html`<span class="note">${note}</span>`)}
        ${isCurrent && error ? html`<span class="note error">${error}</span>` : nothing}</span></li>`;
  });
  return html`<ol tabindex="0" aria-label=${text.source}>${items}</ol>
    ${isFinished(call) && error ? html`<p class="error">${error}</p>` : nothing}`;
}

/**
 * @param {string} title
 * @param {Variable[]} variables
 * @param {Set<string>} used The names of those that the current line mentions.
 * @param {Variable[]} changing Those that it changes.
 */
function table(title, variables, used, changing) {
  if (variables.length === 0) return nothing;
  const row = (/** @type {Variable} */ variable) => {
    const [name, value] = variable;
    const state = changing.includes(variable) ? 'used changing' : used.has(name) ? 'used' : '';
    return html`<div class=${state} style="--length: ${value.length}"><dt>${name}</dt><dd>${value}</dd></div>`;
  };
  return html`<h3>${title}</h3><dl>${variables.map(row)}</dl>`;
}

/** @param {Call} call */
function values(call) {
  const text = words.stepper;
  const { handler, node } = call;
  const step = currentStep(call);
  const names = handler ? PARAMETERS[handler] : [];
  /** @type {Variable[]} */
  const input = names.map((name, index) => [name, call.arguments[index]]);
  // The handler's parameters are listed again only once they differ from its input.
  const isInput = (/** @type {Variable} */ [name, value]) =>
    step.function === handler && input.some((given) => given[0] === name && given[1] === value);
  const variables = [...step.globals, ...step.locals.filter((variable) => !isInput(variable))];
  const changing = step.changes.flatMap((change) =>
    (isLocal(step, change) ? step.locals : step.globals).filter(([name]) => name === change[0]),
  );
  const used = namesInStatement(call.source, call.lines[call.step]);
  const usedInput = new Set(step.locals.filter(isInput).flatMap(([name]) => (used.has(name) ? [name] : [])));
  return html`${table(handler === 'on_write' ? text.write : text.message, input, usedInput, [])}
    ${table(text.variables(node), variables, used, changing)}`;
}

/** @param {Panels} panels */
function controls({ node, nodes, move, select, edit }) {
  const text = words.stepper;
  const choose = (/** @type {Event} */ { target }) => {
    const field = /** @type {HTMLInputElement} */ (target);
    if (field.reportValidity()) select(field.valueAsNumber);
  };
  return html`<p class="gutter-key" aria-hidden="true">
      <span class="ran"><span class="gutter"></span>${text.marks.ran}</span>
      <span class="current"><span class="gutter"></span>${text.marks.current}</span></p>
    <div class="moves">
      <button type="button" class="button" title="←" @click=${() => move('back')}>${text.back}</button>
      <button type="button" class="button primary" title="→" @click=${() => move('line')}>${text.step}</button>
      <button type="button" class="button" title="⇧ →" @click=${() => move('event')}>${text.nextEvent}</button></div>
    <div class="more" ?hidden=${!edit}>
      <label>${text.node}
        <input type="number" required min="1" max=${nodes} .value=${String(node)} @change=${choose}></label>
      <button type="button" class="button" title="Esc" @click=${edit}>${text.edit}</button></div>`;
}

/** @param {Panels} panels */
export function stepperPanels(panels) {
  const text = words.stepper;
  const { call, node, heading } = panels;
  const where = call ? text.call(call.handler ?? text.topLevel, node, seconds(call.at)) : text.noCall(node);
  return html`<div class="source">
      <header>${heading.title ? html`<h2>${heading.title}</h2>` : nothing}<span class="call">${where}</span>
        ${heading.detail ? html`<p>${heading.detail}</p>` : nothing}</header>
      ${call ? listing(call) : nothing}</div>
    <p class="stage-note">${panels.edit && panels.isStageEarlier ? text.beforeCall : nothing}</p>
    <div class="values" tabindex="0" role="group" aria-label=${text.variables(node)}>
      ${call ? values(call) : nothing}</div>
    <div class="controls">${controls(panels)}</div>`;
}

/**
 * Scrolls a panel, but not the page, until a row is in view.
 * @param {Element} panel
 * @param {Element} row
 * @param {boolean} [centers] Whether a row that is out of view goes to the middle, rather than to the nearest edge.
 */
function reveal(panel, row, centers = false) {
  const [inner, outer] = [row.getBoundingClientRect(), panel.getBoundingClientRect()];
  if (inner.top >= outer.top && inner.bottom <= outer.bottom) return;
  const room = Math.max(0, outer.height - inner.height);
  const margin = centers ? room / 2 : inner.top < outer.top ? 0 : room;
  panel.scrollTop += inner.top - outer.top - margin;
}

/**
 * Brings the latest line into view, and the variables that it uses. If not all variables fit, those move to the top.
 * @param {HTMLElement} stepper
 */
export function revealStep(stepper) {
  const [line, panel] = [stepper.querySelector('[data-latest]'), stepper.querySelector('.values')];
  if (line?.parentElement) reveal(line.parentElement, line, true);
  if (!panel) return;
  panel.classList.toggle('crowded', panel.scrollHeight > panel.clientHeight);
  // Where even these do not fit, the short values win.
  const values = [...panel.querySelectorAll('.used dd')].sort((a, b) => b.clientHeight - a.clientHeight);
  for (const value of values) reveal(panel, value);
}

/** Puts one step of a handler call into words: the caption, and the notes beside the lines. */
import { translated, words } from '../../words/words.js';

/** @import { Call, Change, Step } from './calls.js' */

/** How many characters of a value a note shows. */
const MAX_VALUE_LENGTH = 48;
const MAX_NOTES = 3;

/** @param {Call} call */
export const currentStep = (call) => call.steps[call.step - call.first_step];

/** @param {Call} call */
export const isFinished = (call) => call.step === call.lines.length - 1;

/**
 * Returns the error that the node crashes with, if the current step raises it or the call has ended with it.
 * @param {Call} call
 */
export function currentError(call) {
  const isDue = call.step === call.error_step || isFinished(call);
  return call.error && isDue ? translated(call.error) : '';
}

/** @param {string} value */
function shorten(value) {
  const characters = [...value];
  return characters.length > MAX_VALUE_LENGTH ? `${characters.slice(0, MAX_VALUE_LENGTH).join('')}…` : value;
}

/**
 * Returns the version in an entry of `known`: a number, or the first item of a tuple or list.
 * @param {string | null} value
 */
const versionOf = (value) => Number(/^[([]?(\d+)(?:,|]|$)/.exec(value ?? '')?.[1]);

/** @param {Change} change */
function isRegression([variable, path, before, after]) {
  return variable === 'known' && /^\[[^\]]*]$/.test(path) && versionOf(after) < versionOf(before);
}

/**
 * Whether a change is to a local variable, which may have the name of a global. An assignment creates a local variable,
 * so the step does not list it yet.
 * @param {Step} step
 * @param {Change} change
 */
export function isLocal({ locals }, [variable, path, before]) {
  return locals.some(([name]) => name === variable) || (path === '' && before === null);
}

/** @param {Call} call */
export function caption(call) {
  const text = words.stepper.captions;
  const { node, handler, lines, step } = call;
  const { changes, sent, globals } = currentStep(call);
  const isGlobal = (/** @type {Change} */ change) =>
    globals.some(([name]) => name === change[0]) && !isLocal(currentStep(call), change);
  const changed = changes.find(isGlobal);
  if (isFinished(call)) return call.error ? text.crashed(node) : text.finished(node);
  if (step === call.error_step) return text.crashes(node, lines[step]);
  if (changes.some(isRegression)) return text.regresses(node);
  if (sent.length > 0) return sent.length > 1 ? text.sendsSeveral(node) : text.sends(node, sent[0][0]);
  if (changed) return text.changes(node, changed[0]);
  return step === 0 ? text[handler ?? 'start'](node) : text.runs(node, lines[step]);
}

/** @param {Step} step */
export function conditionNote({ condition, comparison }) {
  if (condition === null) return '';
  const result = condition ? 'True' : 'False';
  return comparison ? words.stepper.notes.condition(shorten(comparison), result) : result;
}

/** @param {Change} change */
function changeNote([variable, path, before, after]) {
  const text = words.stepper.notes;
  const name = shorten(variable + path);
  if (after === null) return text.removed(name);
  return before === null ? text.set(name, shorten(after)) : text.changed(name, shorten(before), shorten(after));
}

/**
 * Lists what a step does.
 * @param {Step} step
 */
export function effectNotes(step) {
  const text = words.stepper.notes;
  const notes = [
    step.returned && text.returned(step.returned[0], shorten(step.returned[1])),
    conditionNote(step),
    ...step.changes.filter(isRegression).map(changeNote),
    ...step.sent.map(([to, message]) => text.sends(shorten(message), to)),
    ...step.changes.filter((change) => !isRegression(change)).map(changeNote),
    ...step.printed.map((line) => text.prints(shorten(line))),
  ].filter(Boolean);
  return notes.length > MAX_NOTES ? [...notes.slice(0, MAX_NOTES), '…'] : notes;
}

/** Keeps the Lab's question and its form across a reload. The runs are not stored: their seeds bring them back. */
import { isRevisit } from '../../session/address.js';
import { tabStorage } from '../../ui/storage.js';

/** @import { Question } from './types.js' */

/**
 * @typedef {object} FormState
 * @property {Question} filled The question that the form was filled with.
 * @property {Record<string, string>} texts By field.
 * @property {string} locale The language in which they were typed.
 */

/**
 * @typedef {object} Draft
 * @property {string} system The system on stage.
 * @property {string} [ready] The id of the ready question that was chosen last.
 * @property {{ question: Question, inputs: string, form: FormState }} [own] Once the form is edited: the result's
 *   question, the inputs that it was read from, and the form as it is now.
 */

const KEY = 'gossip-workshop.lab';

/** @param {Draft} draft */
export const saveDraft = (draft) => tabStorage.set(KEY, JSON.stringify(draft));

/**
 * Returns what the Lab held about a system before a reload, if anything.
 * @param {string} system
 * @returns {Draft | null}
 */
export function loadDraft(system) {
  const draft = tabStorage.getJson(KEY);
  return isRevisit() && draft?.system === system ? draft : null;
}

/** The engine's experiments: whether a link allows one, and the line that names it. */
import { allows, isLocked } from '../../../session/allowed.js';
import { percent, words } from '../../../words/words.js';
import { anyField } from '../controls.js';
import { changeText, lengthText, settingText } from '../wording.js';

/** @import { Offer } from '../../../engine/generated.js' */

/**
 * What a link that leaves only some buttons must allow for each schedule.
 * @type {Record<Offer['schedule'], string[]>}
 */
const NEEDED_ACTIONS = {
  update: ['inject'],
  'loss-update': ['inject'],
  crash: ['kill'],
  'crash-master': ['kill'],
  'crash-servers': ['kill'],
  'crash-series': ['kill'],
  'loss-crash': ['kill'],
  'pause-crash': ['pauseNode', 'kill'],
  'pause-crash-master': ['pauseNode', 'kill'],
  requests: ['put', 'get'],
  'write-crash-read': ['put', 'kill', 'get'],
  'isolate-write-heal-read': ['partition', 'put', 'get'],
  'partition-write-read': ['partition', 'put', 'get'],
  'brief-partition': ['partition', 'put', 'get'],
  'crash-write-restart': ['kill', 'put', 'restart'],
  'crash-write-restart-read': ['kill', 'put', 'restart', 'get'],
  'crash-update-restart': ['kill', 'inject', 'restart'],
  'crash-remove-restart': ['inject', 'kill', 'remove', 'restart'],
  'concurrent-writes': ['inject'],
  'rolling-restart': ['rollingRestart'],
};

/**
 * Whether the page's link allows all that an offer would do.
 * @param {Offer} offer
 */
export function isAllowed({ id, schedule, loss, settings }) {
  const changed = [...settings.map(({ name }) => name), ...(loss === null ? [] : ['loss'])];
  return (id === 'average' || NEEDED_ACTIONS[schedule].every(allows)) && !changed.some(isLocked);
}

/**
 * Returns the line that names what is measured, as in “With 12 nodes, crash 4 nodes, one after another”.
 * @param {Parameters<typeof anyField>[0]} app
 * @param {Pick<import('../own-experiment.js').Prepared, 'offer' | 'before'>} change
 */
export function experimentText(app, { offer, before }) {
  const say = words.whatIf;
  if (!offer) return before.commands.length > 0 ? say.experiment.asWritten : say.experiment.untouched;
  const { id, schedule, victims, loss, pause, settings } = offer;
  const details = { victims, loss: percent(loss ?? 0), pause: lengthText(pause ?? 0) };
  const sentence = id === 'average' ? say.startAveraging : say.schedules[schedule](details);
  const others = settings.map(({ name, value }) => {
    const field = anyField(app, name);
    return field ? settingText(field, value) : `${name} ${value}`;
  });
  return others.length > 0 ? say.withSettings(others, sentence) : sentence;
}

/**
 * Returns the sentence that names what else a change has changed, such as the size; '' if there is nothing.
 * @param {Parameters<typeof anyField>[0]} app
 * @param {import('../../../engine/types.js').Question | null} question
 */
export function sideEffectsText(app, question) {
  const changes = (question?.side_effects ?? []).flatMap(({ setting, before, after }) => {
    const field = anyField(app, setting);
    return field ? changeText(field, after, before) : [];
  });
  return changes.length > 0 ? words.whatIf.sideEffects(changes) : '';
}

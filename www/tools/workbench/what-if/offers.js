/** The experiments that the engine offers: when to show one, and its sentence. */
import { experimentName } from '../../../captions/experiment-name.js';
import { allows, isLocked } from '../../../session/allowed.js';
import { percent, words } from '../../../words/words.js';
import { anyField } from './controls.js';
import { lengthText, settingText } from './wording.js';

/** @import { Offer } from '../../../engine/generated.js' */
/** @import { Measurement } from './measurement.js' */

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
  requests: ['put', 'get'],
  'write-crash-read': ['put', 'kill', 'get'],
  'isolate-write-heal-read': ['partition', 'put', 'get'],
  'partition-write-read': ['partition', 'put', 'get'],
  'brief-partition': ['partition', 'put', 'get'],
  'crash-write-restart': ['kill', 'put', 'restart'],
  'crash-write-restart-read': ['kill', 'put', 'restart', 'get'],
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
 * Returns the experiment that the changed setting exists for, if the measured run has turned out not to be it.
 * `missing` is the side of the change that this run did not show, if it did not.
 * @param {Measurement} measurement
 * @returns {{ offer: Offer, missing: 'gain' | 'cost' | 'effect' | null } | undefined}
 */
export function suggestionOf({ question, comparisons, seeds }) {
  const offer = question?.suggestion;
  // Single runs have no verdict, so they do not tell what is missing.
  if (!offer || !comparisons || seeds === 1) return undefined;
  const index = question.measures.findIndex(({ id }) => id === offer.shows);
  const verdict = comparisons[index]?.verdict;
  if (verdict === 'more' || verdict === 'less') return offer.lacks_fault ? { offer, missing: null } : undefined;
  // Less is better in every measure, so the direction that is expected tells a cost from a gain.
  const expected = question.measures[index]?.expected;
  return { offer, missing: expected ? (expected === 'more' ? 'cost' : 'gain') : 'effect' };
}

/**
 * Returns what an offer will do, as in “Lose 30% of packets, then crash a node”.
 * @param {Parameters<typeof anyField>[0]} app
 * @param {Offer} offer
 */
export function offerText(app, { id, schedule, victims, loss, pause, settings }) {
  const say = words.whatIf;
  const details = { victims, loss: percent(loss ?? 0), pause: lengthText(pause ?? 0) };
  const sentence = id === 'average' ? say.startAveraging : say.schedules[schedule](details);
  const others = settings.map(({ name, value }) => {
    const field = anyField(app, name);
    return field ? settingText(field, value) : `${name} ${value}`;
  });
  return others.length > 0 ? say.withSettings(others, sentence) : sentence;
}

/**
 * Returns the line that names what the run on screen measures.
 * @param {Parameters<typeof anyField>[0]} app
 * @param {import('./experiment.js').Change} change
 */
export function experimentText(app, { offer, isSituation }) {
  const say = words.whatIf.experiment;
  const { commands } = app.setup;
  const own = commands.slice(0, commands.length - (offer?.commands.length ?? 0));
  const isPlainUpdate = offer?.schedule === 'update' && offer.settings.length === 0;
  const added = isPlainUpdate ? say.updates(1) : offer ? offerText(app, offer) : '';
  if (isSituation || own.length === 0) return isPlainUpdate ? experimentName(commands) : experimentName(own, added);
  return added ? `${say.asWritten}. ${added}` : say.asWritten;
}

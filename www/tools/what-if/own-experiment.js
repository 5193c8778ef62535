/**
 * Chooses what “In general” plays: the setting's own experiment, at the size and settings of the lecturer's run. The run's
 * history is left out, because its times only tell how long the lecturer talked.
 */
import { settingsAt } from '../../engine/acts.js';
import { isLocked } from '../../session/allowed.js';
import { changeSetup, currentSize, usesRounds, withoutPassing } from '../../session/setup.js';
import { words } from '../../words/words.js';
import { isAllowed } from './in-general/offers.js';

/** @import { Offer } from '../../engine/generated.js' */
/** @import { Knob, LastAction, Setup } from '../../engine/types.js' */
/** @typedef {Pick<import('../../engine/client.js').EngineClient, 'ask'>} Client */
/**
 * The lecturer's run, as plain data.
 * @typedef {object} Subject
 * @property {Setup} setup A new cluster with the run's current size and settings, and no commands.
 * @property {LastAction | null} kind The run's last update, crash, request or rolling restart.
 * @property {Setup} own The run itself, with its commands at their times.
 * @property {number} actedAt The time of its latest command on screen, in microseconds.
 */
/**
 * The two runs that answer a change of one setting.
 * @typedef {object} Prepared
 * @property {Setup} before With the old value.
 * @property {Setup} after With the new value.
 * @property {Offer | null} offer The experiment in both runs. Null if they have the subject's own commands.
 * @property {string[]} skipped The subject's own commands that no longer apply.
 * @property {boolean} changesClock True if the preset's clock has changed with the size or the latency.
 * @property {boolean} adaptsStopRule True if the preset's stop rule has changed with the shape or the size.
 */

/** @type {Record<string, LastAction>} */
const KINDS = { inject: 'update', kill: 'crash', put: 'request', get: 'request', rolling: 'rolling-restart' };

/**
 * Returns what an experiment needs to know about a run, at the moment on screen.
 * @param {Pick<import('../../session/run.js').Run, 'setup' | 'protocol' | 'history' | 'acts' | 'shown'>} run
 * @returns {Subject}
 */
export function subjectOf(run) {
  const { setup, protocol, history, shown } = run;
  const acts = run.acts.filter(({ at }) => at <= shown.now);
  const choices = { ...withoutPassing(settingsAt(acts), run), nodes: currentSize(run) };
  const last = acts.findLast(({ verb }) => Object.hasOwn(KINDS, verb));
  return {
    setup: { ...changeSetup(setup, choices, protocol.knobs), commands: [], branches: [] },
    kind: last ? KINDS[last.verb] : null,
    own: { ...setup, commands: history.commands, branches: [] },
    actedAt: acts.at(-1)?.at ?? 0,
  };
}

/**
 * Returns the runs to compare for a setting's new value, or the engine's reason for refusing that value.
 * @param {Client} client
 * @param {Subject} subject
 * @param {readonly Knob[]} knobs Those of the subject's protocol.
 * @param {string} name
 * @param {string} value
 * @returns {Promise<Prepared | { problem: string }>}
 */
export async function prepareExperiment(client, subject, knobs, name, value) {
  const fresh = await withBothValues(client, subject.setup, knobs, name, value);
  if ('problem' in fresh) return fresh;
  const options = { kind: subject.kind, word: words.news[0], isSizeLocked: isLocked('nodes') };
  const { before, after, offer } = await client.ask('ownExperiment', fresh.before, fresh.after, name, options);
  // A setting that counts in the lecturer's run can always be changed, even if the new value selects another clock.
  const problem = await client.ask('whyIgnored', name, [subject.setup, before, after]);
  if (problem) return { problem };
  // A link that forbids the experiment still lets its visitors ask about the link's own commands.
  if (offer && !isAllowed(offer)) return withBothValues(client, subject.own, knobs, name, value);
  // The engine drops the record of changed settings, from which the title is made.
  return { ...fresh, before, after: { ...after, changed: fresh.after.changed }, offer };
}

/**
 * Returns a run with a setting's old and new value. The new one brings along what the preset ties to it.
 * @param {Client} client
 * @param {Setup} setup
 * @param {readonly Knob[]} knobs
 * @param {string} name
 * @param {string} value
 * @returns {Promise<Prepared | { problem: string }>}
 */
export async function withBothValues(client, setup, knobs, name, value) {
  const change = await client.ask('prepareChange', setup, name, value, !isLocked('nodes'));
  if (change.problems.length > 0) return { problem: change.problems[0].message };
  /** @type {{ before: Setup, after: Setup }} */
  let { before, after } = change;
  if (name !== 'protocol') {
    const changed = changeSetup(
      { ...before, changed: setup.changed },
      { nodes: `${after.nodes}`, [name]: value },
      knobs,
    );
    after = { ...changed, commands: after.commands, branches: [] };
    // Another clock would change the results by itself, so the old value is measured on the new one's clock.
    before = withClock(before, after.knobs.clock);
  } else if (usesRounds(setup.knobs)) {
    // Rounds ignore the latency, so a protocol without rounds must not begin to obey it.
    const { latency: _, ...others } = after.knobs;
    after = { ...after, knobs: others };
  }
  return {
    before,
    after,
    offer: null,
    skipped: [...change.overridden, ...change.skipped],
    changesClock: clockOf(before) !== clockOf(change.before),
    adaptsStopRule: ['nodes', 'topology'].includes(name) && sendLimitOf(after) !== sendLimitOf(before),
  };
}

/** @param {Setup} setup */
const clockOf = ({ knobs }) => knobs.clock ?? 'timers';

/**
 * Returns after how many sends a node stops; undefined under any other stop rule.
 * @param {Setup} setup
 */
const sendLimitOf = ({ knobs }) => (knobs.stop === 'sends' ? knobs.k : undefined);

/**
 * @param {Setup} setup
 * @param {string | undefined} clock Undefined for the default.
 * @returns {Setup}
 */
export function withClock(setup, clock) {
  const { clock: _, ...others } = setup.knobs;
  return { ...setup, knobs: clock ? { ...others, clock } : others };
}

/** Takes a setting to the user's own run: beside it, as the answer “This run”, or for good. */
import { readAct, settingsAt } from '../../../engine/acts.js';
import { isSameValue } from '../../../engine/amount.js';
import { differencesOf } from '../../../session/setup.js';
import { translated, words } from '../../../words/words.js';
import { withBothValues, withClock } from '../own-experiment.js';

/** @import { App } from '../../../app.js' */
/** @import { Choice, Experiment } from '../experiment.js' */

const MAX_LISTED_COMMANDS = 3;

/**
 * Names commands that no longer apply; '' if there are none.
 * @param {string[]} skipped
 */
export function skippedText(skipped) {
  const listed = skipped.slice(0, MAX_LISTED_COMMANDS).map((command) => readAct(command).text);
  return skipped.length > 0 ? words.whatIf.skipped(listed, skipped.length - listed.length) : '';
}

/**
 * Returns the user's run with the old value throughout, and with the new one. Both have that run's clock.
 * @param {App['client']} client
 * @param {Experiment['own']} own
 * @param {Choice} choice
 * @returns {ReturnType<typeof withBothValues>}
 */
export async function prepareOwnRun(client, { subject, protocol }, { name, value, initial }) {
  // A size already counts the nodes that the user has added.
  const joins = subject.own.commands.filter((command) => name === 'nodes' && readAct(command).verb === 'add-node');
  const setup = { ...subject.own, commands: subject.own.commands.filter((command) => !joins.includes(command)) };
  const withValue = (/** @type {string} */ one) => withBothValues(client, setup, protocol.knobs, name, one);
  const [old, changed] = await Promise.all([withValue(initial), withValue(value)]);
  if ('problem' in changed) return changed;
  if ('problem' in old) return old;
  const { clock } = setup.knobs;
  const before = joins.length > 0 || old.skipped.length > 0 ? withClock(old.after, clock) : setup;
  // Another protocol has kept the clock already, if it has one.
  const after = name === 'clock' || name === 'protocol' ? changed.after : withClock(changed.after, clock);
  const problem = await client.ask('whyIgnored', name, [before, after]);
  if (problem) return { problem };
  // A command is lost unless it gave the old value, which now holds from the start.
  const isLost = (/** @type {string} */ command) => !isSameValue(settingsAt([readAct(command)])[name] ?? '', initial);
  return { ...changed, before, after, skipped: [...joins, ...changed.skipped.filter(isLost)], changesClock: false };
}

/**
 * Adds `clock` to `changed` if the clock differs from the preset's, so that `changeSetup` does not reset it.
 * @param {App['setup']} setup
 * @param {App['protocol']['knobs']} knobs
 */
const withOwnClock = (setup, knobs) =>
  'clock' in differencesOf(setup, knobs) && setup.changed ? { ...setup, changed: [...setup.changed, 'clock'] } : setup;

/**
 * Replays the user's commands with the setting, to the same moment. Undo returns to the run without it.
 * @param {App} app
 * @param {Experiment} experiment
 */
export async function keepSetting(app, experiment) {
  const { run, session, navigation } = app;
  const { own, change } = experiment;
  const changed = change && (await prepareOwnRun(app.client, own, change));
  if (!changed || experiment.change !== change) return;
  if ('problem' in changed) return app.say(translated(changed.problem));
  const closed = navigation.experiment.send('close');
  const { signal } = navigation;
  await closed;
  const [at, wasPlaying] = [run.frame.now, run.playing];
  // The run keeps the clock with which the setting was shown.
  const setup = withOwnClock(withClock(changed.after, change.after.knobs.clock), own.protocol.knobs);
  if (signal.aborted || !(await app.open(setup, { owner: session.activity, paused: true, isDetour: true }))) return;
  // Undo takes back the setting first. The gestures return with the earlier run.
  session.gestures.clear();
  session.keptSetting = change.name;
  session.leaveScript();
  session.pause();
  // A lesson's staging names nodes that the changed run may lack.
  if (app.view.since !== null) app.view.stage({});
  if (changed.skipped.length > 0) app.notice.dock(() => skippedText(changed.skipped));
  if (await run.replay(at, () => {})) session.setPlaying(wasPlaying);
}

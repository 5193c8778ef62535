/** What the title says after the system's name. */
import { differencesOf } from '../../session/setup.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */

const MAX_NAMED_SETTINGS = 2;
/** Files from earlier releases imply these, so they are rarely the user's choice. */
const IMPLIED_SETTINGS = ['tcp', 'model'];

/**
 * Returns the values that commands have given settings so far.
 * @param {App['run']} run
 * @returns {App['setup']['knobs']}
 */
export function commandedSettings({ acts, clock }) {
  const commanded = acts.flatMap(({ at, text }) => {
    const [, knob, value] = /^set (\S+) (.+)$/.exec(text) ?? [];
    return knob && at <= clock ? [[knob, value]] : [];
  });
  return Object.fromEntries(commanded);
}

/**
 * Returns a text for each setting that differs from the preset, the most important first.
 * @param {Pick<App, 'setup' | 'run' | 'protocol'>} app
 */
export function changedSettings({ setup, run, protocol }) {
  const knobs = { ...setup.knobs, ...commandedSettings(run) };
  const values = differencesOf({ ...setup, knobs }, protocol.knobs);
  // Only a stop rule reads k.
  if (values.stop === 'never') delete values.k;
  // The stop rule decides whether a restarted node catches up, and another latency explains the clock.
  const leading = ['stop', ...protocol.main_settings, 'latency'];
  const rank = (/** @type {string} */ name) => (leading.includes(name) ? leading.indexOf(name) : leading.length);
  return protocol.knobs
    .filter(({ name }) => name in values && !IMPLIED_SETTINGS.includes(name))
    .sort((a, b) => rank(a.name) - rank(b.name))
    .map(
      ({ name, label }) => words.title.phrases[`${name} ${values[name]}`] ?? words.title.setting(label, values[name]),
    );
}

/**
 * Returns the first few settings in one line, and how many more there are.
 * @param {string[]} settings
 */
export function abridged(settings) {
  const more = settings.length - MAX_NAMED_SETTINGS;
  return [...settings.slice(0, MAX_NAMED_SETTINGS), ...(more > 0 ? [words.title.more(more)] : [])].join(' · ');
}

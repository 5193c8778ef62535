/** What the title says after the system's name. */
import { openingSettingsOf } from '../../session/opening.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */

const MAX_SETTINGS = 2;
/** Files from earlier releases imply these, so they are rarely the user's choice. */
const IMPLIED_SETTINGS = ['tcp', 'model'];

/**
 * Returns the settings with the values that commands have given them so far.
 * @param {Pick<App, 'setup' | 'run'>} app
 * @returns {App['setup']['knobs']}
 */
export function currentSettings({ setup, run }) {
  const commanded = run.acts.flatMap(({ at, text }) => {
    const [, knob, value] = /^set (\S+) (.+)$/.exec(text) ?? [];
    return knob && at <= run.clock ? [[knob, value]] : [];
  });
  return { ...setup.knobs, ...Object.fromEntries(commanded) };
}

/**
 * Returns the first few settings that are neither a default nor the opening's own, the main settings first.
 * @param {Pick<App, 'setup' | 'run' | 'protocol'>} app
 */
export function changedSettings(app) {
  const { knobs, main_settings: main } = app.protocol;
  const [values, opening] = [currentSettings(app), openingSettingsOf(app.setup)];
  return knobs
    .filter(({ name }) => name in values && !IMPLIED_SETTINGS.includes(name))
    .filter((knob) => values[knob.name] !== (opening[knob.name] ?? knob.default))
    .sort((a, b) => Number(main.includes(b.name)) - Number(main.includes(a.name)))
    .slice(0, MAX_SETTINGS)
    .map(({ name, label }) => words.title.setting(label, values[name]));
}

/** The Lab's form. It edits a copy of the last question, and shows each refusal at its field. */
import { el } from '../../ui/dom.js';
import { count, translated, words } from '../../words/words.js';
import { written } from '../workbench/values.js';
import { measureWords } from '../workbench/what-if/wording.js';
import { excesses, SEEDS } from './bounds.js';
import { METRIC_PREFIX, usualValues } from './question.js';
import { valuesIn } from './values.js';

/** @import { Asked, Knob, Metric, Problem } from '../../engine/types.js' */
/** @import { Question } from './types.js' */
/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */

const SETTING = /^([^\s=]+)\s*[=\s]\s*(.+)$/;

export class Form {
  element = el('form', { className: 'lab-form', noValidate: true });
  #controls = {
    knob: el('select', {}),
    values: input(),
    nodes: input(),
    measure: el('select', {}),
    runs: input('numeric'),
    axis: el('select', {}, ...Object.entries(words.lab.axes).map(([name, label]) => option(name, label))),
    fixed: el('textarea', { rows: 2, spellcheck: false }),
    commands: el('textarea', { rows: 3, spellcheck: false }),
    horizon: input(),
    until: input(),
  };
  #metrics;
  /** @type {Knob[]} */
  #knobs = [];
  /** @type {Question | null} */
  #question = null;

  /**
   * @param {Metric[]} metrics
   * @param {object} handlers
   * @param {() => void} handlers.submit
   * @param {(id: string) => void} handlers.chooseMeasure
   * @param {() => void} handlers.chooseAxis
   */
  constructor(metrics, { submit, chooseMeasure, chooseAxis }) {
    this.#metrics = metrics;
    const { knob, measure, axis } = this.#controls;
    const say = words.lab;
    this.element.append(
      this.#field('knob', say.vary),
      this.#field('values', say.values, '', 'unseen'),
      this.#field('nodes', say.sizes[0], say.sizes[1], 'unseen'),
      this.#field('measure', say.measure),
      el(
        'details',
        {},
        el('summary', {}, say.options),
        this.#field('runs', say.runs, `${count(SEEDS[0])} – ${count(SEEDS[1])}`),
        this.#field('fixed', say.fixed[0], say.fixed[1]),
        this.#field('commands', say.actionsField[0], say.actionsField[1]),
        this.#field('horizon', say.horizon[0], say.horizon[1]),
        this.#field('until', say.until[0], say.until[1]),
        this.#field('axis', say.axis),
      ),
      el('button', { type: 'submit', className: 'button primary' }, say.run),
    );
    knob.addEventListener('change', () => this.#showKnob());
    axis.addEventListener('change', chooseAxis);
    measure.addEventListener('change', () => {
      this.#showEnding();
      chooseMeasure(measure.value);
    });
    this.element.addEventListener('submit', (event) => {
      event.preventDefault();
      submit();
    });
  }

  get isLogarithmic() {
    return this.#controls.axis.value === 'logarithmic';
  }

  /**
   * @param {Question} question
   * @param {Knob[]} knobs Those that can be varied.
   */
  fill(question, knobs) {
    const { setup, values, nodes, runs, until, horizon } = question;
    const controls = this.#controls;
    this.#question = question;
    this.#knobs = knobs;
    controls.knob.replaceChildren(
      option('', words.lab.onlySize),
      ...knobs.map(({ name, label }) => option(name, label)),
    );
    controls.knob.value = question.knob;
    this.#showKnob();
    const fixed = Object.entries(setup.knobs).map(([name, value]) => `${name}=${value}`);
    const texts = { values, nodes, runs, until, horizon, fixed: fixed.join('\n'), commands: setup.commands.join('\n') };
    for (const [name, text] of Object.entries(texts)) controls[/** @type {keyof typeof texts} */ (name)].value = text;
    this.mark(null);
  }

  /**
   * Lists the measures that suit a result's commands, and then the catalog's metrics.
   * @param {Asked[]} offered
   * @param {string} selected
   */
  listMeasures(offered, selected) {
    const { measure } = this.#controls;
    const measures = offered.map((asked) => option(asked.id, measureWords(asked).label));
    const metrics = this.#metrics.map(({ name, label }) => option(METRIC_PREFIX + name, label));
    measure.replaceChildren(
      el('optgroup', { label: words.lab.groups.measures }, ...measures),
      el('optgroup', { label: words.lab.groups.metrics }, ...metrics),
    );
    measure.value = selected;
    this.#showEnding();
  }

  /**
   * Returns the question as edited. Marks the field and returns null if the page cannot run it.
   * @returns {Question | null}
   */
  read() {
    const last = this.#question;
    if (!last) return null;
    const controls = this.#controls;
    const [knob, values, nodes, runs] = [controls.knob, controls.values, controls.nodes, controls.runs].map(textOf);
    const settings = linesOf(controls.fixed).map((line) => ({ line, match: SETTING.exec(line) }));
    const malformed = settings.find(({ match }) => !match || valuesIn(match[2]).length > 1);
    const knobs = Object.fromEntries(settings.map(({ match }) => [match?.[1], written(match?.[2] ?? '')]));
    const commands = linesOf(controls.commands);
    const measure = controls.measure.value || last.measure;
    const isMetric = measure.startsWith(METRIC_PREFIX);
    const hasSameCommands = commands.join('\n') === last.setup.commands.join('\n');
    // The stage's commands were written for its size. Typed ones, like flags, are for the first size.
    const isFromStage = hasSameCommands && Boolean(last.measures);
    const setup = { ...last.setup, knobs, commands, nodes: isFromStage ? last.setup.nodes : valuesIn(nodes)[0] };
    const isSameExperiment = isFromStage && knob === last.knob && last.measures?.includes(measure);
    /** @type {Question} */
    const question = {
      ...{ setup, knob, values, nodes, runs, measure },
      until: isMetric ? textOf(controls.until) : '',
      horizon: isMetric ? '' : written(textOf(controls.horizon)),
      isAboutSize: last.isAboutSize && knob === last.knob,
      added: hasSameCommands ? last.added : undefined,
      measures: isSameExperiment ? last.measures : isFromStage ? [measure] : undefined,
      window: isSameExperiment ? last.window : undefined,
    };
    const problem = malformed
      ? { field: 'fixed', message: words.lab.refused.setting(malformed.line) }
      : excesses(question)[0];
    this.mark(problem ?? null);
    return problem ? null : question;
  }

  /** @param {Problem | null} problem Null clears all fields. */
  mark(problem) {
    const place = problem && this.#placeOf(problem.field);
    for (const [name, control] of Object.entries(this.#controls)) {
      const message = problem && name === place ? problem.message : '';
      control.setAttribute('aria-invalid', String(message !== ''));
      textBelow(control, '.error').textContent = translated(message);
      if (!message) continue;
      control.closest('details')?.setAttribute('open', '');
      control.focus();
    }
  }

  /**
   * Returns the name of the control that holds what the engine has refused.
   * @param {string} field
   */
  #placeOf(field) {
    if (field === this.#controls.knob.value) return 'values';
    if (field === 'command' || field === 'scenario') return 'commands';
    // A topology that does not vary can only be wrong for a size.
    if (field === 'topology') return 'nodes';
    return field in this.#controls ? field : 'fixed';
  }

  /**
   * @param {string} name
   * @param {string} label
   * @param {string} [hint]
   * @param {string} [hintClass]
   */
  #field(name, label, hint = '', hintClass = 'hint') {
    const control = /** @type {Record<string, Control>} */ (this.#controls)[name];
    control.id = `lab-${name}`;
    control.setAttribute('aria-describedby', `${control.id}-error ${control.id}-hint`);
    return el(
      'div',
      { className: 'field' },
      el('label', { for: control.id }, label),
      control,
      el('p', { className: 'error', id: `${control.id}-error` }),
      el('p', { className: hintClass, id: `${control.id}-hint` }, hint),
    );
  }

  #showKnob() {
    const { values } = this.#controls;
    const knob = this.#knobs.find(({ name }) => name === this.#controls.knob.value);
    values.value = knob ? usualValues(knob) : '';
    values.title = knob ? `${knob.help} ${words.lab.each(knob.allowed)}` : '';
    textBelow(values, '.unseen').textContent = values.title;
    showField(values, Boolean(knob));
  }

  /** A metric is read when the run ends, whereas each measure waits for its own outcome. */
  #showEnding() {
    const isMetric = this.#controls.measure.value.startsWith(METRIC_PREFIX);
    showField(this.#controls.until, isMetric);
    showField(this.#controls.horizon, !isMetric);
  }
}

/** @type {(control: Control, selector: string) => Element} */
const textBelow = (control, selector) => /** @type {Element} */ (control.parentElement?.querySelector(selector));
/** @type {(control: Control, isShown: boolean) => void} */
const showField = (control, isShown) => void control.parentElement?.toggleAttribute('hidden', !isShown);
/** @param {Control} control */
const textOf = (control) => control.value.trim();
/** @param {Control} control */
const linesOf = (control) => control.value.split('\n').flatMap((line) => line.trim() || []);
/** @type {(value: string, label: string) => HTMLOptionElement} */
const option = (value, label) => el('option', { value }, label);
const input = (inputMode = '') => el('input', { type: 'text', inputMode, autocomplete: 'off', spellcheck: false });

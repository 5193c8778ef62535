/** The question as a form: one knob, its values, cluster sizes, seeds, a measure. Each refusal stands at its field. */
import { shapeOf } from '../../engine/network.js';
import { reshapedToCompare } from '../../session/setup.js';
import { el } from '../../ui/dom.js';
import { count, translated, words } from '../../words/words.js';
import { SEEDS, excesses } from './bounds.js';
import { topologyKnob, usualValues } from './question.js';

/** @import { Catalog, Knob, Metric, Problem, Setup } from '../../engine/types.js' */
/** @import { Question } from './types.js' */
/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */

/** The class's first question, and its measure. */
const FIRST_KNOB = 'fanout';
const FIRST_MEASURE = 'rounds_to_all';
const UPDATE = '0ms inject 1';
/** How time grows with the cluster is the question when the one on screen is too small to show it. */
const SIZES = '10, 100, 1000';
const TOO_SMALL = 10;

/**
 * @typedef {object} Doors
 * @property {(question: Question) => void} ask
 * @property {() => void} redraw  Another measure or axis: nothing needs to run again.
 * @property {() => Setup} current
 */

export class Form {
  element = el('form', { className: 'settings', noValidate: true });
  #catalog;
  #doors;
  /** @type {Record<string, Control>} */
  #controls = {
    knob: el('select', {}),
    values: input(''),
    nodes: input('numeric'),
    runs: input('numeric', '50'),
    measure: el('select', {}),
    axis: el('select', {}, ...Object.entries(words.lab.axes).map(([name, label]) => el('option', { value: name }, label))),
    commands: el('textarea', { rows: 3, value: UPDATE, spellcheck: false }),
    until: input('', ''),
  };
  #start = el('p', { className: 'hint' });
  #allowed = el('p', { className: 'hint', id: 'lab-allowed' });
  #means = el('p', { className: 'hint' });
  #theirs = el('button', { type: 'button', className: 'button' }, words.lab.theirs);
  /** What the run on screen was made from. @type {Setup} */
  #setup = { protocol: '', nodes: 0, seed: 0, topology: '', knobs: {}, commands: [] };

  /** @type {import('./types.js').Preset | null} */
  preset = null;

  /** @param {Catalog} catalog @param {Doors} doors */
  constructor(catalog, doors) {
    this.#catalog = catalog;
    this.#doors = doors;
    const { knob, measure, axis, commands } = this.#controls;
    this.#listMetrics();
    knob.addEventListener('change', () => this.#knobChosen());
    measure.addEventListener('change', () => this.#explain());
    for (const view of [measure, axis]) view.addEventListener('change', () => doors.redraw());
    this.#explain();
    this.#theirs.addEventListener('click', () => {
      commands.value = doors.current().commands.join('\n') || UPDATE;
    });
    this.element.addEventListener('submit', (event) => {
      event.preventDefault();
      this.submit();
    });
    this.#build();
  }

  /** Starts from a run. What was asked for last stays where it still makes sense. @param {Setup} setup */
  show(setup) {
    const fresh = this.#setup.protocol !== setup.protocol;
    this.#setup = { ...setup, commands: [] };
    this.#start.textContent = words.lab.startsFrom(this.about);
    this.#theirs.hidden = setup.commands.length === 0;
    if (!fresh) return;
    this.#listKnobs();
    this.#controls.nodes.value = Number(setup.nodes) < TOO_SMALL ? SIZES : String(setup.nodes);
  }

  /**
   * Offers a preset's measures, or the lab's own again. A preset's measures decide when a run ends.
   * @param {Form['preset']} preset
   */
  use(preset) {
    this.preset = preset;
    this.#controls.until.disabled = preset !== null;
    this.#listMetrics();
    this.#listKnobs();
    this.#explain();
  }

  get metrics() {
    return this.preset?.metrics ?? this.#catalog.metrics;
  }

  #listMetrics() {
    const { measure } = this.#controls;
    const options = this.metrics.map(({ name, label, help }) => el('option', { value: name, title: help }, label));
    measure.replaceChildren(...options);
    if (!this.preset) measure.value = FIRST_MEASURE;
  }

  #listKnobs() {
    const { knob } = this.#controls;
    const options = this.#knobs.map(({ name, label }) => el('option', { value: name }, label));
    knob.replaceChildren(el('option', { value: '' }, words.lab.onlySize), ...options);
    knob.value = this.knobNamed(FIRST_KNOB) ? FIRST_KNOB : '';
    this.#knobChosen();
  }

  /** Somebody else's question, to be asked again or changed. @param {import('./types.js').Plan} plan */
  fill({ knob, values, nodes, runs, until = '', measures }) {
    const { knob: chosen } = this.#controls;
    chosen.value = knob;
    this.#knobChosen();
    const commands = this.preset?.commands.join('\n') ?? UPDATE;
    const filled = { values, nodes, runs: String(runs), until, measure: measures[0], axis: 'logarithmic', commands };
    for (const [name, value] of Object.entries(filled)) this.#controls[name].value = value;
    if (this.#hasCustomGraph && !this.preset) this.#controls.nodes.value = String(this.#setup.nodes);
    this.#explain();
  }

  /** What is drawn of what was measured. @returns {{ metric: Metric, log: boolean }} */
  get view() {
    const { measure, axis } = this.#controls;
    const metric = /** @type {Metric} */ (this.metrics.find(({ name }) => name === measure.value));
    return { metric, log: axis.value === 'logarithmic' };
  }

  /** What does not vary, in words. */
  get about() {
    const { protocol, nodes, seed, knobs } = this.#base;
    const topology = this.#hasCustomGraph ? words.settings.custom : this.#base.topology;
    const label = this.#catalog.protocols.find(({ name }) => name === protocol)?.label ?? protocol;
    const turned = Object.entries(knobs).map(([name, value]) => `${this.knobNamed(name)?.label.toLowerCase() ?? name} ${value}`);
    return [label, words.nodes(Number(nodes)), topology && topology !== 'mesh' ? topology : '', ...turned, words.lab.seedsFrom(Number(seed))].filter(Boolean).join(', ');
  }

  /** @param {string} wanted @returns {Knob | undefined} */
  knobNamed(wanted) {
    return this.#knobs.find(({ name }) => name === wanted);
  }

  /** @param {string} knob */
  usual(knob) {
    return this.knobNamed(knob)?.default ?? '';
  }

  /** @param {Problem} problem */
  refuse({ field, message }) {
    const named = { command: 'commands', scenario: 'commands' }[field] ?? field;
    const place = named in this.#controls ? named : 'values';
    this.#mark({ field: place, message });
  }

  accept() {
    this.#mark(null);
  }

  get #knobs() {
    const { knobs = [], topology } = this.#catalog.protocols.find(({ name }) => name === this.#setup.protocol) ?? {};
    return knobs.concat(this.preset?.extraKnob ?? (topology === 'used' ? topologyKnob(this.#catalog) : []));
  }

  /** The setup to sweep. Shapes are compared under one stop rule, and the preset's suits only a mesh. */
  get #base() {
    if (this.preset || this.#controls.knob.value !== 'topology') return this.#setup;
    return { ...reshapedToCompare(this.#setup, 'line', this.#knobs), topology: 'mesh' };
  }

  /** Whether the sweep runs on the user's own graph, which has only one size. */
  get #hasCustomGraph() {
    return shapeOf(this.#base.topology) === 'lists';
  }

  #build() {
    const text = words.lab;
    const rest = el('details', {}, el('summary', {}, text.more),
      el('fieldset', {},
        this.#field('commands', text.commands[0], el('p', { className: 'hint' }, text.commands[1]), this.#theirs),
        this.#field('until', text.until[0], el('p', { className: 'hint' }, text.until[1]))));
    this.element.append(this.#start,
      el('fieldset', {},
        this.#field('knob', text.vary),
        this.#field('values', text.values, this.#allowed),
        this.#field('nodes', text.sizes[0], el('p', { className: 'hint' }, text.sizes[1])),
        this.#field('runs', text.runs, el('p', { className: 'hint' }, `${count(SEEDS[0])} – ${count(SEEDS[1])}`)),
        this.#field('measure', text.measure, this.#means),
        this.#field('axis', text.axis)),
      rest,
      el('div', { className: 'foot' }, el('button', { type: 'submit', className: 'button primary' }, text.run)));
  }

  /** @param {string} name @param {string} label @param {HTMLElement[]} extra */
  #field(name, label, ...extra) {
    const control = this.#controls[name];
    control.id = `lab-${name}`;
    control.setAttribute('aria-describedby', `lab-${name}-error`);
    return el('div', { className: 'field wide' }, el('label', { for: control.id }, label), control,
      el('p', { className: 'error', id: `lab-${name}-error` }), ...extra);
  }

  #explain() {
    const { help, name } = this.view.metric;
    const crash = !this.preset && name.startsWith('detect') ? ` ${words.lab.crash}` : '';
    this.#means.textContent = help + crash;
  }

  #knobChosen() {
    const knob = this.knobNamed(this.#controls.knob.value);
    const { values } = this.#controls;
    this.#start.textContent = words.lab.startsFrom(this.about);
    values.disabled = knob === undefined;
    values.value = knob ? usualValues(knob) : '';
    this.#allowed.textContent = knob ? `${knob.help} ${words.lab.each(knob.allowed)}` : '';
  }

  /** Asks what the form says. */
  submit() {
    const text = (/** @type {string} */ name) => this.#controls[name].value.trim();
    const commands = text('commands').split('\n').map((line) => line.trim()).filter(Boolean);
    const question = {
      setup: { ...this.#base, commands }, knob: text('knob'), values: text('values'), nodes: text('nodes'), runs: text('runs'), until: text('until'),
    };
    const [excess] = excesses(question);
    if (excess) this.refuse(excess);
    else this.#doors.ask(question);
  }

  /** @param {Problem | null} problem */
  #mark(problem) {
    for (const [name, control] of Object.entries(this.#controls)) {
      const message = problem?.field === name ? problem.message : '';
      control.setAttribute('aria-invalid', String(message !== ''));
      /** @type {HTMLElement} */ (control.parentElement?.querySelector('.error')).textContent = translated(message);
      if (message) {
        control.closest('details')?.setAttribute('open', '');
        control.focus();
      }
    }
  }
}

/** @param {string} inputMode @param {string} [value] */
const input = (inputMode, value = '') => el('input', { type: 'text', inputMode, value, autocomplete: 'off', spellcheck: false });

/** What the user has chosen to see in each tab: the fields above a view, and the spec that results. */
import { lastAction } from '../../views/affected.js';
import { parseNodes } from '../../views/focus.js';
import { VIEW_KINDS } from '../../views/kinds.js';
import { MAX_WHOLE_MESH } from '../../views/topology/index.js';
import { translated, words } from '../../words/words.js';

/** @import { ReportCatalog, ReportInfo } from '../../views/reports.js' */
/** @import { TabChoices, ViewSpec } from '../../views/types.js' */
/** @import { Field } from './settings.js' */

const MAX_LISTED_NODES = 12;
/** The workbench draws this gauge with the theory and earlier runs. */
const SPREAD_GAUGE = 'informed';

export class ViewOptions {
  /** @type {ReportCatalog} */
  catalog = { gauges: [], graphs: [], listings: [], keys: [] };
  /**
   * As typed or chosen, by field name. An empty value leaves the choice to the view.
   * @type {Record<string, string>}
   */
  values = {};
  #app;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  /**
   * @param {'gauge' | 'graph'} name
   * @returns {ReportInfo | undefined}
   */
  #report(name) {
    const all = this.catalog[`${name}s`];
    // The engine lists the most specific gauge first.
    const usual = name === 'graph' ? this.#usualGraph : all[0]?.name;
    const named = (/** @type {string} */ wanted) => all.find((one) => one.name === wanted);
    return named(this.values[name]) ?? named(usual ?? SPREAD_GAUGE) ?? all[0];
  }

  /** The protocol's own graph, if it has one that shows the last action. */
  get #usualGraph() {
    const { run, setup } = this.#app;
    const names = this.catalog.graphs.map(({ name }) => name);
    const isTangle = (setup.topology || 'mesh') === 'mesh' && run.shown.nodes > MAX_WHOLE_MESH;
    const own = names.find((name) => name !== 'broadcast');
    const isOfKey = run.protocol?.deeds.some(({ name }) => name === lastAction(run)?.verb) && own !== 'neighbors';
    const showsTree = names[0] === 'broadcast' || (isTangle && own === 'neighbors');
    return showsTree && run.shown.updates > 0 && !isOfKey ? 'broadcast' : own;
  }

  /** @param {string} name */
  #nodes(name) {
    return parseNodes(this.values[name] ?? '', this.#app.run.shown.nodes, name === 'focus' ? MAX_LISTED_NODES : 1);
  }

  get #key() {
    return this.catalog.keys.find((key) => key === this.values.key);
  }

  get #listing() {
    return this.catalog.listings.find(({ name }) => name === this.values.listing)?.name;
  }

  /** @returns {TabChoices} */
  get #choices() {
    const { view, run } = this.#app;
    const unlessEmpty = (/** @type {number[] | null} */ nodes) => (nodes?.length ? nodes : undefined);
    return {
      nodes: unlessEmpty(this.#nodes('focus')),
      selected: unlessEmpty(view.chosen.slice(0, MAX_LISTED_NODES)),
      message: run.tracked ?? undefined,
      node: this.#nodes('node')?.[0],
      observer: this.#nodes('observer')?.[0],
      subject: this.#nodes('subject')?.[0],
      listing: this.#listing,
      gauge: this.#report('gauge')?.name ?? SPREAD_GAUGE,
      graph: this.#report('graph')?.name,
      key: this.#key,
    };
  }

  /**
   * @param {string} kind Of a view with a tab.
   * @param {TabChoices} [overrides]
   * @returns {ViewSpec}
   */
  spec(kind, overrides) {
    const choices = { ...this.#choices, ...overrides };
    const fields = VIEW_KINDS[kind].tab?.spec?.(choices) ?? { nodes: choices.nodes ?? choices.selected };
    if (kind !== 'chart') return { kind, ...fields };
    return choices.gauge === SPREAD_GAUGE ? { kind: 'spread' } : { kind, ...fields, labelsTime: true };
  }

  /**
   * @param {string} tab
   * @returns {Field[]}
   */
  fields(tab) {
    return (VIEW_KINDS[tab]?.tab?.options ?? []).flatMap((option) => {
      if (option === 'listing') return this.#listingFields();
      return option === 'gauge' || option === 'graph' ? this.#reportFields(option) : this.#parameterField(option);
    });
  }

  /**
   * @param {'gauge' | 'graph'} name
   * @returns {Field[]}
   */
  #reportFields(name) {
    const report = this.#report(name);
    if (!report) return [];
    const choices = this.catalog[`${name}s`].map((one) => ({ name: one.name, label: translated(one.title) }));
    const parameters = report.parameters.filter((one) => one !== 'key' || this.catalog.keys.length > 0);
    return [
      { ...this.#field(name), value: report.name, choices },
      ...parameters.map((one) => this.#parameterField(one)),
    ];
  }

  /** @returns {Field[]} */
  #listingFields() {
    const listings = this.catalog.listings.map(({ name, title }) => ({ name, label: translated(title) }));
    const choices = [{ name: '', label: words.workbench.automatic }, ...listings];
    return listings.length > 1 ? [{ ...this.#field('listing'), value: this.#listing ?? '', choices }] : [];
  }

  /**
   * @param {keyof typeof words.workbench.options} name
   * @returns {Field}
   */
  #field(name) {
    const label = words.workbench.options[name];
    return {
      name,
      label,
      help: '',
      value: this.values[name] ?? '',
      choices: [],
      problem: '',
      group: '',
      cosmetic: true,
    };
  }

  /**
   * @param {ReportInfo['parameters'][number] | 'node'} parameter
   * @returns {Field}
   */
  #parameterField(parameter) {
    const say = words.workbench;
    if (parameter === 'key') {
      const choices = [{ name: '', label: say.automatic }, ...this.catalog.keys.map((name) => ({ name, label: name }))];
      return { ...this.#field('key'), value: this.#key ?? '', choices };
    }
    const name = parameter === 'nodes' ? 'focus' : parameter;
    const { nodes } = this.#app.run.shown;
    const help = name === 'focus' ? say.enterNodes(Math.min(nodes, MAX_LISTED_NODES), nodes) : say.enterNode(nodes);
    return { ...this.#field(name), help, placeholder: say.automatic, problem: this.#nodes(name) ? '' : help };
  }
}

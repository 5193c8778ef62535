/** The worker's side of the Lab. The engine builds the cells, chooses the measures and takes the medians. */
import { valuesIn } from './values.js';

/** @import { Asked, Glue, Measured, Setup } from '../../engine/types.js' */
/** @import { Question, Statistics } from './types.js' */

/**
 * Measures that a chart can use where What if has chosen another. A rumor that dies out has a last delivery too, so
 * only the time to reach everyone shows which runs did not finish. Requests rarely fail without a fault, but
 * they always take time.
 * @type {Partial<Record<Asked['id'], Pick<Asked, 'id' | 'unit'>>>}
 */
const COMPANIONS = {
  'last-delivery': { id: 'spread-time', unit: 'seconds' },
  'believed-dead': { id: 'false-alarms', unit: 'per-minute' },
  'failed-requests': { id: 'request-latency', unit: 'seconds' },
};

/** @param {() => Glue} glue */
export const labRequests = (glue) => ({
  /** @param {Question} question */
  planSweep: (question) => planSweep(glue(), question),

  /**
   * Returns the statistics of each list of results. The median also says why it has no value.
   * @param {Measured[][]} columns
   * @returns {Statistics[]}
   */
  pointStatistics: (columns) =>
    columns.map((results) => ({
      median: results.length > 0 ? glue().compare(results, results).after : null,
      summary: glue().summary_of_results(results),
    })),

  /**
   * Returns the first command that falls within a measured time, and in how many runs any does; null if none does.
   * @param {Asked['id']} measure
   * @param {{ setup: Setup, results: Measured[] }[]} points
   */
  laterCommand(measure, points) {
    const found = points.flatMap(({ setup, results }) => {
      // A run without a value, such as one whose pause ended unnoticed, adds no time to the chart.
      const timed = results.filter(({ kind }) => kind !== 'none');
      return glue().later_command(setup, measure, timed) ?? [];
    });
    const [first] = found.toSorted((a, b) => a.at - b.at);
    return first ? { ...first, runs: found.reduce((sum, { runs }) => sum + runs, 0) } : null;
  },

  /**
   * Returns a run with the action that What if would offer for it, if it lacks one to measure, and What if's measures.
   * @param {Setup} setup
   */
  measurableRun(setup) {
    const { offer } = glue().question(setup, setup, 'nodes');
    const run = offer ? glue().accept_offer(setup, setup, 'nodes').after : setup;
    const { measures, scope } = glue().question(run, run, 'nodes');
    return { setup: run, added: offer?.id, scope, measures: offeredBy(measures).map(({ id }) => id) };
  },
});

/**
 * Returns a sweep's cells, the measures that suit its commands, and how long to take them. Refuses invalid cells,
 * and a varied setting that all of them ignore.
 * @param {Glue} glue
 * @param {Question} question
 */
function planSweep(glue, question) {
  const { setup, knob, until, kept } = question;
  const cells = cellsOf(glue, question);
  // No seeds are run, so this only checks the cell and the stop condition.
  for (const cell of cells) glue.trials(cell.setup, until, 0, 0);
  const setups = cells.map((cell) => cell.setup);
  if (knob && valuesIn(question.values).length > 1) glue.check_varied(knob, setups);
  const ask = (/** @type {Setup} */ last, /** @type {string} */ name) => glue.question(cells[0].setup, last, name);
  const questions = cells.map((cell) => ask(cell.setup, knob || 'nodes'));
  const last = cells[cells.length - 1].setup;
  const offered = offeredBy([...questions[cells.length - 1].measures, ...ask(last, 'nodes').measures]);
  // The engine offers only the measures that suit the varied setting and the commands, but it can take any.
  if (kept && !offered.some(({ id }) => id === kept.id)) offered.push(askedAgain(glue, last, kept));
  const chosen = offered.map(({ id }) => id).filter((id) => id === question.measure);
  const scopes = [...questions.map(({ scope }) => scope), ...cells.map((cell) => glue.scope_for(cell.setup, chosen))];
  return {
    cells,
    zeros: cells.map((cell) => glue.zeros(cell.setup)),
    ignored: setups.map((one) => glue.ignored_settings(one)),
    offered,
    // The window that each measure needs by itself, in the order of `offered`.
    windows: offered.map(({ id }) => Math.max(...setups.map((one) => glue.scope_for(one, [id]).window))),
    window: Math.max(...scopes.map(({ window }) => window)),
    horizon: Math.max(...scopes.map(({ horizon }) => horizon)),
    scenario: glue.scenario_text({ ...setup, topology: '', knobs: {}, program: '' }),
  };
}

/**
 * Returns a setup for each size and value. As on the command line, a knob with a single value is a fixed setting, which
 * commands may still change.
 * @param {Glue} glue
 * @param {Question} question
 * @returns {import('../../engine/types.js').Cell[]}
 */
function cellsOf(glue, { setup, knob, values, nodes }) {
  const sizes = { name: 'nodes', values: valuesIn(nodes).join(',') };
  if (!knob) return glue.experiment(setup, [sizes]);
  const { [knob]: _, ...others } = setup.knobs;
  const list = valuesIn(values);
  if (list.length > 1)
    return glue.experiment({ ...setup, knobs: others }, [sizes, { name: knob, values: list.join(',') }]);
  const fixed = knob === 'topology' ? { topology: list[0] } : { knobs: { ...others, [knob]: list[0] } };
  const cells = glue.experiment({ ...setup, ...fixed }, [sizes]);
  return cells.map((cell) => ({ ...cell, chosen: [...cell.chosen, [knob, list[0]]] }));
}

/**
 * Returns a measure as the engine describes it for a setup, if any setting's question has it. The description depends
 * on the commands: a detection time may be that of a crash, or of a pause.
 * @param {Glue} glue
 * @param {Setup} setup
 * @param {Asked} earlier Its description in an earlier sweep.
 */
function askedAgain(glue, setup, earlier) {
  const { knobs = [] } = glue.catalog().protocols.find(({ name }) => name === setup.protocol) ?? {};
  const all = knobs.flatMap(({ name }) => glue.question(setup, setup, name).measures);
  return all.find(({ id }) => id === earlier.id) ?? earlier;
}

/**
 * Returns each measure once, after its companion.
 * @param {Asked[]} measures
 */
function offeredBy(measures) {
  const all = measures.flatMap((asked) => [{ ...asked, ...COMPANIONS[asked.id] }, asked]);
  return all.filter(({ id }, index) => all.findIndex((other) => other.id === id) === index);
}

/** The figures that a step can show, by name. Unlike a view, a figure can combine several runs. */
import { EpidemicFigure } from '../../lab/epidemic.js';
import { surveyFigures } from '../../lab/figure.js';
import { failureFigure } from '../failure.js';
import { bars } from './bars.js';
import { columns } from './columns.js';
import { histogram } from './histogram.js';
import { table } from './table.js';

/** @import { Figure, FigureSpecs } from '../types.js' */

/** @type {{ [Name in keyof FigureSpecs]: Figure<Name> }} */
export const FIGURES = {
  bars,
  columns,
  histogram,
  table,
  failure(_, { track, app }) {
    const element = failureFigure(track, app);
    return () => element;
  },
  epidemic(_, { track, app }) {
    const { element } = new EpidemicFigure(track.setup(), app.client);
    return () => element;
  },
  sweep(_, { track, app }) {
    const survey = /** @type {import('../../lab/types.js').Survey} */ (track.moment.survey);
    const knob = (/** @type {string} */ wanted) => app.protocol.knobs.find(({ name }) => name === wanted);
    const elements = surveyFigures(survey, knob, () => app.press('lab', survey.plan));
    return () => elements;
  },
};

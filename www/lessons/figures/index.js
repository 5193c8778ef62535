/** The figures that a step can show, by name. Unlike a view, a figure can combine several runs. */
import { bars } from './bars.js';
import { failure } from './failure.js';
import { table } from './table.js';
import { text } from './text.js';

/** @import { Figure, FigureSpecs } from '../types.js' */

/** @type {{ [Name in keyof FigureSpecs]: Figure<Name> }} */
export const FIGURES = { bars, failure, table, text };

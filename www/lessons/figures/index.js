/** The figures that a step can show, by name. Unlike a view, a figure can combine several runs. */
import { bars } from './bars.js';
import { columns } from './columns.js';
import { epidemic } from './epidemic.js';
import { failure } from './failure.js';
import { histogram } from './histogram.js';
import { load } from './load.js';
import { reach } from './reach.js';
import { rounds } from './rounds.js';
import { shards } from './shards.js';
import { table } from './table.js';
import { text } from './text.js';
import { tree } from './tree.js';

/** @import { Figure, FigureSpecs } from '../types.js' */

/** @type {{ [Name in keyof FigureSpecs]: Figure<Name> }} */
export const FIGURES = { bars, columns, epidemic, failure, histogram, load, reach, rounds, shards, table, text, tree };

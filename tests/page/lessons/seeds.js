/** @import { Lesson } from '../../../www/lessons/types.js' */

/** How many seeds one playing of a lesson uses up: a failure that is watched takes its own and those that follow. @param {Lesson} lesson */
export const seedsOf = ({ steps }) => Math.max(1, ...steps.map(({ watches }) => watches?.runs ?? 1));

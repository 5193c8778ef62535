/** The numbers that a Markdown lesson can quote as `{name}`, read at the end of a step. */
import { countsCopies, downIn } from '../../engine/frame.js';
import { bytes, count, decimal, seconds } from '../../words/words.js';
import { lasted, roundsOf, unaware } from '../reading.js';

/** @type {Record<string, (moment: import('../types.js').Moment) => string>} */
export const METRICS = {
  nodes: ({ frame }) => count(frame.nodes),
  up: ({ frame }) => count(frame.up),
  down: ({ frame }) => count(downIn(frame)),
  informed: ({ frame }) => count(frame.knows),
  uninformed: (moment) => count(unaware(moment)),
  rounds: (moment) => decimal(roundsOf(moment), 1, 0),
  elapsed: (moment) => seconds(lasted(moment)),
  time: ({ at }) => seconds(at),
  messages: ({ frame }) => count(frame.sent),
  lost: ({ frame }) => count(frame.lost),
  duplicates: ({ frame }) => (countsCopies(frame) ? count(frame.redundant) : '–'),
  bytes: ({ frame }) => bytes(frame.bytes),
  false_positives: ({ frame }) => count(frame.false_positives),
};

/** The course: all lessons, in groups, in order. Each lesson is a file in `course/`. */
import aThirdDies from './course/a-third-dies.js';
import askAnyNode from './course/ask-any-node.js';
import cassandra from './course/cassandra.js';
import consul from './course/consul.js';
import disease from './course/disease.js';
import dynamo from './course/dynamo.js';
import fourNodes from './course/four-nodes.js';
import joinAndLeave from './course/join-and-leave.js';
import lastWriterWins from './course/last-writer-wins.js';
import lost from './course/lost.js';
import lostItsCrown from './course/lost-its-crown.js';
import merge from './course/merge.js';
import merkle from './course/merkle.js';
import node3Dies from './course/node-3-dies.js';
import node3Returns from './course/node-3-returns.js';
import oneMaster from './course/one-master.js';
import oneWay from './course/one-way.js';
import partners from './course/partners.js';
import poisoned from './course/poisoned.js';
import pushPull from './course/push-pull.js';
import recap from './course/recap.js';
import refutation from './course/refutation.js';
import repair from './course/repair.js';
import replicaTakesOver from './course/replica-takes-over.js';
import riak from './course/riak.js';
import sameFailure from './course/same-failure.js';
import splitAndHeal from './course/split-and-heal.js';
import storm from './course/storm.js';
import swim from './course/swim.js';
import textbook from './course/textbook.js';
import thousand from './course/thousand.js';
import tombstones from './course/tombstones.js';
import twoMastersDie from './course/two-masters-die.js';
import vectorClocks from './course/vector-clocks.js';
import whatBuysSpeed from './course/what-buys-speed.js';
import whispers from './course/whispers.js';
import whoIsAlive from './course/who-is-alive.js';

/** By the names of the groups, which `words.course.groups` says. */
export const GROUPS = Object.freeze({
  four: [fourNodes, node3Dies, node3Returns, lost],
  speed: [whispers, disease, textbook, pushPull, thousand, whatBuysSpeed],
  use: [oneMaster, whoIsAlive, swim, refutation, joinAndLeave, askAnyNode, repair, merkle, lastWriterWins, merge],
  wrong: [storm, oneWay, partners, splitAndHeal, tombstones, poisoned],
  systems: [consul, replicaTakesOver, cassandra, dynamo, vectorClocks, riak, sameFailure, recap],
  further: [lostItsCrown, twoMastersDie, aThirdDies],
});

/** @type {readonly import('./types.js').Lesson[]} */
export const COURSE = Object.freeze(Object.values(GROUPS).flat());

/**
 * Returns the lessons that play in sequence with this one: the main course, or the optional group after it.
 * @param {string} id
 * @returns {import('./plans/plan.js').Plan}
 */
export function sequenceOf(id) {
  const isFurther = (/** @type {string} */ other) => GROUPS.further.some((lesson) => lesson.id === other);
  return { name: '', lessons: COURSE.map((lesson) => lesson.id).filter((other) => isFurther(other) === isFurther(id)) };
}

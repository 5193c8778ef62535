/**
 * The page's words: `words` holds every sentence in the visitor's language, the functions say what the run does in them.
 * Read `words` when something is drawn, not when a module is loaded: the language may change.
 */
import { accurateIn } from '../engine/estimates.js';
import { BELIEF, NODE, absentIn, classOf, downIn, isUp, tellerOf } from '../engine/frame.js';
import { currentRound } from '../engine/rounds.js';
import en from './en.js';
import { withFallback } from './fallback.js';
import { numbersIn } from './numbers.js';
import { translatorOf } from './translator.js';

/** @import { Frame, Knob, NodeView } from '../engine/types.js' */
/** @typedef {typeof en} Words */

/**
 * Each language's own name, and how to load its text. A new language is one file and one line here.
 * @type {Readonly<Record<string, { name: string, load?: () => Promise<{ default: unknown }> }>>}
 */
export const AVAILABLE_LANGUAGES = Object.freeze({
  en: { name: en.name },
  de: { name: 'Deutsch', load: () => import('./de.js') },
  es: { name: 'Español', load: () => import('./es.js') },
});

/** The languages that have been loaded. @type {Record<string, Words>} */
export const LANGUAGES = { en };

/** @param {string} tag */
export async function loadLanguage(tag) {
  if (LANGUAGES[tag]) return;
  const translation = /** @type {Partial<Words>} */ ((await AVAILABLE_LANGUAGES[tag].load?.())?.default);
  // The English tables for these two are empty: that text is in the engine and in the lessons' files.
  const { engine = {}, lessons = {} } = translation;
  LANGUAGES[tag] ??= { ...withFallback(translation, en), engine, lessons };
}

export let words = en;
let numbers = numbersIn(en.locale);
/** What the engine says, in the visitor's language. @type {(english: string) => string} */
export let translated = (english) => english;
/** The run's own word for who is taken for crashed, if it has one: Serf says “failed”. */
let crashed = '';

/** The first of these languages that the page speaks, as a browser lists them: “de-CH” is German. @param {readonly string[]} wished @returns {string} */
export const spokenOf = (wished) => wished.map((tag) => tag.split('-')[0].toLowerCase()).find((tag) => Object.hasOwn(AVAILABLE_LANGUAGES, tag)) ?? 'en';

/** @param {string} language */
export function speak(language) {
  if (!LANGUAGES[language]) throw new Error(`The language “${language}” is not loaded; call loadLanguage first.`);
  words = LANGUAGES[language];
  numbers = numbersIn(words.locale);
  translated = translatorOf(words.engine);
}

/** Takes over the protocol's word for who is taken for crashed. @param {string} word */
export function callCrashed(word) {
  crashed = word;
}

/** @param {number} value */
export const count = (value) => numbers.count(value);

/** @param {number} value @param {number} digits  After the point. @param {number} [least] */
export const decimal = (value, digits, least) => numbers.decimal(value, digits, least);

/** @type {(value: number, average?: number | null) => string} */
export const estimateText = (value, average) => numbers.estimateText(value, average);

/** @param {number} part @param {number} [whole] @param {number} [digits]  After the point, at most. */
export const percent = (part, whole, digits) => numbers.percent(part, whole, digits);

/** @param {number} us */
export const seconds = (us) => numbers.seconds(us);

/** @param {number} value */
export const bytes = (value) => numbers.bytes(value);

/** @param {(string | number)[]} items */
export const list = (items) => numbers.list(items);

/**
 * Returns a protocol's name without a remark, such as that in “SWIM (memberlist)”.
 * @param {{ label: string }} protocol
 */
export const shortLabel = ({ label }) => label.replace(/ \(.*\)$/, '');

/**
 * Returns a run's name. A protocol with a stop rule is named for it, so a run that never stops is named by its mode.
 * @param {{ label: string, knobs: readonly Knob[] }} protocol From the catalog.
 * @param {Readonly<Record<string, string>>} knobs The run's settings. A missing one has its default.
 */
export function systemName(protocol, knobs) {
  /** @param {string} name */
  const setting = (name) => knobs[name] ?? protocol.knobs.find((knob) => knob.name === name)?.default;
  return (setting('stop') === 'never' && words.title.endlessGossip[setting('mode')]) || shortLabel(protocol);
}

/** What a node is for who believes this of it. @param {number} belief */
export const beliefWord = (belief) => (belief === BELIEF.DEAD && crashed ? translated(crashed) : words.beliefs[belief]);

/** The big number on top. @param {Frame} frame */
export function headline(frame) {
  if (frame.estimates.length > 0) return words.estimates.accurate(accurateIn(frame), frame.up);
  const there = frame.nodes - absentIn(frame);
  return frame.updates === 0 ? words.status.up(frame.up, there) : words.status.know(frame.knows, frame.up);
}

/** The whole run in one true sentence, for the live region. @param {Frame} frame */
export function statusSentence(frame) {
  const say = words.status;
  const absent = absentIn(frame);
  const quiet = frame.believes && frame.updates === 0; // then it is said of beliefs how many are down
  // A second count of the same update, among all nodes, would contradict the question's.
  const countsOthers = frame.questions?.questions.some(({ kind, noun, rumor }) => kind === 'update' && (noun !== 'nodes' || rumor));
  const round = currentRound(frame);
  return (round === undefined ? say.runRound : say.round)(round ?? Math.floor(frame.round), [
    ...(frame.updates > 0 || quiet || frame.estimates.length > 0 ? [] : [say.nothing]),
    countsOthers ? say.up(frame.up, frame.nodes - absent) : headline(frame),
    ...(quiet ? [] : [downPart(frame)]),
    ...(absent > 0 ? [say.absent(absent)] : []),
    ...doubtParts(frame),
  ]);
}

/**
 * The count of an update leaves out the nodes that are down, so this part then gives the cluster's size.
 * @param {Frame} frame
 */
function downPart(frame) {
  const down = downIn(frame);
  const text = words.status.down(down);
  return down > 0 && frame.updates > 0 ? words.status.outOf(text, frame.up + down) : text;
}

/** How far belief is from truth, over all nodes. @param {Frame} frame */
function doubtsOf(frame) {
  const doubts = { down: 0, found: 0, suspected: 0, buried: 0 };
  for (let i = 0; i < frame.dead.length; i += 1) {
    const up = isUp(frame, i);
    const isDown = !up && !(frame.state[i] & NODE.ABSENT);
    if (isDown) doubts.down += 1;
    // Other nodes may have forgotten it since, or never have listed it.
    if (isDown && frame.alive[i] + frame.suspect[i] === 0) doubts.found += 1;
    if (up && frame.suspect[i] > 0) doubts.suspected += 1;
    if (up && frame.dead[i] > 0) doubts.buried += 1;
  }
  return doubts;
}

/** @param {Frame} frame */
function doubtParts(frame) {
  if (!frame.believes) return [];
  const { down, found, suspected, buried } = doubtsOf(frame);
  return [
    ...(down > 0 ? [words.status.found(found, down)] : []),
    ...(suspected > 0 ? [words.status.suspected(suspected)] : []),
    ...(buried > 0 ? [words.status.buried(buried, beliefWord(BELIEF.DEAD))] : []),
  ];
}

/**
 * How the shown time relates to the simulated one.
 * @param {number} speed  Simulated time per wall time.
 * @param {boolean} [held]  More was wished than the machine can do.
 */
export function pace(speed, held = false) {
  if (held) return words.pace.limit;
  // Where time stands still there is no factor to speak of.
  if (speed <= 0 || Math.abs(speed - 1) < 0.005) return words.pace.real;
  return speed > 1 ? words.pace.faster(times(speed)) : words.pace.slower(times(1 / speed));
}

/** Two digits say enough; at most so many are worth reading. @param {number} factor */
const times = (factor) => (factor < 10 ? decimal(Number(factor.toPrecision(2)), 1, 0) : count(Number(factor.toPrecision(2))));

/** The word inside a circle. Before the first update there is nothing to wait for; who is frozen does nothing at all. @param {number} state @param {boolean} anyUpdate */
export function stateWord(state, anyUpdate) {
  if (state & NODE.UP && state & NODE.FROZEN) return words.state.frozen;
  const name = classOf(state);
  return words.state[name === 'waiting' && !anyUpdate ? 'up' : name];
}

/**
 * What a screen reader says about one node.
 * @param {Frame} frame @param {number} node @param {NodeView | undefined} view  Given while tables are printed.
 * @param {string} [name]  From an edge list.
 * @param {boolean} [showsUpdate]  False while the stage has another subject.
 */
export function nodeName(frame, node, view, name = '', showsUpdate = true) {
  const state = frame.state[node - 1];
  const parts = [words.node(node), name, presence(state)].filter(Boolean);
  const estimate = frame.estimates[node - 1];
  if (Number.isFinite(estimate)) parts.push(words.estimates.estimate(estimateText(estimate, frame.true_value)));
  if (frame.estimates.length > 0) return parts.join(', ');
  if (showsUpdate && frame.updates > 0 && !(state & NODE.ABSENT)) parts.push(knowledge(state));
  if (frame.believes) parts.push(...standing(frame, node - 1));
  if (!showsUpdate) return parts.join(', ');
  if (view) parts.push(...contents(view));
  const teller = tellerOf(frame, node);
  if (teller) parts.push(words.about.heardFrom(teller));
  return parts.join(', ');
}

/**
 * Returns what a node's circle shows, if anything: its merged value, its shared value, or else its table.
 * @param {NodeView} view
 */
function contents(view) {
  const { known, holds = [], deleted } = view;
  if (holds.length > 0) return [words.about.says(holds.join(', '))];
  if (deleted) return [words.stage.deleted];
  const values = known.flatMap(({ says }) => says ?? []);
  if (values.length > 0) return [words.about.says(values.join(', '))];
  return known.length > 0 ? [words.about.table(tableText(view))] : [];
}

/** Whether a node runs, in words. @param {number} state */
export function presence(state) {
  if (state & NODE.ABSENT) return words.state.notThere;
  if (!(state & NODE.UP)) return words.state.down;
  return state & NODE.FROZEN ? words.state.frozen : words.state.up;
}

/** What the others, or the one through whose eyes we look, believe of a node. @param {Frame} frame @param {number} index */
function standing(frame, index) {
  if (frame.eyes) return [words.eyes.says(beliefWord(frame.sight[index] ?? 0), frame.eyes)];
  const parts = [];
  if (frame.suspect[index] > 0) parts.push(words.about.suspectedBy(frame.suspect[index]));
  if (frame.dead[index] > 0) parts.push(words.about.beliefOf(beliefWord(BELIEF.DEAD), frame.dead[index]));
  if (frame.left[index] > 0) parts.push(words.about.beliefOf(beliefWord(BELIEF.LEFT), frame.left[index]));
  return parts;
}

/** @param {number} state */
function knowledge(state) {
  if (!(state & NODE.KNOWS)) return words.about.unknowing;
  if (state & NODE.UP && state & NODE.SPREADING) return words.about.telling;
  return state & NODE.REPAIRED ? words.about.repaired : words.about.knows;
}

/** The workshop's way to write a state: `{A, C}`. @param {NodeView} view */
function tableText(view) {
  return `{${view.known.map(({ name }) => name).join(', ')}}`;
}

/** @param {number} bytesPerSecond */
export const capacityText = (bytesPerSecond) => `${decimal(bytesPerSecond / 1000, 3, 0)}\u00a0kB/s`;

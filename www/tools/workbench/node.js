/** One node from the inside: how it is, what it believes against the truth, who told it, its timers. */
import { BELIEF } from '../../engine/frame.js';
import { button } from '../../actions/buttons.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { beliefWord, count, list, translated, words } from '../../words/words.js';
import { deedName } from './deeds.js';

/** @import { App } from '../../app.js' */
/** @import { Deed, LogLine, Mind, NodeView } from '../../engine/types.js' */
/** @typedef {{ view: NodeView, mind: Mind, last?: LogLine }} Inside  `last`: what changed last, as far as the log goes back. */
/** @typedef {readonly (readonly [string, string])[]} Rows */

/** Longer lists of neighbors are only counted; of longer lists of timers and mistakes the first are told. */
const LISTED = 12;
const TIMERS = 6;

/** @param {App} app @param {Inside} inside */
export function nodeSheet(app, { view, mind, last }) {
  const say = words.inspector;
  const state = mind.frozen ? words.state.frozen : view.up ? words.state.up : isAbsent(view) ? words.state.notThere : words.state.down;
  // A student's program names its own variables and timers.
  const nameOf = (/** @type {string} */ name) => (app.setup.program ? name : translated(name));
  /** @type {Rows} A value that is no count may be the user's word. */
  const own = view.facts.map(([label, value]) => [nameOf(label), /^\d/.test(value) ? nameOf(value) : value]);
  return html`<h3 class="subject">${say.title(view.node, state)}</h3>${view.fault ? html`<p class="error">${view.fault}</p>` : nothing}
    ${terms([...facts(view, mind, last), ...own])}
    <p class="group">${button(app, 'showState', { look: 'small', text: say.showState, args: [view.node] })}
      ${offered(view, app.protocol.deeds).map((deed) => button(app, 'deed', { look: 'small', text: deedName(deed), args: [deed, [view.node]] }))}
      ${view.up || isAbsent(view) ? nothing : button(app, 'wipe', { look: 'small', text: say.deeds.wipe, args: [[view.node]] })}</p>
    ${mind.beliefs ? html`<h3>${say.alive}</h3>${terms(believed(view.up, mind.beliefs))}` : nothing}
    <h3>${say.timers}</h3>
    ${mind.timers.length > 0 ? terms(mind.timers.slice(0, TIMERS).map(([name, at]) => [nameOf(name), say.at(at)])) : html`<p class="hint">${say.noTimers}</p>`}
    ${mind.timers.some(([, , awaits]) => awaits) ? html`<p class="hint">${say.neverOff}</p>` : nothing}`;
}

/** The commands of the protocol's own that fit the node as it is. @param {NodeView} view @param {readonly Deed[]} deeds */
const offered = (view, deeds) =>
  deeds.filter(({ needs }) => (view.up ? needs === 'running' : needs === 'newcomers' || (needs === 'down' && !isAbsent(view))));

/** Whether it has not been there yet. @param {NodeView} view */
const isAbsent = ({ up, life }) => !up && life === 0;

/** @param {Rows} rows */
const terms = (rows) => html`<dl class="facts">${rows.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>`;

/** @param {NodeView} view @param {Mind} mind @param {LogLine | undefined} last @returns {Rows} */
function facts(view, mind, last) {
  const say = words.inspector;
  return [
    [say.last, last ? say.lastLine(translated(last.text), last.at_us) : say.nothingYet],
    [say.news, heard(view)],
    [say.inbox, mind.inbox === 0 ? say.empty : say.waiting(mind.inbox)],
    [say.zone, count(view.zone)],
    [say.stopped, say.times(view.life)],
    [say.neighbors, view.degree > LISTED ? words.nodes(view.degree) : list(view.neighbours)],
  ];
}

/** @param {boolean} up @param {NonNullable<Mind['beliefs']>} beliefs @returns {Rows} */
function believed(up, { of_others: ofOthers, wrong, mistakes, of_it: ofIt, suspicions, case: accusation }) {
  const say = words.inspector;
  const mistaken = mistakes.slice(0, LISTED).map(([node, belief]) => say.mistake(node, belief));
  /** @type {[string, string][]} */
  const rows = [
    [say.believes, up ? counted(ofOthers) : say.believesNothing],
    [say.wrong, wrong === 0 ? say.nothing : say.mistakes(wrong, mistaken, Math.max(0, wrong - LISTED))],
    [say.believedOf, counted(ofIt)],
  ];
  if (suspicions.length > 0) rows.push([say.givesUp, list(suspicions.slice(0, LISTED).map(([node, until]) => say.givesUpAt(node, until)))]);
  if (accusation) rows.push([say.firstAccused, accused(accusation)]);
  return rows;
}

/** @param {import('../../engine/types.js').Case} accusation */
function accused({ accuser, at, verdict, falsely, condemned_by: by, condemned_at: condemned, closed }) {
  const say = words.inspector;
  const parts = [say.accused(verdict === 'dead' ? beliefWord(BELIEF.DEAD) : '', accuser, at, falsely)];
  if (condemned !== null && verdict !== 'dead') parts.push(say.givenUpBy(by, condemned));
  if (closed !== null) parts.push(say.aliveAgain(closed));
  return parts.join('; ');
}

/** @param {number[]} counts  By belief. */
const counted = (counts) => list(counts.flatMap((number, belief) => (number > 0 ? [`${count(number)} ${beliefWord(belief)}`] : []))) || words.inspector.nothing;

/** @param {NodeView} view */
function heard({ heard_at: at, parent, times_heard: times }) {
  const say = words.inspector;
  return at === null ? say.notHeard : say.heard(at, parent, times);
}

/**
 * What stands beside the stage: the event list, the link to the earlier question, and an action that the caption
 * offers. The workbench has a column of its own for events.
 */

import { actionText } from '../../captions/steps.js';
import { isServedAs } from '../../session/address.js';
import { allows, isHidden } from '../../session/allowed.js';
import { currentReply, hasCount, otherCountText, showsQuestions } from '../../stage/question.js';
import { el } from '../../ui/dom.js';
import { button, keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { eventList } from '../../views/event-list.js';
import { shownViews } from '../../views/stage-views.js';
import { stepList } from '../../views/step-list.js';
import { words } from '../../words/words.js';
import { colorLegend } from './color-legend.js';
import { Column } from './column.js';
import { replyEvents } from './question-events.js';
import { otherQuestion, remoteActions, writeBeforeRead } from './remote.js';

/** @import { App } from '../../app.js' */

/** Outside free play, a larger cluster needs the whole stage. */
const MAX_NODES = 30;
const MIN_COLUMN_WINDOW_PX = 900;

/**
 * Returns the action that the caption offers, unless the button bar has it.
 * @param {App} app
 */
const offerOf = ({ scene, gate }) =>
  scene?.button && gate.placeOf(scene.button) !== 'deck' && allows(scene.button) ? scene.button : undefined;

/**
 * Returns whether to offer the previous seed. Below a strip, the button would cover a question's lines.
 * @param {App} app
 */
const offersPreviousSeed = ({ gate, view, run }) =>
  gate.placeOf('sameAsBefore') && gate.can('sameAsBefore') && (view.countsAside || run.acts.length === 0);

/** @param {App} app */
function links(app) {
  const { view } = app;
  const write = writeBeforeRead(app)?.question;
  const [other, offer] = [write ?? otherQuestion(app), offerOf(app)];
  const say = words.question;
  const text = other && (hasCount(other) && !write ? otherCountText(other) : actionText(other));
  const previousSeed = html`<button type="button" class="other-question centered" data-action="sameAsBefore"
    @click=${() => app.press('sameAsBefore')}><u>${words.actions.sameAsBefore?.[0]}</u></button>`;
  return html`${offer ? button(app, offer, { look: 'proposed' }) : nothing}${
    other
      ? html`<button type="button" class="other-question" data-action="earlier" @click=${() => app.press('earlier')}>
          ${other.id === view.earlierThan ? say.latest : say.earlier} <u>${text}</u></button>`
      : nothing
  }${!offer && !other && offersPreviousSeed(app) ? previousSeed : nothing}`;
}

/**
 * @param {App} app
 * @param {Column} column
 */
function events(app, column) {
  if (!showsQuestions(app.view)) return eventList(app, innerWidth < innerHeight ? 3 : 7);
  if (!currentReply(app)) return column.render(app.gate.can('earlier'));
  const replies = replyEvents(app);
  return stepList(replies, { current: replies.length - 1, visit: (index) => app.press('seek', replies[index].at) });
}

/**
 * Fills the two lines below a count's strip. Links take one, or both if they have a button.
 * @param {App} app
 * @param {Column} column
 * @param {boolean} hasLinks
 */
function footer(app, column, hasLinks) {
  const { run, view, setup, protocol, session, scene, beside } = app;
  const lines = hasLinks && offerOf(app) ? 0 : hasLinks && app.gate.can('earlier') ? 1 : 2;
  const caption = beside || isHidden('sentence') || isHidden('caption') ? '' : (scene?.text ?? '');
  const otherRound = session.modes.has('workbench') ? run.shown.interval : undefined;
  /** @type {(stage: App['stage'], own: Column) => unknown} */
  const cell = (stage, own) => {
    own.update();
    // A found failure has steps of its own.
    const text = view.failure ? '' : own.currentText(caption, otherRound);
    const all = [colorLegend(stage.scene), text && html`<p class="note">${text}</p>`].filter(Boolean);
    return html`<div>${beside || !scene ? all.slice(Math.max(0, all.length - lines)) : all.slice(0, lines)}</div>`;
  };
  const twin =
    beside && cell(beside.stage, new Column({ run: beside.run, view, setup, protocol, press: app.press.bind(app) }));
  return html`<div class="runs">${cell(app.stage, column)}${twin}</div>`;
}

/**
 * Decides what there is room for beside the stage.
 * @param {App} app
 */
function roomIn({ run: { shown, acts }, view, session, beside, protocol, stage, isOpening }) {
  const { modes } = session;
  const asks = showsQuestions(view);
  const isUpright = innerWidth / innerHeight <= 3 / 4;
  // A cut link ends the opening's story, but the next click must find the nodes where they were.
  const isOnlyCut = acts.some(({ verb }) => verb === 'cut') && acts.every(({ verb }) => verb !== 'add-node');
  const keepsOpening = isOpening && isOnlyCut && !modes.has('what-if', 'workbench') && !beside;
  const isFree = (session.isIn('free') && !keepsOpening) || (session.isIn('real') && !isServedAs('class'));
  const wantsColumn = asks && isFree && view.number && innerWidth >= MIN_COLUMN_WINDOW_PX;
  const byDefault = (wantsColumn || (shown.believes && shown.nodes <= MAX_NODES)) && !modes.has('lesson', 'embed');
  const hasWorkbench = modes.has('workbench') && !modes.has('presenter', 'lesson');
  const isOccupied = hasWorkbench || modes.has('what-if', 'writing') || shownViews() !== undefined;
  const isCramped = isFree && view.number && !wantsColumn && !view.events;
  // A lesson's nodes stay where they are, so the list gets only the room that they leave.
  const layout = stage.scene?.layout;
  const isKept = session.isIn('lesson') && view.since === null && Boolean(layout?.isScripted);
  const wantsList = isKept ? asks && Boolean(layout?.aside) : view.events || byDefault;
  const hasList = wantsList && !beside && !isOccupied && !(asks && (isUpright || isCramped));
  // Shards leave no room for the count in their middle.
  const hasShards = protocol.category === 'failover' && Boolean(protocol.ring);
  // What if's first view stands below the count, in place of the list.
  const lendsColumn = modes.has('summary') && wantsColumn && !hasWorkbench && !isUpright;
  return {
    isFree,
    isKept,
    hasList,
    hasFooter: asks && isFree && view.number && !hasList && !lendsColumn && shownViews() === undefined,
    hasLinks: asks && !modes.has('what-if', 'writing', 'stepping') && shownViews() === undefined,
    hasColumn: lendsColumn || (hasList && (wantsColumn || isKept || (asks && hasShards))),
  };
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { modes } = app.session;
  const host = el('div', { className: 'stage-events', hidden: true });
  app.region('over').append(host);
  host.addEventListener('mousedown', keepFocus);
  const column = new Column(app);
  let revisions = '';

  function paint() {
    const { isFree, isKept, hasList, hasLinks, hasColumn, hasFooter } = roomIn(app);
    const asks = showsQuestions(app.view);
    column.update();
    Object.assign(app.view, { countsAside: hasColumn, keepsLayout: !isFree, hasFooter });
    host.hidden = !hasList && !asks;
    host.classList.toggle('links-only', !hasList && !hasFooter);
    host.classList.toggle('below-count', hasColumn && hasList);
    host.classList.toggle('below-strip', hasFooter);
    host.style.setProperty('--letters', `${app.stage.scene?.letters ?? 0}px`);
    modes.set('events', hasList && !hasColumn);
    modes.set('links', hasLinks && !hasList && !hasFooter && !isKept && app.run.shown.believes);
    const above = hasFooter ? footer(app, column, hasLinks) : hasList ? colorLegend(app.stage.scene) : nothing;
    const list = hasList ? events(app, column) : app.view.failure ? nothing : column.renderUnseen();
    render(html`${above}${list}${hasLinks ? html`<p class="links">${links(app)}</p>` : nothing}`, host);
  }

  /** In a small cluster, a bar or a count that trails the nodes by a tenth of a second would be seen. */
  function frame() {
    const { nodes, questions } = app.run.shown;
    const latest = nodes <= MAX_NODES ? String(questions?.questions.map(({ revision }) => revision)) : '';
    if (latest !== revisions) app.refresh();
    revisions = latest;
  }

  return { ...remoteActions(app, column), opened: paint, paint, frame };
};

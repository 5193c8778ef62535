/** Which anti-entropy exchanges are drawn at a moment, and which of them has the card and the caption. */
import { FATE } from '../engine/frame.js';
import { ageOf, endOf, isSettled, MAX_LINGER_MS, passesFilter } from './flights.js';
import { DIMMED } from './visual-language.js';

/** @import { ExchangeMessage, ExchangeOutcome, ExchangeView } from '../engine/generated.js' */
/** @import { MessageName } from '../engine/types.js' */
/** @import { Scene } from './scene.js' */
/**
 * An exchange as it stands at the scene's clock.
 * @typedef {object} Exchange
 * @property {number} caller
 * @property {number} peer
 * @property {ExchangeMessage[]} messages Those sent so far.
 * @property {boolean} hasReply Whether the peer has replied or, in a lesson's step, will reply.
 * @property {ExchangeOutcome} outcome
 * @property {ExchangeMessage | undefined} compared The latest message that its receiver compared with its own state.
 * @property {number[]} repaired The nodes that have taken something.
 * @property {number} changedAt When a message last ended, or else when the first was sent.
 * @property {number} age Wall milliseconds of play since all of its messages ended; 0 until then.
 * @property {boolean} isFresh Whether it is under way or has just ended. Otherwise only a lasting arrow keeps it.
 * @property {boolean} isFeatured Whether it has the card.
 * @property {number} opacity
 * @property {Scene['arrows']} arrows
 * @property {Exchange[]} overlaid The less important exchanges between the same two nodes, which share its band.
 * @property {import('./marks/exchange-band.js').Band} [band]
 * @property {import('./layout/boxes.js').Box} [tag] Where its band says that it found nothing.
 * @property {import('./marks/comparison-card.js').PlacedCard} [card]
 */

/** Among more nodes there are no cards, and only this many of the latest repairs have a band. */
export const MAX_CARD_NODES = 16;
const MAX_CROWD_BANDS = 8;
/** Wall milliseconds for which an ended exchange stays, where a caption may name it. */
const CAPTIONED_MS = { repaired: 4000, other: 2200 };
const FADE_MS = 450;
/** For this long, no later comparison takes the card from a repair. */
const REPAIR_HOLD_MS = 1500;
/** The opacity of an exchange that has repaired nothing, beside the causes of an answer. */
const QUIET = 0.75;
/** Among more nodes, only a few such exchanges stand out, and the rest are faint. */
const BUSY = { nodes: 8, shown: 2, opacity: 0.2 };

/** @param {MessageName} message */
export const keyOf = ({ from, to, kind, sent_at: sent }) => `${from} ${to} ${kind} ${sent}`;

/** @param {Exchange} exchange */
const pairOf = ({ caller, peer }) => `${Math.min(caller, peer)} ${Math.max(caller, peer)}`;

/**
 * Returns when a message's arrow stops moving.
 * @param {ExchangeMessage} message
 */
export const stopTime = ({ sent_at: sent, arrives_at: arrives, fate }) => sent + (arrives - sent) * endOf(fate);

/**
 * Returns whether the caption may speak of single exchanges, as it does without a question or a lesson's step.
 * @param {Scene} scene
 */
const isCaptioned = ({ question, view, layout }) => !question && !view.step && layout.count <= 4;

/**
 * The report may reach beyond the clock: a lesson's step is played ahead, and a single step glides.
 * @param {Scene} scene
 * @param {ExchangeView} report
 * @returns {Exchange}
 */
function atClock(scene, report) {
  const { clock } = scene;
  const messages = report.messages.filter((message) => message.sent_at <= clock);
  const ended = messages.filter((message) => message.ended_at !== null && message.ended_at <= clock);
  const repaired = [...new Set(ended.filter(({ repairs }) => repairs).map(({ to }) => to))];
  const isLost = messages.some((message) => message.fate !== FATE.ARRIVES && stopTime(message) <= clock);
  const isOver = (report.ended_at ?? Infinity) <= clock;
  const lastStop = Math.max(...messages.map(stopTime));
  return {
    caller: report.caller,
    peer: report.peer,
    messages,
    hasReply: report.messages.length > 1,
    outcome: repaired.length > 0 ? 'repaired' : isLost ? 'lost' : isOver ? report.outcome : 'pending',
    compared: ended.findLast(({ comparison }) => comparison),
    repaired,
    changedAt: ended.at(-1)?.ended_at ?? messages[0].sent_at,
    age: lastStop > clock ? 0 : ageOf(scene, lastStop),
    isFresh: false,
    isFeatured: false,
    opacity: 0,
    arrows: [],
    overlaid: [],
  };
}

/**
 * @param {Scene} scene
 * @param {ExchangeMessage[]} messages Of one exchange, which the view's filters judge by the first.
 */
const isWanted = (scene, [{ from, to, kind }]) =>
  passesFilter({ ...scene, flights: { from: [from], to: [to], kind: [kind] } }, 0);

/**
 * Returns whether a previewed step draws an exchange at some time.
 * @param {Scene} scene
 */
export function hasExchangesAhead(scene) {
  const { preview, view } = scene;
  const isInStep = (/** @type {ExchangeView} */ { ended_at: end }) => (end ?? Infinity) > (view.step?.from ?? 0);
  return preview?.flights?.exchanges?.some((one) => isInStep(one) && isWanted(scene, one.messages)) ?? false;
}

/**
 * Returns how visible an exchange is on its own, without any arrow that the stage keeps for other reasons.
 * @param {Scene} scene
 * @param {Exchange} exchange
 */
function ownOpacity(scene, { messages, outcome, age }) {
  const { view, run, clock, motion } = scene;
  if (isSettled(scene) || !isWanted(scene, messages)) return 0;
  const lastStop = Math.max(...messages.map(stopTime));
  const captionedMs = outcome === 'repaired' ? CAPTIONED_MS.repaired : CAPTIONED_MS.other;
  const left = (isCaptioned(scene) ? captionedMs : MAX_LINGER_MS) - age;
  if (!(left > 0) || (view.step && lastStop <= (view.since ?? 0))) return 0;
  // After a command, such as a kill or a partition, the picture of an earlier exchange would mislead.
  if (run.acts.some(({ at }) => lastStop < at && at <= clock)) return 0;
  return motion === 'flight' ? Math.min(1, left / FADE_MS) : 1;
}

/**
 * Returns an exchange's claim to the card; 0 if it has nothing to show there.
 * @param {Exchange} exchange
 */
function rankOf({ outcome, compared, age }) {
  if (outcome === 'repaired') return age < REPAIR_HOLD_MS ? 3 : 1;
  return outcome === 'pending' && compared && compared.comparison?.result !== 'same' ? 2 : 0;
}

/**
 * Makes the exchanges without news faint, except for the latest that found equal states.
 * @param {Exchange[]} exchanges
 */
function fadeRoutine(exchanges) {
  const routine = exchanges.filter((one) => rankOf(one) === 0 && one.arrows.every(({ variant }) => variant !== 'news'));
  const shown = routine.filter(({ outcome }) => outcome === 'same').slice(-BUSY.shown);
  for (const exchange of routine) if (!shown.includes(exchange)) exchange.opacity *= BUSY.opacity;
}

/**
 * Returns the exchanges to draw, at most one for each pair of nodes, and the most important last.
 * @param {Scene} scene Its `arrows` are those that it would have without exchanges.
 * @param {boolean} isQuiet Whether routine traffic is faint.
 * @returns {Exchange[]}
 */
export function drawnExchanges(scene, isQuiet) {
  const { flights, clock, layout, view, kin } = scene;
  if (!flights.exchanges?.length || layout.style === 'dots') return [];
  const arrows = new Map(scene.arrows.map((arrow) => [keyOf(arrow.message), arrow]));
  const visible = [];
  for (const report of flights.exchanges) {
    if (report.messages[0].sent_at > clock || Math.max(report.caller, report.peer) > layout.count) continue;
    const exchange = atClock(scene, report);
    exchange.arrows = exchange.messages.flatMap((message) => arrows.get(keyOf(message)) ?? []);
    const news = exchange.arrows.filter(({ variant }) => variant === 'news');
    const isRepair = exchange.outcome === 'repaired' || news.length > 0;
    const ends = [report.caller, report.peer];
    const isAside = ends.some((node) => view.dim.includes(node) || (kin !== null && !kin.of[node - 1]));
    const own = ownOpacity(scene, exchange) * (isAside ? DIMMED : isQuiet && !isRepair ? QUIET : 1);
    exchange.isFresh = own > 0;
    exchange.opacity = Math.max(own, ...exchange.arrows.map(({ opacity = 1 }) => opacity));
    const hasBand = layout.count <= MAX_CARD_NODES || news.some(({ opacity = 1 }) => opacity === 1);
    if (hasBand && exchange.opacity > 0) visible.push(exchange);
  }
  visible.sort((a, b) => rankOf(a) - rankOf(b) || a.changedAt - b.changedAt);
  const byPair = new Map(visible.map((exchange) => [pairOf(exchange), exchange]));
  const drawn = [];
  for (const exchange of visible) {
    const owner = byPair.get(pairOf(exchange));
    if (owner === exchange) drawn.push(exchange);
    else owner?.overlaid.push(exchange);
  }
  if (layout.count > MAX_CARD_NODES) return drawn.sort((a, b) => a.changedAt - b.changedAt).slice(-MAX_CROWD_BANDS);
  if (layout.count > BUSY.nodes) fadeRoutine(drawn);
  const featured = drawn.findLast((exchange) => rankOf(exchange) > 0 && exchange.opacity > DIMMED);
  // A view of the update's paths is about all nodes, and a card would hide some of its arrows.
  if (!featured || view.paths) return drawn;
  featured.isFeatured = true;
  if (isCaptioned(scene)) {
    for (const other of drawn) if (other !== featured) other.opacity = Math.min(other.opacity, DIMMED);
  }
  return drawn;
}

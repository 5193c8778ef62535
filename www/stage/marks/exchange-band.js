/** An anti-entropy exchange as a band between two nodes, inside which its messages travel. */
import { FATE, keyOf, sameMessage } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { drawnExchanges, MAX_CARD_NODES, stopTime } from '../exchanges.js';
import { overlaps } from '../layout/boxes.js';
import { distanceToPath, lengthOf, pathBetween, pointAt, turned } from '../layout/paths.js';
import { messageOf, narrativeOf, newsOf } from '../narrative.js';
import { flownShare, transitAt } from '../transit.js';
import { ARROWS, BAND, DIMMED } from '../visual-language.js';
import { arrowScale, COARSE_STRIDE, strokePart } from './arrow.js';
import { drawCard, placeCard } from './comparison-card.js';
import { failureLabel } from './failure-label.js';
import { disc, radiusOf } from './nodes.js';
import { reachOf } from './reach.js';
import { drawOutlined, measure, write } from './text.js';

/** @import { ExchangeMessage } from '../../engine/generated.js' */
/** @import { Exchange } from '../exchanges.js' */
/** @import { Path } from '../layout/paths.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/**
 * @typedef {object} Band
 * @property {Path} path From the caller to its peer.
 * @property {number} width
 * @property {number} lane How far each direction's arrows keep from the middle.
 */

/** The two directions of a link count as parallel within this many ems. */
const MAX_LANE_DISTANCE = 2;
/** Up to this many nodes, all arrows in bands have labels; then only news and the featured exchange; then none. */
const MAX_LABELED_NODES = { all: 4, some: 8 };
const MAX_TAGS = 3;
/** Where along its band a tag may stand, in order of preference. */
const TAG_SHARES = [0.5, 0.35, 0.65, 0.22, 0.78];
/** In ems. */
const TAG = { height: 1.6, padding: 0.65 };

/**
 * Moves a path to its left, where messages travel.
 * @param {Path} path
 * @param {number} distance
 */
function shifted(path, distance) {
  return path.map((value, at) => {
    const point = at - (at % 2);
    const [before, after] = [Math.max(0, point - 2), Math.min(path.length - 2, point + 2)];
    const angle = Math.atan2(path[after + 1] - path[before + 1], path[after] - path[before]);
    return value + distance * (at % 2 === 0 ? Math.sin(angle) : -Math.cos(angle));
  });
}

/**
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @returns {Band}
 */
function bandOf(scene, { caller, peer, arrows, hasReply, isPale }) {
  const { layout, letters, plan } = scene;
  const there = pathBetween(layout, caller - 1, peer - 1);
  if (isPale) return { path: there, width: BAND.widths.pale * arrowScale(scene), lane: 0 };
  const back = turned(pathBetween(layout, peer - 1, caller - 1));
  const isParallel = there.every((value, at) => Math.abs(value - back[at]) < MAX_LANE_DISTANCE * letters);
  const path = isParallel ? there.map((value, at) => (value + back[at]) / 2) : there;
  // In a lesson's step, labels stay in place, so a band keeps its shape.
  const isTwoWay = plan ? hasReply : new Set(arrows.map(({ message }) => message.from)).size > 1;
  const hasNews = arrows.some(({ variant }) => variant === 'news');
  const scale = arrowScale(scene);
  const width = BAND.widths[isTwoWay ? 'twoWay' : hasNews ? 'news' : 'routine'];
  return { path, width: width * scale, lane: isTwoWay ? BAND.lane * scale : 0 };
}

/**
 * Returns the arrows of an exchange, without their paths: the latest in each direction, or later only its news.
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @returns {Scene['arrows']}
 */
function arrowsOf(scene, exchange) {
  const { layout, run } = scene;
  const { messages, isFeatured, isFresh, opacity } = exchange;
  const hasNews = exchange.arrows.some(({ variant }) => variant === 'news');
  const hasRoom = layout.count <= MAX_CARD_NODES || exchange.outcome === 'pending';
  const isWhole = isFeatured || !hasNews || (isFresh && hasRoom);
  return messages.flatMap((message, index) => {
    const key = keyOf(message);
    const given = exchange.arrows.find((arrow) => keyOf(arrow.message) === key);
    // In a lesson's step, the preview decides what is news. In a merge, a write that loses is none.
    const isDecided = scene.preview?.causes || scene.question?.merge;
    const isNews = given?.variant === 'news' || (isWhole && message.repairs && !isDecided);
    const isLatest = index >= messages.length - 2;
    // The followed message has a mark of its own.
    if (run.tracked && keyOf(run.tracked) === key) return [];
    if (!isNews && !(isWhole && isLatest)) return [];
    const { from, to, kind, sent_at: sentAt, fate } = message;
    const isLost = fate !== FATE.ARRIVES && flownShare(scene, message, stopTime(message)) === 1;
    const text = contentOf(scene, message, isNews);
    const failed = fate === FATE.ARRIVES ? text : failureLabel(text, fate);
    const isFew = layout.count <= MAX_LABELED_NODES.all;
    const isWorthLabel = isFeatured || (isNews ? given?.label !== undefined : isFew);
    const isLabeled = isWorthLabel && (layout.count <= MAX_LABELED_NODES.some || (isNews && scene.question?.merge));
    return {
      path: pathBetween(layout, from - 1, to - 1),
      share: 0,
      key,
      message: { from, to, kind, sent_at: sentAt },
      variant: isLost ? 'lost' : isNews ? 'news' : 'routine',
      ...(given?.isDouble && { color: given.color, isDouble: true }),
      opacity,
      label: isLabeled ? (isLost ? failed : text) : undefined,
      longestLabel: failed,
      labelRank: isFeatured ? undefined : given?.labelRank,
      isCause: given?.isCause,
      isFaint: !isNews && opacity < 1 && !isFew,
    };
  });
}

/**
 * Adds the arrows of other exchanges between the same nodes: their news, and other messages while a lane is free.
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @param {Scene['arrows']} own
 */
function withOverlaid(scene, { overlaid, isFeatured, opacity }, own) {
  const arrows = [...own];
  for (const arrow of overlaid
    .filter(({ isPale }) => !isPale)
    .toReversed()
    .flatMap((other) => arrowsOf(scene, other))) {
    // The card is about one exchange, so its band shows no routine message of another. Nor does a step's band widen.
    const hasLane = !isFeatured && !scene.plan && arrows.every(({ message }) => message.from !== arrow.message.from);
    const isRepeated = arrows.some(({ key, variant }) => key === arrow.key && variant === 'news');
    if (arrow.variant === 'news' && !isRepeated) arrows.push({ ...arrow, label: undefined });
    else if (hasLane) arrows.push({ ...arrow, label: undefined, opacity: Math.min(opacity, arrow.opacity ?? 1) });
  }
  return arrows;
}

/**
 * @param {Scene} scene
 * @param {ExchangeMessage} message
 * @param {boolean} isNews
 */
function contentOf({ question, flights }, message, isNews) {
  const { content, update } = message;
  if (question?.merge) {
    // The latest update in the message may be one that the receiver has.
    const arrow = narrativeOf({ question, frame: flights })?.arrows.find((one) => sameMessage(messageOf(one), message));
    return newsOf(arrow) || words.marks.exchange.contents[content];
  }
  const isValue = isNews || content === 'updates';
  return (isValue && update) || words.marks.exchange.contents[content];
}

/**
 * Moves an arrow into its band.
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @param {Band} band
 * @param {Scene['arrows'][number]} arrow
 */
function putInBand(scene, { caller, messages: own, overlaid }, band, arrow) {
  const messages = [...own, ...overlaid.flatMap((other) => other.messages)];
  const message = /** @type {ExchangeMessage} */ (messages.find((one) => keyOf(one) === arrow.key));
  const path = shifted(message.from === caller ? band.path : turned(band.path), band.lane);
  const done = flownShare(scene, message, stopTime(message));
  const place = { margin: band.width / 2 - band.lane, hasOncoming: band.lane > 0 };
  Object.assign(arrow, reachOf(scene, path, message.fate, done), place);
}

/**
 * The narrative looks ahead, so it may have a message of an exchange one frame before the report does.
 * @param {Scene} scene
 * @param {import('../../engine/types.js').MessageName} message
 */
const isUnreported = ({ flights: { now, exchanges = [] } }, { kind, sent_at: sentAt }) =>
  sentAt > now && exchanges.some(({ messages }) => messages.some((message) => message.kind === kind));

/**
 * Draws the bands, and replaces the scene's arrows of each exchange with those inside its band.
 * @param {Context} context
 * @param {Scene} scene
 * @param {boolean} isQuiet Whether routine traffic is faint.
 */
export function drawBands(context, scene, isQuiet) {
  const { exchanges, arrows, space } = scene;
  arrows.push(...arrows.splice(0).filter(({ message }) => !isUnreported(scene, message)));
  exchanges.push(...drawnExchanges(scene, isQuiet));
  if (exchanges.length === 0) return;
  const replaced = new Set(exchanges.flatMap((one) => [one, ...one.overlaid]).flatMap((one) => one.arrows));
  const others = arrows.splice(0).filter((arrow) => !replaced.has(arrow));
  for (const exchange of exchanges) {
    if (exchange.isPale) {
      drawPaleBand(context, scene, exchange);
      continue;
    }
    exchange.arrows = withOverlaid(scene, exchange, arrowsOf(scene, exchange));
    const band = bandOf(scene, exchange);
    exchange.band = band;
    for (const arrow of exchange.arrows) putInBand(scene, exchange, band, arrow);
    drawBand(context, scene, exchange, band);
  }
  uncoverNodes(context, scene);
  arrows.push(...others, ...exchanges.flatMap((exchange) => exchange.arrows));
  scene.drawn.add('exchange');
  const featured = exchanges.find(({ isFeatured }) => isFeatured);
  if (featured?.band) {
    const { path, width } = featured.band;
    const widest = scene.plan ? width : BAND.widths.twoWay * arrowScale(scene);
    for (const side of [-0.5, 0, 0.5]) space.avoid(shifted(path, side * widest));
    // A lesson's card gives way to the step's news. In free play, it would hop about as messages pass, so it keeps off
    // only the places where arrows come to rest: the ends of its own two lanes, and of other news.
    const lanes = [path, turned(path)].map((way) => ({ path: shifted(way, BAND.lane * arrowScale(scene)), share: 1 }));
    const news = arrows.filter((arrow) => arrow.variant === 'news' && !featured.arrows.includes(arrow));
    const ends = [...lanes, ...news.map((arrow) => ({ path: arrow.path, share: arrow.end ?? 1 }))];
    const spared = scene.plan ? [...news, ...featured.arrows] : ends;
    for (const arrow of spared) {
      space.avoid(arrow.path);
      space.reserve(headBox(scene, arrow.path, arrow.share));
    }
    featured.card = placeCard(context, scene, featured);
  }
  // Tags on pale bands would draw the eye away from a repair.
  const tagsPale = scene.layout.count <= MAX_CARD_NODES && exchanges.every(({ isPale }) => isPale);
  const tagged = exchanges.filter((one) => tagText(one) && one.opacity > DIMMED && (tagsPale || !one.isPale));
  for (const exchange of tagged.slice(-MAX_TAGS)) placeTag(context, scene, exchange);
  const covers = exchanges.flatMap(({ card, tag }) => card?.box ?? tag ?? []);
  // Any other arrow gives way while its head is under the text.
  const isCovered = (/** @type {Scene['arrows'][number]} */ { variant, path, share }) =>
    !['news', 'past'].includes(variant) && covers.some((box) => overlaps(box, headBox(scene, path, share)));
  arrows.push(...arrows.splice(0).filter((arrow) => !isCovered(arrow)));
}

/**
 * Returns the room that an arrow's head takes.
 * @param {Scene} scene
 * @param {Path} path
 * @param {number} share
 */
function headBox(scene, path, share) {
  const length = ARROWS.news.head * arrowScale(scene);
  return { ...pointAt(path, share - length / 2 / lengthOf(path)), width: length, height: length };
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @param {Band} band
 */
function drawBand(context, scene, exchange, { path, width }) {
  const { messages, arrows, opacity, isFresh, isFeatured } = exchange;
  const { palette, layout } = scene;
  const end = messages[0].fate === FATE.ARRIVES ? 1 : (arrows[0]?.end ?? 0);
  const whole = beneathNodes(scene, exchange, path);
  const edge = BAND.edgeWidth * arrowScale(scene);
  const isPast = !isFresh && !isFeatured && layout.count <= MAX_CARD_NODES;
  // Earlier repairs keep their arrows, but their bands must not hide the present one.
  context.globalAlpha = isPast ? Math.min(opacity, DIMMED) : opacity;
  strokePart(context, whole, 0, end, palette[BAND.fill], width);
  for (const side of [-0.5, 0.5]) strokePart(context, shifted(whole, side * width), 0, end, palette[BAND.edge], edge);
  context.globalAlpha = 1;
}

/**
 * Draws a comparison that has found nothing. Of its arrows, it keeps only those that are in flight or were lost.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Exchange} exchange
 */
function drawPaleBand(context, scene, exchange) {
  const [{ fate, sent_at: sentAt }] = exchange.messages;
  const transit = transitAt(scene, sentAt);
  exchange.band = bandOf(scene, exchange);
  exchange.arrows = [exchange, ...exchange.overlaid]
    .flatMap(({ arrows }) => arrows)
    .filter(({ variant, share, end = share }) => variant === 'lost' || (!transit && share < end))
    .map((arrow) => ({ ...arrow, label: undefined }));
  const { path, width } = exchange.band;
  const { share } = reachOf(scene, path, fate, Math.min(1, transit?.progress ?? 1));
  context.globalAlpha = exchange.opacity;
  strokePart(
    context,
    beneathNodes(scene, exchange, path),
    0,
    share,
    scene.palette[BAND.paleFill],
    width,
    COARSE_STRIDE,
  );
  context.globalAlpha = 1;
}

/**
 * A path stops short of its nodes. A band goes on beneath them, unless a node's tag is in the way.
 * @param {Scene} scene
 * @param {Exchange} exchange
 * @param {Path} path
 */
function beneathNodes({ layout, letters }, { caller, peer, messages }, path) {
  const overhang = (/** @type {number} */ node, /** @type {number} */ share) => {
    const { x, y } = pointAt(path, share);
    const distance = Math.hypot(x - layout.x[node - 1], y - layout.y[node - 1]);
    return distance < 1.3 * layout.radius + letters ? distance - 0.4 * layout.radius : 0;
  };
  return extended(path, overhang(caller, 0), messages[0].fate === FATE.ARRIVES ? overhang(peer, 1) : 0);
}

/**
 * Returns a path whose first and last points lie farther out, by some pixels.
 * @param {Path} path
 * @param {number} before
 * @param {number} after
 */
function extended(path, before, after) {
  const step = lengthOf(path) / (path.length / 2 - 1);
  const last = path.length - 2;
  return path.map((value, at) => {
    if (at < 2) return value + ((value - path[at + 2]) * before) / step;
    return at >= last ? value + ((value - path[at - 2]) * after) / step : value;
  });
}

/**
 * Erases the bands where nodes are.
 * @param {Context} context
 * @param {Scene} scene
 */
function uncoverNodes(context, scene) {
  const { x, y } = scene.layout;
  context.globalCompositeOperation = 'destination-out';
  for (const i of x.keys()) if (!Number.isNaN(x[i])) disc(context, x[i], y[i], radiusOf(scene, i), '#000');
  context.globalCompositeOperation = 'source-over';
}

/**
 * Returns what the band of an exchange says that has found nothing to repair, or else ''.
 * @param {Exchange} exchange
 */
function tagText({ outcome }) {
  const { same, nothingNew } = words.marks.exchange;
  return outcome === 'same' ? same : outcome === 'nothing-new' ? nothingNew : '';
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Exchange} exchange
 */
function placeTag(context, scene, exchange) {
  const { space, letters, exchanges, arrows } = scene;
  const { path } = /** @type {Band} */ (exchange.band);
  const width = measure(context, tagText(exchange), 700, letters) + 2 * TAG.padding * letters;
  const boxes = TAG_SHARES.map((share) => ({ ...pointAt(path, share), width, height: TAG.height * letters }));
  const others = exchanges.flatMap((other) => (other !== exchange && other.band) || []);
  // Where two bands cross, a tag could belong to either.
  const isClear = (/** @type {import('../layout/boxes.js').Box} */ box) =>
    others.every((band) => distanceToPath(box, band.path) > (band.width + box.height) / 2);
  const heads = arrows.filter(({ isFaint }) => !isFaint).map(({ path, share }) => headBox(scene, path, share));
  const free = boxes.filter((box) => space.isFree(box) && !heads.some((head) => overlaps(box, head)));
  exchange.tag = free.find(isClear) ?? free[0];
  if (exchange.tag) space.reserve(exchange.tag);
}

/**
 * Draws what the exchanges have found, above all arrows: their tags, and the card.
 * @param {Context} context
 * @param {Scene} scene
 */
export function drawComparisons(context, scene) {
  const { palette, letters } = scene;
  for (const exchange of scene.exchanges) {
    const { tag, card, opacity } = exchange;
    // Text stays readable on a quiet band, and fades only with the last of it.
    context.globalAlpha = Math.min(1, 2 * opacity);
    if (card) drawCard(context, scene, card);
    if (!tag) continue;
    const edge = palette[BAND.edge];
    drawOutlined(context, tag, { radius: tag.height / 2, fill: palette.paper, edge, edgeWidth: letters / 10 });
    context.fillStyle = edge;
    context.textAlign = 'center';
    write(context, tagText(exchange), tag.x, tag.y, 700, letters);
  }
  context.globalAlpha = 1;
}

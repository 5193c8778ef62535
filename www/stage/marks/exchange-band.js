/** An anti-entropy exchange as a band between two nodes, inside which its messages travel. */
import { FATE } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { overlaps } from '../layout/boxes.js';
import { distanceToPath, lengthOf, pointAt, turned } from '../layout/paths.js';
import { shifted } from '../traffic/bands.js';
import { isOutdated, MAX_CARD_NODES } from '../traffic/exchanges.js';
import { reachOf } from '../traffic/flight.js';
import { transitAt } from '../transit.js';
import { ARROWS, BAND, DIMMED, MAX_SPARSE_NODES } from '../visual-language.js';
import { arrowScale, COARSE_STRIDE, strokePart } from './arrow.js';
import { drawCard, placeCard } from './comparison-card.js';
import { disc, radiusOf } from './nodes.js';
import { drawOutlined, measure, write } from './text.js';

/** @import { Band } from '../traffic/bands.js' */
/** @import { Exchange } from '../traffic/exchanges.js' */
/** @import { Path } from '../layout/paths.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

const MAX_TAGS = 3;
/** Where along its band a tag may stand, in order of preference. */
const TAG_SHARES = [0.5, 0.35, 0.65, 0.22, 0.78];
/** In ems. */
const TAG = { height: 1.6, padding: 0.65 };

/**
 * Draws the bands, and places their card and tags.
 * @param {Context} context
 * @param {Scene} scene
 */
export function drawBands(context, scene) {
  const { exchanges, arrows, space } = scene;
  if (exchanges.length === 0) return;
  for (const exchange of exchanges) {
    if (exchange.isPale) drawPaleBand(context, scene, exchange);
    else drawBand(context, scene, exchange, /** @type {Band} */ (exchange.band));
  }
  uncoverNodes(context, scene);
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
  const current = tagged.filter((one) => !isOutdated(scene, one));
  for (const exchange of current.slice(-MAX_TAGS)) placeTag(context, scene, exchange);
}

/**
 * Returns the scene's arrows, without the routine ones whose heads are under a card or a tag.
 * @param {Scene} scene
 */
export function uncoveredArrows(scene) {
  const { exchanges, arrows } = scene;
  const covers = exchanges.flatMap(({ card, tag }) => card?.box ?? tag ?? []);
  const isCovered = (/** @type {Scene['arrows'][number]} */ { variant, path, share }) =>
    !['news', 'past'].includes(variant) && covers.some((box) => overlaps(box, headBox(scene, path, share)));
  return arrows.filter((arrow) => !isCovered(arrow));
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
  const stride = layout.count > MAX_SPARSE_NODES ? COARSE_STRIDE : 1;
  strokePart(context, whole, 0, end, palette[BAND.fill], width, stride);
  for (const side of [-0.5, 0.5])
    strokePart(context, shifted(whole, side * width), 0, end, palette[BAND.edge], edge, stride);
  context.globalAlpha = 1;
}

/**
 * Draws a comparison that has found nothing.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Exchange} exchange
 */
function drawPaleBand(context, scene, exchange) {
  const [{ fate, sent_at: sentAt }] = exchange.messages;
  const transit = transitAt(scene, sentAt);
  const { path, width } = /** @type {Band} */ (exchange.band);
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
  // On an ellipse, a band goes around all nodes but its own two.
  const covered = scene.layout.isEllipse
    ? new Set(scene.exchanges.flatMap(({ caller, peer }) => [caller - 1, peer - 1]))
    : x.keys();
  for (const i of covered) if (!Number.isNaN(x[i])) disc(context, x[i], y[i], radiusOf(scene, i), '#000');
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

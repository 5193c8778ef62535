/** Places nodes on an ellipse. No three are in line, so arrows can be straight, and halves stand left and right. */
import { MIN_RADIUS_FOR_VALUE } from './boxes.js';

const SAMPLES = 720;
/** Clusters up to this size prefer wide spacing, which fits a glow, a timer and an arrow between neighbors. */
const MAX_LARGE = 12;
/** From one center to the next, in radii. */
const PITCH = { large: 3.5, tight: 2.75, small: 2.35 };
/** In ems. Nodes stand more tightly if that gives them this radius, which has room for a word. */
const WORD_RADIUS = 2.05;
/** The radius, in ems, at which a replica can show a two-digit number. Spacing is reduced to reach this radius. */
export const NUMBER_RADIUS = 0.9;
/** Tags hang below their nodes, so a vertical distance counts for less. */
const TAGGED_STRETCH = 0.75;
/** The longer axis over the shorter. On a flatter ellipse, arrows would graze the nodes between their ends. */
const MAX_ASPECT = { few: 2.2, many: 1.75 };
const MAX_FEW = 8;
/** On a lower stage, only the flatter ellipse is long enough for nodes with words. */
const LOW_HEIGHT_PX = 320;
/** As a share of the stage's shorter side. */
const MAX_RADIUS = { roomy: 0.113, tight: 0.15 };

/**
 * Returns points clockwise from the top, each with its distance along the ellipse.
 * @param {import('./ring.js').Track} axes
 * @param {number} stretch The weight of vertical distances.
 */
export function outline({ rx, ry }, stretch) {
  const points = [{ x: 0, y: -ry, distance: 0 }];
  for (let i = 1; i <= SAMPLES; i += 1) {
    const [angle, last] = [(2 * Math.PI * i) / SAMPLES, points[i - 1]];
    const [x, y] = [rx * Math.sin(angle), -ry * Math.cos(angle)];
    points.push({ x, y, distance: last.distance + Math.hypot(x - last.x, stretch * (y - last.y)) });
  }
  return points;
}

/**
 * @param {import('./layout.js').Layout} layout
 * @param {{ width: number, height: number, tagWidth?: number }} size
 */
export function placeOnEllipse(layout, { width, height, tagWidth = 0 }) {
  const { count, middle, letters } = layout;
  const pitch = count <= MAX_LARGE ? PITCH.large : PITCH.small;
  const isFlat = count <= MAX_FEW || (count <= MAX_LARGE && height < LOW_HEIGHT_PX);
  const aspect = isFlat ? MAX_ASPECT.few : MAX_ASPECT.many;
  const axesFor = (/** @type {number} */ radius) => {
    const rx = Math.max(1, 0.48 * width - Math.max(1.15 * radius, count <= MAX_LARGE ? tagWidth / 2 : 0));
    const ry = Math.max(1, height / 2 - 0.4 * letters - 1.15 * radius);
    return { rx: Math.min(rx, aspect * ry), ry: Math.min(ry, aspect * rx) };
  };
  /** @type {(largest: number, radii: number) => number} */
  const fitting = (largest, radii) => {
    let radius = largest;
    // Smaller nodes leave a longer ellipse; a few steps settle both.
    for (let step = 0; step < 4; step += 1) {
      radius = Math.min(largest, outline(axesFor(radius), 1)[SAMPLES].distance / count / radii);
    }
    return radius;
  };
  const roomy = fitting(MAX_RADIUS.roomy * Math.min(width, height), pitch);
  const tight = fitting(Math.min(WORD_RADIUS * letters, MAX_RADIUS.tight * height), PITCH.tight);
  const numbered = fitting(NUMBER_RADIUS * letters, PITCH.small);
  const radius = Math.max(roomy, numbered, tight >= MIN_RADIUS_FOR_VALUE * letters ? tight : 0);
  const points = outline(axesFor(radius), tagWidth > 0 ? TAGGED_STRETCH : 1);
  // With an odd count, the smaller half is centered on the right.
  const offset = count % 2 === 0 ? 0.5 : 0.75;
  for (let i = 0; i < count; i += 1) {
    const wanted = ((i + offset) / count) * points[SAMPLES].distance;
    const next = points.findIndex(({ distance }) => distance >= wanted);
    const [from, to] = [points[next - 1], points[next]];
    const share = (wanted - from.distance) / (to.distance - from.distance);
    layout.x[i] = middle.x + from.x + share * (to.x - from.x);
    layout.y[i] = middle.y + from.y + share * (to.y - from.y);
  }
  Object.assign(layout, { radius, track: axesFor(radius), isEllipse: true });
}

/** The hash ring through a lesson's placed nodes, with one key and its preference list. */
import { LINE_HEIGHT } from '../../stage/layout/boxes.js';
import { measure, write } from '../../stage/marks/text.js';
import { labelOf } from '../../stage/staged.js';

/** @import { Scene } from '../../stage/scene.js' */

const TURN = 2 * Math.PI;
const WEIGHT = 600;
/** In ems. */
const SIZES = { ring: 0.12, band: 1.1, key: 0.4, gap: 0.7 };
/** Where along the list its name may stand, in order of preference. */
const NAME_SHARES = [0.9, 0.5, 0.7, 0.25, 0.15, 0.8, 1, 0.2, 0.3, 0.4, 0.6];

/**
 * Returns the ring in pixels, and the angles at which the list starts and ends. Returns null if no ring is staged.
 * @param {Scene} scene
 */
function geometryOf({ view: { ring }, layout: { isPlaced, isUpright, x, y, bounds } }) {
  if (!ring || !isPlaced || !bounds) return null;
  const { center, radii, key } = isUpright ? ring.upright : ring.oval;
  const [[cx, cy], [rx, ry]] = [center, radii].map(([a, b]) => [(a * bounds.x) / 100, (b * bounds.y) / 100]);
  const from = (key - 0.25) * TURN;
  const last = Math.atan2((y[ring.last - 1] - cy) / ry, (x[ring.last - 1] - cx) / rx);
  return { ring, cx, cy, rx, ry, from, to: from + ((last - from + 2 * TURN) % TURN) };
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawPreferenceList(context, scene) {
  const geometry = geometryOf(scene);
  if (!geometry) return;
  const { cx, cy, rx, ry, from, to } = geometry;
  const { palette, letters } = scene;
  /** @type {(until: number, color: string, ems: number) => void} */
  const stroke = (until, color, ems) => {
    context.beginPath();
    context.ellipse(cx, cy, rx, ry, 0, from, until);
    context.strokeStyle = color;
    context.lineWidth = ems * letters;
    context.stroke();
  };
  stroke(from + TURN, palette.speck, SIZES.ring);
  stroke(to, palette.line, SIZES.band);
  context.beginPath();
  context.arc(cx + rx * Math.cos(from), cy + ry * Math.sin(from), SIZES.key * letters, 0, TURN);
  context.fillStyle = palette.ink;
  context.fill();
}

/**
 * Reserves the key's dot, and labels the key and the list, outside the ring if there is room.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawPreferenceNames(context, scene) {
  const geometry = geometryOf(scene);
  if (!geometry) return;
  const { ring, cx, cy, rx, ry, from, to } = geometry;
  const { palette, letters, space, view } = scene;
  const dot = 2 * SIZES.key * letters;
  space.reserve({ x: cx + rx * Math.cos(from), y: cy + ry * Math.sin(from), width: dot, height: dot });
  if (!ring.isNamed) return;
  const names = [
    { label: ring.labels.key, angles: [from] },
    { label: ring.labels.list, angles: NAME_SHARES.map((share) => from + share * (to - from)) },
  ];
  context.fillStyle = palette.soft;
  context.textAlign = 'center';
  for (const { label, angles } of names) {
    const text = labelOf(view, label);
    const [width, height] = [measure(context, text, WEIGHT, letters) + letters, LINE_HEIGHT * letters];
    const candidateAt = (/** @type {number} */ index) => {
      const [angle, side] = [angles[index % angles.length], index < angles.length ? 1 : -1];
      const normal = Math.atan2(rx * Math.sin(angle), ry * Math.cos(angle));
      const [dx, dy] = [side * Math.cos(normal), side * Math.sin(normal)];
      const gap = SIZES.gap * letters + Math.abs((dx * width) / 2) + Math.abs((dy * height) / 2);
      const [x, y] = [cx + rx * Math.cos(angle) + dx * gap, cy + ry * Math.sin(angle) + dy * gap];
      return { box: { x, y, width, height }, cost: index };
    };
    const placed = space.place(`ring ${label}`, 2 * angles.length, candidateAt, { isRequired: true });
    if (placed) write(context, text, placed.box.x, placed.box.y, WEIGHT, letters);
  }
}

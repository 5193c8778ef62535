/**
 * Up to sixty nodes stand on one ring, clockwise from the top left, so that each is found by counting; the middle stays free for the number.
 * Sizes are those of the drawn design, on a stage of 1920 by 744, or of 390 by 484 where it is upright.
 */
import { placeOnEllipse } from './ellipse.js';

/** @import { Layout, Size } from './layout.js' */
/** @typedef {{ x: number, y: number }} Point */

/** A rectangle with round ends: half of its width and height, from the middle. @typedef {{ rx: number, ry: number }} Track */

/** Up to so many nodes are large and stand at the corners of a box. */
const AT_CORNERS = 4;
/** Up to so many have room around their rim for a glow or a timer, and between them for a straight arrow. */
const LARGE = 12;
/** From one centre to the next, in radii. */
const PITCH = 2.42;
const LARGE_PITCH = 3;
/** The middle of the number, and of the words below it, in sizes of the number. */
const NUMBER = Object.freeze({ middle: -0.27, below: 0.75 });

/** The largest drawing that fits: as on a wall, or as on a phone. @param {Layout} layout @param {Size} size */
export function placeRing(layout, { width, height, number = true, isMiddleFree, tagWidth, margin = 0 }) {
  const wall = Math.min(width / 1920, height / 744);
  const phone = Math.min(width / 390, height / 484);
  const { count } = layout;
  layout.middle = { x: width / 2, y: height / 2 };
  if (count <= AT_CORNERS) placeCorners(layout, width, wall, phone);
  else if (isMiddleFree) placeOnEllipse(layout, { width: width - 2 * margin, height: height - 2 * margin, tagWidth });
  else placeOnTrack(layout, width, height, wall);
  layout.unit = count <= 8 ? layout.radius / 122 : wall;
  layout.pitch = layout.radius * PITCH;
  layout.hasQueues = layout.isEllipse && margin > 0;
  if (!number) return;
  const room = layout.track ? (layout.track.rx - 1.3 * layout.radius - 2.5 * layout.letters) / (0.25 * (2 * String(count).length + 4)) : Infinity;
  const tallest = layout.track ? Math.min(0.15 * height, 0.45 * (layout.track.ry - layout.radius)) : 0.15 * height;
  const size = Math.max(layout.letters, Math.min(tallest, 0.125 * width, room));
  layout.number = { x: layout.middle.x, y: layout.middle.y + size * NUMBER.middle, size, below: Math.max(size * NUMBER.below, size / 2 + 0.6 * layout.letters) };
}

/** @param {Layout} layout @param {number} width @param {number} wall @param {number} phone */
function placeCorners(layout, width, wall, phone) {
  const upright = 64 * phone > 122 * wall;
  const radius = upright ? 64 * phone : 122 * wall;
  const ry = upright ? 150 * phone : 204 * wall;
  const rx = upright ? Math.min(width / 2 - radius - 31 * phone, 1.5 * ry) : 460 * wall;
  /** @type {Record<number, [number, number][]>} */
  const places = {
    1: [[0, 0.9]],
    2: upright ? [[0, -1], [0, 1]] : [[-1, 0], [1, 0]],
    3: [[-1, -1], [1, -1], [0, 1]],
    4: [[-1, -1], [1, -1], [1, 1], [-1, 1]],
  };
  layout.radius = radius;
  places[layout.count].forEach(([x, y], i) => {
    layout.x[i] = layout.middle.x + x * rx;
    layout.y[i] = layout.middle.y + y * ry;
  });
}

/** @param {Layout} layout @param {number} width @param {number} height @param {number} wall */
function placeOnTrack(layout, width, height, wall) {
  const { count, middle } = layout;
  const large = count <= LARGE;
  const rim = large ? 0.15 : 0; // in radii
  const margin = { x: large && width > 2 * height ? 0.11 * width : Math.min(0.04 * width, 76 * Math.max(wall, 0.3)), y: (large ? 0.015 : 0.038) * height };
  const most = 0.113 * Math.min(height, width);
  // Smaller circles leave a longer track: a few steps settle both.
  let radius = most;
  /** @type {Track} */
  let track = { rx: 0, ry: 0 };
  for (let step = 0; step < 12; step += 1) {
    track = { rx: width / 2 - margin.x - radius * (1 + rim), ry: height / 2 - margin.y - radius * (1 + rim) };
    radius = Math.min(most, (radius + lengthOf(track) / count / (large ? LARGE_PITCH : PITCH)) / 2);
  }
  const pitch = lengthOf(track) / count;
  // The top lies between two nodes, so that left and right mirror each other.
  const before = Math.max(1, Math.round(Math.max(0, track.rx - track.ry) / pitch));
  layout.radius = radius;
  layout.track = track;
  for (let i = 0; i < count; i += 1) {
    const { x, y } = along(track, (i - before + 0.5) * pitch);
    layout.x[i] = middle.x + x;
    layout.y[i] = middle.y + y;
  }
}

/** @param {Track} track */
const lengthOf = ({ rx, ry }) => 4 * Math.abs(rx - ry) + 2 * Math.PI * Math.min(rx, ry);

/** A point so far along the track, clockwise from the middle of the top. @param {Track} track @param {number} way @returns {Point} */
function along({ rx, ry }, way) {
  const bend = Math.min(rx, ry);
  const [across, down] = [rx - bend, ry - bend]; // half of the straight pieces; one of them is none
  const whole = lengthOf({ rx, ry });
  const at = ((way % whole) + whole) % whole;
  const mirrored = at > whole / 2;
  let rest = mirrored ? whole - at : at;
  const place = (/** @type {number} */ x, /** @type {number} */ y) => ({ x: mirrored ? -x : x, y });
  if (rest <= across) return place(rest, -ry);
  rest -= across;
  const corner = (Math.PI / 2) * bend;
  if (rest <= corner) return place(across + bend * Math.sin(rest / bend), -down - bend * Math.cos(rest / bend));
  rest -= corner;
  if (rest <= 2 * down) return place(rx, -down + rest);
  rest -= 2 * down;
  if (rest <= corner) return place(across + bend * Math.cos(rest / bend), down + bend * Math.sin(rest / bend));
  return place(across - (rest - corner), ry);
}

/** How deep inside the track a point lies, and the direction that leads deeper. @param {Track} track @param {number} x @param {number} y  From the middle. */
export function depthIn({ rx, ry }, x, y) {
  const bend = Math.min(rx, ry);
  const dx = x - Math.max(bend - rx, Math.min(rx - bend, x));
  const dy = y - Math.max(bend - ry, Math.min(ry - bend, y));
  const far = Math.hypot(dx, dy) || 1;
  return { depth: bend - far, dx: -dx / far, dy: -dy / far };
}

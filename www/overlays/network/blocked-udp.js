/** Block UDP: a firewall that drops datagrams and lets TCP through. */
import { everybody } from '../../actions/targets.js';
import { namesOf } from '../../engine/acts.js';
import { drawBackdrop, measure, write } from '../../stage/marks/text.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { Cuts } from '../../engine/types.js' */

const LABEL_WEIGHT = 600;
/** Places for the label, best first, as shares of the free width and height. */
const LABEL_SPOTS = [0, 1].flatMap((y) => [0.5, 0, 1].map((x) => ({ x, y })));

/** @param {{ cuts: Cuts }} run */
const isUdpBlocked = ({ cuts }) => cuts.udp_blocks.length > 0;

/**
 * Gives a command and says what it did, even in the opening, whose captions know nothing of UDP.
 * @param {App} app
 * @param {string} command
 * @param {string} did
 */
async function give(app, command, did) {
  await app.command(command, did);
  app.say(did);
}

/** @param {App} app */
function block(app) {
  const chosen = new Set(app.view.chosen);
  const rest = everybody(app).filter((node) => !chosen.has(node));
  if (chosen.size === 0 || rest.length === 0) return give(app, 'block-udp all', words.did.blockedUdp);
  return give(app, `block-udp ${namesOf(chosen)} | ${namesOf(rest)}`, words.did.blockedUdpOf([...chosen]));
}

/** @param {App} app */
function unblock(app) {
  const { unblockedUdp, healed } = words.did;
  return give(app, 'heal', app.run.shown.cut ? `${unblockedUdp} ${healed}` : unblockedUdp);
}

/** @type {import('../../actions/gate.js').Action} */
export const blockUdp = {
  place: 'more',
  gives: 'block-udp',
  can: ({ run, session }) => run.shown.nodes > 1 && !session.isIn('real'),
  name: ({ run }) => (isUdpBlocked(run) ? 'unblockUdp' : 'blockUdp'),
  act: (app) => (isUdpBlocked(app.run) ? unblock(app) : block(app)),
};

/**
 * Returns the blocks that can be drawn as links from one group to another. A node that is on both sides counts for
 * the smaller one, and a block within one group has no link.
 * @param {Cuts} cuts
 * @returns {Cuts['one_way']}
 */
export function udpLinksOf({ udp_blocks: blocks }) {
  return blocks.flatMap(([from, to]) => {
    const smaller = new Set(from.length <= to.length ? from : to);
    const apart = (from.length <= to.length ? to : from).filter((node) => !smaller.has(node));
    if (apart.length === 0) return [];
    return [from.length <= to.length ? [from, apart] : [apart, to]];
  });
}

/**
 * Says that only UDP is blocked, since the links look like any blocked link, and a block of all nodes has none.
 * @param {CanvasRenderingContext2D} context
 * @param {import('../../stage/scene.js').Scene} scene
 */
export function drawUdpLabel(context, { run, size, letters, palette, space }) {
  if (!isUdpBlocked(run)) return;
  const text = words.stage.udpBlocked;
  const [width, height] = [measure(context, text, LABEL_WEIGHT, letters) + letters, 1.7 * letters];
  const candidateAt = (/** @type {number} */ index) => {
    const x = letters + width / 2 + LABEL_SPOTS[index].x * (size.width - width - 2 * letters);
    const y = 2 + height / 2 + LABEL_SPOTS[index].y * (size.height - height - 4);
    return { box: { x, y, width, height }, cost: index };
  };
  const { box } = space.place('blocked UDP', LABEL_SPOTS.length, candidateAt, { isRequired: true }) ?? candidateAt(0);
  drawBackdrop(context, box, palette.ink);
  context.fillStyle = palette.paper;
  context.textAlign = 'center';
  write(context, text, box.x, box.y, LABEL_WEIGHT, letters);
}

// The stage's two rules for a lesson's step: every change shows its cause, and text stays where it was put.
import { isUp } from '../../../www/engine/frame.js';
import { overlaps } from '../../../www/stage/layout/boxes.js';
import { isShown } from '../../../www/stage/layout/placed.js';
import { legendOf } from '../../../www/stage/legend.js';
import { glue } from '../views/render.js';

/** Among more nodes, the stage draws no causes. */
const MAX_NODES = 24;
const BELIEF_LINES = ['belief', 'accused', 'takeover'];
const MAX_LOG_LINES = 100_000;

/** How much has been checked. */
export const counts = { changes: 0, news: 0, texts: 0 };

/** Returns all that a node holds, believes and has counted at a moment. */
function stateAt(engine, node, at) {
  engine.seek(Math.max(0, at));
  return JSON.stringify([engine.cards({ nodes: [node] })[0].rows, engine.progress(node).tallies]);
}

/** Returns the nodes that got the update, a new role or a belief that the stage shows. Commands need no arrow. */
function changedNodes({ view, frame }, engine) {
  const heard = [...frame.heard_at.keys()].filter((i) => frame.heard_at[i] > view.since && frame.parent[i] > 0);
  const lines = engine.log(0, MAX_LOG_LINES).filter(({ at_us: at }) => at > view.since && at <= frame.now);
  const believers = lines.filter(({ kind }) => BELIEF_LINES.includes(kind) && (view.badges || kind === 'takeover'));
  return new Set([...heard.map((i) => i + 1), ...believers.map(({ node }) => node)]);
}

/** Lists what breaks the first rule in a step's last scene. A second simulation says what changed. */
export function faultsOfCauses(scene, texts, setup) {
  const { view, frame, layout, arrows, kinds, run } = scene;
  if (frame.nodes > MAX_NODES) return [];
  const engine = new glue.Workshop({ ...setup, commands: run.history.commands });
  engine.advance(frame.now, Infinity);
  const faults = [];
  for (const node of changedNodes(scene, engine)) {
    if (!isShown(layout, node - 1) || !isUp(frame, node - 1)) continue;
    counts.changes += 1;
    const isTold = arrows.some(({ message, variant }) => message.to === node && variant === 'news');
    const hasPath = (view.paths || view.arrange === 'tree') && frame.parent[node - 1] > 0;
    const isNoted = texts.get(`cause ${node}`);
    if (!isTold && !hasPath && !isNoted) faults.push(`node ${node} has changed without a visible cause`);
  }
  const dues = arrows.map(({ message: { from, to, kind, sent_at: at } }) => engine.message(from, to, kind, at));
  for (const [i, { message, variant }] of arrows.entries()) {
    const name = `the arrow ${message.from} → ${message.to} (${kinds[message.kind].name})`;
    const due = dues[i].arrives_at;
    if (due > frame.now && variant !== 'lost' && !view.inFlight) faults.push(`${name} hangs in the air`);
    if (variant !== 'news') continue;
    counts.news += 1;
    // A paused node reads a message later than it arrives.
    const end = run.acts.some(({ verb }) => verb === 'thaw') ? Math.max(due, frame.now) : due;
    const isIdle = stateAt(engine, message.to, due - 1) === stateAt(engine, message.to, end);
    if (isIdle) faults.push(`${name} is drawn as news, but changes nothing`);
  }
  engine.free();
  return faults;
}

/** Whether a box has moved by more than its change of size explains. */
const hasMoved = (a, b) =>
  Math.abs(a.x - b.x) > Math.abs(a.width - b.width) / 2 + 1 ||
  Math.abs(a.y - b.y) > Math.abs(a.height - b.height) / 2 + 1;

/** Checks the second rule over the scenes of one step. */
export class TextWatch {
  #boxes = new Map();
  #legend = null;
  #nodes = '';

  /** `texts` has the box of each text that asked for room, or null if it got none. */
  faultsOf(scene, texts) {
    const faults = [];
    // In a tree that grows, text moves with its node.
    const nodes = `${scene.layout.x} ${scene.layout.y}`;
    if (nodes !== this.#nodes) this.#boxes.clear();
    this.#nodes = nodes;
    const placed = [...texts].filter(([, box]) => box);
    for (const [i, [key, box]] of placed.entries()) {
      counts.texts += 1;
      if (this.#boxes.has(key) && hasMoved(box, this.#boxes.get(key))) faults.push(`the text “${key}” has moved`);
      this.#boxes.set(key, box);
      const [other] = placed.slice(0, i).find(([, earlier]) => overlaps(box, earlier, -2)) ?? [];
      if (other) faults.push(`the text “${key}” covers “${other}”`);
    }
    const labeled = scene.labels.filter(({ key, opacity = 1 }) => this.#boxes.has(key) && opacity === 1);
    const blank = [...texts.keys(), ...labeled.map(({ key }) => key)].filter((key) => !texts.get(key));
    faults.push(...[...new Set(blank)].map((key) => `the text “${key}” is blank`));
    const legend = legendOf(scene).map(({ label }) => label);
    if (this.#legend && String(legend) !== this.#legend) faults.push(`the legend has changed to “${legend}”`);
    this.#legend = String(legend);
    return faults;
  }
}

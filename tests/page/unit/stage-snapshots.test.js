// Small scenes, painted by the real painter in the style sheets' colors, and compared with tests/snapshots/stage/.
// With REWRITE set, this test writes those files. Open one in a browser to see it.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { OPENING, openingAt } from '../../../www/session/opening.js';
import { FONT } from '../../../www/stage/scene.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';
import { SvgCanvas } from '../views/svg-canvas.js';

const FOLDER = new URL('../../snapshots/stage/', import.meta.url);
const STYLE_SHEETS = ['colors.css', 'theme.css'];
const THEME_SELECTORS = { light: [':root'], dark: [':root', ':root[data-theme="dark"]'] };

const scenarioOf = ({ protocol, nodes, knobs }) =>
  [`protocol ${protocol}`, `nodes ${nodes}`, ...Object.entries(knobs).map((knob) => `set ${knob.join(' ')}`)].join(
    '; ',
  );
const OPENING_RUN = scenarioOf(OPENING);
const EXERCISE = 'at 0s kill 5; at 0s inject 1 pizza; at 25s restart 5; at 30s anti-entropy on';
const SLOW_RUMOR = 'protocol rumor; set latency 800ms';
const MISSED_UPDATE =
  'at 0s inject 1 pizza; at 4s kill 3; at 4s inject 1 sushi; at 15s restart 3; at 15s anti-entropy on';
const ANTI_ENTROPY = 'protocol anti-entropy; nodes 6; set latency 300ms';
const KILL = 'protocol swim; nodes 6; set latency 100ms; at 1s kill 3';
const PARTITION = `${SLOW_RUMOR}; nodes 6; at 0s partition 1-3 | 4-6; at 0s inject 1 pizza`;
const FAILOVER = 'protocol redis; nodes 6; set node-timeout 2s; at 1s kill 1';
const NAMED_GRAPH = 'nodes 4; topology lists 1:2,3 2:1,3 3:1,2,4 4:3 names Ann Bob%20Jr. Cy Zoë';
/** Free play shows the question that the latest action raises. */
const FREE_PLAY = { asks: true };

/** Each scene is its scenario at the time `seconds`, with seed 1. */
const SCENES = {
  opening: { scenario: `${OPENING_RUN}; at 0s inject 1 pizza`, seconds: 1.2 },
  repair: { scenario: `${OPENING_RUN}; ${MISSED_UPDATE}`, seconds: 17 },
  comparing: { scenario: `${ANTI_ENTROPY}; at 0s inject 1 pizza`, seconds: 2.5, view: FREE_PLAY, theme: 'dark' },
  spreading: { scenario: `${SLOW_RUMOR}; nodes 8; at 0s inject 1 pizza`, seconds: 2.5, view: FREE_PLAY },
  'kill-suspected': { scenario: KILL, seconds: 4, view: FREE_PLAY },
  'kill-detected': { scenario: KILL, seconds: 12, view: FREE_PLAY },
  'lost-message': { scenario: `${SLOW_RUMOR}; nodes 4; set loss 50%; at 0s inject 1 pizza`, seconds: 1.5 },
  partition: { scenario: PARTITION, seconds: 3.5, view: FREE_PLAY },
  'cut-link': { scenario: `${SLOW_RUMOR}; nodes 4; at 0s cut 1 | 3; at 0s inject 1 pizza`, seconds: 1.5 },
  grid: { scenario: `${SLOW_RUMOR}; nodes 64; at 0s inject 1`, seconds: 3.5 },
  'ring-topology': { scenario: `${SLOW_RUMOR}; nodes 8; topology ring; at 0s inject 1 pizza`, seconds: 2.5 },
  names: { scenario: `${SLOW_RUMOR}; ${NAMED_GRAPH}; at 0s inject 1 pizza`, seconds: 1.5 },
  failover: { scenario: FAILOVER, seconds: 8, view: FREE_PLAY },
  dark: { scenario: `${PARTITION}; at 3s kill 5`, seconds: 3.5, theme: 'dark' },
  'lossy-round': {
    scenario: `${scenarioOf(openingAt(50))}; set loss 70%; at 0s inject 1 pizza`,
    seconds: 14,
    view: FREE_PLAY,
  },
  // The dots are set pixel by pixel, so this has only their arrows.
  'thousand-round-2': {
    scenario: `${scenarioOf(openingAt(1000))}; set fanout 3; at 0s inject 1 pizza`,
    seconds: 2,
    view: FREE_PLAY,
  },
  'riak-join': { scenario: 'protocol riak; nodes 8; at 1s add-node', seconds: 120, view: FREE_PLAY },
  phone: { scenario: KILL, seconds: 4, view: FREE_PLAY, size: STAGES.phone },
};
for (const nodes of [6, 12, 50]) {
  const scenario = `${scenarioOf(openingAt(nodes))}; ${EXERCISE}`;
  const exercise = { scenario, view: { ...FREE_PLAY, countsAside: true }, size: STAGES.lesson };
  SCENES[`exercise-${nodes}-restarted`] = { ...exercise, seconds: 26 };
  SCENES[`exercise-${nodes}-repaired`] = { ...exercise, seconds: 40 };
}

/** Returns the colors that the style sheets give a theme. Asking for any other color throws. */
function paletteOf(theme) {
  const read = (file) => readFileSync(new URL(`../../../www/style/${file}`, import.meta.url), 'utf8');
  const rules = [
    ...STYLE_SHEETS.map(read)
      .join('\n')
      .matchAll(/^(:root\S*) \{([^}]*)\}/gm),
  ];
  const colors = new Map();
  for (const selector of THEME_SELECTORS[theme]) {
    for (const [, , body] of rules.filter((rule) => rule[1] === selector)) {
      for (const [, name, value] of body.matchAll(/--([\w-]+): ([^;]+);/g)) colors.set(name, value);
    }
  }
  return new Proxy({}, { get: (_, name) => colors.get(name) ?? assert.fail(`no style sheet defines --${name}`) });
}

function svgOf({ scenario, seconds, view = {}, size = STAGES.besideEvents, theme = 'light' }) {
  const { engine } = play(scenario, seconds);
  const ground = new SvgCanvas('ground');
  const air = new SvgCanvas('air');
  stageOf(engine, size, { showsStopRule: true, ...view }, { ground, air, palette: paletteOf(theme) })();
  engine.free();
  const font = FONT.replaceAll('"', "'");
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width}" height="${size.height}" font-family="${font}">`,
    `<desc>${scenario}; shown at ${seconds} s</desc>`,
    ...ground.lines(),
    ...air.lines(),
    '</svg>',
    '',
  ].join('\n');
}

if (process.env.REWRITE) {
  const pictures = Object.entries(SCENES).map(([name, scene]) => [name, svgOf(scene)]);
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER);
  for (const [name, svg] of pictures) writeFileSync(new URL(`${name}.svg`, FOLDER), svg);
}

function assertUnchanged(name) {
  const recorded = readFileSync(new URL(`${name}.svg`, FOLDER), 'utf8').split('\n');
  const painted = svgOf(SCENES[name]).split('\n');
  const line = painted.findIndex((text, i) => text !== recorded[i]);
  const report = [
    `tests/snapshots/stage/${name}.svg differs from line ${line + 1}.`,
    `recorded: ${recorded[line]}`,
    `painted:  ${painted[line]}`,
    'If you meant to change the picture, run "cargo xtask generate" and review the diff.',
  ];
  assert.ok(line === -1, report.join('\n'));
}

test('the stage paints each scene as in its snapshot', async (t) => {
  for (const name of Object.keys(SCENES)) await t.test(name, () => assertUnchanged(name));
});

test('every snapshot belongs to a scene', () => {
  // macOS adds hidden files.
  const files = readdirSync(FOLDER).filter((file) => !file.startsWith('.'));
  const expected = Object.keys(SCENES).map((name) => `${name}.svg`);
  assert.deepEqual(files.sort(), expected.sort());
});

// These rules hold even when the snapshots are renewed.

function paint({ scenario, seconds }) {
  return stageOf(play(scenario, seconds).engine, STAGES.besideEvents)();
}

test('an arrowhead is about as wide as it is long', () => {
  const { heads } = paint(SCENES.opening);
  assert.ok(heads.length > 0);
  for (const [tip, left, , right] of heads) {
    const width = Math.hypot(left.x - right.x, left.y - right.y);
    const length = Math.hypot(tip.x - (left.x + right.x) / 2, tip.y - (left.y + right.y) / 2);
    assert.ok(width > 0.75 * length && width < 1.25 * length, `${width} px wide and ${length} px long`);
  }
});

test('nodes in a grid are wider than the gaps between them', () => {
  const { style, x, radius } = paint(SCENES.grid).scene.layout;
  assert.equal(style, 'grid');
  const gap = x[1] - x[0] - 2 * radius;
  assert.ok(gap > 0 && gap < 2 * radius, `a gap of ${gap} px between nodes of radius ${radius} px`);
});

test('informed nodes are blue in both themes', () => {
  for (const theme of Object.keys(THEME_SELECTORS)) {
    // The first circle is node 1, which wrote the update.
    const [, fill] = /<circle [^>]*fill="#(\w{6})"/.exec(svgOf({ ...SCENES.opening, theme }));
    const [red, green, blue] = Buffer.from(fill, 'hex');
    assert.ok(blue > green && blue > 2 * red, `${theme}: #${fill}`);
  }
});

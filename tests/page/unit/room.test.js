// What gets room beside the nodes, situation by situation.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roomFor } from '../../../www/stage/room.js';

const RUMOR = { nodes: 12, believes: false, hasShards: false };
const MEMBERSHIP = { nodes: 12, believes: true, hasShards: false };
const SHARDS = { nodes: 6, believes: true, hasShards: true };
const NARROW = { isWide: false, isUpright: false };
const UPRIGHT_PHONE = { isWide: false, isUpright: true };
const UPRIGHT_TABLET = { isWide: true, isUpright: true };
const NOTHING_OPEN = {
  workbench: false,
  editor: false,
  whatIf: false,
  stepper: false,
  views: false,
  secondRun: false,
};

/** Free play on a laptop, with a question and its count on the stage. Each row lists how it differs from this. */
const FREE_PLAY = {
  isFree: true,
  asks: true,
  hasCount: true,
  wantsList: 'if-useful',
  cluster: RUMOR,
  open: NOTHING_OPEN,
  screen: { isWide: true, isUpright: false },
  kept: null,
};
const LESSON = { isFree: false, asks: false, wantsList: false };
const TAKEN_OVER = { isFree: false, wantsList: false, cluster: MEMBERSHIP };
const NO_COUNT = { hasCount: false, cluster: MEMBERSHIP };

/** @param {keyof typeof NOTHING_OPEN} panel */
const open = (panel) => ({ open: { ...NOTHING_OPEN, [panel]: true } });

/**
 * A situation, its demands, where its story goes, and the room's flags that are set.
 * @type {[string, object, string, string[]][]}
 */
const SITUATIONS = [
  ['free play on a laptop', {}, 'list', ['countsAside', 'hasLinks']],
  ['free play with 500 nodes', { cluster: { ...RUMOR, nodes: 500 } }, 'list', ['countsAside', 'hasLinks']],
  ['free play in a narrow window', { screen: NARROW }, 'footer', ['hasLinks']],
  ['membership in a narrow window', { screen: NARROW, cluster: MEMBERSHIP }, 'footer', ['hasLinks']],
  ['the list requested in a narrow window', { screen: NARROW, wantsList: true }, 'list', ['hasLinks']],
  [
    'shards with the list requested in a narrow window',
    { screen: NARROW, wantsList: true, cluster: SHARDS },
    'list',
    ['countsAside', 'hasLinks'],
  ],
  ['free play on an upright phone', { screen: UPRIGHT_PHONE }, 'footer', ['hasLinks']],
  ['the list requested on an upright phone', { screen: UPRIGHT_PHONE, wantsList: true }, 'footer', ['hasLinks']],
  ['free play on an upright tablet', { screen: UPRIGHT_TABLET }, 'footer', ['hasLinks']],
  ['an embedded run', { wantsList: false }, 'footer', ['hasLinks']],
  ['a rumor without a count', { hasCount: false }, 'none', ['hasLinks']],
  ['30 members without a count', { ...NO_COUNT, cluster: { ...MEMBERSHIP, nodes: 30 } }, 'list', ['hasLinks']],
  ['31 members without a count', { ...NO_COUNT, cluster: { ...MEMBERSHIP, nodes: 31 } }, 'line', ['hasLinks']],
  ['the opening exercise', { asks: false }, 'none', []],
  ['the opening exercise after a link is cut', { isFree: false }, 'none', ['hasLinks', 'keepsLayout']],

  ['one of the workbench’s sheets', open('workbench'), 'footer', ['hasLinks']],
  ['the program editor', open('editor'), 'footer', []],
  ['stepping through a program', { ...open('stepper'), ...NO_COUNT }, 'list', []],
  ['a view beside the stage', open('views'), 'none', []],
  ['comparing two runs', open('secondRun'), 'none', ['hasLinks']],

  ['a lesson step', { ...LESSON, cluster: MEMBERSHIP }, 'none', ['keepsLayout']],
  ['a lesson step with the event list', { ...LESSON, wantsList: true }, 'list', ['keepsLayout']],
  [
    'a lesson step with the event list on an upright phone',
    { ...LESSON, wantsList: true, screen: UPRIGHT_PHONE },
    'list',
    ['keepsLayout'],
  ],
  ['a lesson step with shards and the list', { ...LESSON, wantsList: true, cluster: SHARDS }, 'list', ['keepsLayout']],
  [
    'a lesson taken over, whose nodes leave a column',
    { ...TAKEN_OVER, kept: { hasColumn: true } },
    'list',
    ['countsAside', 'hasLinks', 'keepsLayout'],
  ],
  [
    'a lesson taken over, whose nodes fill the stage',
    { ...TAKEN_OVER, wantsList: true, kept: { hasColumn: false } },
    'none',
    ['hasLinks', 'keepsLayout'],
  ],
  ['a lesson taken over, before a question', { ...LESSON, kept: { hasColumn: true } }, 'none', ['keepsLayout']],
  ['real nodes in a class', { isFree: false, cluster: MEMBERSHIP }, 'list', ['hasLinks', 'keepsLayout']],
];

for (const [situation, demands, story, flags] of SITUATIONS) {
  test(`the room for ${situation}`, () => {
    const room = roomFor({ ...FREE_PLAY, ...demands });
    assert.deepEqual(room, {
      story,
      countsAside: flags.includes('countsAside'),
      hasLinks: flags.includes('hasLinks'),
      hasSecondRun: Boolean(demands.open?.secondRun),
      keepsLayout: flags.includes('keepsLayout'),
    });
    assert.ok(Object.isFrozen(room));
  });
}

// In free play, each side of a partition has one unbroken wall, and only a blocked arrow meets it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { distanceTo } from '../../../www/stage/layout/boxes.js';
import { pathBetween, pointAt, shareAtCrossing, straightPath } from '../../../www/stage/layout/paths.js';
import { EXHAUSTIVE } from '../sampling.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const SCREENS = {
  column: [
    { ...STAGES.lesson, height: 530 },
    { asks: true, countsAside: true },
  ],
  phone: [STAGES.phone, { asks: true, hasFooter: true }],
};
const PARTITIONS = [
  ['rumor', 4, ['1 | 2-4', '1,3 | 2,4', '1 | 2 | 3,4']],
  ['consul', 6, ['1 | 2-6', '2 | 1,3-6', '1,2 | 3,4 | 5,6']],
  ['dynamo', 6, ['4,6 | 1-3,5', '1,3,5 | 2,4,6']],
  ['riak', 8, ['3 | 1,2,4-8', '2-4 | 1,5-8']],
  ['swim', 12, ['3 | 1,2,4-12', '4,6 | 1-3,5,7-12', '1-4 | 5-8 | 9-12']],
  ['swim', 50, ['13 | 1-12,14-50']],
  ['redis', 6, ['1 | 2-6', '2 | 1,3-6', '5 | 1-4,6', '1-3 | 4-6', '2,5 | 1,3,4,6', '1,4 | 2,5 | 3,6']],
  ['redis', 12, ['1 | 2-12', '3 | 1,2,4-12']],
  ['redis', 18, ['1 | 2-18', '1-9 | 10-18']],
];

const pointsOf = (path) => Array.from({ length: 25 }, (_, i) => pointAt(path, i / 24));

/** Returns how many separate walls some lines form. */
function piecesOf(lines) {
  let pieces = [];
  for (const line of lines) {
    const ends = [line.slice(0, 2), line.slice(2)].map((end) => end.map((value) => value.toFixed(3)).join());
    const touched = pieces.filter((piece) => ends.some((end) => piece.includes(end)));
    pieces = [...pieces.filter((piece) => !touched.includes(piece)), [...ends, ...touched.flat()]];
  }
  return pieces.length;
}

function faultsOf({ layout, walls, run }) {
  const { sides } = run.cuts;
  const faults = piecesOf(walls) < new Set(sides).size ? [] : ['a broken wall'];
  const onWalls = walls.flatMap((wall) => pointsOf(straightPath(wall)));
  for (const from of sides.keys()) {
    const isOnNode = ({ x, y }) => Math.hypot(x - layout.x[from], y - layout.y[from]) < layout.radius;
    if (onWalls.some(isOnNode)) faults.push(`a wall on node ${from + 1}`);
    for (const to of [...sides.keys()].filter((other) => other !== from)) {
      const [path, name] = [pathBetween(layout, from, to), `${from + 1}>${to + 1}`];
      const meets = shareAtCrossing(path, walls) !== null;
      if (meets === (sides[from] === sides[to])) faults.push(`${name} ${meets ? 'crosses' : 'misses'} the wall`);
      const isOnCount = ({ x, y }) => layout.aside && distanceTo(layout.countRoom, x, y) === 0;
      if (pointsOf(path).some(isOnCount)) faults.push(`${name} crosses the count`);
    }
  }
  return faults;
}

for (const [protocol, nodes, partitions] of PARTITIONS.filter(([, size]) => EXHAUSTIVE || size < 50)) {
  test(`walls enclose the sides, and stop only blocked arrows: ${protocol} with ${nodes} nodes`, () => {
    const faults = partitions.flatMap((sides) => {
      const { engine } = play(`protocol ${protocol}; nodes ${nodes}; at 0s partition ${sides}`, 0.1);
      return Object.entries(SCREENS).flatMap(([name, screen]) =>
        faultsOf(stageOf(engine, ...screen)().scene).map((fault) => `${sides}, ${name}: ${fault}`),
      );
    });
    assert.deepEqual(faults, []);
  });
}

test('in the opening, arrows pass the count on their own side of the wall', () => {
  for (const sides of ['1 | 2-4', '2 | 1,3,4', '3 | 1,2,4', '4 | 1-3']) {
    const { engine } = play(`protocol rumor; nodes 4; at 0s inject 1; at 0s partition ${sides}`, 0.1);
    const faults = faultsOf(stageOf(engine, STAGES.lesson)().scene).filter((fault) => fault.includes('crosses'));
    assert.deepEqual(faults, [], sides);
  }
});

test('nodes move only if their side is scattered, and then only two change places', () => {
  const placesAfter = (command) => {
    const { engine } = play(`protocol swim; nodes 6; at 0s ${command}`, 0.1);
    const { x, y } = stageOf(engine, ...SCREENS.column)().scene.layout;
    return Array.from(x, (_, i) => `${x[i]} ${y[i]}`);
  };
  const usual = placesAfter('heal');
  assert.deepEqual(placesAfter('isolate 6,1'), usual);
  assert.equal(placesAfter('isolate 4,6').filter((place, i) => place !== usual[i]).length, 2);
});

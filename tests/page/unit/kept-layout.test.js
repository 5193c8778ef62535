// The layout of each lesson's pictures, before and after the lecturer acts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COURSE } from '../../../www/lessons/course.js';
import { scriptsOf, shownOn } from '../../../www/lessons/takes.js';
import { bordersOf } from '../../../www/overlays/network/borders.js';
import { distanceTo } from '../../../www/stage/layout/boxes.js';
import { keptLayout } from '../../../www/stage/layout/kept.js';
import { placeAsStaged } from '../../../www/stage/layout/placed.js';
import { glue } from '../views/render.js';
import { STAGES } from '../views/stage.js';

test('in a small cluster, placed nodes stay, and hidden nodes and the count cover none of them', () => {
  const size = { ...STAGES.lesson, ratio: 1 };
  const moved = [];
  for (const lesson of COURSE) {
    const scripts = new Map(scriptsOf(lesson, glue.parse_scenario(lesson.scenario)));
    for (const step of lesson.steps) {
      const [view, where] = [{ ...lesson.view, ...step.view }, `${lesson.id}/${step.name}`];
      const nodes = Number(scripts.get(shownOn(step))?.setup.nodes);
      if (!view.places || !(nodes <= 12)) continue;
      const hasViews = (step.show ?? lesson.show)?.length > 1;
      const before = placeAsStaged(nodes, hasViews ? STAGES.besideViews : size, view);
      const after = keptLayout(before, size, []);
      if (!after) moved.push(where);
      for (const [i, x] of after?.x.entries() ?? []) {
        const y = after.y[i];
        const isClearOf = (other, j) => j === i || Math.hypot(other - x, after.y[j] - y) > 2 * after.radius;
        if (Number.isNaN(before.x[i])) assert.ok(after.x.every(isClearOf), where);
        else assert.deepEqual([x, y], [before.x[i], before.y[i]], where);
        assert.ok(distanceTo(after.countRoom, x, y) >= after.radius, where);
      }
    }
  }
  assert.deepEqual(moved, []);
});

const TWO_OF_SIX = placeAsStaged(6, STAGES.lesson, { places: { 1: [20, 30], 4: [45, 70] } });

test('hidden nodes appear where a partition into halves has a wall, and moves none of them', () => {
  const halves = [0, 0, 0, 1, 1, 1];
  const [whole, split] = [[], halves].map((sides) => keptLayout(TWO_OF_SIX, STAGES.lesson, sides));
  assert.deepEqual([split.x, split.y], [whole.x, whole.y]);
  assert.ok(bordersOf(split, halves, STAGES.lesson).length > 0);
});

test('a kept layout takes a new text size', () => {
  const { letters, x } = keptLayout(TWO_OF_SIX, { ...STAGES.lesson, letters: 26 }, []);
  assert.deepEqual([letters, x[0]], [26, TWO_OF_SIX.x[0]]);
});

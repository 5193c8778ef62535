// What a view declares is enough to show it in a tab and in a Markdown lesson.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ViewOptions } from '../../../www/tools/workbench/view-options.js';
import { kindsWith, VIEW_KINDS } from '../../../www/views/kinds.js';
import { load } from '../lessons/load.js';
import { block } from '../lessons/markdown.js';
import { PHONE, view, WORKBENCH } from '../views/render.js';
import { traced } from '../views/tracing.js';

const source = traced('protocol swim; nodes 6; seed 1; at 1s inject 1; at 2s kill 3', 5);
const lessonWith = (directions) =>
  load(`# Title\n${block('gossip 8\nprotocol swim\nnodes 6')}\n## Step\n${block(`until 1s\n${directions}`)}`);

function optionsWith(values, chosen = []) {
  const options = new ViewOptions({ ...source, setup: source.engine.setup(), view: { chosen } });
  return Object.assign(options, { catalog: source.engine.reports(), values });
}

for (const kind of kindsWith('tab')) {
  test(`the ${kind} tab has labels, and draws with its default options`, async () => {
    const options = optionsWith({});
    for (const label of [VIEW_KINDS[kind].tab.label(), ...options.fields(kind).map((field) => field.label)]) {
      assert.match(label, /\w/);
    }
    for (const canvas of [WORKBENCH, PHONE]) {
      const { title, description, markup } = await view(source, options.spec(kind), canvas);
      assert.ok(title && description && markup);
      assert.doesNotMatch(`${description} ${markup}`, /NaN|undefined/);
    }
  });
}

test('nodes typed into a tab take precedence over those selected on the stage', () => {
  assert.deepEqual(optionsWith({}, [4, 5]).spec('sequence'), { kind: 'sequence', nodes: [4, 5] });
  assert.deepEqual(optionsWith({ focus: '1-2' }, [4, 5]).spec('sequence'), { kind: 'sequence', nodes: [1, 2] });
  assert.equal(optionsWith({}, [4, 5]).spec('code').node, 4);
  assert.equal(optionsWith({ node: '2' }, [4, 5]).spec('code').node, 2);
});

for (const kind of kindsWith('markdown')) {
  test(`a Markdown lesson shows “view ${kind}” with the step's focus`, async () => {
    const { lesson } = await lessonWith(`view ${kind}\nfocus 2`);
    const [spec] = lesson.steps[0].show;
    assert.deepEqual([spec.kind, spec.node ?? spec.nodes[0]], [kind, 2]);
  });
}

test('a Markdown lesson cannot show a view that does not offer it, or name a report that the view does not take', async () => {
  await assert.rejects(lessonWith('view plot'), /plot/);
  await assert.rejects(lessonWith('view state probe'), /Name one or two views/);
  await assert.rejects(lessonWith('view code nonsense'), /nonsense/);
});

// The directions of a Markdown lesson that set the stage, drawn by the real stage.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { words } from '../../../www/words/words.js';
import { glue, load } from '../lessons/load.js';
import { block, EXAMPLES } from '../lessons/markdown.js';
import { STAGES, stageOf } from '../views/stage.js';

const errors = words.lessonErrors;
/** The first step's block starts on line 8. */
const lesson = (protocol, ...blocks) =>
  [
    `# Title\n${block(`gossip 8\nprotocol ${protocol}\nnodes 6`)}`,
    ...blocks.map((lines) => `## Step\n${block(lines)}`),
  ].join('\n');

/** Returns the text on the stage at a moment of a step, by default its end. */
function drawn(track, place, share = 1) {
  track.place = place;
  const engine = new glue.Workshop({ ...track.setup(), commands: track.moment.commands });
  const { from, at } = track.moment;
  engine.advance(Math.round(from + share * (at - from)), Infinity);
  return stageOf(engine, STAGES.lesson, track.view)()
    .texts.map(({ text }) => text)
    .join(' | ');
}

test('the manual’s example draws its timer, tally and card', async () => {
  const track = await load(EXAMPLES.find((example) => example.includes('\ntally ')));
  assert.match(drawn(track, 0, 0.5), /node timeout/i);
  assert.match(drawn(track, 1), /votes/i);
  assert.match(drawn(track, 1), /epoch/i);
});

test('directions become the step’s view; places last, and the rest ends with its slide', async () => {
  const { steps } = (
    await load(
      lesson(
        'swim',
        'place 1 at 20 50\nplace node 2 at 80%, 50%\nkill 2\nuntil node 1 suspects node 2\ndim 3-4\n' +
          'timer 1 probe-timeout\ncard 1 member about node 2\ncard 5, 6',
        'place 3 at 50 10',
        'place off',
      ),
    )
  ).lesson;
  const places = { 1: [20, 50], 2: [80, 50] };
  assert.deepEqual(JSON.parse(JSON.stringify(steps.map(({ view }) => view))), [
    {
      focus: [],
      cards: [{ node: 1, rows: [{ row: 'member', about: 2 }] }, { node: 5 }, { node: 6 }],
      timers: [{ node: 1, id: 'probe-timeout' }],
      tallies: [],
      dim: [3, 4],
      places,
    },
    { focus: [], places: { ...places, 3: [50, 10] } },
    { focus: [] },
  ]);
});

test('a direction that would draw nothing is refused, with what the node has instead', async () => {
  for (const [direction, message] of [
    ['timer 1', errors.usage.timer],
    ['card about 2', errors.usage.card],
    ['place 1 at 50 120', errors.usage.place],
    ['place 7 at 50 50', errors.node(6)],
    ['dim 7', errors.nodeList(6, 6)],
    ['timer 1 probe about 9', errors.node(6)],
    ['tally 1 votes', errors.notReported('tally votes', 1)],
    ['timer 1 probe-timout', `${errors.notReported('timer probe-timout', 1)} ${errors.didYouMean('probe-timeout')}`],
    ['talley 1 votes', `${errors.unknown('talley')} ${errors.didYouMean('tally')}`],
  ]) {
    await assert.rejects(load(lesson('swim', `${direction}\nuntil 3 rounds`)), { message: errors.at(9, message) });
  }
  await assert.rejects(load(lesson('swim', 'card 5\nslider nodes 4 6')), {
    message: errors.at(10, errors.sliderNodes('4', 5)),
  });
});

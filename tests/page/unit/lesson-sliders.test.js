// Every position of every lesson's slider runs, has a caption that states its result, and follows its claim.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepFigure } from '../../../www/lessons/board/step-figure.js';
import { COURSE } from '../../../www/lessons/course.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { scriptsOf, shownOn } from '../../../www/lessons/takes.js';
import {
  runVariation,
  valueText,
  variedCaption,
  variedScript,
  variedTakes,
} from '../../../www/lessons/task/variation.js';
import { Track } from '../../../www/lessons/track.js';
import { words } from '../../../www/words/words.js';
import { LONGEST } from '../lessons/check.js';
import { glue, load } from '../lessons/load.js';
import { block } from '../lessons/markdown.js';
import { isSelected } from '../lessons/selected.js';
import { variationsOf } from '../lessons/variations.js';
import { everyNth } from '../sampling.js';

const steps = (values) => values.slice(1).map((value, i) => (value === values[i] ? 0 : value - values[i]));
const TRENDS = {
  rises: (values) => steps(values).every((step) => step >= 0) && values.at(-1) > values[0],
  falls: (values) => steps(values).every((step) => step <= 0) && values.at(-1) < values[0],
};

for (const lesson of everyNth(
  process.env.LESSON ? 1 : 3,
  COURSE.filter(({ id, slider }) => slider && isSelected(id)),
)) {
  test(`the slider of ${lesson.id} starts at the lesson's own run, and its claim holds at every value`, async (t) => {
    const { values, initial, claim = {}, runs = 1, facts } = lesson.slider;
    const isMedian = runs > 1 && facts !== undefined;
    const basis = isMedian ? words.lesson.medians(runs) : words.lesson.oneRun;
    assert.notDeepEqual(claim, {}, 'the slider declares no claim');
    const { takes, variations } = await variationsOf(lesson);
    const last = lesson.steps.at(-1);
    const outcome = ({ [shownOn(last)]: { [last.name]: moment } }) => [moment.at, moment.frame.sent];
    assert.ok(values.includes(initial));
    assert.deepEqual(outcome(variations[values.indexOf(initial)].takes), outcome(takes));
    const { typical } = variations[values.indexOf(initial)];
    const { steps, labels } = lesson.words;
    const untouched = `${steps[last.name]} ${labels?.[last.view?.headline?.value]}`;
    const own = lesson.facts(takes);
    for (const [name, fact] of Object.entries(facts?.(takes[shownOn(last)], typical, takes) ?? {})) {
      if (untouched.includes(`{${name}}`)) assert.equal(fact, own[name], `“${name}” changes when the slider returns`);
    }
    const results = variations.map((variation) => {
      const caption = variedCaption(lesson, variation);
      if (process.env.LESSON) t.diagnostic(`${caption} ${JSON.stringify(variation.typical)}`);
      assert.doesNotMatch(caption, /[{}]|NaN|undefined|Infinity|∞/);
      assert.ok(caption.endsWith(` ${basis}`), caption);
      assert.ok(caption.length - basis.length - 1 <= LONGEST.sentence, caption);
      const withOtherMedians = variedCaption(lesson, { ...variation, typical: new Proxy({}, { get: () => 12345 }) });
      if (runs > 1) assert.equal(withOtherMedians !== caption, isMedian, caption);
      return caption.replace(valueText(values[variation.index]), '');
    });
    assert.ok(new Set(results).size > 1, results[0]);
    for (const [name, trend] of Object.entries(claim)) {
      const medians = variations.map(({ typical }) => typical[name]);
      assert.ok((TRENDS[trend] ?? trend)(medians), `“${name}” is ${medians.join(', ')} at ${values.join(', ')}`);
    }
  });
}

for (const [id, measure, failing, sufficient] of [
  ['tombstones', 'holders', '30s', '35s'],
  ['cassandra', 'mistakes', '12', '14'],
]) {
  test(`the slider of ${id} shows that ${failing} is too little, and ${sufficient} is enough`, async () => {
    const lesson = COURSE.find((one) => one.id === id);
    const { variations } = await variationsOf(lesson);
    const at = (value) => variations[lesson.slider.values.indexOf(value)].typical[measure];
    assert.ok(at(failing) > 0);
    assert.equal(at(sufficient), 0);
  });
}

test('with several runs, a slider shows the median one, and reruns the other casts with its seed', async () => {
  const measure = ({ spread }) => ({ informed: spread.frame.knows });
  const lesson = {
    scenario: 'gossip 4; nodes 30; seed 1; set stop sends; set loss 0%',
    steps: [{ name: 'spread', does: ['inject 1'], until: 'quiet' }],
    casts: { other: { nodes: 10 } },
    slider: { setting: 'loss', values: ['0%', '60%'], initial: '0%', runs: 5, casts: ['other'], measure },
  };
  const { variations } = await variationsOf(lesson);
  const { scripts, takes, typical } = variations[1];
  const withSeed = (seed) => rehearse(glue, { ...scripts.main, setup: { ...scripts.main.setup, seed } })[0].frame.knows;
  const informed = [1, 2, 3, 4, 5].map(withSeed).sort((a, b) => a - b);
  assert.ok(informed[0] < informed[2] && informed[2] < informed[4], String(informed));
  assert.deepEqual([typical.informed, measure(takes.main).informed], [informed[2], informed[2]]);
  assert.deepEqual([scripts.other.setup.seed, scripts.other.setup.knobs.loss], [scripts.main.setup.seed, '60%']);
  assert.equal(variations[0].scripts.main.setup.seed, 1);
});

const markdown = (slider, rest = '') => `# Loss

${block('gossip 4\nnodes 20\nset stop sends\nset loss 0%')}

## The rumor spreads.

${block(`inject 19 pizza\nuntil quiet\n${slider}`)}

It reached {informed} nodes.
${rest}`;

test("a Markdown lesson's slider updates the metrics in its caption", async () => {
  const { lesson, takes } = await load(markdown('slider loss 0%, 100%'));
  assert.equal(lesson.slider.initial, '0%');
  const script = variedScript(lesson, glue.parse_scenario(lesson.scenario), 1);
  const varied = variedTakes(lesson, takes, rehearse(glue, script));
  assert.equal(variedCaption(lesson, { index: 1, takes: varied }), 'It reached 1 nodes. (One\u00a0run.)');
});

test("an exported slide's title follows the slider", async () => {
  const { lesson, takes } = await load(markdown('slider loss 0%, 100%'));
  const setup = glue.parse_scenario(lesson.scenario);
  const track = new Track(lesson, scriptsOf(lesson, setup), takes, null);
  track.place = lesson.steps.length - 1;
  track.variation = await runVariation(lesson, { setup, takes, index: 1 }, (script) => rehearse(glue, script));
  const run = { shown: track.moment.frame };
  assert.equal(stepFigure({ track, app: {} }).title({ run }), 'It reached 1 nodes. (One\u00a0run.)');
});

test('a mistake in a slider is refused with its line and cause', async () => {
  const errors = words.lessonErrors;
  const causes = [
    [markdown('slider loss 0%'), errors.sliderValues(12)],
    [markdown('slider loss 10% 20%'), errors.sliderStart('loss')],
    [markdown('slider loss 0% lots'), 'loss lots: '],
    [markdown('slider nodes 10 20'), 'nodes 10: '],
    [markdown('slider loss 0% 50%', '\n## The end.\n'), errors.sliderStep],
  ];
  for (const [text, cause] of causes) {
    await assert.rejects(load(text), ({ message }) => message.startsWith(errors.at(15, cause)), cause);
  }
});

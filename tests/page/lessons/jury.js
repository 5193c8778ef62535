// Plays a lesson for some seeds and judges each run.
import { bandOf } from '../../../www/lessons/rehearsal/theory.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { scriptsOf, takesOf } from '../../../www/lessons/takes.js';
import { seedsOf } from './seeds.js';

export function verdictsOf(glue, lesson, from, to) {
  const setup = glue.parse_scenario(lesson.scenario);
  const played = lesson.others?.nodes ? { ...setup, nodes: lesson.others.nodes } : setup;
  const band = bandFor(glue, lesson, played);
  const stride = seedsOf(lesson);
  return Array.from({ length: Math.ceil((to - from) / stride) }, (_, i) => judge(glue, lesson, played, from + i * stride, band));
}

function judge(glue, lesson, setup, seed, band) {
  const scripts = scriptsOf(lesson, setup, seed);
  const takes = takesOf(scripts.map(([name, script]) => [name, rehearse(glue, script)]));
  const happened = Object.entries(lesson.odds ?? {}).map(([name, { happens }]) => [name, happens(takes)]);
  const came = lesson.expects?.rounds(takes);
  const inBand = band && band[0] <= came && came <= band[1];
  return { seed, answer: lesson.answer(takes), holds: lesson.holds(takes), happened: Object.fromEntries(happened), inBand };
}

/** When theory expects the answer; null where it is not asked, or silent. */
function bandFor(glue, lesson, setup) {
  if (!lesson.expects) return null;
  const { on, share } = lesson.expects;
  const [, script] = scriptsOf(lesson, setup).find(([name]) => name === on);
  return bandOf(glue.forecast({ ...script.setup, commands: [] }), share, Number(setup.nodes));
}

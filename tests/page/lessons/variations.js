// Runs every position of a lesson's slider.
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { scriptsOf, takesOf } from '../../../www/lessons/takes.js';
import { runVariation } from '../../../www/lessons/task/variation.js';
import { loadEngine } from './engine.js';

const glue = await loadEngine();

export async function variationsOf(lesson) {
  const setup = glue.parse_scenario(lesson.scenario);
  const play = (script) => rehearse(glue, script);
  const takes = takesOf(scriptsOf(lesson, setup).map(([name, script]) => [name, play(script)]));
  const positions = lesson.slider.values.map((_, index) => runVariation(lesson, { setup, takes, index }, play));
  return { takes, variations: await Promise.all(positions) };
}

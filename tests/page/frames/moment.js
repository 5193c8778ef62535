// Free play at one moment of a scenario.
import { questionOf } from '../../../www/stage/question.js';
import { FreePlay } from './free-play.js';

/** Returns the page at some time, with its latest question or the earlier one on the stage. */
export async function at(seconds, scenario, isEarlier = false) {
  const page = await FreePlay.start(`protocol ${scenario}`);
  await page.run.seek(seconds * 1e6);
  const { questions } = page.run.shown.questions;
  if (isEarlier) page.view.question.pick({}, questions, (question) => question === questions[1]);
  for (let i = 0; i < 20; i += 1) await page.tick(0);
  const frame = page.run.shown;
  const question = questionOf(frame, page.view);
  const { narrative } = frame.summaries[question.id];
  const step = (id) => narrative.steps.find((one) => one.id === id);
  return { page, frame, question, narrative, step, lines: page.lines };
}

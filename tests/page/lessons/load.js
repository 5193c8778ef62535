// Loads a Markdown lesson against the real engine.
import { loadLesson } from '../../../www/lessons/custom/load.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { Track } from '../../../www/lessons/track.js';
import { loadEngine } from './engine.js';

export const glue = await loadEngine();
const api = {
  parse: glue.parse_scenario,
  check: glue.check,
  migrationNotice: glue.migrationNotice,
  checkScenario: glue.checkScenario,
  rehearse: (script) => rehearse(glue, script),
};
const client = { ask: async (name, value) => api[name](value) };

export async function load(markdown, options) {
  const { lesson, scripts, takes } = await loadLesson(markdown, client, options);
  return new Track(lesson, scripts, takes, null);
}

const MARKS = { code: '```', table: '▦', images: '▣', heading: '#', title: '=' };

/** Returns the items of a step's panel, each with its marker or a sign for its type. */
export const listed = (track, shown = []) =>
  shown.flatMap(({ items = [] }) =>
    items.map(({ type, marker, text }) => `${MARKS[type] ?? marker ?? '¶'} ${track.words(text)}`),
  );

/** Returns everything that the class reads, step by step. */
export const projected = (track) =>
  track.lesson.steps.map((step, place) =>
    (step.asks
      ? [track.questionAt(place).text, ...step.asks.map((option) => track.option(option))]
      : [...new Set([track.said(place, true), track.said(place, false)]), ...listed(track, step.show)]
    )
      .join(' | ')
      .replaceAll('\u2060', ''),
  );

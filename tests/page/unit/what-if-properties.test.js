// What every answer of What if must hold, whatever the size and the settings that the lecturer has kept.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measureWords } from '../../../www/tools/what-if/wording.js';
import { EXHAUSTIVE } from '../sampling.js';
import { ask, glue, protocolOf } from '../what-if/ask.js';
import { neighborsOf, questionsAbout, SYSTEMS } from '../what-if/questions.js';

const SEED = Number(process.env.SEED ?? 1);
const QUESTIONS_PER_SYSTEM = Number(process.env.QUESTIONS ?? (EXHAUSTIVE ? 100 : 3));
const MAX_QUICK_NODES = 12;

/** The commands with which each harm can happen. Here, unlike in the engine, no declaration decides what is measured. */
const HARMS = {
  missed: / inject /,
  'failed-requests': / put /,
  'stale-reads': / get /,
  'outage-time': / kill /,
  'false-deaths': / rolling /,
  'false-alarms': /./,
};
/** In the other systems, no service fails over. */
const FAILS_OVER = ['redis', 'consul'];
/** In the other systems, nobody watches, or a node that times out is only passed over for one request. */
const DETECTS = ['heartbeat', 'heartbeats', 'swim', 'serf', 'consul', 'redis', 'cassandra'];

function sampleOf(questions, count) {
  let state = SEED;
  const ranked = questions.map((question) => {
    state = (state * 48_271) % 2_147_483_647;
    return { question, rank: state };
  });
  return ranked
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ question }) => question);
}

/** Returns the harms that are worse with the new value, by measuring them on the answer's own runs. */
function worseHarms({ change: { before, after }, measurement: { question, seeds }, findings }) {
  const both = (systems) => [before, after].every(({ protocol }) => systems.includes(protocol));
  const happens = (id) => after.commands.some((command) => HARMS[id].test(command));
  // These count the same mistakes as false alarms, where a count would mislead.
  const countsMistakes = findings.some(({ asked }) => ['believed-dead', 'false-deaths'].includes(asked.id));
  const applies = { 'outage-time': both(FAILS_OVER), 'false-alarms': both(DETECTS) && !countsMistakes };
  const ids = Object.keys(HARMS).filter((id) => happens(id) && (applies[id] ?? true));
  const measures = ids.filter((id) => !question.scope.measures.includes(id));
  const sides = [before, after].map((setup) =>
    measures.length > 0 ? glue.measure(setup, { ...question.scope, measures }, Number(setup.seed), seeds) : [],
  );
  const verdictOf = (index) => glue.compare(...sides.map((side) => side.map(({ results }) => results[index]))).verdict;
  const asked = findings.filter(({ asked, comparison }) => asked.is_harm && comparison.verdict === 'more');
  return [...asked.map((finding) => finding.asked.id), ...measures.filter((_, index) => verdictOf(index) === 'more')];
}

/** Returns what is wrong with an answer. */
function faultsOf(answer) {
  const { caption, rows, findings } = answer;
  const faults = [];
  for (const id of worseHarms(answer)) if (!rows[id]?.endsWith(' cost')) faults.push(`${id} is worse, and not shown`);
  for (const { asked, comparison } of findings) {
    const { never, notWithin, done } = measureWords(asked);
    if (comparison.verdict !== 'same' || !never) continue;
    const outcome = `(${never}|${notWithin('[\\d.]+ (s|min)')}|${done}( within [^,.]+)? in \\w+ (of )?\\d+ runs)`;
    const isBlamed = new RegExp(`${outcome}(?! either way)`).test(caption) || /never.*→|→.*never/.test(rows[asked.id]);
    if (isBlamed) faults.push(`${asked.id} is the same with both values, and worded as an effect`);
  }
  for (const [id, row] of Object.entries(rows)) if (/(^| )–( |$)/.test(row)) faults.push(`${id} has no value`);
  return faults;
}

for (const system of SYSTEMS) {
  test(`${protocolOf(system).label}: no answer hides a harm, blames a shared outcome, or lacks a value`, async () => {
    const all = [...questionsAbout(system), ...neighborsOf(system)];
    const isQuick = ({ name, value, kind }) =>
      kind !== 'rolling-restart' && name !== 'capacity' && !(name === 'nodes' && value > MAX_QUICK_NODES);
    const faults = [];
    let answered = 0;
    for (const { title, setup, name, value, kind } of sampleOf(
      EXHAUSTIVE ? all : all.filter(isQuick),
      QUESTIONS_PER_SYSTEM,
    )) {
      const answer = await ask(setup, name, value, kind);
      if (answer.problem) continue;
      answered += 1;
      faults.push(...faultsOf(answer).map((fault) => `${title}: ${fault}. ${answer.caption}`));
    }
    assert.ok(answered > 0);
    assert.deepEqual(faults, []);
  });
}

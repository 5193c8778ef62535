// The questions that a class is likely to ask: each main setting one step each way, or to each of its choices.

import { isAdjustable, mainFields } from '../../../www/tools/what-if/controls.js';
import { stepped } from '../../../www/tools/workbench/values.js';
import { appOf, catalog, glue, opened } from './ask.js';

/** One step of these shows little, so they also get the value that a lecturer would type. */
const TYPED = { nodes: '20', loss: '50%', latency: '1s' };
/** For the settings above, the last action chooses the experiment. These choose another than the system's usual one. */
const OTHER_KINDS = {
  heartbeat: ['update'],
  heartbeats: ['update'],
  swim: ['update', 'rolling-restart'],
  serf: ['update', 'rolling-restart'],
  consul: ['update', 'rolling-restart'],
  dynamo: ['update'],
  cassandra: ['request', 'update'],
  riak: ['update'],
};
/** The protocols that a lecture compares. */
const RIVALS = {
  rumor: ['central', 'mail', 'anti-entropy'],
  central: ['rumor'],
  mail: ['rumor', 'anti-entropy'],
  'anti-entropy': ['rumor'],
  heartbeat: ['heartbeats', 'swim'],
  heartbeats: ['swim'],
  swim: ['heartbeat', 'serf'],
  serf: ['consul'],
  consul: ['swim'],
  redis: ['swim'],
  cassandra: ['swim'],
  riak: ['cassandra'],
};
const OTHER_SIZES = ['2', '3', '12'];

export const SYSTEMS = catalog.protocols.map(({ name }) => name).filter((name) => name !== 'program');

function valuesOf(field) {
  if (field.choices.length > 0) return field.choices.map(({ name }) => name).filter((name) => name !== field.value);
  const values = [stepped(field, -1), stepped(field, 1), TYPED[field.name]];
  return [...new Set(values)].filter((value) => value && value !== field.value);
}

/** Returns the questions about a system, after the lecturer has kept some settings. */
export function questionsAbout(protocol, kept = {}) {
  const setup = opened(protocol, kept);
  if (glue.check(setup).length > 0) return [];
  const changes = mainFields(appOf(setup))
    .filter(isAdjustable)
    .flatMap((field) => valuesOf(field).map((value) => [field.name, value]));
  const rivals = (RIVALS[protocol] ?? []).map((rival) => ['protocol', rival]);
  const suffix = Object.entries(kept).map(([name, value]) => ` with ${name}=${value}`);
  return [...changes, ...rivals].flatMap(([name, value]) => {
    const kinds = name in TYPED ? (OTHER_KINDS[protocol] ?? []) : [];
    return [null, ...kinds].map((kind) => {
      const title = `${protocol} ${name}=${value}${kind ? ` after ${kind}` : ''}${suffix.join('')}`;
      return { title, setup, name, value, kind };
    });
  });
}

/** Returns a system's questions at other sizes, and with one setting kept. Rolling restarts would take too long. */
export function neighborsOf(protocol) {
  const isCheap = ({ name, kind }) => kind !== 'rolling-restart' && name !== 'capacity';
  const own = questionsAbout(protocol).filter(({ name }) => !(name in TYPED) && name !== 'protocol');
  const kept = [
    ...OTHER_SIZES.map((nodes) => ({ nodes })),
    { loss: '30%' },
    ...own.filter(isCheap).map(({ name, value }) => ({ [name]: value })),
  ];
  return kept.flatMap((choices) => questionsAbout(protocol, choices)).filter(isCheap);
}

// Keeps the links of this version's runs: `node tests/page/links/archive.js`, after a build. What is kept is never made anew: somebody may have it.
import { readFile, writeFile } from 'node:fs/promises';
import { pack, standingOf, unpack, withStanding } from '../../../www/session/link.js';
import { loadEngine } from '../lessons/engine.js';
import { RUNS } from './runs.js';

/** @typedef {import('../../../www/engine/types.js').Glue} Glue */
/** @typedef {import('../../../www/engine/types.js').MessageName} MessageName */
/** @typedef {{ digest: string, futures: string[], fate: unknown }} Outcome  Of the run where it stood, of its other futures, of a message that was followed. */
/** @typedef {{ what: string, link: string, followed: MessageName | null, outcome: Outcome, corrected?: Outcome }} Kept */

const FILE = new URL('archive.json', import.meta.url);

/** @returns {Promise<Kept[]>} */
export const archived = async () => JSON.parse(await readFile(FILE, 'utf8'));

/** What a link opens, in this version. @param {Glue} glue @param {string} link @param {MessageName | null} followed @returns {Promise<Outcome>} */
export async function opened(glue, link, followed) {
  const text = /** @type {string} */ (await unpack(link));
  const { at } = /** @type {import('../../../www/session/link.js').Standing} */ (standingOf(text));
  const engine = new glue.Workshop(glue.parse_scenario(text));
  engine.seek(at);
  const digest = engine.digest();
  const { from, to, fate, ended_at: ended } = (followed && engine.message(followed.from, followed.to, followed.kind, followed.sent_at)) ?? {};
  const futures = engine.branches().map((_, place) => {
    engine.enter(place);
    return engine.digest();
  });
  engine.free();
  return { digest, futures, fate: from === undefined ? null : { from, to, fate, ended } };
}

/** The link that the page would have made of a run. @param {Glue} glue @param {string} until @param {string} scenario */
async function shared(glue, until, scenario) {
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 8\n${scenario.replaceAll('; ', '\n')}\n`));
  const at = Number.parseFloat(until) * 1e6;
  engine.seek(at);
  const link = `#${await pack(withStanding(glue.scenario_text(engine.setup()), { at, digest: engine.digest() }))}`;
  const { from, to, kind, sent_at: sent } = engine.frame(at - 1e6);
  engine.free();
  return { link, followed: from.length > 0 ? { from: from[0], to: to[0], kind: kind[0], sent_at: sent[0] } : null };
}

async function main() {
  const glue = await loadEngine();
  const kept = await archived().catch(() => /** @type {Kept[]} */ ([]));
  for (const [what, until, scenario] of RUNS.filter(([name]) => !kept.some((one) => one.what === name))) {
    const { link, followed } = await shared(glue, until, scenario);
    kept.push({ what, link, followed, outcome: await opened(glue, link, followed) });
  }
  await writeFile(FILE, `${JSON.stringify(kept, null, 1)}\n`);
}

if (import.meta.main) await main();

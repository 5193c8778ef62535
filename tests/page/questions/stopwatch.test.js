// A stopped stopwatch shows the time that `gossip-lab` reports.
// Needs pkg/, and `cargo build --profile optimized --features cli` or a path in GOSSIP_LAB.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { durationText, readOf } from '../../../www/stage/question.js';
import { glue } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';
import { moments, PROTOCOLS } from './play.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const { GOSSIP_LAB, CARGO_TARGET_DIR = 'target' } = process.env;
const BINARY = resolve(ROOT, GOSSIP_LAB ?? join(CARGO_TARGET_DIR, 'optimized/gossip-lab'));
const folder = mkdtempSync(join(tmpdir(), 'gossip-stopwatch-'));
after(() => rmSync(folder, { recursive: true }));

function* play(protocol) {
  for (const seed of [1, 2, 3, 4, 5]) yield* moments(protocol, seed, 10);
}

for (const protocol of PROTOCOLS) {
  test(`a stopped stopwatch agrees with gossip-lab: ${protocol}`, () => {
    let compared = 0;
    for (const { engine, where, isLast } of play(protocol)) {
      const { questions, replies } = engine.questions();
      const [question] = questions;
      if (!isLast || question?.state !== 'answered' || readOf(question) || replies.length > 0) continue;
      if (question.outcome) continue;
      const file = join(folder, `${protocol}.gossip`);
      writeFileSync(file, glue.scenario_text(engine.setup()));
      const flags = ['run', '--scenario', file, '--until', `${engine.now()}us`, '--json'];
      const { seconds } = JSON.parse(execFileSync(BINARY, flags, { stdio: 'pipe' })).question;
      assert.equal(Math.round(seconds * 1e6), question.end - question.start, where);
      const headStart = question.start - (question.outage_cause ?? question).start;
      const { texts } = stageOf(engine, STAGES.besideEvents, { asks: true })();
      assert.ok(
        texts.some(({ text }) => text === durationText(headStart + Math.round(seconds * 1e6))),
        where,
      );
      compared += 1;
      if (compared === 3) break;
    }
    assert.ok(compared > 0);
  });
}

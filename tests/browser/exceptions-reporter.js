import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Lists the tests that were skipped, for the summary of `cargo xtask test`. */
export default class ExceptionsReporter {
  onBegin(_config, suite) {
    this.suite = suite;
  }

  onEnd() {
    const file = process.env.TEST_EXCEPTIONS_FILE;
    if (!file) return;
    const tests = this.suite.allTests().filter((test) => test.outcome() === 'skipped');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, tests.map((test) => `${test.outcome()}\t${test.titlePath().slice(1).join(' › ')}\n`).join(''));
  }

  printsToStdio() {
    return false;
  }
}

import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const MAX_MESSAGE_LENGTH = 300;

/** Returns one line with the place and the start of an error. */
function summarize({ location, message = '' }, title) {
  const place = location ? `${basename(location.file)}:${location.line} ` : '';
  const text = stripVTControlCharacters(message).replaceAll(/\s+/g, ' ');
  return `✖ ${place}${title}: ${text.slice(0, MAX_MESSAGE_LENGTH)}`;
}

/** Lists the tests that failed or were skipped, for the summary of `cargo xtask test`. */
export default class ExceptionsReporter {
  onBegin(_config, suite) {
    this.suite = suite;
  }

  onError(error) {
    console.log(summarize(error, 'outside any test'));
  }

  onEnd() {
    const withOutcome = (outcome) => this.suite?.allTests().filter((test) => test.outcome() === outcome) ?? [];
    for (const test of withOutcome('unexpected')) {
      console.log(summarize(test.results.at(-1).error ?? {}, `[${test.parent.project().name}] ${test.title}`));
    }
    const file = process.env.TEST_EXCEPTIONS_FILE;
    if (!file) return;
    const rows = withOutcome('skipped').map((test) => `skipped\t${test.titlePath().slice(1).join(' › ')}\n`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, rows.join(''));
  }

  printsToStdio() {
    return false;
  }
}

// The Lab reads numbers as the page writes them in each language, and asks where a comma is ambiguous.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { amountOf } from '../../../www/engine/amount.js';
import { typedValues } from '../../../www/tools/lab/typed-values.js';
import { numbersIn } from '../../../www/words/numbers.js';

const [EN, DE, ES] = ['en-US', 'de-DE', 'es-ES'];
const ALL = [EN, DE, ES];
const SIZES = { kind: 'int', range: [1, 20_000] };
const FANOUT = { kind: 'int', range: [1, 16] };
const CAPACITY = { kind: 'int', range: [0, 1e12] };
const SHARE = { kind: 'share', range: [0, 1] };
const PHI = { kind: 'number', range: [5, 16] };
const TIME = { kind: 'duration', range: [1000, 86_400e6] };
const LATENCY = { kind: 'latency', range: [0, 3600e6] };

/** Checks rows of languages, a field, a text, and its values with spaces between them; null if it is ambiguous. */
function check(rows) {
  for (const [locales, accepted, text, expected = text.split(/, ?/).join(' ')] of rows) {
    for (const locale of locales) {
      assert.equal(typedValues(text, accepted, locale)?.join(' ') ?? null, expected, `${locale}: ${text}`);
    }
  }
}

test('every form in which the page writes a number is read back, alone and in a list', () => {
  for (const locale of ALL) {
    const { count, decimal, percent, seconds } = numbersIn(locale);
    const forms = [
      [SIZES, [4, 500, 1000, 1500, 20_000], count],
      [CAPACITY, [4000, 32_000, 1_000_000], count],
      [CAPACITY, [500, 31_250, 1_000_000, 1_250_500], (bytes) => `${decimal(bytes / 1000, 3, 0)}\u00a0kB/s`],
      [SHARE, [0, 0.001, 0.005, 0.01125, 0.025, 0.1, 0.125, 1], (share) => percent(share, 1, 3)],
      [PHI, [5, 5.5, 8, 12.25], (phi) => decimal(phi, 6, 0)],
      [TIME, [0.25e6, 1e6, 1.5e6, 12.5e6, 600e6], seconds],
      [LATENCY, [500, 1125, 20_000], (us) => `${decimal(us / 1000, 3, 0)} ms`],
    ];
    for (const [accepted, amounts, write] of forms) {
      const read = (text) => typedValues(text, accepted, locale)?.map((one) => Number(amountOf(one).toPrecision(12)));
      const texts = amounts.map(write);
      for (const separator of [', ', '; ']) assert.deepEqual(read(texts.join(separator)), amounts, `${texts}`);
      for (const [i, text] of texts.entries()) {
        const isAmbiguous = locale === EN && text === '1,500';
        assert.deepEqual(read(text), isAmbiguous ? undefined : [amounts[i]], `${locale}: ${text}`);
      }
    }
  }
});

test('lists in the syntax of the command line keep their meaning', () => {
  check([
    [ALL, SIZES, '10,100,1000'],
    [ALL, SIZES, '10,100,500'],
    [ALL, SIZES, '100,200'],
    [ALL, SIZES, '10,20, 30'],
    [ALL, SIZES, '10, 100, 1000'],
    [[DE, ES], SIZES, '10,100'],
    [ALL, FANOUT, '1,2'],
    [ALL, FANOUT, '1,2,99'],
    [ALL, SHARE, '0%,0.1%,1%,10%,50%'],
    [ALL, SHARE, '0, 10%, 20%'],
    [ALL, SHARE, '0,10%,20%'],
    [[EN], SHARE, '0,5%,10%'],
    [ALL, SHARE, '0,0.1,0.2'],
    [ALL, SHARE, '0.1,0.2'],
    [ALL, SHARE, '1.125%'],
    [ALL, PHI, '5,8,12'],
    [[EN], PHI, '8,12'],
    [ALL, TIME, '500ms,1s,1.5s,0.125s'],
    [ALL, LATENCY, '10ms..100ms,1s'],
    [ALL, LATENCY, '20ms,lognormal(20ms,0.5),exp(1.125s)', '20ms lognormal(20ms,0.5) exp(1.125s)'],
    [ALL, { kind: 'choice' }, '5.0.9,4.1.10'],
  ]);
});

test('decimal commas, thousands and ranges are read as the language writes them', () => {
  check([
    [[DE, ES], SHARE, '0,1%, 0,5%, 1%', '0.1% 0.5% 1%'],
    [[DE, ES], SHARE, '0,1%,0,5%', '0.1% 0.5%'],
    [[DE, ES], SHARE, '2,5%', '2.5%'],
    [[DE, ES], SHARE, '0,1, 0,2', '0.1 0.2'],
    [[DE, ES], SIZES, '10,100,1.000', '10 100 1000'],
    [[DE, ES], LATENCY, '0,5–1,5 s, 500 ms – 2 s', '0.5s..1.5s 500ms..2s'],
    [[EN], SIZES, '10, 100, 1,000', '10 100 1000'],
    [[EN], SIZES, '1,500, 2,500', '1500 2500'],
    [[EN], LATENCY, '10–100 ms, 1,500 ms', '10ms..100ms 1500ms'],
  ]);
});

test('a list that can be read in two ways is not guessed at', () => {
  check([
    [[EN], SIZES, '1,500', null],
    [[EN], SIZES, '10,100, 500', null],
    [ALL, SIZES, '10,100,1,000', null],
    [[DE, ES], SIZES, '1,000', null],
    [[EN], SIZES, '1.000', null],
    [ALL, SIZES, '10 100', null],
    [[EN], SHARE, '0,1%, 0,5%', null],
    [[EN], SHARE, '0,5%', null],
    [[EN], SHARE, '0%,0,5%,1%', null],
    [[EN], SHARE, '2,5%', null],
    [[EN], TIME, '1,5s', null],
    [[DE, ES], SHARE, '0,5%,10%', null],
    [[DE, ES], PHI, '8,12', null],
    [[DE, ES], TIME, '1.500 ms', null],
  ]);
});

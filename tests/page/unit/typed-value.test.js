// The one reader of typed numbers, in each language.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { readInteger, readSetting } from '../../../www/ui/typed-value.js';
import { capacityText, count, loadLanguage, percent, seconds, speak, words } from '../../../www/words/words.js';

await Promise.all(['de', 'es'].map(loadLanguage));
afterEach(() => speak('en'));

test('a number is read back as each language writes it', () => {
  for (const language of ['en', 'de', 'es']) {
    speak(language);
    const cases = [
      [count(1000), 'int', '1000'],
      [count(20_000), 'int', '20000'],
      [' 2 000 ', 'int', '2000'],
      [capacityText(1125), 'int', '1125'],
      [capacityText(1_000_000), 'int', '1000000'],
      [percent(0.025, 1, 1), 'share', '2.5%'],
      [seconds(1.25e6), 'duration', '1.25s'],
      ['1.5 s', 'duration', '1.5s'],
    ];
    for (const [text, kind, value] of cases) {
      assert.deepEqual(readSetting(text, kind), { value, problem: '' }, `${language}: ${text}`);
    }
  }
});

test('a separator that could mean two things is refused, and the text is kept', () => {
  const cases = [
    ['en', '1.000', 'int'],
    ['en', '1,5 s', 'duration'],
    ['de', '1,000', 'int'],
    ['de', '1.500 ms', 'duration'],
    ['es', '10–1.500 ms', 'latency'],
  ];
  for (const [language, text, kind] of cases) {
    speak(language);
    assert.deepEqual(readSetting(text, kind), { value: text, problem: words.typed.ambiguous(text) });
  }
});

test('a bare number is a percentage in a share, and keeps the unit of a duration', () => {
  const shares = ['30', '30 %', ' 0.5', '0,5', ',5', '1,500', '1', 'many'].map(
    (text) => readSetting(text, 'share').value,
  );
  assert.deepEqual(shares, ['30%', '30%', '0.5%', '0.5%', '0.5%', '1.5%', '1%', 'many']);
  assert.equal(readSetting('2 kB/s', 'duration', '1s').value, '2 kB/s');
  assert.equal(readSetting('30', 'int', '4').value, '30');
  assert.equal(readSetting('1,500', 'latency', '10ms..100ms').value, '1500ms');
});

test('a whole number that is refused is told the limits', () => {
  assert.deepEqual(readInteger('1,000', 0, 5000), { value: 1000, problem: '' });
  for (const text of ['', '-5', '1.5', ',2', '1e3', '5001']) {
    assert.equal(readInteger(text, 0, 5000).problem, 'Type a whole number from 0 to 5,000.', text);
  }
});

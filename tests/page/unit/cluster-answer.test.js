// My cluster words runs that never finish.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import '../app/window.js';
import { USUAL } from '../../../www/tools/cluster/address.js';
import { resultView } from '../../../www/tools/cluster/result.js';
import { render } from '../../../www/vendor/lit-html-3.3.3.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

/** Renders the answer for 20 crashes. In `unfinished` of them, neither detection nor failover came. */
function answerWith(unfinished) {
  const times = Array.from({ length: 20 }, (_, run) => (run < 20 - unfinished ? 8 : Infinity));
  const asked = { ...USUAL, product: 'redis', nodes: 6 };
  const step = glue.advise(asked, [{ crash: times.map((time) => [time, 100, 0, 1, time + 1]) }]);
  const host = document.createElement('div');
  render(resultView({ asked, step, limitedRuns: 0, times: () => times }, null), host);
  assert.doesNotMatch(host.innerHTML, /∞|Infinity|NaN/);
  const text = (selector) => host.querySelector(selector).textContent.replaceAll('\u00a0', ' ');
  return { headline: text('.first'), details: text('.then'), dots: host.querySelectorAll('circle').length };
}

test('a few runs that never finish are counted beside the median, and have no dots', () => {
  const { headline, details, dots } = answerWith(3);
  assert.match(headline, /takes over 9\.0 s after a crash/);
  assert.match(details, /^In 3 of 20 runs, it never happened\./);
  assert.equal(dots, 17);
});

test('if most runs never finish, the headline gives their share and no time', () => {
  const { headline, details } = answerWith(12);
  assert.equal(headline, 'A replica takes over after only 8 of 20 crashes.');
  assert.match(details, /^All 6 members detect only 8 of 20 crashes\./);
});

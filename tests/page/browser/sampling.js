// `cargo xtask release` runs the tests tagged @sampled with all of their cases, and those tagged @exhaustive.
import { expect, test } from '@playwright/test';
import { everyNth } from '../sampling.js';

/**
 * Samples the cases of a loop within a test.
 * @type {typeof everyNth}
 */
export function sample(step, cases, first) {
  expect(test.info().tags, 'without the tag, nothing runs the other cases').toContain('@sampled');
  return everyNth(step, cases, first);
}

/**
 * Returns the details for one of several variants of a test. Those outside the sample run only before a release.
 * @param {boolean} isInSample
 */
export const variant = (isInSample) => ({ tag: isInSample ? [] : ['@exhaustive'] });

// Times What if, from a change until the page shows that it is measuring, the new run plays, and the caption states
// the result.
import { chooseSetting } from '../../tests/page/browser/what-if.js';
import { median, quantile } from './measure.mjs';

/** The replay's and the caption's budgets are for the first size. At the second, the class has to wait. */
const SIZES = [20, 150];
const PROGRESS_BUDGET_MS = 200;
const REPLAY_BUDGET_MS = 200;
const CAPTION_BUDGET_MS = 1000;
const LONG_CAPTION_BUDGET_MS = 3000;
/** Their experiments wait out timeouts of 15 s or more, on top of constant gossip. */
const LONG_RUNS = ['redis', 'cassandra', 'riak'];
/** Each is timed in a new page, so that no run comes from the cache. */
const SEEDS = [1, 101, 201];
/** For each protocol, a setting and another value for it, as its control shows it. */
const CHANGES = {
  rumor: ['fanout', '3'],
  'anti-entropy': ['mode', 'push'],
  mail: ['anti-entropy', 'On'],
  central: ['interval', '2s'],
  'push-sum': ['loss', '30%'],
  heartbeat: ['timeout', '2s'],
  heartbeats: ['timeout', '10s'],
  swim: ['detector', 'plain'],
  serf: ['profile', 'local'],
  consul: ['servers', '5'],
  redis: ['node-timeout', '2s'],
  dynamo: ['r', '1'],
  cassandra: ['replication-factor', '1'],
  riak: ['r', '3'],
};

/**
 * Runs in the page. Changes the chosen setting, and asks for the results as soon as the replay plays. Returns the
 * milliseconds until the first sign of progress and until the frame after the replay and the results, the intervals
 * between frames, and the number of seeds.
 * @param {string[]} change
 */
async function timeAnswer([name, value]) {
  const find = (/** @type {string} */ selector) => /** @type {HTMLInputElement} */ (document.querySelector(selector));
  const caption = () => find('#sentence').textContent ?? '';
  const start = performance.now();
  const frames = [start];
  let progress = Infinity;
  const waitUntil = async (/** @type {() => unknown} */ isDone) => {
    for (let wasDone = false; !wasDone; frames.push(performance.now())) {
      wasDone = Boolean(isDone());
      const hasProgress = wasDone || find('.measuring').checkVisibility();
      if (hasProgress) progress = Math.min(progress, performance.now() - start);
      if (performance.now() - start > 300_000) throw new Error(`No result. The caption is: ${caption()}`);
      await new Promise(requestAnimationFrame);
    }
    return performance.now() - start;
  };
  const field = find(`#what-if-${name}`);
  if (field) {
    field.value = value;
    field.dispatchEvent(new Event('change'));
  } else {
    const segments = [...document.querySelectorAll('#what-if .segments label')];
    const segment = segments.find((label) => label.textContent === value);
    segment?.querySelector('input')?.click();
  }
  // The step button is reserved while the run plays.
  const replay = await waitUntil(() => find('#what-if .changed') && find('#deck [data-action=step].reserved'));
  const result = await waitUntil(() => {
    find('[data-action=revealResults]')?.click();
    return find('#what-if-panel[aria-busy=false] .basis') && /^(With|One run with) /.test(caption());
  });
  const seeds = Number(/\d+/.exec(find('#what-if-panel .basis').textContent ?? '')?.[0] ?? 1);
  return { progress, replay, result, seeds, intervals: frames.slice(1).map((time, i) => time - frames[i]) };
}

/**
 * Changes a setting in a run without commands, which plays the setting's own experiment, and then the latency.
 * @param {import('@playwright/test').Page} page
 * @param {string[]} change
 */
async function timeAnswers(page, change) {
  await page.locator('#deck [data-action=whatIf]').click();
  const answers = [];
  for (const [name, value] of [change, ['latency', '20ms']]) {
    await chooseSetting(page, name);
    await page.waitForTimeout(500);
    // Synchronous rounds have no latency.
    const isIgnored = await page.locator('#what-if .control input[type=text]:disabled').isVisible();
    if (!isIgnored) answers.push(await page.evaluate(timeAnswer, [name, value]));
  }
  return answers;
}

/**
 * @param {number[]} times
 * @param {number} budget
 */
function summary(times, budget) {
  const slowest = Math.max(...times);
  return `${median(times).toFixed(0)} ms (slowest ${slowest.toFixed(0)}${slowest > budget ? ', OVER BUDGET' : ''})`;
}

/**
 * @param {string} protocol
 * @param {number} nodes
 * @param {Awaited<ReturnType<typeof timeAnswer>>[]} answers
 */
function print(protocol, nodes, answers) {
  const hasBudget = nodes === SIZES[0];
  const captionBudget = LONG_RUNS.includes(protocol) ? LONG_CAPTION_BUDGET_MS : CAPTION_BUDGET_MS;
  const all = (/** @type {'progress' | 'replay' | 'result' | 'seeds'} */ key) => answers.map((answer) => answer[key]);
  const progress = summary(all('progress'), PROGRESS_BUDGET_MS);
  const replay = summary(all('replay'), hasBudget ? REPLAY_BUDGET_MS : Infinity);
  const caption = summary(all('result'), hasBudget ? captionBudget : Infinity);
  const intervals = answers.flatMap((answer) => answer.intervals);
  const frame = `frame interval ${quantile(intervals, 0.95).toFixed(0)} ms (95th percentile)`;
  console.log(`  ${protocol}, ${nodes} nodes: progress ${progress}, replay ${replay}, caption ${caption}`);
  console.log(`    seeds ${all('seeds').join('/')}, ${frame}`);
}

/**
 * $PROTOCOLS may name some, with commas between them.
 * @param {import('@playwright/test').Browser} browser
 * @param {{ width: number, height: number }} screen
 * @param {string} address
 */
export async function reportWhatIf(browser, screen, address) {
  console.log(`\nWhat if, from a change until the replay and the caption. Goals at ${SIZES[0]} nodes:`);
  console.log(
    `${REPLAY_BUDGET_MS} ms and ${CAPTION_BUDGET_MS} ms (${LONG_RUNS.join(', ')}: ${LONG_CAPTION_BUDGET_MS} ms)`,
  );
  const wanted = process.env.PROTOCOLS?.split(',') ?? Object.keys(CHANGES);
  for (const [protocol, change] of Object.entries(CHANGES).filter(([name]) => wanted.includes(name))) {
    for (const nodes of SIZES) {
      const answers = [];
      for (const seed of SEEDS) {
        const page = await browser.newPage({ viewport: screen });
        await page.goto(`${address}?present&protocol=${protocol}&nodes=${nodes}&seed=${seed}`);
        answers.push(...(await timeAnswers(page, change)));
        await page.close();
      }
      print(protocol, nodes, answers);
    }
  }
}

// Every piece of text in a Markdown lesson is shown where its author meant it, kept as a note, or warned about.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { titleOf } from '../../../www/lessons/custom/outline.js';
import { words } from '../../../www/words/words.js';
import { listed, load, projected } from '../lessons/load.js';
import { block, deck, EXAMPLES } from '../lessons/markdown.js';

const errors = words.lessonErrors;
const PLAY = block('inject 1 pizza\nuntil all know');
/** The body starts on line 7. */
const lesson = (body, protocol = 'rumor') => `# Title\n${block(`gossip 8\nprotocol ${protocol}\nnodes 6`)}\n${body}\n`;
const steps = (protocol, ...blocks) => lesson(blocks.map((lines) => `## Step\n${block(lines)}`).join('\n'), protocol);

const DECKS = {
  marp: [
    'Failure detection with SWIM',
    /^Why not heartbeats\? \| • All-to-all costs O\(n²\) messages \| .* \| • News rides on the probes$/,
    /^Node 4 freezes: Watch for the first doubt\. \| Suspected after [\d.]+ s\.$/,
    /^Quiz: Node 4 wakes up now\. What happens\? \| It is removed anyway \| It refutes the suspicion$/,
    /It took [\d.]+ s\.$/,
  ],
  remark: [
    'Redis failover',
    /^A master crashes \| A replica took over after [\d.]+ s\.$/,
    /^What it took \| • A majority of masters$/,
    /^What it took \| • A majority of masters \| • A new epoch$/,
    /^The old master returns\.$/,
  ],
  reveal: [
    'Rumors',
    /^Week 2$/,
    /^One node hears the news$/,
    /^One node hears the news \| ¶ Half of them know → growth slows down\.$/,
    /^The rest \| About log₂ n rounds, and 2\*n\*k messages\.$/,
  ],
  pandoc: [
    'Dynamo: always writable',
    /^Setup$/,
    /^Setup \| 1\. Three replicas per cart$/,
    /^Setup \| 1\. Three replicas per cart \| 2\. Quorums with R \+ W > N$/,
    /^A write during a crash \| The write succeeds anyway\. \(A sloppy quorum\.\)$/,
    /^That took 0\.\d*[1-9]\d* s\.$/,
  ],
  obsidian: [
    'Split brain',
    /^The network splits: See CAP\.$/,
    /^Result: Only 3 of 6 know after 10\.0 s\.$/,
    /^It heals$/,
  ],
};

for (const [tool, [title, ...expected]] of Object.entries(DECKS)) {
  test(`a ${tool} deck opens`, async () => {
    const track = await load(deck(tool));
    assert.deepEqual([track.lesson.words.name, titleOf(deck(tool))], [title, title]);
    assert.equal(track.lesson.steps.length, expected.length);
    for (const [place, text] of projected(track).entries()) assert.match(text, expected[place]);
  });
}

test('the examples in the manual open', async () => {
  const tracks = await Promise.all(EXAMPLES.map((example) => load(example)));
  assert.deepEqual(
    tracks.map((track) => track.setup().protocol),
    ['rumor', 'redis'],
  );
});

test('text above the block shows first, and text below it afterward', async () => {
  const track = await load(lesson(`## Spread\nWatch the arrows.\n\n- Before\n\n${PLAY}\nDone.\n\n- {informed} know`));
  assert.deepEqual([track.said(0, true), track.said(0, false)], ['Spread: Watch the arrows.', 'Done.']);
  assert.deepEqual(listed(track, track.step.during), ['• Before']);
  assert.deepEqual(listed(track, track.step.show), ['• Before', '• 6 know']);
});

test('a question shows its text and its list, but not its explanation', async () => {
  const track = await load(
    lesson(`## Quiz\nWill all know?\n\n- No loss\n\n- [x] Yes\n- [ ] No\n\n- Because\n\n${PLAY}`),
  );
  assert.deepEqual(listed(track, track.step.show), ['• No loss']);
  assert.deepEqual(projected(track), [
    'Quiz: Will all know? | Yes | No',
    'Quiz: Will all know? | • No loss | • Because',
  ]);
});

test('a paragraph that is too long for the caption stands beside the stage', async () => {
  const text = 'word '.repeat(40).trim();
  assert.deepEqual(projected(await load(lesson(`## Step\n${text}`))), [`Step | ¶ ${text}`]);
});

test('notes in every syntax stay off the screen', async () => {
  for (const note of [
    '???\nSecret',
    'Note: Secret',
    'notes:\n\nSecret',
    '^ Secret',
    '::: notes\nSecret\n:::',
    ':::: {.notes}\n::: inner\n:::\nSecret\n::::',
    '<aside class="notes">Secret</aside>',
    '<details>\n\nSecret\n\n</details>',
    '<!-- Secret -->',
    '%%\nSecret\n%%',
    '> [!note]\n> Secret',
    '\n[^unused]: Secret',
  ]) {
    for (const end of ['\n', '\n---\n', '\n\n---\n\n']) {
      const track = await load(lesson(`## One\n${PLAY}\nShown.\n${note}${end}## Two`));
      assert.deepEqual([...projected(track), track.step.note], ['One | Shown.', 'Two', 'Secret'], note + end);
    }
  }
});

test('dashes underline a heading unless a slide follows', async () => {
  assert.deepEqual(projected(await load(lesson('\nOne\n---\nText\n---\n## Two'))), ['One: Text', 'Two']);
});

test('a sentence that starts like a slide property is shown', async () => {
  const markdown = lesson('## One\n\nText\n\n---\ncount: false\n\ncount: 3 messages');
  assert.deepEqual(projected(await load(markdown)), ['One: Text', 'count: 3 messages']);
});

test('inline markup reads as its author meant it', async () => {
  for (const [typed, shown = typed] of [
    ['2*n*k, (a+b)*c*d and 2**n + 2**k'],
    ['$5 or $6, 3~5 or 6~7, a == b == c, list[0], a_b_c, R&D'],
    ['if a<b and c>d, i<p or k>2, 2^n-2^(k), x[[1]]'],
    ['$HOME/$USER, $PATH:$HOME and $dir/$file'],
    ['the $n$th of $k$ nodes', 'the nth of k nodes'],
    ['set {.a, .b}'],
    ['<a href="#x">a</a> <b class=c>b</b>', 'a b'],
    ['**S**calable *and* __fast__', 'Scalable and fast'],
    ['\\(e^k\\), $O(\\log n)$, $\\frac{n-1}{2} \\le 2^{t+1}$', 'eᵏ, O(log n), (n-1)/2 ≤ 2^(t+1)'],
    ['$a*b$ and $c*d$ of $n = {nodes}$', 'a*b and c*d of n = 6'],
    ['&rarr; &#x3c6; &uuml; &amp;lt; `&amp; $x$ <!-- y -->`', '→ φ ü &lt; &amp; $x$ <!-- y -->'],
    ['n<sup>2</sup>, 2^10^, log~2~<br><b>n</b>', 'n², 2¹⁰, log₂ n'],
    ['[a]{.red} ==d== \\[1\\] {#anchor}', 'a d [1]'],
    ['<kbd>Shift</kbd><kbd>Tab</kbd>', 'Shift Tab'],
    ['~~no~~', 'n\u0336o\u0336'],
    ['<script>alert(1)</script>'],
  ]) {
    assert.deepEqual(projected(await load(lesson(`## ${typed}`))), [shown]);
  }
});

test('a mistake in a question or a block that 0.2.0 let through is refused, but still plays from a link', async () => {
  for (const [text, line, message] of [
    ['a) Yes (correct)\nb) No', 9, errors.option],
    ['- Yes (correct)\n- No', 9, errors.option],
    ['> ```gossip\n> kill 1\n> ```', 9, errors.quotedBlock],
    ['- [x] This:\n\n  ```gossip\n  kill 99\n  ```\n- [ ] No', 11, errors.quotedBlock],
    ['\\`\\`\\`gossip\nkill 1\n\\`\\`\\`\n\n- \\[x\\] Yes', 9, errors.escaped],
  ]) {
    const markdown = lesson(`## Which?\n\n${text}`);
    await assert.rejects(load(markdown), { message: errors.at(line, message) }, text);
    await load(markdown, { lenient: true });
  }
});

test('code and tags in an answer are shown as text', async () => {
  for (const [answer, shown] of [
    ['This:\n  ```python\n  x = 1\n  ```', 'This: x = 1'],
    ['<p>', '<p>'],
  ]) {
    assert.equal(projected(await load(lesson(`## Which?\n\n- [x] ${answer}\n- [ ] No`)))[0], `Which? | ${shown} | No`);
  }
});

test('a slider must fit the nodes that are shown, and must not be overridden', async () => {
  const lines = 'inject 1\nuntil 3 rounds';
  await assert.rejects(load(steps('rumor', `${lines}\nfocus 5\nview code\nslider nodes 4 6`)), {
    message: errors.at(13, errors.sliderNodes('4', 5)),
  });
  const lossy = (...blocks) => steps('rumor', ...blocks).replace('nodes 6', 'set loss 0%');
  const slider = 'slider loss 0% 50% 90%';
  await assert.rejects(load(lossy(`set loss 30%\n${lines}\n${slider}`)), {
    message: errors.at(12, errors.sliderOverridden('loss', 9)),
  });
  const { lesson: later } = await load(lossy(lines, `set loss 30%\nuntil 1 round\n${slider}`));
  assert.deepEqual(later.warnings, [{ line: 16, text: errors.sliderOverridden('loss', 14) }]);
  await load(lossy(`set loss 30%\n${lines}\n${slider}`), { lenient: true });
});

test('all mistakes are reported at once, and none that merely follows from another', async () => {
  const markdown = steps('rumor', 'at 1s kill 3\ninjet 1\nuntil all know', 'set loss 12,5 %\nuntil 1,5 s\nseed 2');
  const { mistakes } = await load(`${markdown}![a](b)\n\n![c](d)`).catch((error) => error);
  assert.deepEqual(
    mistakes.map(({ line }) => line),
    [9, 10, 15, 16, 17],
  );
  assert.deepEqual(
    [0, 2, 3, 4].map((index) => mistakes[index].text),
    [errors.timed('at'), errors.comma('12,5'), errors.comma('1,5'), errors.setupOnly],
  );
});

test('durations and quotes can be typed as in prose', async () => {
  const times = { '2 seconds': 2e6, '1m': 60e6, '1 Minute': 60e6, '500us': 500, '1.5 secs': 1.5e6, '20 ms': 20e3 };
  for (const [text, us] of Object.entries(times)) {
    const track = await load(steps('rumor', `until ${text}\nduration ${text}`));
    assert.deepEqual([track.moment.at, track.step.duration], [us, us / 1e6]);
  }
  const track = await load(steps('rumor', 'inject 1 “Oak St”\ninject 2 „Am See“\ninject 3 it’s\nkill 4–5'));
  assert.deepEqual(track.step.does, ['inject 1 "Oak St"', 'inject 2 "Am See"', 'inject 3 it’s', 'kill 4-5']);
});

test('a step can end at an event', async () => {
  const { takes } = await load(
    steps(
      'swim',
      'kill 2\nuntil node 2 is suspected',
      'until Node 2 was declared dead.',
      'restart 2\nuntil node 2 is marked alive',
      'inject 1\nuntil node 5 receives an update',
    ),
  );
  const [suspected, dead, alive, received] = Object.values(takes.main).map(({ frame }) => frame);
  assert.deepEqual([suspected.suspect[1], suspected.dead[1], dead.dead[1]], [1, 0, 1]);
  assert.ok(alive.alive[1] > 0 && alive.now > dead.now);
  assert.equal(received.heard_at[4], received.now);
});

test('a condition that never holds says what happened instead', async () => {
  const { instead } = errors;
  for (const [protocol, lines, part] of [
    ['rumor', 'kill 3\ninject 1\nuntil node 3 knows', `${instead.informed('5', '5')} ${instead.down(3)}`],
    ['rumor', 'kill 3\nuntil node 3 is suspected', instead.noDetector],
    ['dynamo', 'put 1\nuntil node 3 knows', instead.noUpdate],
    ['swim', 'kill 2\nuntil node 3 is suspected', 'suspects node 2'],
    ['swim', 'until node 7 is suspected', errors.node(6)],
  ]) {
    await assert.rejects(load(steps(protocol, lines)), ({ message }) => message.includes(part), lines);
  }
});

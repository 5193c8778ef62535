// What the Code view draws is what the followed node has just run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawListing } from '../../../www/views/listing.js';
import { words } from '../../../www/words/words.js';
import { glue, PHONE, play, view, WORKBENCH } from '../views/render.js';

const say = words.code;
const BESIDE_STAGE = { width: 610, height: 450 };
const currentLine = ({ description }) => description.split('\n').find((line) => line.startsWith(say.current));

for (const { name } of glue.catalog().protocols.filter(({ name }) => name !== 'program')) {
  test(`every listing of ${name} fits, and shows the current line's value`, async () => {
    for (const seconds of [0, 1.5, 3, 9]) {
      const source = play(`protocol ${name}; nodes 6; at 1s inject 1; at 2s kill 3`, seconds);
      const { listings } = source.engine.reports();
      for (const { name: listing } of listings) {
        for (const canvas of [WORKBENCH, BESIDE_STAGE, PHONE]) {
          const drawn = await view(source, { kind: 'code', node: 2, listing }, canvas);
          const what = `${listing} at ${seconds} s, ${canvas.width} wide`;
          assert.doesNotMatch(`${drawn.markup} ${drawn.description}`, /NaN|undefined|Infinity|null|\[object/, what);
          assert.ok(Math.min(...drawn.all(/font-size="([\d.]+)"/g)) >= 20, what);
          assert.ok(drawn.height <= canvas.height + 1, `${what} needs ${drawn.height}`);
          const { value, holds } = drawn.data.listing.lines.findLast(({ lit }) => lit) ?? {};
          assert.equal(drawn.all(/(font-weight="650")/g).length, value || holds === false ? 1 : 0, what);
        }
      }
    }
  });
}

test('a spec can keep only some blocks of a listing', async () => {
  const spec = { kind: 'code', node: 1, listing: 'handoff', blocks: ['write'] };
  const { lines } = (await view(play('protocol dynamo; nodes 4', 0), spec)).data.listing;
  assert.match(lines[0].text, /^on write/);
  assert.equal(lines.at(-1).text.trim(), 'ack(sender)');
});

test('the rumor rule shows who sent what, and which setting dims a line', async () => {
  const scenario = 'protocol rumor; nodes 2; set stop sends; at 0s inject 1 pizza; at 5s inject 1 sushi';
  const heardAt = play(scenario, 9).engine.inspect(2).heard_at;
  const drawn = await view(play(scenario, (heardAt + 1) / 1e6), { kind: 'code' });
  assert.equal(drawn.title, `${say.title}, ${say.runningOn(2)}`);
  assert.equal(currentLine(drawn), `${say.current} value = news (pizza → sushi)`);
  for (const text of [say.from('sushi', say.nodes([1])), say.newer('sushi', 'pizza'), say.isOff('Anti-entropy')]) {
    assert.equal(drawn.texts.filter((shown) => shown === text).length, 1, text);
  }
  assert.equal(drawn.all(/data-state="(off)"/g).length, 2);
});

test('a crashed node has no current line', async () => {
  const drawn = await view(play('protocol swim; nodes 4; at 3s kill 2', 4), { kind: 'code', node: 2 });
  assert.ok(drawn.texts.includes(say.notRunning(2)));
  assert.equal(currentLine(drawn), undefined);
});

test('an unknown listing or node is refused with the choices', async () => {
  const source = play('protocol cassandra; nodes 4', 0);
  await assert.rejects(view(source, { kind: 'code', listing: 'probe' }), {
    message: say.unknown('probe', 'gossip, failure'),
  });
  await assert.rejects(view(source, { kind: 'code', node: 9 }), { message: /numbered 1 to 4/ });
});

test('a long value does not change the height of a listing', () => {
  const texts = ['on receive(news):', '    if news is newer than anything so far:', '        value = news'];
  for (const canvas of [WORKBENCH, PHONE]) {
    const draw = (value) =>
      drawListing(
        texts.map((text, i) => ({ text, value, current: i === 2 })),
        canvas,
      );
    const [short, long] = [draw(''), draw('long '.repeat(40))];
    assert.equal(long.height, short.height);
  }
});

test('an unknown block is refused with the choices', async () => {
  await assert.rejects(view(play('protocol heartbeat; nodes 4', 0), { kind: 'code', blocks: ['recieve'] }), {
    message: say.unknownBlock('recieve', 'round, receive'),
  });
});

test('a failed condition says so, and a comparison is written so that it is true', async () => {
  const scenario = 'protocol dynamo; nodes 3; set r 3; set w 3; at 0s kill 3; at 1s put 1 item tea';
  const { description } = await view(play(scenario, 2), { kind: 'code', node: 1, listing: 'quorum' });
  assert.ok(description.includes(`answer(ok) (${say.failed('2 < 3')})`), description);
  assert.equal(currentLine({ description }), `${say.current} else: answer(failure)`);
});

test('a comparison has enough decimals to tell its sides apart', async () => {
  const source = play('protocol heartbeat; nodes 2; set timeout 5180ms; at 1s kill 2', 5.5);
  const [, silence] = /\(node 2: ([\d.]+) s > 5\.18 s\)/.exec(
    (await view(source, { kind: 'code', node: 1 })).description,
  );
  assert.ok(Number(silence) > 5.18, silence);
});

test('without a chosen node, the view follows the one that has just acted', async () => {
  const scenario = 'protocol swim; nodes 20; at 1s kill 3';
  const { engine } = play(scenario, 30);
  const lines = engine.log(0, 10_000);
  for (const [id, line] of [
    ['suspected', 'suspect(peer)'],
    ['declared-dead', 'declare_dead(member)'],
  ]) {
    const event = lines.find((one) => one.id === id);
    const source = { ...play(scenario, (event.at_us + 1) / 1e6), journal: { lines } };
    const drawn = await view(source, { kind: 'code' });
    assert.equal(drawn.data.node, event.node);
    assert.equal(currentLine(drawn), `${say.current} ${line} (${say.nodes([3])})`);
    assert.equal((await view(source, { kind: 'code', node: 3 })).data.node, 3);
  }
});

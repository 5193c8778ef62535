// The Sequence view, held to the trace under every protocol.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actsOf } from '../../../www/engine/acts.js';
import { shiftedChart } from '../../../www/overlays/why/inquiry.js';
import { layOut } from '../../../www/views/sequence/layout.js';
import { timeText } from '../../../www/views/sequence/text.js';
import { everyNth } from '../sampling.js';
import { PHONE, PROJECTOR, view, WORKBENCH } from '../views/render.js';
import { eventful, PROTOCOLS, traced } from '../views/tracing.js';

const kind = 'sequence';
const SPLIT_VOTE =
  'protocol redis; nodes 10; seed 509; set masters 5; set node-timeout 2s; set latency 5ms..15ms; at 2s kill 1,2';
const arrows = ({ markup }) =>
  [...markup.matchAll(/data-message="(.*?)" data-from="(\d+)" data-to="(\d+)" data-delivery="(\w+)"/g)].map((match) =>
    match.slice(1).join(),
  );
const messages = (events, clock) =>
  events
    .filter(({ message, at }) => message && at <= clock)
    .map(({ name, node, peer, message }) => {
      const isBlocked = message.attempts.findLast(({ sent }) => sent <= clock)?.blocked;
      const delivery = message.due > clock ? 'pending' : message.delivery;
      return [name, node, peer, delivery === 'pending' && isBlocked ? 'waiting' : delivery].join();
    });

for (const protocol of everyNth(3, PROTOCOLS)) {
  test(`${protocol}: the diagram draws the messages of the trace, in causal order`, async () => {
    const source = traced(eventful(protocol), 26);
    const all = messages(source.trace(), 26e6);
    for (const canvas of [PROJECTOR, WORKBENCH, PHONE]) {
      const latest = await view(source, { kind, nodes: [1, 2, 3, 4, 5, 6], since: 0 }, canvas);
      assert.deepEqual(arrows(latest), all.slice(-arrows(latest).length));
      assert.ok(latest.height <= canvas.height);
      const live = await view(source, { kind }, canvas);
      assert.deepEqual(live.all(/data-message=[^>]*>\s*<title>(.*?)</g), [], 'every message has a label');
      for (const node of [5, 6]) {
        const chain = await view(source, { kind, why: { node } }, canvas);
        assert.deepEqual(arrows(chain), messages(source.why(node).events, 26e6));
        assert.doesNotMatch(chain.markup + latest.markup + chain.description, /NaN|undefined|Infinity/);
      }
    }
    const { events, nodes } = (await view(source, { kind, nodes: [1, 2, 3, 4, 5, 6], since: 0, until: 11e6 })).data;
    const { y } = layOut(events, { order: nodes, pinned: nodes, maxColumns: 6, stacked: false });
    const lastOn = new Map();
    for (const event of events) {
      assert.ok(y.get(event) >= Math.max(y.get(event.cause) ?? 0, lastOn.get(event.node) ?? 0));
      lastOn.set(event.node, y.get(event));
    }
  });
}

test('a large cluster is shown as one running node and its latest peers', async () => {
  const drawn = await view(traced('protocol cassandra; nodes 50; at 1s kill 1', 10), { kind }, WORKBENCH);
  const lifelines = drawn.all(/data-node="(\d+)"/g);
  assert.ok(lifelines[0] === '2' && lifelines.length <= 6 && arrows(drawn).length > 3);
  assert.ok(arrows(drawn).every((arrow) => arrow.split(',').includes('2')));
});

test('a window shows only its nodes and kinds, and nothing after the clock', async () => {
  const source = traced('protocol swim; nodes 5', 10);
  const drawn = await view(source, { kind, nodes: [2, 1], since: 2e6, until: 20e6, messageKinds: ['ping'] });
  const wanted = source.trace().filter(({ at, name, node, peer }) => at >= 2e6 && name === 'ping' && node + peer === 3);
  assert.ok(wanted.length > 1);
  assert.deepEqual(arrows(drawn), messages(wanted, 10e6));
  assert.deepEqual(drawn.all(/data-node="(\d+)"/g), ['2', '1']);
});

test('a timeout is a bar as long as the wait, and only a crashed node is drawn as crashed', async () => {
  const source = traced('protocol swim; nodes 3; at 2s kill 3', 12);
  const { accuser, at, condemned_at: declared } = source.engine.detection().cases[0];
  const drawn = await view(source, { kind, why: { node: accuser } });
  assert.equal(Number(drawn.all(/data-wait="(\d+)"/g).at(-1)), declared - at);
  assert.ok(drawn.texts.includes('suspicion timeout: 4.0 s'));
  assert.deepEqual(drawn.all(/data-node="(\d+)" data-truth="crashed"/g), ['3']);
});

test('a split vote shows two votes for one replica and one for the other', async () => {
  const source = traced(SPLIT_VOTE, 8);
  const drawn = await view(source, { kind, nodes: [3, 4, 5, 6, 7], since: 2e6, until: 8e6, messageKinds: ['vote'] });
  assert.deepEqual(drawn.all(/data-to="(\d+)"/g).sort(), ['6', '6', '7']);
});

test('a trace that follows the run equals one made afresh', () => {
  const source = traced(eventful('swim'), 12);
  for (const until of [2e6, 9e6, 5e6]) source.trace({ until });
  assert.deepEqual(source.trace(), traced(eventful('swim'), 12).trace());
});

test('a live diagram folds retries into one arrow that counts them', async () => {
  const source = traced('protocol redis; nodes 8; at 1s kill 3', 11);
  const drawn = await view(source, { kind, nodes: [1, 3] });
  const retries = drawn.data.events.filter(({ label }) => label === 'TCP SYN');
  const sent = source.trace().filter(({ node, peer, name }) => node === 1 && peer === 3 && name === retries[0].name);
  assert.ok(retries.length <= 2 && drawn.texts.includes('TCP SYN ×9+ (lost)'));
  assert.equal(
    retries.reduce((sum, { attempts = 1 }) => sum + attempts, 0),
    sent.length,
  );
});

test('nodes that restart at the same time share a row', async () => {
  const source = traced('protocol swim; nodes 5; at 1s kill 3; at 1100ms kill 4; at 2s restart 3,4', 3);
  const spec = { kind, nodes: [3, 4], since: 0, until: 3e6, messageKinds: [], hide: ['verdict', 'counter'] };
  const drawn = await view(source, spec);
  assert.deepEqual(drawn.all(/data-event="(crash|restart)"/g), ['crash', 'crash', 'restart']);
  assert.ok(drawn.texts.includes('node 3 restarts, node 4 restarts'));
});

test('messages wait at every node that resumes in a shared row', async () => {
  const source = traced('protocol swim; nodes 4; at 1s freeze 2,3; at 3s thaw 2,3', 3.3);
  const drawn = await view(source, { kind, nodes: [1, 2, 3], since: 0, until: 3.3e6, messageKinds: ['ping'] });
  const arrows = drawn.markup.split('data-message=').slice(1);
  const drops = arrows
    .map((arrow) => /d="M[\d.]+ ([\d.]+)L[\d.]+ ([\d.]+)/.exec(arrow))
    .map(([, from, to]) => to - from);
  const sentAt = drawn.all(/data-sent="(\d+)"/g);
  const beforeThaw = drops.filter((_, i) => sentAt[i] < 3e6);
  assert.deepEqual(beforeThaw, [7, 7, 7, 7]);
  assert.match(drawn.markup, /<title>[^<]*2 resumes, [^<]*3 resumes/);
});

test('messages sent in one go start at one point, and rows name their node', async () => {
  const source = traced('protocol swim; nodes 5; set tcp-fallback false; at 2s kill 3', 12);
  const { accuser } = source.engine.detection().cases[0];
  const spec = { kind, why: { node: accuser }, noAnswer: true };
  const drawn = await view(source, spec, { ...PROJECTOR, width: 1600 });
  const requests = drawn.markup.split('data-message=').filter((part) => part.startsWith('"indirect-ping"'));
  const [, start] = /d="(M[\d.]+ [\d.]+)L/.exec(requests[0]);
  assert.ok(requests.length > 1 && requests.every((part) => part.includes(`d="${start}L`)));
  for (const text of ['node 3 crashes', 'ping (no answer)']) assert.ok(drawn.texts.includes(text), text);
});

test('the bar of a timer is open until the timer ends', async () => {
  const spec = { kind, why: { node: 1, about: { node: 2 } }, until: 12e6 };
  const outlineAt = async (seconds) => {
    const source = traced('protocol swim; nodes 2; set detector suspicion; at 1s kill 2', seconds);
    const { markup } = await view(source, spec);
    return /<path d="([^"]+)"/.exec(markup.split('data-wait=').at(-1))[1];
  };
  assert.doesNotMatch(await outlineAt(5), /Z$/);
  assert.match(await outlineAt(12), /Z$/);
});

test('a timeout that is drawn at a smaller scale than a shorter wait has a break mark', async () => {
  const source = traced('protocol swim; nodes 3; at 2s kill 3', 12);
  const { accuser, at, condemned_at: until } = source.engine.detection().cases[0];
  const marks = async (spec) => (await view(source, { kind, ...spec })).all(/data-(wait|break)/g);
  assert.deepEqual(await marks({ why: { node: accuser } }), ['wait', 'wait', 'wait', 'break']);
  const alone = { why: { node: accuser }, since: at, until, messageKinds: [], hide: ['timer'] };
  assert.deepEqual(await marks(alone), ['wait']);
});

test('either all unanswered pings say so or none does', async () => {
  const source = traced('protocol swim; nodes 4; set tcp-fallback false; at 2s kill 3', 12);
  const spec = { kind, why: { node: source.engine.detection().cases[0].accuser }, noAnswer: true };
  const pings = async (width) =>
    new Set((await view(source, spec, { ...PROJECTOR, width })).texts.filter((text) => /^ping( |$)/.test(text)));
  assert.deepEqual([...(await pings(1280))], ['ping (no answer)']);
  assert.deepEqual([...(await pings(760))], ['ping']);
});

test('a view beside a diagram can leave out a chart’s lanes', async () => {
  const source = traced('protocol heartbeat; nodes 3', 5);
  const chart = { kind: 'chart', gauge: 'detector', observer: 1, subject: 3 };
  assert.ok((await view(source, chart)).texts.includes('running'));
  assert.ok(!(await view(source, { ...chart, lanes: false })).texts.includes('running'));
});

for (const protocol of PROTOCOLS) {
  test(`${protocol}: arrows are straight, and end in the order in which their messages arrived`, async () => {
    const source = traced(eventful(protocol), 11);
    for (const window of [{ since: 1e6, until: 1.6e6 }, { since: 9.9e6, until: 11e6 }, { since: 0 }]) {
      const { markup, data } = await view(source, { kind, nodes: [1, 2, 3, 4, 5, 6], ...window });
      const parts = markup.split('data-message=').slice(1);
      const sends = data.events.filter(({ message }) => message).slice(-parts.length);
      const ends = parts.map((part, i) => {
        const lines = [...part.split('<g data-arrow')[0].matchAll(/d="M\S+ (\S+)L\S+ ([^"]+)"/g)];
        // A resent message also has a short arrow for its lost try.
        const afterArrow = part
          .replace(/<g data-arrow.*?<\/g>(\s*<g data-arrow="lost".*?<\/g>)?/s, '\0')
          .split('\0')[1];
        assert.doesNotMatch(afterArrow.split('</g>')[0], /<path[^>]*d="M[^"]*L/, 'an arrow has a second leg');
        return { at: sends[i].arrival?.at, y: Number(lines[0][2]) };
      });
      const arrived = ends.filter(({ at }) => at).sort((a, b) => a.at - b.at || a.y - b.y);
      for (const [i, { at, y }] of arrived.slice(1).entries()) assert.ok(at === arrived[i].at || y > arrived[i].y);
    }
  });
}

test('Why? counts from the crash that a verdict detected, and otherwise says that it counts from the start', async () => {
  for (const protocol of ['swim', 'heartbeat', 'cassandra', 'redis']) {
    const source = traced(`protocol ${protocol}; nodes 6; seed 1; at 20s kill 3`, 60);
    const { description } = await view(source, { kind, explanation: source.why(1, { node: 3 }) });
    assert.match(description, /(^| )0\.0+\ss: (node )?3 crashes.*Times count from the crash of node 3\.$/, protocol);
  }
  const source = traced('protocol swim; nodes 6; seed 1; at 20s isolate 3', 35);
  const { description } = await view(source, { kind, explanation: source.why(1, { node: 3 }) });
  assert.match(description, /^2\d\.\d\ss.*Times count from the start of the run\.$/);
});

test('the chart beside a chain counts from the same crash', async () => {
  const source = traced('protocol cassandra; nodes 6; seed 1; at 20s kill 3', 60);
  const gauge = await shiftedChart.load(source, { gauge: 'detector', observer: 1, subject: 3, origin: 20e6 });
  assert.deepEqual(gauge.truth.at(-1), { state: 'crashed', since: 0, until: 40e6 });
  assert.equal(gauge.marks.at(-1).at, source.why(1, { node: 3 }).events.at(-1).at - 20e6);
});

test('the news that one node sends is drawn as news, as it is when all nodes are shown', async () => {
  const everyNode = Array.from({ length: 12 }, (_, i) => i + 1);
  const newsFrom = async (source, nodes) => {
    const { events } = (await view(source, { kind, nodes, since: 0 })).data;
    return events.filter(({ node, news }) => node === 1 && news).map(({ at, peer }) => [at, peer]);
  };
  for (const scenario of ['at 0s inject 1', 'protocol swim; at 0s kill 3', 'protocol serf; at 0s inject 1']) {
    const source = traced(`nodes 12; seed 1; ${scenario}`, 10);
    const expected = await newsFrom(source, everyNode);
    assert.ok(expected.length > 0, scenario);
    assert.deepEqual(await newsFrom(source, [1]), expected, scenario);
  }
});

test('a command about one link is named as Undo names it', async () => {
  const source = traced('protocol swim; nodes 4; at 1s cut 2 | 4; at 2s cut 1 > 3; at 3s heal 2 | 4', 4);
  source.run.acts = actsOf({ commands: source.engine.setup().commands, decoded: source.engine.commands() });
  const { description } = await view(source, { kind, since: 0, until: 4e6, messageKinds: [] });
  assert.match(description, /cut 2–4\..*cut 1→3\..*restore 2–4\./);
});

test('a time just before the origin is not minus zero', () => {
  assert.deepEqual(
    [-20_000, -60_000].map((us) => timeText(us)),
    ['0.0 s', '-0.1 s'],
  );
});

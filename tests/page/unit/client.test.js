// The page's client of the engine: what happens to a run whose engine breaks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EngineClient, Refusal } from '../../../www/engine/client.js';
import { BROKEN } from '../../../www/engine/problem.js';

/** A worker whose engine counts seconds, and breaks when it comes to `trap` or is asked to “burst”. */
class Frail extends EventTarget {
  static hired = 0;
  ended = false;
  #run = { commands: /** @type {string[]} */ ([]), now: 0, seen: 0 };
  #trap;

  /** @param {number} trap */
  constructor(trap) {
    super();
    Frail.hired += 1;
    this.#trap = trap;
  }

  terminate() {
    this.ended = true;
  }

  /** @param {{ id: number, name: string, args: any[] }} request */
  async postMessage({ id, name, args }) {
    await null;
    if (this.ended) return;
    const answer = this.#answer(name, args);
    this.dispatchEvent(new MessageEvent('message', { data: { id, ...answer } }));
  }

  /** @param {string} name @param {any[]} args */
  #answer(name, args) {
    const broken = { problem: { field: BROKEN, message: 'It broke.' } };
    const run = this.#run;
    const history = () => ({ commands: [...run.commands], branches: [] });
    const frame = () => ({ now: run.now, seen: run.seen });
    if (name === 'create') this.#run = { commands: [...args[0].commands], now: 0, seen: 0 };
    else if (name === 'command' && args[0] === 'burst') return broken;
    else if (name === 'command') run.commands.push(`${run.now}us ${args[0]}`);
    else if (name === 'advance' || name === 'seek') {
      if (args[0] >= this.#trap) return broken;
      run.now = args[0];
      run.seen = Math.max(run.seen, run.now);
    } else return { value: `${name} at ${run.now}` };
    return { value: { frame: name === 'create' ? { now: 0, seen: 0 } : frame(), ...(name.startsWith('c') && { history: name === 'create' ? { commands: args[0].commands, branches: [] } : history() }) } };
  }
}

/** @param {number} [trap] */
async function opened(trap = Infinity) {
  Frail.hired = 0;
  const client = new EngineClient(() => /** @type {any} */ (new Frail(trap)));
  /** @type {any[]} */
  const revived = [];
  client.revived = (snapshot) => revived.push(snapshot);
  await client.ask('open', null);
  await client.ask('create', { protocol: 'rumor', nodes: 4, seed: 1, topology: 'mesh', knobs: {}, commands: ['0us inject 1'] });
  return { client, revived };
}

test('a command that breaks the engine is refused, and the run stands where it was', async () => {
  const { client, revived } = await opened();
  await client.ask('advance', 9, 0);
  await client.ask('command', 'kill 3', 0);
  await client.ask('seek', 5, 0);
  const burst = client.ask('command', 'burst', 0);
  const after = client.ask('series');
  await assert.rejects(burst, (error) => error instanceof Refusal && error.message === 'It broke.');
  assert.deepEqual(revived, [{ frame: { now: 5, seen: 9 }, history: { commands: ['0us inject 1', '9us kill 3'], branches: [] } }]);
  assert.equal(await after, 'series at 5', 'what else was asked for is asked again');
  assert.equal(Frail.hired, 2);
  assert.equal(client.broken, false);
});

test('a clock that runs into what breaks the engine stops just before', async () => {
  const { client, revived } = await opened(7);
  await client.ask('advance', 6, 0);
  const [first, second] = await Promise.all([client.ask('advance', 8, 0), client.ask('advance', 9, 0)]);
  assert.deepEqual([first.frame.now, second.frame.now, revived.length], [6, 6, 1]);
  assert.equal(client.crash, 'It broke.');
  await client.revive();
  assert.equal(client.crash, '', 'canceling is not a crash');
});

test('an engine that breaks wherever it stands is given up', async () => {
  const { client } = await opened();
  for (const _ of [1, 2, 3, 4]) await assert.rejects(client.ask('command', 'burst', 0), { message: 'It broke.' });
  assert.equal(client.broken, true);
});

test('an engine that does not answer is called off, and the run comes back', async () => {
  const { client, revived } = await opened();
  await client.ask('advance', 3, 0);
  const late = client.ask('command', 'kill 3', 0);
  client.revive();
  await assert.rejects(late, /took too long/);
  assert.equal(revived[0].frame.now, 3);
});

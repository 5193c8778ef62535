// The pool shares its workers, and canceled work stops.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ignoreAbort, Pool } from '../../../www/engine/pool.js';

const settle = () => new Promise(setImmediate);

/** Returns a pool whose workers answer a request only when the test says so. */
function fakePool(cores) {
  const workers = [];
  const requests = [];
  const pool = new Pool(async () => {
    const client = {
      isEnded: false,
      ask: (name) => new Promise((answer, fail) => requests.push({ name, client, answer, fail })),
      end() {
        client.isEnded = true;
        for (const request of requests) if (request.client === client) request.fail(new Error('stopped'));
      },
    };
    workers.push(client);
    return { client };
  }, cores);
  return { pool, workers, requests };
}

test('requests run in order, on no more workers than there are cores', async () => {
  const { pool, workers, requests } = fakePool(3);
  const names = [...'abcdefg'];
  const answers = Promise.all(names.map((name) => pool.ask(undefined, name)));
  await settle();
  assert.equal(requests.length, 3);
  for (const request of requests) {
    request.answer(request.name);
    await settle();
  }
  assert.deepEqual([await answers, requests.map(({ name }) => name), workers.length], [names, names, 3]);
});

test('canceling drops what waits, keeps a worker that finishes soon, and replaces one that does not', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { pool, workers, requests } = fakePool(2);
  const work = new AbortController();
  const canceled = ['quick', 'endless', 'waiting'].map((name) => pool.ask(work.signal, name).catch(ignoreAbort));
  await settle();
  work.abort();
  await Promise.all(canceled);
  requests[0].answer();
  await settle();
  t.mock.timers.tick(1000);
  await settle();
  assert.deepEqual(
    workers.map(({ isEnded }) => isEnded),
    [false, true],
  );
  for (const name of ['next', 'after']) pool.ask(undefined, name);
  await settle();
  assert.deepEqual(
    requests.map(({ name, client }) => `${name} ${workers.indexOf(client)}`),
    ['quick 0', 'endless 1', 'next 0', 'after 2'],
  );
});

test('a canceled task can send no further request', async () => {
  const { pool, requests } = fakePool(2);
  const work = new AbortController();
  const done = pool.run((worker) => worker.ask('first').then(() => worker.ask('second')), work.signal);
  await settle();
  work.abort(new Error('too slow'));
  requests[0].answer();
  await assert.rejects(done, /too slow/);
  await settle();
  assert.equal(requests.length, 1);
});

test('spare workers end after a while without work', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { pool, workers, requests } = fakePool(5);
  for (const name of 'abcde') pool.ask(undefined, name);
  await settle();
  for (const { answer } of requests) answer();
  await settle();
  t.mock.timers.tick(60_000);
  assert.deepEqual([workers.length, workers.filter(({ isEnded }) => !isEnded).length], [5, 2]);
});

test('a worker that cannot start fails the request, and the next request tries again', async () => {
  const starts = [Promise.reject(new Error('no memory')), Promise.resolve({ client: { ask: async () => 7 } })];
  const pool = new Pool(() => starts.shift(), 2);
  await assert.rejects(pool.ask(undefined, 'a'), /no memory/);
  assert.equal(await pool.ask(undefined, 'a'), 7);
});

// The page's engine reads every case as the command line does, and links keep the answer.
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { test } from 'node:test';
import { addressOf, dependenciesOf, readAddress, USUAL } from '../../../www/tools/cluster/address.js';
import { droppedFiles, readFiles } from '../../../www/tools/cluster/files.js';
import { listFiles } from '../../project/files.js';
import '../file-reader.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const at = (path) => new URL(`../../fixtures/configs/${path}`, import.meta.url);
const rows = readFileSync(at('expected.txt'), 'utf8').trim().split('\n');

function handleOf(path) {
  const name = path.split('/').at(-1);
  return statSync(at(path)).isDirectory()
    ? { name, kind: 'directory', values: () => listFiles(at(path)).map((child) => handleOf(`${path}/${child}`)) }
    : { name, kind: 'file', getFile: async () => new File([readFileSync(at(path))], name) };
}

/** Drops a file or a directory as in a page from disk, which reads a directory through its handle. */
async function open(input) {
  const handle = handleOf(input);
  const isDirectory = handle.kind === 'directory';
  const item = { webkitGetAsEntry: () => ({ isDirectory }), getAsFileSystemHandle: async () => handle };
  return readFiles(await droppedFiles({ items: [item], files: isDirectory ? [] : [await handle.getFile()] }));
}

for (const row of rows.filter((row) => !row.startsWith('#'))) {
  const [input, product, knobs, message] = row.split('|').map((cell) => cell.trim());
  test(`${input} is ${product}`, async () => {
    const asked = { ...USUAL, nodes: 6, files: await open(input) };
    const read = () => glue.advise(asked, []);
    if (product === 'refused') return assert.throws(read, (refusal) => refusal.message.includes(message));
    const step = read();
    assert.equal(step.product, product);
    for (const [, knob, value] of knobs.matchAll(/(\S+)=(\S+)/g)) assert.equal(step.run.knobs[knob] ?? '-', value);
    assert.ok(message ? step.remarks.join(' ').includes(message) : step.remarks.length === 0, String(step.remarks));
    const link = readAddress(addressOf({ asked, step }));
    const linked = glue.advise(link.asked, []);
    assert.deepEqual([linked.run, link.isOutdated], [step.run, false]);
    const assumed = (answered) => dependenciesOf(answered).filter(({ source }) => source === 'assumed');
    const stillAssumed = assumed({ asked: link.asked, step: linked }).map(({ setting }) => setting);
    for (const { setting } of assumed({ asked, step })) assert.ok(stillAssumed.includes(setting), setting);
    assert.equal(link.asked.origin.tool, step.basis.tool);
    assert.equal(linked.told.answer.ring?.earliest, step.told.answer.ring?.earliest);
  });
}

test('rows with the four released measures are still accepted', () => {
  const { told } = glue.advise({ ...USUAL, product: 'redis' }, [{ crash: [[19, 100, 0, 1]] }]);
  assert.deepEqual([told.answer.detect_all.p50, told.answer.no_takeover], [19, null]);
});

test('a dropped directory gives the files that Consul would load, in lexical order', async () => {
  const entry = (name) => ({ name, isFile: true, file: (resolve) => resolve(new File([''], name)) });
  const batches = [['b.json', 'notes.yaml'].map(entry), ['a.hcl', 'key.pem'].map(entry), []];
  const directory = { isDirectory: true, createReader: () => ({ readEntries: (resolve) => resolve(batches.shift()) }) };
  const files = await readFiles(await droppedFiles({ items: [{ webkitGetAsEntry: () => directory }] }));
  const listed = files.map(({ name, skipped }) => (skipped ? `(${name})` : name));
  assert.equal(listed.join(), 'a.hcl,b.json,(notes.yaml),(key.pem)');
});

test('a file that cannot be decoded is named', async () => {
  await assert.rejects(readFiles([new File([Uint8Array.of(0xe9, 0xe9)], 'a.conf')]), /^Error: a\.conf: /);
});

test('an oversized file is refused in the words of the engine', async () => {
  const text = '#'.repeat(4_000_000);
  const { message } = await readFiles([new File([text], 'large.hcl')]).catch((error) => error);
  assert.throws(() => glue.advise({ ...USUAL, text, product: 'consul' }, []), { message });
});

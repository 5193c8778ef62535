// Grade a class reads names and links as teachers type them, and as forms export them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { pack } from '../../../www/session/link.js';
import { readRoster } from '../../../www/tools/program/roster.js';
import { distinctNames, programOf } from '../../../www/tools/program/submission.js';
import { challengeLine, hashOf } from '../../../www/tools/program/travel.js';
import { words } from '../../../www/words/words.js';
import { loadEngine } from '../lessons/engine.js';

const HASH = '#write=1.S8wry-dR_';
const LINK = `https://example.edu/ds/gossip-workshop.html${HASH}`;
const entriesOf = (text) => readRoster(text.replaceAll('LINK', LINK)).entries;
const namesOf = (text) => entriesOf(text).map(({ name }) => name);

test('a name stays whole, and a link intact, whatever stands around them', () => {
  for (const line of [
    'Ana Ruiz LINK',
    'Ana Ruiz,LINK',
    'Ana Ruiz;LINK',
    'Ana Ruiz\tLINK',
    'Ana Ruiz: LINK',
    'Ana Ruiz:LINK',
    'Ana Ruiz|LINK',
    'Ana Ruiz - LINK',
    'Ana Ruiz <LINK>',
    'Ana Ruiz (LINK)',
    'Ana Ruiz LINK.',
    'Ana Ruiz "LINK"',
    '"Ana Ruiz" LINK',
    '"Ana Ruiz","LINK"',
    '"Ana Ruiz,LINK"',
    'Ana Ruiz LINK <LINK>',
    'LINK Ana Ruiz',
    'LINK,Ana Ruiz',
    'Ana Ruiz,LINK,2027-01-05',
    'Ana Ruiz,LINK,"late; sorry,\nI was ill"',
    '2027/01/05 10:15:00 AM GMT+1,Ana Ruiz,LINK',
    '05.01.2027 10:15;Ana Ruiz;LINK;;',
    '"Jan 5, 2027 10:15 PM",Ana Ruiz,LINK',
    '2027-01-05T10:15:00Z Ana Ruiz LINK',
    `Ana Ruiz,https://example.edu/?embed&only=inject,kill&lock=loss,k${HASH}`,
    `Ana Ruiz,file:///C:/Users/Ruiz,%20Ana/gossip-workshop.html${HASH}`,
    `Ana Ruiz,example.edu/gossip.html${HASH}`,
    `Ana Ruiz,${HASH}`,
    'Ana Ruiz,LINK&end',
  ]) {
    assert.deepEqual(entriesOf(line), [{ line: 1, name: 'Ana Ruiz', hashes: [HASH] }], line);
  }
});

test('without a header, nothing that may belong to a name is dropped', () => {
  const lines = [
    'Cho,LINK',
    'Ruiz, Ana;LINK',
    'Dev,Rao,LINK',
    '21-123-456,Zoë O’Neil-Li Jr.,LINK',
    'May "Em" Link LINK',
  ];
  const expected = ['Cho', 'Ruiz, Ana', 'Dev, Rao', '21-123-456, Zoë O’Neil-Li Jr.', 'May "Em" Link'];
  assert.deepEqual(namesOf(lines.join('\n')), expected);
});

test('a header says which columns hold the name', () => {
  for (const [header, row] of [
    ['Timestamp,Email Address,Your name,Link to your program', '1/5/2027 10:15:00,ana@example.edu,Ana Ruiz,LINK'],
    ['ID;Start time;Name;Your name;Answer;Comment', '1;1/5/27 10:15;Ana Ruiz;Ana Ruiz;LINK;'],
    ['First name\tLast name\tGroup\tURL', 'Ana\tRuiz\tB, late\tLINK'],
    ['link,comment,student_name', 'LINK,"Two\nlines",Ana Ruiz'],
    ['Vorname;Nachname;Link', 'Ana;Ruiz;LINK'],
    ['Name,Email,Link', 'Ana Ruiz,ana@example.edu,'],
  ]) {
    assert.deepEqual(namesOf(`\uFEFF${header}\r\n${row}\r\n,,\r\n`), ['Ana Ruiz'], header);
  }
});

test('only a whole heading marks the student’s name, and without one every other cell is kept', () => {
  for (const [text, name] of [
    ['Timestamp,Email Address,Name of your program,Link\n1/5/2027 10:15,a@b.edu,gossip,LINK', 'a@b.edu, gossip'],
    ['Who are you?,File name,Link\nAna,node.py,LINK', 'Ana, node.py'],
    ['File name,Link,Who are you?\nnode.py,LINK,Ana', 'node.py, Ana'],
    ["Your name,Partner's name,Link\nAna,Bo,LINK", 'Ana'],
    ['Student,TA name,Link\nAna,Bo,LINK', 'Ana'],
  ]) {
    assert.deepEqual(namesOf(text), [name], text);
  }
});

const exportOf = (name) => readFileSync(new URL(`../../fixtures/cases/grading/${name}`, import.meta.url), 'utf8');

test('a name is neither doubled nor cut', () => {
  assert.deepEqual(namesOf(exportOf('form-own-name-column.csv')), ['Ana Ruiz', 'Ben Okoro']);
  assert.deepEqual(namesOf(exportOf('moodle-es.csv')), ['Ruiz Ana', 'Gil Ana', 'Soto Luis']);
  for (const [header, row, name] of [
    ['Name,Your name', 'anónimo,Cho', 'Cho'],
    ['Name,Your name', 'Ana Ruiz,Ana', 'Ana Ruiz'],
    ['Name,First name,Last name', 'Robert Smith,Bob,Smith', 'Bob Smith'],
    ['Name,First name,Last name', 'Ana Ruiz,,', 'Ana Ruiz'],
    ['Name,First name', 'Ana Ruiz,ana', 'Ana Ruiz'],
    ['Name,Vorname', 'Ruiz,Ana', 'Ruiz Ana'],
    ['First name,Last name', 'Li,Li', 'Li Li'],
    ['First name,Last name', 'Ana Ruiz,Ana Ruiz', 'Ana Ruiz'],
    // The other part of the name is under a heading that the page does not know.
    ['Nombre,Apellido paterno,Apellido materno', 'Ana,Ruiz,Gil', 'Ana, Ruiz, Gil'],
    ['Known as,Surname', 'Ana,Ruiz', 'Ana, Ruiz'],
    ['Last name,Email', 'Ruiz,ruiz@example.edu', 'Ruiz'],
  ]) {
    assert.deepEqual(namesOf(`${header},Link\n${row},LINK`), [name], `${header}: ${row}`);
  }
});

test('an ID does not replace a name, and a lone Nombre is one', () => {
  assert.deepEqual(namesOf('Name,Student,Link\nAna Ruiz,2027 001 B,LINK\nBo,s123,LINK'), ['Ana Ruiz', 'Bo']);
  assert.deepEqual(namesOf('Nombre,Correo,Enlace\nAna Ruiz,a@b.c,LINK'), ['Ana Ruiz']);
  assert.deepEqual(namesOf('First name,Middle name,Last name,Link\nAna Maria,Ana Maria,Ruiz,LINK'), ['Ana Maria Ruiz']);
});

test('an address with endless redirects stops no class', () => {
  assert.equal(namesOf(`Ana https://a/${'?a='.repeat(20000)}\nBo LINK`).at(-1), 'Bo');
});

test('every cell of an export is kept as it is', () => {
  const moodle = exportOf('moodle-es.csv');
  const { headings, rows } = readRoster(moodle).exported;
  assert.deepEqual([headings[0], headings[7], headings.length], ['Apellido(s)', 'Calificación/10,00', 9]);
  const lines = moodle.trim().split(/\r?\n/).slice(1);
  const joined = rows.map((cells) => cells.join());
  assert.deepEqual(
    joined,
    lines.map((line) => line.replaceAll('"', '')),
  );

  const locked = `https://example.edu/?lock=loss,k${HASH}&end`;
  const comment = `see <https://example.org/$&>, "or" ${LINK}.`;
  const text = `Name,Link,Comment\nAna,${locked},"${comment.replaceAll('"', '""')}"\nRuiz, Bo,${LINK},late`;
  assert.deepEqual(readRoster(text).exported.rows, [
    ['Ana', locked, comment],
    ['', '', '', 'Ruiz', 'Bo', LINK, 'late'],
  ]);
  assert.deepEqual(readRoster(`Name,Link,Comment,Group\nAna,${LINK},late, sorry,B`).exported.rows, [
    ['Ana', LINK, '', '', 'late', 'sorry', 'B'],
  ]);
  assert.deepEqual(readRoster(`007;Ana;${LINK}`).exported, { headings: [], rows: [['007', 'Ana', LINK]] });
  assert.deepEqual(readRoster(`Ana,${LINK}\nBo ${LINK}`).exported, { headings: [], rows: [] });
});

test('a link that a mail service has wrapped is read', () => {
  const safe = (link) =>
    `https://nam02.safelinks.protection.outlook.com/?url=${encodeURIComponent(link)}&data=05%7C02%7C&reserved=0`;
  for (const line of [
    `Ana ${safe(LINK)}`,
    `Ana,${safe(safe(LINK))}`,
    `Ana LINK <${safe(LINK)}>`,
    `Ana (https://www.google.com/url?q=${encodeURIComponent(`${LINK}&end`)}&sa=D).`,
  ]) {
    assert.deepEqual(entriesOf(line), [{ line: 1, name: 'Ana', hashes: [HASH] }], line);
  }
  assert.deepEqual(entriesOf(`Ana ${safe('https://example.edu/#write=1.ab%5F')}`)[0].hashes, ['#write=1.ab%5F']);
  assert.deepEqual(entriesOf(`Ana ${safe('https://example.edu/')}`)[0].hashes, ['']);
});

test('no row but the header is dropped', () => {
  assert.deepEqual(namesOf('Ana,no link\nBo,name to follow\nCy,LINK'), ['Ana, no link', 'Bo, name to follow', 'Cy']);
  assert.deepEqual(namesOf('Ana\nName,Link\nCy,LINK'), ['Ana', 'Cy']);
});

test('only the link column counts', () => {
  const other = 'https://example.edu/#write=1.Bo';
  const rows = [`Ana,,"with Bo ${other}"`, `Cy,LINK,"with Bo ${other}"`, `Di,none,see ${other}`, 'Eve LINK'];
  for (const heading of ['Link', 'Paste your link here']) {
    const text = [`Name,${heading},Comment`, ...rows].join('\n');
    const found = entriesOf(text).map(({ name, hashes }) => [name, ...hashes]);
    assert.deepEqual(found, [['Ana'], ['Cy', HASH], ['Di'], ['Eve', HASH]]);
  }
  assert.deepEqual(entriesOf(`Name,Partner’s link,Link\nAna,${other},LINK`)[0].hashes, [HASH]);
});

test('students with the same name are told apart by their address', () => {
  const text = 'Name,Email,Link\nAna,a@b.edu,LINK\nAna,c@b.edu,LINK\nAna,c@b.edu,LINK\nBo,d@b.edu,LINK';
  const expected = ['Ana, a@b.edu', 'Ana, c@b.edu (line 3)', 'Ana, c@b.edu (line 4)', 'Bo'];
  assert.deepEqual(distinctNames(entriesOf(text)), expected);
});

test('a comma that shifts the columns cuts no name', () => {
  assert.deepEqual(namesOf('Name,Link,Comment\nRuiz, Ana,LINK\nRao, Dev,LINK,late'), ['Ruiz, Ana', 'Rao, Dev']);
  assert.deepEqual(namesOf('Link,Name\nLINK,Ruiz, Ana'), ['Ruiz, Ana']);
});

test('a student without a link is no header, and shifts no link', () => {
  const text = 'Eve,no link yet\nFay,https://example.edu/#write\nGil,"one\ntwo"\nHal,LINK';
  const found = entriesOf(text).map(({ line, hashes }) => [line, ...hashes]);
  assert.deepEqual(found, [[1], [2, ''], [3], [5, HASH]]);
});

test('rows that are nobody’s are skipped', () => {
  assert.deepEqual(namesOf('```csv\nsep=;\n-;-\nAna Ruiz;LINK\n\n```'), ['Ana Ruiz']);
});

test('no two rows have the same name', () => {
  const names = distinctNames(entriesOf('Ana Ruiz LINK\nLINK\nCho LINK\nAna Ruiz LINK'));
  assert.deepEqual(names, ['Ana Ruiz (line 1)', 'Line 2', 'Cho', 'Ana Ruiz (line 4)']);
});

/** Returns the program on a line, or the reason why it has none. */
async function programOn(line, name = 'quiet') {
  const glue = await loadEngine();
  const find = (wanted) => glue.challenges().find((challenge) => challenge.name === wanted);
  const parse = async (scenario) => glue.parse_scenario(scenario);
  return programOf(entriesOf(line)[0], { name }, find, parse).catch(({ message }) => message);
}

test('a line is graded only if it has exactly one program for the challenge', async () => {
  const program = 'def on_message(sender, message): pass\n';
  const linkTo = async (challenge, text = program) =>
    `https://example.edu/${await hashOf({ challenge, program: text })}`;
  const runOf = async (scenario) => `https://example.edu/#${await pack(`gossip 8\n${scenario}`)}`;
  const link = await linkTo('quiet');
  for (const [line, expected] of [
    [`Ana ${link}.`, program],
    [`Ana,https://github.com/ana,${link}`, program],
    [`Ana ${await runOf(`protocol program\n| ${program}`)}`, program],
    [`Ana ${await runOf(`protocol program\n| ${program}${challengeLine('quiet')}`)}`, program],
    [`Ana ${await runOf(`protocol program\n| ${program}${challengeLine('hw')}`)}`, words.program.needsFile('hw')],
    [`Ana ${await runOf('protocol swim\n')}`, words.program.noProgram],
    ['Ana https://example.edu/#write', words.program.noProgram],
    ['Ana', words.program.noLink],
    [`Ana ${link.slice(0, -8)}`, words.link.changed],
    [`Ana,${link},${await linkTo('quiet', '# later')}`, words.program.severalLinks(2)],
    [`Ana ${link} Bo ${link}`, words.program.severalLinks(2)],
    [`Ana ${await linkTo('homework')}`, words.program.needsFile('homework')],
  ]) {
    assert.equal(await programOn(line), expected, line);
  }
});

test('the program link of release 2bcfa64 is read', async () => {
  const links = readFileSync(new URL('../../fixtures/released/2bcfa64/links.json', import.meta.url), 'utf8');
  const [hash] = /#write=[^"]+/.exec(links);
  assert.match(await programOn(`Ana,https://example.edu/${hash}`, 'sensor-ring'), /def on_message/);
});

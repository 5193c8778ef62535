// Updates the generated parts of the manual from the built engine and the glossary: `npm run docs`.
import { readFile, writeFile } from 'node:fs/promises';
import { loadEngine } from '../tests/page/lessons/engine.js';
import { GROUPS } from '../www/lessons/course.js';
import { filled } from '../www/lessons/takes.js';
import glossary from '../www/words/en/glossary.js';
import { words } from '../www/words/words.js';

/** @import { Glue, Knob, Protocol } from '../www/engine/types.js' */

const NAMES = ['protocols.md', 'glossary.md', 'lessons.md', 'scenarios.md'];
export const PAGES = NAMES.map((name) => new URL(`../docs/${name}`, import.meta.url));

const BLOCK = /<!-- npm run docs: (.+?) -->.*?<!-- end -->/gs;
/** A setting that at least this many protocols share is listed under "Common settings". */
const COMMON_THRESHOLD = 5;

/** @param {string} text */
const code = (text) => `\`${text}\``;

/**
 * @param {string[]} header
 * @param {string[][]} rows
 */
function table(header, rows) {
  return [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

/** @param {[string, import('../www/lessons/types.js').Lesson[]]} group */
function lessonGroup([name, lessons]) {
  const rows = lessons.map(({ id, minutes, words: { name: title, goal, question } }) => [
    `<img src="images/lessons/${id}.webp" width="240" alt="${filled(question ?? title, words.values).replaceAll('"', '&quot;')}">`,
    `**${title}**<br>${code(id)}`,
    String(minutes),
    filled(goal ?? '', words.values),
  ]);
  return `## ${words.course.groups[name]}\n\n${table(['Question', 'Lesson and id', 'Minutes', 'Goal'], rows)}`;
}

/** @param {Knob} knob */
function allowedValues({ choices, allowed }) {
  if (choices.length > 0) return choices.map(code).join(', ');
  return allowed
    .replace(/^a .*? from |, such as .*/g, '')
    .replace(/\b([1-9]\d*)s\b/g, (text, seconds) => (seconds % 3600 === 0 ? `${seconds / 3600}h` : text));
}

/**
 * Returns the source of a setting's default, without the value that the Default column already shows.
 * @param {Knob} knob
 */
const sourceOf = (knob) =>
  knob.source.replace(/^(\d[^:]*): /, (prefix, value) => (value.replace(' ', '') === knob.default ? '' : prefix));

/**
 * Returns the default that takes effect. memberlist's settings are declared as 0, which selects the profile's value.
 * @param {Knob} knob
 */
function defaultOf(knob) {
  const inDefaultProfile = /: lan ([^,]+), wan /.exec(knob.source)?.[1];
  if (!inDefaultProfile) return code(knob.default);
  return `${code(inDefaultProfile.replace(' ', ''))} (from ${code('profile')})`;
}

/** @param {Knob[]} knobs */
function settingsTable(knobs) {
  const descriptions = knobs.map((knob) => `${knob.help}<br><sub>${sourceOf(knob)}</sub>`);
  const rows = knobs.map((knob, index) => [
    `${code(knob.name)}${knob.live ? '' : ' †'}`,
    defaultOf(knob),
    allowedValues(knob),
    descriptions[index] === descriptions[index - 1] ? 'As above.' : descriptions[index],
  ]);
  return table(['Setting', 'Default', 'Values', 'Description'], rows);
}

/**
 * Assigns each distinct setting to the one section that describes it: that of its first protocol, or the common one.
 * @param {Protocol[]} protocols
 * @returns {{ knob: Knob, users: string[], section: string }[]}
 */
function placeSettings(protocols) {
  const settings = new Map();
  for (const { name, knobs } of protocols) {
    for (const knob of knobs) {
      const key = JSON.stringify(knob);
      const setting = settings.get(key) ?? { knob, users: [], section: name };
      setting.users.push(name);
      if (setting.users.length >= COMMON_THRESHOLD) setting.section = 'common settings';
      settings.set(key, setting);
    }
  }
  return [...settings.values()];
}

/** @param {Protocol} protocol */
const messageNames = ({ messages }) =>
  messages.map(({ name, label }) => code(name) + (label.toLowerCase() === name ? '' : ` (${label})`)).join(', ');

/**
 * Lists a protocol's messages. If they begin with all those of an earlier protocol, a link stands for those.
 * @param {string} name
 * @param {Protocol[]} protocols
 */
function messageList(name, protocols) {
  const index = protocols.findIndex((one) => one.name === name);
  const names = messageNames(protocols[index]);
  const base = protocols.slice(0, index).find((one) => names.startsWith(messageNames(one)));
  if (!base) return names;
  const link = `those of [${base.name}](#${base.name})`;
  return link + names.slice(messageNames(base).length).replace(', ', ', plus ');
}

/**
 * Returns a protocol's messages, commands and settings.
 * @param {Protocol} protocol
 * @param {ReturnType<typeof placeSettings>} settings
 * @param {Protocol[]} protocols A command that several share is described only under the first.
 */
function protocolReference({ name, deeds }, settings, protocols) {
  const used = settings.filter(({ users }) => users.includes(name));
  const knobsIn = (/** @type {string} */ title) => used.filter((one) => one.section === title).map(({ knob }) => knob);
  const otherSections = [...new Set(used.map(({ section }) => section))].filter((section) => section !== name);
  const links = otherSections.map((section) => {
    const link = `[${section}](#${section.replace(' ', '-')})`;
    const names = knobsIn(section).map((knob) => code(knob.name));
    const covered = [...names, ...knobsIn(name).map((knob) => code(knob.name))];
    const all = settings.filter((one) => one.section === section).map(({ knob }) => code(knob.name));
    const missing = all.filter((one) => !covered.includes(one));
    if (missing.length >= names.length) return `${names.join(', ')} from ${link}`;
    return missing.length > 0 ? `${link} except ${missing.join(', ')}` : link;
  });
  const commands = [];
  const sharedCommands = [];
  for (const { usage, help } of deeds) {
    const first = protocols.find((one) => one.deeds.some((deed) => deed.usage === usage && deed.help === help))?.name;
    if (first === name) commands.push([code(usage), help]);
    else sharedCommands.push(`[${code(usage)}](#${first})`);
  }
  const parts = [
    `**Messages:** ${messageList(name, protocols)}.`,
    commands.length > 0 && table(['Command', 'Effect'], commands),
    sharedCommands.length > 0 && `**More commands:** ${sharedCommands.join(', ')}.`,
    knobsIn(name).length > 0 && settingsTable(knobsIn(name)),
    links.length > 0 && `**More settings:** ${links.join('; ')}.`,
  ];
  return parts.filter(Boolean).join('\n\n');
}

/**
 * Returns the Markdown of every generated block, by name.
 * @param {Glue} engine
 * @returns {Record<string, string>}
 */
export function generateBlocks(engine) {
  const { protocols, commands, topologies, metrics } = engine.catalog();
  const settings = placeSettings(protocols);
  const overview = protocols.map(({ name, label }) => `[${label}](#${name})`);
  // The catalog's commands include the protocols' own, which have their own tables.
  const own = new Set(protocols.flatMap(({ deeds }) => deeds.map(({ name }) => name)));
  const effects = commands.filter(({ name }) => !own.has(name)).map(({ label, help }) => [code(label), help]);
  const shapes = topologies.map(({ name, help }) => [code(name), help]);
  const measures = metrics.map(({ name, unit, help }) => [code(name), unit, help]);
  const terms = Object.values(glossary.terms)
    .sort((a, b) => a.term.localeCompare(b.term, 'en'))
    .map(({ term, definition }) => [term, definition]);
  return {
    overview: `**Protocols:** ${overview.join(', ')}.`,
    ...Object.fromEntries(
      protocols.map((protocol) => [protocol.name, protocolReference(protocol, settings, protocols)]),
    ),
    common: settingsTable(settings.filter(({ section }) => section === 'common settings').map(({ knob }) => knob)),
    commands: table(['Command', 'Effect'], effects),
    topologies: table(['Topology', 'Description'], shapes),
    metrics: table(['Metric', 'Unit', 'Description'], measures),
    glossary: table(['Term', 'Definition'], terms),
    lessons: Object.entries(GROUPS).map(lessonGroup).join('\n\n'),
  };
}

/**
 * Replaces the marked blocks of a page and keeps the text around them.
 * @param {string} page
 * @param {Record<string, string>} blocks
 */
export function updatePage(page, blocks) {
  return page.replace(BLOCK, (_, name) => {
    if (!Object.hasOwn(blocks, name)) throw new Error(`Unknown generated block "${name}".`);
    return `<!-- npm run docs: ${name} -->\n\n${blocks[name]}\n\n<!-- end -->`;
  });
}

if (import.meta.main) {
  const blocks = generateBlocks(await loadEngine());
  for (const page of PAGES) await writeFile(page, updatePage(await readFile(page, 'utf8'), blocks));
}

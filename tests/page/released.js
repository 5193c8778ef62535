// The runs and the lessons that releases have stored, in every form in which users hold them.
import { readdirSync, readFileSync } from 'node:fs';
import { unpack } from '../../www/session/link.js';

const FOLDER = new URL('../fixtures/released/', import.meta.url);
const PATHS = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));

/** @param {string} path */
export const readReleased = (path) => readFileSync(new URL(path, FOLDER), 'utf8');

/** @param {RegExp} pattern */
const filesLike = (pattern) =>
  PATHS.filter((path) => pattern.test(path)).map((path) => ({ name: path, text: readReleased(path) }));

/**
 * Returns what the links of one kind hold, from lists of links and from embedded pages.
 * @param {'run' | 'plan'} kind
 */
function linked(kind) {
  const links = filesLike(/links\.\w+$|embed-\w+\.html$/).flatMap(({ name, text }) =>
    [...text.matchAll(new RegExp(`#${kind}=[\\w.-]+`, 'g'))].map(async ([hash], index) => ({
      name: `${name}, ${kind} ${index + 1}`,
      hash,
      text: await unpack(hash, kind),
    })),
  );
  return Promise.all(links);
}

export const SCENARIO_FILES = filesLike(/\.gossip$/);
export const RUN_LINKS = await linked('run');

const storedItems = filesLike(/localStorage\.json$/).flatMap(({ name, text }) =>
  Object.entries(JSON.parse(text))
    .filter(([key]) => /\.my-(lesson|plan)\./.test(key))
    .map(([key, value]) => ({ name: `${name}, ${key}`, text: value })),
);
const inPlans = [...(await linked('plan')), ...storedItems].flatMap(({ name, text }) => {
  const stored = JSON.parse(text);
  const own = (stored.lessons ?? [stored]).filter((lesson) => lesson.markdown);
  return own.map(({ markdown }, index) => ({ name: `${name}, lesson ${index + 1}`, text: markdown }));
});

/** Each distinct Markdown lesson once, whether from a file, a link or the browser's storage. */
export const LESSONS = [...filesLike(/\.md$/), ...inPlans].filter(
  ({ text }, index, all) => all.findIndex((other) => other.text === text) === index,
);

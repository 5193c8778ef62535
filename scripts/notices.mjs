// The notices of the licences under which others let us ship their work: the built page carries it, so it carries them.
import { execFile } from 'node:child_process';
import { readFile, readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';

const ENGINE = 'gossip-workshop';
const METADATA = ['metadata', '--format-version', '1', '--locked', '--filter-platform', 'wasm32-unknown-unknown'];
/** It comes with the compiler, not as a crate. */
const STANDARD = 'The engine also carries parts of Rust’s standard library, copyright The Rust Project Contributors, under the MIT licence as it stands under “serde”.';
/** Where there is a choice, the shorter one. */
const LICENCES = [/^LICENSE-MIT/, /^LICEN[CS]E/];
const MIT_TERMS = /Permission is hereby granted, free of charge/;

/** @param {string} root @returns {Promise<string>} */
export async function notices(root) {
  return format([...(await vendored(join(root, 'www/vendor'))), ...(await crates(root))]);
}

/**
 * Returns the notices for the wasm alone.
 * @param {string} root
 */
export const engineNotices = async (root) => format(await crates(root));

/**
 * Groups packages by license text, and prints each text once, below the packages' copyright notices.
 * @param {{ name: string, text: string }[]} parts
 */
export function format(parts) {
  /** @type {Map<string, { terms: string, notices: string[] }>} */
  const licenses = new Map();
  for (const { name, text } of parts) {
    const start = Math.max(0, text.search(MIT_TERMS));
    const terms = text.slice(start);
    const key = terms.replace(/\s+/g, ' ');
    const license = licenses.get(key) ?? { terms, notices: [] };
    license.notices.push(`${name}\n${text.slice(0, start)}`.trim());
    licenses.set(key, license);
  }
  const sections = [...licenses.values()].map(({ notices, terms }) => [...notices, terms].join('\n\n'));
  return [STANDARD, ...sections].join(`\n\n${'-'.repeat(40)}\n\n`);
}

/** `NAME-VERSION…` has its licence in `NAME-LICENSE`; without one it must not be shipped. @param {string} folder */
async function vendored(folder) {
  const names = new Set((await readdir(folder)).flatMap((file) => /^(\w.*?)-\d/.exec(file)?.[1] ?? []));
  return Promise.all([...names].map(async (name) => ({ name, text: await textOf(join(folder, `${name}-LICENSE`)) })));
}

/** What is compiled into the engine. @param {string} root */
async function crates(root) {
  const { stdout } = await promisify(execFile)('cargo', METADATA, { cwd: root, maxBuffer: 1 << 28 });
  const { packages, resolve, workspace_members: ours } = JSON.parse(stdout);
  const byId = new Map(packages.map((/** @type {any} */ one) => [one.id, one]));
  const needs = new Map(resolve.nodes.map((/** @type {any} */ node) => [node.id, node.deps]));
  const inEngine = new Set([packages.find((/** @type {any} */ one) => one.name === ENGINE).id]);
  for (const id of inEngine) {
    for (const { pkg, dep_kinds: kinds } of needs.get(id)) {
      const isLibrary = byId.get(pkg).targets.some((/** @type {any} */ target) => target.kind.includes('lib'));
      if (isLibrary && kinds.some((/** @type {any} */ one) => one.kind === null)) inEngine.add(pkg);
    }
  }
  return Promise.all([...inEngine].filter((id) => !ours.includes(id)).map((id) => licenceOf(byId.get(id))));
}

/** @param {{ name: string, version: string, license: string | null, authors: string[], manifest_path: string }} crate */
async function licenceOf({ name, version, license, authors, manifest_path: manifest }) {
  const files = await readdir(dirname(manifest));
  const [file] = LICENCES.flatMap((wanted) => files.filter((one) => wanted.test(one)));
  // Some say it in their manifest only.
  if (!file && /\bMIT\b/.test(license ?? '') && authors.length > 0) {
    return { name, text: `Copyright ${authors.join(', ')}, under the MIT licence as it stands under “serde”.` };
  }
  if (!file) throw new Error(`the crate ${name} ${version} brings no licence; the page may not carry it`);
  // The REUSE layout has a folder with one file per license.
  return { name, text: await textOf(join(dirname(manifest), file === 'LICENSES' ? 'LICENSES/MIT.txt' : file)) };
}

/** @param {string} file */
async function textOf(file) {
  const text = await readFile(file, 'utf8').catch(() => {
    throw new Error(`${basename(file)} is missing: what we ship carries its licence`);
  });
  return text.replaceAll('\r', '').trim();
}

// Lists the project's files alike on every system.
import { readdirSync } from 'node:fs';
import nativePath from 'node:path';

/** Hidden files, such as macOS's `.DS_Store` and `._name.js`, and the files that Windows Explorer adds. */
const DESKTOP_FILE = /(^|\/)(\.|(thumbs\.db|desktop\.ini)$)/i;

/**
 * Returns the relative paths of a listing sorted, with forward slashes and without the files that a desktop adds.
 * @param {string[]} paths
 * @param {{ sep: string }} [path] The system's `node:path`.
 */
export const portablePaths = (paths, { sep } = nativePath) =>
  paths
    .map((one) => one.replaceAll(sep, '/'))
    .filter((one) => !DESKTOP_FILE.test(one))
    .sort();

/**
 * Returns a folder's entries as `portablePaths`.
 * @param {string | URL} folder
 * @param {{ recursive?: boolean }} [options]
 */
export const listFiles = (folder, options) => portablePaths(readdirSync(folder, options));

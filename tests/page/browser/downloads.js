// Gets the files that the page's buttons save.
import { press } from './fixtures.js';

/** Presses a button, and returns the download that it starts. */
export async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return file;
}

/** Saves a button's download at `path`, and returns the path. */
export async function saveAs(page, button, path) {
  const file = await download(page, button);
  await file.saveAs(path);
  return path;
}

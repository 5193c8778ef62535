import assert from 'node:assert/strict';
import { posix, win32 } from 'node:path';
import { test } from 'node:test';
import { portablePaths } from '../../project/files.js';

for (const [system, path] of Object.entries({ posix, win32 })) {
  test(`a ${system} listing has forward slashes, and none of the files that a desktop adds`, () => {
    const added = ['.DS_Store', 'ui/._dom.js', 'ui/Thumbs.db', 'Desktop.ini', '.Trashes/old.js'];
    const listing = ['worker.js', ...added, 'ui/dom.js', 'ui/my-desktop.ini'].map((file) => path.normalize(file));
    assert.deepEqual(portablePaths(listing, path), ['ui/dom.js', 'ui/my-desktop.ini', 'worker.js']);
  });
}

/** Lists dropped files, and the files in dropped folders. */

/** @typedef {{ file: File, path: string }} DroppedFile `path` includes the folder, if one was opened. */
/** @typedef {(name: string, isFolder: boolean) => boolean} Filter Chooses what to read within a folder. */

/**
 * @param {FileSystemEntry} entry
 * @param {Filter} accepts
 * @returns {Promise<DroppedFile[]>}
 */
async function filesIn(entry, accepts, path = entry.name) {
  if (entry.isFile) {
    const file = await new Promise((resolve, reject) =>
      /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject),
    );
    return [{ file, path }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const files = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return files.flat();
    const children = batch.filter(({ name, isFile }) => accepts(name, !isFile));
    files.push(...(await Promise.all(children.map((child) => filesIn(child, accepts, `${path}/${child.name}`)))));
  }
}

/**
 * The same for a handle. Chromium refuses to read a dropped folder's entries in a page from disk, but has these.
 * @param {FileSystemHandle} handle
 * @param {Filter} accepts
 * @returns {Promise<DroppedFile[]>}
 */
async function filesBehind(handle, accepts, path = handle.name) {
  if (handle.kind === 'file') return [{ file: await /** @type {FileSystemFileHandle} */ (handle).getFile(), path }];
  const files = [];
  for await (const child of /** @type {FileSystemDirectoryHandle} */ (handle).values()) {
    if (!accepts(child.name, child.kind !== 'file')) continue;
    files.push(...(await filesBehind(child, accepts, `${path}/${child.name}`)));
  }
  return files;
}

/**
 * Returns a list of files for each dropped item. Call it during the event, after which the items are gone.
 * @param {DataTransfer} transfer
 * @param {Filter} accepts
 * @returns {Promise<DroppedFile[][]>}
 */
export async function droppedItems({ items, files }, accepts) {
  /** @type {(DataTransferItem & { getAsFileSystemHandle?(): Promise<FileSystemHandle> })[]} */
  const dropped = [...items].filter((item) => item.webkitGetAsEntry());
  if (!dropped.some((item) => item.webkitGetAsEntry()?.isDirectory)) {
    return [...files].map((file) => [{ file, path: file.name }]);
  }
  return Promise.all(
    dropped.map(
      (item) =>
        item.getAsFileSystemHandle?.().then((handle) => filesBehind(handle, accepts)) ??
        filesIn(/** @type {FileSystemEntry} */ (item.webkitGetAsEntry()), accepts),
    ),
  );
}

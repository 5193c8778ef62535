/**
 * The images of users' lessons, as data URLs. A lesson names each by an id made from its content, which keeps its text
 * and its links short. They are stored in IndexedDB, since web storage holds only a few megabytes.
 */
import { bytes, decimal, words } from '../../words/words.js';

export const MAX_IMAGE_BYTES = 20_000_000;
const DATABASE = 'gossip-workshop.images.1';
const STORE = 'images';
const ID = /gossip-image:[\w-]+/g;
const DATA_URL = /data:image\/[\w.+-]+;base64,[\w+/=]+/g;

/** @type {Map<string, string>} */
const loaded = new Map();
/**
 * The ids of the images that the browser refused to store.
 * @type {Set<string>}
 */
const unsaved = new Set();

/**
 * Runs one transaction, and returns whether it completed. Browsers may deny storage, or run out of it.
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => void} work
 * @returns {Promise<boolean>}
 */
function transact(mode, work) {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(DATABASE);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onerror = reject;
    request.onsuccess = () => {
      try {
        const transaction = request.result.transaction(STORE, mode);
        transaction.oncomplete = () => resolve(true);
        transaction.onabort = reject;
        work(transaction.objectStore(STORE));
      } catch (error) {
        reject(error);
      }
      request.result.close();
    };
  }).catch(() => false);
}

/** @param {string} text */
export const imageIdsIn = (text) => [...new Set(text.match(ID))];

/**
 * Returns a name for a text: two FNV-style hashes and its length.
 * @param {string} text
 */
export function contentId(text) {
  let [first, second] = [0x811c9dc5, 0x9e3779b9];
  for (let index = 0; index < text.length; index += 1) {
    first = Math.imul(first ^ text.charCodeAt(index), 0x01000193);
    second = Math.imul(second ^ (first >>> 15), 0x85ebca6b);
  }
  return [first >>> 0, second >>> 0, text.length].map((part) => part.toString(36)).join('-');
}

/**
 * Keeps an image until the page closes, and returns its id.
 * @param {string} dataUrl
 */
export function addImage(dataUrl) {
  const id = `gossip-image:${contentId(dataUrl)}`;
  loaded.set(id, dataUrl);
  return id;
}

/**
 * Returns nothing for an image that is not loaded, and never an address that would be fetched.
 * @param {string} image An id or a data URL.
 */
export function imageUrl(image) {
  const url = loaded.get(image) ?? image;
  return url.startsWith('data:image/') ? url : undefined;
}

/**
 * Reads the images that a text names from storage, and returns those that exist.
 * @param {string} text
 */
export async function loadImages(text) {
  const ids = imageIdsIn(text);
  const missing = ids.filter((id) => !loaded.has(id));
  if (missing.length > 0) {
    await transact('readonly', (store) => {
      for (const id of missing) {
        const request = store.get(id);
        request.onsuccess = () => request.result && loaded.set(id, request.result);
      }
    });
  }
  return ids.flatMap((id) => loaded.get(id) ?? []);
}

/**
 * Stores the images that a text names. `hasUnsavedImages` then tells whether the browser refused.
 * @param {string} text
 */
export async function storeImages(text) {
  const ids = imageIdsIn(text).filter((id) => loaded.has(id));
  if (ids.length === 0) return;
  const isStored = await transact('readwrite', (store) => {
    for (const id of ids) store.put(loaded.get(id), id);
  });
  for (const id of ids) unsaved[isStored ? 'delete' : 'add'](id);
}

/**
 * Returns whether a text names an image that will be gone when the page closes.
 * @param {string} text
 */
export const hasUnsavedImages = (text) => imageIdsIn(text).some((id) => unsaved.has(id));

/**
 * Returns the size in bytes of the images that a text names.
 * @param {string} text
 */
export const imageBytesIn = async (text) =>
  (await loadImages(text)).reduce((sum, { length }) => sum + 0.75 * length, 0);

/**
 * Deletes the stored images that `text` names and `remaining` does not.
 * @param {string} text
 * @param {string} remaining
 */
export async function deleteImages(text, remaining) {
  const ids = imageIdsIn(text).filter((id) => !remaining.includes(id));
  if (ids.length === 0) return;
  await transact('readwrite', (store) => {
    for (const id of ids) store.delete(id);
  });
}

/**
 * Throws an error for the user if a lesson's images exceed the limit.
 * @param {number} size In bytes.
 */
export function checkImageSize(size) {
  if (size <= MAX_IMAGE_BYTES) return;
  // Rounded up, so that the total never reads the same as the limit.
  const total = `${decimal(Math.ceil(size / 100_000) / 10, 1, 0)} MB`;
  throw new Error(words.myLessons.imageSize(total, bytes(MAX_IMAGE_BYTES)));
}

/**
 * Replaces each image that is written into a text with its id.
 * @param {string} text
 */
export const extractImages = (text) => text.replace(DATA_URL, addImage);

/**
 * Writes each image into the text that names it, which then stands alone as a file.
 * @param {string} text
 */
export async function inlineImages(text) {
  await loadImages(text);
  return text.replace(ID, (id) => loaded.get(id) ?? id);
}

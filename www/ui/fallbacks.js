/** Makes the page work in the oldest supported browsers, and under a browser's page translation. */

export async function installFallbacks() {
  Map.groupBy ??= groupBy;
  // Chrome's translator replaces text nodes with <font> elements, and lit-html goes on setting their `data`. This puts
  // the new text in the translation's place, where the translator finds it again.
  Object.defineProperty(HTMLFontElement.prototype, 'data', {
    set(/** @type {string} */ text) {
      this.replaceWith(document.createTextNode(text));
    },
  });
  if (!('popover' in HTMLElement.prototype)) (await import('../vendor/popover-polyfill-0.7.3.js')).apply();
}

/**
 * @template Key, Item
 * @param {Iterable<Item>} items
 * @param {(item: Item, index: number) => Key} keyOf
 */
function groupBy(items, keyOf) {
  /** @type {Map<Key, Item[]>} */
  const groups = new Map();
  for (const [index, item] of [...items].entries()) {
    const key = keyOf(item, index);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return groups;
}

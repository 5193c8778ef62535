// lit-html asks for a tree walker when it loads. Building templates needs nothing else of the DOM.
globalThis.document ??= { createTreeWalker: () => ({}) };

// Browsers have this, and Node from version 21.
Map.groupBy ??= (items, keyOf) => {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
};

// lit-html asks for a tree walker when it loads. Building templates needs nothing else of the DOM.
globalThis.document ??= { createTreeWalker: () => ({}) };

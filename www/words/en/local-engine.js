/** The note about which engine is running. */
export default {
  title: 'Engine in use',
  prebuilt: (/** @type {string} */ text) => `Ready. This is the prebuilt page from ${text}.`,
  available: 'Ready, with the prebuilt engine. You only need to load your own build if you changed the Rust code.',
  running: (/** @type {string} */ text) => `Running your engine, built ${text}.`,
  load: 'Load pkg folder',
  useBuiltIn: 'Use the prebuilt engine',
  notStored: 'The browser’s storage is blocked or full.',
  dismiss: 'Dismiss',
  failed: (/** @type {string} */ text) => `Could not load the engine: ${text}`,
  missing: 'the folder needs the _bg.wasm and _bg.js files that “wasm-pack build” writes to pkg.',
  wrongTarget: 'pkg was built for another target, such as “--target web”. Run “wasm-pack build” without “--target”.',
  wrongContentType: (/** @type {string} */ text) =>
    `This is the prebuilt page, because your server sends JavaScript as “${text}”. Serve .js files as “text/javascript” to run your own build.`,
  several: 'the folder contains more than one engine. Choose a single pkg folder.',
};

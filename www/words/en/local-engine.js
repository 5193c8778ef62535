/** Loading a local engine, and the note about which engine is running. */
export const localEngineActions = {
  loadEngine: ['Load pkg folder', 'run the engine that you built with wasm-pack'],
  usePrebuiltEngine: ['Use the prebuilt engine', 'stop running the engine that you built'],
};

export default {
  title: 'Engine in use',
  available: 'Prebuilt engine. Changed the Rust code?',
  running: (/** @type {string} */ text) => `Running your engine, built ${text}.`,
  notStored: 'The browser’s storage is blocked or full.',
  dismiss: 'Dismiss',
  failed: (/** @type {string} */ text) => `Could not load the engine: ${text}`,
  missing: 'the folder needs the _bg.wasm and _bg.js files that “wasm-pack build” writes to pkg.',
  outdated: 'pkg is from another release. Run “wasm-pack build” again.',
  wrongTarget: 'pkg was built for another target, such as “--target web”. Run “wasm-pack build” without “--target”.',
  wrongContentType: (/** @type {string} */ text) =>
    `This is the prebuilt page, because your server sends JavaScript as “${text}”. Serve .js files as “text/javascript” to run your own build.`,
  several: 'the folder contains more than one engine. Choose a single pkg folder.',
};

/** Loading a local engine, and the note about which engine is running. */
export const localEngineActions = {
  loadEngine: ['Ordner pkg laden', 'die mit wasm-pack gebaute Engine ausführen'],
  usePrebuiltEngine: ['Vorgebaute Engine verwenden', 'deine eigene Engine nicht mehr ausführen'],
};

export default {
  title: 'Verwendete Engine',
  available: 'Vorgebaute Engine. Rust-Code geändert?',
  running: (/** @type {string} */ text) => `Deine Engine läuft, gebaut am ${text}.`,
  notStored: 'Der Speicher des Browsers ist gesperrt oder voll.',
  dismiss: 'Ausblenden',
  failed: (/** @type {string} */ text) => `Die Engine ließ sich nicht laden: ${text}`,
  missing: 'Im Ordner fehlen die Dateien _bg.wasm und _bg.js, die „wasm-pack build“ nach pkg schreibt.',
  outdated: 'pkg stammt aus einer anderen Version. Führe „wasm-pack build“ noch einmal aus.',
  wrongTarget:
    'pkg wurde für ein anderes Ziel gebaut, etwa „--target web“. Führe „wasm-pack build“ ohne „--target“ aus.',
  wrongContentType: (/** @type {string} */ text) =>
    `Dies ist die vorgebaute Seite, weil dein Server JavaScript als „${text}“ sendet. Liefere .js-Dateien als „text/javascript“ aus, damit dein Build läuft.`,
  several: 'Der Ordner enthält mehrere Engines. Wähle einen einzelnen Ordner pkg.',
};

/** Loading a local engine, and the note about which engine is running. */
export const localEngineActions = {
  loadEngine: ['Cargar la carpeta pkg', 'ejecutar el motor que compilaste con wasm-pack'],
  usePrebuiltEngine: ['Usar el motor precompilado', 'dejar de ejecutar el motor que compilaste'],
};

export default {
  title: 'Motor en uso',
  available: 'Motor precompilado. ¿Cambiaste el código Rust?',
  running: (/** @type {string} */ text) => `Se ejecuta tu motor, compilado el ${text}.`,
  notStored: 'El almacenamiento del navegador está bloqueado o lleno.',
  dismiss: 'Ocultar',
  failed: (/** @type {string} */ text) => `No se pudo cargar el motor: ${text}`,
  missing: 'faltan los archivos _bg.wasm y _bg.js que «wasm-pack build» escribe en pkg.',
  outdated: 'pkg es de otra versión. Vuelve a ejecutar «wasm-pack build».',
  wrongTarget: 'pkg se compiló para otro destino, como «--target web». Ejecuta «wasm-pack build» sin «--target».',
  wrongContentType: (/** @type {string} */ text) =>
    `Esta es la página precompilada, porque tu servidor envía JavaScript como «${text}». Sirve los archivos .js como «text/javascript» para usar tu compilación.`,
  several: 'la carpeta contiene varios motores. Elige una sola carpeta pkg.',
};

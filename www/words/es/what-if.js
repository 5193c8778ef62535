/** @param {string[]} commands */
const quoted = (commands) => commands.map((command) => `«${command}»`).join(', ');

export const whatIfActions = {
  whatIf: ['¿Y si…?', 'cambiar un ajuste principal y repetir los mismos comandos'],
  closeWhatIf: ['Cerrar «¿Y si…?»', 'ocultar estos controles'],
  undoChange: ['Deshacer', 'volver a la ejecución anterior a este cambio'],
  goBack: ['Ejecución anterior', 'volver a la ejecución que estaba en pantalla antes'],
  heal: ['Reconectar', 'terminar la partición'],
};

/** @type {typeof import('../en/what-if.js').whatIf} */
export const whatIf = {
  on: 'Sí',
  off: 'No',
  setting: (label, value) =>
    `${label.replace(/^\p{Lu}(?=\p{Ll})/u, (letter) => letter.toLowerCase())} ${value.toLowerCase()}`,
  replaying: (setting) => `Los mismos comandos con ${setting}.`,
  complete: (kind, setting, amount) => {
    if (kind === 'spread') return `Con ${setting}, todos los nodos activos tienen la actualización tras ${amount}.`;
    if (kind === 'detection') return `Con ${setting}, todos los nodos activos saben de la caída tras ${amount}.`;
    return `Con ${setting}, ninguna estimación se desvía más del 1 % tras ${amount}.`;
  },
  incomplete: (kind, setting, amount) =>
    kind === 'spread'
      ? `Con ${setting}, la actualización solo llega a ${amount} nodos activos.`
      : `Con ${setting}, los nodos coinciden en un valor con ${amount}.`,
  error: (share) => `${share} de error`,
  before: (setting, amount) => `Con ${setting}: ${amount}.`,
  was: (amount, setting) => `antes ${amount} con ${setting}`,
  with: (setting) => `con ${setting}`,
  skipped: (commands, more) =>
    `Se omite lo que ya no se aplica: ${quoted(commands)}${more > 0 ? ` y ${more} más` : ''}`,
};

/** @param {string[]} commands */
const quoted = (commands) => commands.map((command) => `„${command}“`).join(', ');

export const whatIfActions = {
  whatIf: ['Was wäre…', 'eine wichtige Einstellung ändern und dieselben Befehle wiederholen'],
  closeWhatIf: ['Regler schließen', 'diese Regler ausblenden'],
  undoChange: ['Rückgängig', 'zum Lauf vor dieser Änderung zurückkehren'],
  goBack: ['Voriger Lauf', 'zu dem Lauf zurückkehren, der vorher zu sehen war'],
  heal: ['Verbinden', 'die Partition beenden'],
};

/** @type {typeof import('../en/what-if.js').whatIf} */
export const whatIf = {
  on: 'An',
  off: 'Aus',
  setting: (label, value) => `${label} ${value}`,
  replaying: (setting) => `Dieselben Befehle mit ${setting}.`,
  complete: (kind, setting, amount) => {
    if (kind === 'spread') return `Mit ${setting} haben alle laufenden Knoten das Update nach ${amount}.`;
    if (kind === 'detection') return `Mit ${setting} wissen alle laufenden Knoten nach ${amount} vom Absturz.`;
    return `Mit ${setting} stimmt jede Schätzung nach ${amount} auf 1 % genau.`;
  },
  incomplete: (kind, setting, amount) =>
    kind === 'spread'
      ? `Mit ${setting} erreicht das Update nur ${amount} laufenden Knoten.`
      : `Mit ${setting} einigen sich die Knoten auf einen Wert, der ${amount} liegt.`,
  error: (share) => `${share} daneben`,
  before: (setting, amount) => `Mit ${setting}: ${amount}.`,
  was: (amount, setting) => `vorher ${amount} mit ${setting}`,
  with: (setting) => `mit ${setting}`,
  skipped: (commands, more) =>
    `Ausgelassen, weil nicht mehr anwendbar: ${quoted(commands)}${more > 0 ? ` und ${more} weitere` : ''}`,
};

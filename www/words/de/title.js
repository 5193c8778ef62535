/** The title, which names the system, its size and its shape, and its menu. */

/** @type {import('../fallback.js').Translation<typeof import('../en/title.js').titleActions>} */
export const titleActions = {
  title: ['Protokoll und Größe', 'das Protokoll und die Zahl der Knoten wählen'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/title.js').title>} */
export const title = {
  endlessGossip: { push: 'Push-Gossip', pull: 'Pull-Gossip', 'push-pull': 'Push-Pull-Gossip' },
  nodes: 'Knoten',
  otherSize: 'andere',
  otherSizeLabel: 'Andere Knotenzahl',
  network: 'Topologie',
  reset: 'Einstellungen zurücksetzen',
  moreShapes: 'Mehr…',
  shapes: {
    mesh: 'jeder mit jedem',
    ring: 'Ring',
    line: 'Linie',
    star: 'Stern',
    tree: 'Baum',
    grid: 'Gitter',
    cube: 'Würfel',
    'imperfect grid': 'unvollkommenes Gitter',
    'imperfect cube': 'unvollkommener Würfel',
    random: 'Zufallsgraph',
    lists: 'eigener Graph',
  },
  setting: (label, value) => `${label} ${{ true: 'an', false: 'aus' }[value] ?? value.replace('..', '–')}`,
  phrases: { 'stop never': 'hört nie auf', 'clock timers': 'Timer', 'clock rounds': 'synchrone Runden' },
  more: (settings) => `${settings} weitere`,
  graphDropped:
    'Dieser Lauf kann deinen Graphen und seine Namen nicht nutzen. Mit „Zurück“ im Browser kommst du wieder zu ihnen.',
  nowRounds: 'Alle senden jetzt zugleich, in synchronen Runden ohne Latenz. So lassen sich Runden leicht zählen.',
  nowTimers: 'Jeder Knoten sendet jetzt im eigenen Takt, und Nachrichten brauchen Zeit.',
  previous: (result) => `Voriger Lauf: ${result}`,
  previousShape: (shape, rounds) => `Voriger Lauf (${shape}): ${rounds}`,
  groups: { spread: 'Update verteilen', detect: 'Ausfälle erkennen', failover: 'Failover', store: 'Daten speichern' },
  note: 'Größe, Topologie oder Protokoll ändern: neuer Lauf.',
};

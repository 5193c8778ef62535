export default {
  name: 'Anti-Entropie mit Digests',
  goal: 'Herleiten, was zwei Replikate einander mitteilen müssen, um fehlende Einträge zu finden.',
  setup:
    'Nur Knoten 1 schreibt. Er nummeriert seine Einträge fortlaufend und sendet sie stets der Reihe nach. Knoten 1 ' +
    'hat sieben Einträge und Knoten 2 fünf, aber Knoten 1 weiß nicht, was Knoten 2 hat.',
  steps: {
    start: [
      'Knoten 1 schreibt fünf Einträge, jeden mit der nächsten Versionsnummer.',
      'Zwei Replikate halten dieselben fünf Einträge, nach Version nummeriert.',
    ],
    full: [
      'Knoten 1 fügt zwei Einträge hinzu. Um Knoten 2 zu reparieren, könnte er alles senden.',
      'Knoten 1 hat zwei neue Einträge. Alle sieben zu senden, repariert Knoten 2, kostet aber {fullBytes}.',
    ],
    write: 'Geht es billiger? Knoten 1, der einzige Schreiber, hat Version 1 bis 7, Knoten 2 hat 1 bis 5.',
    digest: 'Knoten 1 beginnt mit einem Digest: seiner neuesten Versionsnummer.',
    request: 'Eine Zahl genügt: „Version 5“ heißt, dass Knoten 2 alle von 1 bis 5 hat.',
    delta: [
      'Knoten 1 sendet die fehlenden Einträge.',
      'Eine Versionsnummer verriet Knoten 1, welche zwei Einträge fehlen.',
    ],
    end: 'Die Reparatur brauchte drei Nachrichten und {bytes} statt {fullBytes}.',
  },
  question: 'Welche kürzeste Auskunft von Knoten 2 genügt?',
  options: {
    one: 'Eine Zahl',
    bit: '„Mir fehlt etwas“',
    five: 'Fünf Zahlen',
  },
  why:
    '„Mir fehlt etwas“ sagt nicht, wie viel. Ein Schreiber sendet seine Updates der Reihe nach, also beschreibt ' +
    'eine Zahl pro Schreiber alles.',
  takeaway: 'Erst Versionen vergleichen, dann nur Fehlendes senden.',
  teacher:
    'Cassandra nennt diese drei Nachrichten SYN, ACK und ACK2. Ein echter Digest nennt eine Version pro Knoten, ' +
    'und auch die zweite Nachricht kann Daten tragen (Scuttlebutt: van Renesse et al. 2008). Das funktioniert, ' +
    'weil jeder Eintrag nur einen Schreiber hat. Hier hat ein Eintrag 1 kB, und nur Knoten 1 beginnt einen ' +
    'Abgleich.',
  next: 'Drück auf Trennen, zweimal Eingeben, dann Verbinden. Welche Version nennt jeder Digest?',
  nextAnswer:
    'Der Digest von Knoten 1 nennt Version 9, der von Knoten 2 Version 7. Also sendet Knoten 1 nur die zwei neuen Einträge, 8 und 9.',
};

export default {
  name: 'Löschen und Tombstones',
  steps: {
    value: 'Knoten 1 schreibt A, und Anti-Entropie kopiert es auf alle Knoten.',
    delete: [
      'Knoten 4 stürzt ab, und Knoten 1 löscht A.',
      'Die laufenden Knoten ersetzen A durch eine Löschmarke: einen Tombstone.',
    ],
    forget: 'Um Platz zu sparen, verwerfen die Knoten Tombstones nach 20 Sekunden.',
    guess: 'Gleich startet Knoten 4 neu, noch mit A auf der Platte.',
    zombie: [
      'Knoten 4 startet neu und vergleicht seine Daten mit den anderen.',
      'Der gelöschte Wert ist wieder auf allen {holders} Knoten.',
    ],
    end: 'Bleiben Tombstones 60 Sekunden, löscht auch Knoten 4 den Wert A.',
  },
  question: 'Welche Knoten haben am Ende A?',
  options: {
    none: 'Keiner',
    one: 'Nur Knoten 4',
    all: 'Alle vier',
  },
  why:
    'Ohne Tombstone ist „gelöscht“ nicht von „nie erhalten“ zu unterscheiden. Anti-Entropie kopiert den ' +
    'alten Wert dann zurück.',
  takeaway: 'Tombstones müssen jeden Ausfall überdauern.',
  teacher:
    'Cassandra behält Tombstones standardmäßig zehn Tage und erwartet in dieser Zeit eine Reparatur. Ein ' +
    'Knoten, der länger fehlte, sollte leer wieder beitreten.',
  next: 'Lass diese Tombstones ablaufen. Kommt A zurück?',
};

export default {
  name: 'Löschen und Tombstones',
  goal: 'Erklären, wie Replikate ein Löschen festhalten, und entscheiden, wie lange sie den Vermerk brauchen.',
  setup:
    'Vier Knoten haben X und gleichen ihre Daten regelmäßig ab. Knoten 4 stürzt ab, und die anderen ersetzen X ' +
    'durch eine Löschmarke, die sie nach 20 Sekunden verwerfen. Nach 30 Sekunden startet Knoten 4 mit seiner ' +
    'alten Platte neu.',
  steps: {
    value: 'Knoten 1 schreibt X, und Anti-Entropie kopiert es auf alle Knoten.',
    delete: [
      'Knoten 4 stürzt ab, und Knoten 1 löscht X.',
      'Knoten 4 fällt aus, Knoten 1 löscht X. Eine Löschmarke, der Tombstone, verbreitet sich.',
    ],
    forget: 'Um Platz zu sparen, verwerfen die Knoten den Tombstone 20 Sekunden nach dem Löschen.',
    guess: 'Gleich startet Knoten 4 neu, noch mit X auf der Platte.',
    zombie: [
      'Knoten 4 startet neu und vergleicht seine Daten mit den anderen.',
      'Knoten 4 gibt X weiter, und nichts weist es als gelöscht aus. Es ist wieder auf allen {holders}.',
    ],
    rule: 'Knoten 3 hat den Tombstone verworfen, der X schlägt, und nimmt X deshalb an.',
    end: 'Bleiben Tombstones länger, überdauern sie die 30 s Ausfall, und auch Knoten 4 löscht X.',
  },
  question: 'Welche Knoten haben am Ende X?',
  options: {
    none: 'Keiner',
    one: 'Nur Knoten 4',
    all: 'Alle vier',
  },
  why:
    'Ohne Tombstone ist „gelöscht“ nicht von „nie erhalten“ zu unterscheiden. Anti-Entropie kopiert den alten ' +
    'Wert dann zurück.',
  takeaway: 'Tombstones müssen jeden Ausfall überdauern.',
  teacher:
    'Cassandra behält Tombstones standardmäßig zehn Tage und erwartet in dieser Zeit eine Reparatur. Ein Knoten, ' +
    'der länger fehlte, sollte leer wieder beitreten.',
  slider: {
    label: 'Tombstones behalten für',
    result: 'Knoten 4 fehlt 30 s. Bleiben Tombstones {value}, haben am Ende {holders} von 4 Knoten X.',
  },
  next: 'Lass diese Tombstones ablaufen. Kommt X zurück?',
};

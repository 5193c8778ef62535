export default {
  name: 'Löschen und Tombstones',
  goal: 'Erklären, wie Replikate ein Löschen festhalten, und entscheiden, wie lange sie den Vermerk brauchen.',
  setup:
    'Vier Knoten haben {pizza} und gleichen ihre Daten regelmäßig ab. Knoten 4 stürzt ab, und die anderen ' +
    'ersetzen {pizza} durch eine Löschmarke, die sie nach 20 Sekunden verwerfen. Nach 30 Sekunden startet Knoten ' +
    '4 mit seiner alten Platte neu.',
  steps: {
    value: 'Knoten 1 schreibt {pizza}, und Anti-Entropie kopiert den Wert auf alle Knoten.',
    delete: [
      'Knoten 4 stürzt ab, und Knoten 1 löscht {pizza}.',
      'Knoten 4 fällt aus, Knoten 1 löscht {pizza}. Eine Löschmarke, der Tombstone, verbreitet sich.',
    ],
    forget: 'Um Platz zu sparen, entfällt der Tombstone 20 Sekunden nach dem Löschen. Nichts bleibt.',
    guess: 'Gleich startet Knoten 4 neu, noch mit {pizza} auf der Platte.',
    zombie: [
      'Knoten 4 startet neu und vergleicht seine Daten mit den anderen.',
      'Knoten 4 gibt {pizza} weiter, kein Tombstone hält sie auf. Sie ist wieder auf allen {holders} Knoten.',
    ],
    end: 'Bleiben Tombstones länger, überdauern sie den Ausfall, und auch Knoten 4 löscht {pizza}.',
  },
  question: 'Welche Knoten haben am Ende {pizza}?',
  options: {
    none: 'Keiner',
    one: 'Nur Knoten 4',
    all: 'Alle vier',
  },
  why:
    'Ohne Tombstone ist „gelöscht“ nicht von „nie erhalten“ zu unterscheiden. Anti-Entropie kopiert den alten ' +
    'Wert dann zurück.',
  takeaway: 'Tombstones müssen Ausfall und Reparatur überdauern.',
  teacher:
    'Cassandra behält Tombstones standardmäßig zehn Tage und erwartet in dieser Zeit eine Reparatur. Ein Knoten, ' +
    'der länger fehlte, sollte leer wieder beitreten.',
  slider: {
    label: 'Tombstones behalten für',
    result: 'Knoten 4 fehlt 30 s. Bleiben Tombstones {value}, haben am Ende {holders} von 4 Knoten {pizza}.',
  },
  next: 'Zieh den Regler auf die kürzeste Zeit, bei der {pizza} gelöscht bleibt.',
  nextAnswer:
    'Auf diesem Regler 35 s. Ein Tombstone muss die 30 s Ausfall von Knoten 4 überdauern und dazu die Zeit, bis die Anti-Entropie ihn erreicht.',
};

export default {
  name: 'Verlust und Anti-Entropie',
  goal: 'Vorhersagen, was Paketverlust mit einem Update macht, das nur wenige Male weitergesendet wird.',
  setup:
    'Ein Netz aus 50 Knoten verliert die Hälfte aller Nachrichten. Wer ein Update erhält, sendet es an vier ' +
    'zufällige Knoten, einen pro Runde, und hört dann auf. Knoten 1 schreibt ein Update.',
  steps: {
    meet: 'Das Update „{pizza}“ verbreitet sich unter 50 Knoten, doch jede zweite Nachricht geht verloren.',
    guess: 'Jeder Knoten sendet ein Update viermal weiter und hört dann auf.',
    spread: [
      'Das Update verbreitet sich, obwohl jede zweite Nachricht verloren geht.',
      'Niemand sendet mehr, und {left} von {nodes} Knoten fehlt das Update.',
    ],
    seeds: 'In allen 200 Läufen fehlen Knoten. Manchmal stirbt das Update früh aus.',
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten.',
      'Bei Anti-Entropie vergleichen zufällige Paare ihre Daten. Hier holt der letzte Knoten auf: 47.',
    ],
    end: 'Paketverlust hinterlässt Lücken, Anti-Entropie schließt sie.',
  },
  question: 'Wie viele Knoten verpassen wohl das Update?',
  options: {
    none: 'Keiner',
    some: 'Einige, unter der Hälfte',
    most: 'Die meisten',
  },
  result: 'Einige: {left} in diesem Lauf',
  why:
    'Bei 50 % Verlust kommen etwa zwei von vier Nachrichten an. Das Update verfehlt so einige Knoten. Anti-Entropie ' +
    'hört nie auf; Verlust bremst sie nur.',
  takeaway: 'Gerüchte sind schnell, Anti-Entropie ist vollständig.',
  axis: 'Knoten ohne das Update',
  labels: {
    informed: 'Knoten mit dem Update',
    seconds: 'Sekunden',
    gossip: 'Gossip',
    antiEntropy: 'Anti-Entropie',
    before: 'Vorher',
    after: 'Nach einem Austausch',
    stopped: '{left} verfehlt',
  },
  teacher:
    'Der Anteil der verfehlten Knoten heißt Residuum (Demers et al. 1987, Abschnitt 1.4). Ohne Verlust sind ' +
    'es bei diesem Seed {calm}. Häufigeres Senden verkleinert das Residuum, garantiert aber nie null. ' +
    'Anti-Entropie konvergiert, solange überhaupt Nachrichten ankommen.',
  slider: {
    label: 'Paketverlust',
    result:
      'Bei {value} Verlust verfehlt Gossip {left} von {nodes} Knoten. Mit Anti-Entropie haben es alle nach {total}.',
  },
  next: 'Schalte Anti-Entropie aus und speise ein Update ein.',
};

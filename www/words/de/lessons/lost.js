export default {
  name: 'Verlust und Anti-Entropie',
  goal: 'Vorhersagen, was Paketverlust mit einem Update macht, das nur wenige Male weitergesendet wird.',
  setup:
    'Ein Netz aus 50 Knoten verliert die Hälfte aller Nachrichten. Wer ein Update erhält, sendet es an vier ' +
    'zufällige Knoten, einen pro Runde, und hört dann auf. Knoten 1 schreibt ein Update.',
  steps: {
    meet: 'Knoten 1 verbreitet „{pizza}“, doch jede Nachricht geht mit 50 % Chance verloren.',
    guess: 'Das Update läuft als Gerücht: Jeder sendet es viermal weiter und hört dann auf.',
    spread: [
      'Das Update verbreitet sich, obwohl jede zweite Nachricht verloren geht.',
      'Am Ende fehlt {left} von {nodes} Knoten das Update.',
    ],
    sends: 'Warum? Alle {sent} Nachrichten sind verbraucht, die meisten verloren oder doppelt.',
    seeds: 'In allen 200 Läufen fehlen Knoten. In den Läufen rechts fehlen fast alle.',
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten.',
      'Bei Anti-Entropie vergleichen zufällige Paare ihre Daten. Hier holt Knoten {last} auf.',
    ],
    end: 'Das Gerücht endet mit Lücken. Anti-Entropie schließt sie.',
  },
  question: 'Wie viele Knoten verpassen wohl das Update?',
  options: {
    none: 'Keiner',
    some: 'Einige, unter der Hälfte',
    most: 'Die meisten',
  },
  result: 'Einige: {left} in diesem Lauf',
  why:
    'Nach vier Nachrichten ist Schluss, auch wenn sie verloren gingen: mehr Verlust, mehr Lücken. Anti-Entropie ' +
    'hört nie auf; Verlust bremst sie nur.',
  takeaway: 'Gerüchte verfehlen Knoten. Anti-Entropie erledigt den Rest.',
  axis: 'Knoten ohne das Update',
  labels: {
    informed: 'Knoten mit dem Update',
    rounds: 'Runden',
    rumor: 'Gerücht',
    antiEntropy: 'Anti-Entropie, alle 2 Runden',
    sends: '{reached} informierte Knoten × 4 = {sent} Nachrichten',
    lost: 'Verloren',
    duplicate: 'Duplikat: Der Empfänger hatte das Update schon',
    useful: 'Erreichte einen neuen Knoten (Knoten 1 hatte es von Anfang an)',
    early: 'Erste Nachrichten verloren: Das Gerücht starb aus',
    allData: 'sendet alles, was er hat',
    all: 'alle {nodes}',
    stopped: '{left} verfehlt; Anti-Entropie an',
  },
  teacher:
    'Der Anteil der verfehlten Knoten heißt Residuum (Demers et al. 1987, Abschnitt 1.4). Ohne Verlust sind ' +
    'es bei diesem Seed {calm}. Häufigeres Senden verkleinert das Residuum, garantiert aber nie null. ' +
    'Anti-Entropie konvergiert, solange überhaupt Nachrichten ankommen.',
  slider: {
    label: 'Paketverlust',
    result:
      'Bei {value} Verlust verfehlt das Gerücht {left} von {nodes} Knoten. Mit Anti-Entropie haben es alle nach {total}.',
  },
  next: 'Schalte Anti-Entropie aus und speise ein Update ein.',
};

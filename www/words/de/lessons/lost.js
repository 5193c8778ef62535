export default {
  name: 'Verlust und Anti-Entropie',
  goal: 'Vorhersagen, was Paketverlust mit einem Update macht, das nur wenige Male weitergesendet wird.',
  setup:
    'Ein Netz aus 16 Knoten verliert die Hälfte aller Nachrichten. Wer ein Update erhält, sendet es an vier ' +
    'zufällige Knoten, einen pro Runde, und hört dann auf. Knoten 1 schreibt ein Update.',
  steps: {
    meet: 'Jede zweite Nachricht geht verloren. Knoten 1 sendet „{pizza}“ einmal pro Runde, nur viermal.',
    guess: [
      'Um Verkehr zu sparen, sendet jeder Knoten ein Update viermal und hört dann auf.',
      'Jeder sendet ein Update viermal und hört dann auf, auch Knoten 1, trotz zweier Verluste.',
    ],
    spread: [
      'Das Update läuft als Gerücht, bis alle Informierten aufgehört haben.',
      'Alle Informierten haben viermal gesendet, und {left} von {nodes} Knoten gingen leer aus.',
    ],
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten und hören nie auf.',
      'Bei Anti-Entropie vergleichen zufällige Paare immer wieder ihre Daten. Das schließt die Lücken.',
    ],
    end: 'Bei 50 % Verlust verfehlte das Gerücht {left} von {nodes} Knoten. Bis zu allen: {total}.',
  },
  question: 'Wie viele Knoten verpassen wohl das Update?',
  options: {
    none: 'Keiner',
    some: 'Einige, unter der Hälfte',
    most: 'Die meisten',
  },
  result: 'Einige: {left} in diesem Lauf',
  why:
    'Im Schnitt kommen zwei von vier Nachrichten an: genug für die meisten Knoten, selten für alle. In {early} der ' +
    'Läufe fehlen die meisten, in {complete} keiner.',
  takeaway: 'Gerüchte lassen Lücken. Anti-Entropie schließt sie.',
  labels: {
    informed: 'Knoten mit dem Update',
    rounds: 'Runden',
    rumor: 'Gerücht',
    antiEntropy: 'Anti-Entropie',
    stopped: 'Gerücht endet: {left} verfehlt',
  },
  teacher:
    'Der Anteil der verfehlten Knoten heißt Residuum (Demers et al. 1987, Abschnitt 1.4). Häufigeres Senden ' +
    'verkleinert es, garantiert aber nie null. Gehen die ersten Nachrichten alle verloren, stirbt das Gerücht ' +
    'sofort. Anti-Entropie läuft hier alle 2 Runden und konvergiert, solange überhaupt Nachrichten ankommen.',
  slider: {
    label: 'Paketverlust',
    result: 'Bei {value} Verlust verfehlt das Gerücht typisch {left} von {nodes} Knoten. Anti-Entropie erreicht alle.',
  },
  next: 'Bring drei Updates in Folge zu allen 16 Knoten.',
  nextAnswer:
    'Schalte Anti-Entropie ein, denn sie hört nie auf. Ein Gerücht allein erreicht nur etwa in jedem zehnten Lauf ' +
    'alle 16.',
};

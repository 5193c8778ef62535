export default {
  name: 'Verlust und Anti-Entropie',
  steps: {
    meet: 'Das Netz dieser 50 Knoten verliert die Hälfte aller Nachrichten.',
    guess: 'Jeder Knoten sendet ein Update viermal weiter und hört dann auf.',
    spread: [
      'Knoten 1 schreibt „{pizza}“. Jede zweite Nachricht geht verloren.',
      'Niemand sendet mehr, und {left} von {nodes} Knoten fehlt das Update.',
    ],
    seeds: 'Meist fehlen einige Knoten. Manchmal stirbt das Update früh aus.',
    repair: [
      'Anti-Entropie: Zufällige Paare vergleichen alle ihre Daten.',
      'Anti-Entropie repariert jeden Knoten, dem das Update fehlte.',
    ],
    end: 'Paketverlust hinterlässt Lücken, Anti-Entropie schließt sie.',
  },
  question: 'Wie viele Knoten verpassen wohl das Update?',
  options: {
    none: 'Keiner',
    some: 'Einige, unter der Hälfte',
    most: 'Die meisten',
  },
  result: '{missed}',
  why:
    'Etwa zwei von vier Nachrichten kommen an. So breitet sich das Update aus, verfehlt aber einige Knoten. ' +
    'Anti-Entropie hört nie auf; Verlust bremst sie nur.',
  takeaway: 'Gerüchte sind schnell, Anti-Entropie ist vollständig.',
  axis: 'Knoten ohne das Update',
  labels: {
    missed: 'Knoten ohne das Update',
    reliable: 'Kein Verlust',
    lossy: '50 % Verlust',
    repaired: '50 % Verlust, mit Anti-Entropie',
  },
  teacher:
    'Der Anteil der verfehlten Knoten heißt Residuum (Demers et al. 1987, Abschnitt 1.4). Ohne Verlust sind ' +
    'es bei diesem Seed {calm}. Häufigeres Senden verkleinert das Residuum, garantiert aber nie null. ' +
    'Anti-Entropie konvergiert, solange überhaupt Nachrichten ankommen.',
  next: 'Schalte Anti-Entropie aus und speise ein Update ein.',
};

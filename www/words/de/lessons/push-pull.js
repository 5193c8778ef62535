export default {
  name: 'Push, Pull und Push-Pull',
  goal: 'Push und Pull am Anfang und am Ende der Verbreitung eines Updates vergleichen.',
  setup:
    'Einer von 500 Knoten hat ein Update. Bei Push sendet es jeder informierte Knoten pro Runde an einen zufälligen ' +
    'anderen. Bei Pull fragt jeder Knoten pro Runde einen zufälligen anderen. Betrachte eine Runde, in der es nur ' +
    'noch fünf Knoten fehlt.',
  steps: {
    guess: '500 Knoten, ein Update. Ein Knoten beginnt höchstens einen Austausch pro Runde.',
    half: 'Anfangs verdoppeln Push und Pull die Zahl etwa in jeder Runde.',
    all: [
      'Achte darauf, wie lange die letzten Knoten brauchen.',
      'Pull ist in Runde {pullAll} fertig. Push steht da bei {lateNodes} Knoten und braucht noch {lateRounds} Runden.',
    ],
    pushTail: [
      'Push: Die letzten 3 Knoten warten, bis sie gewählt werden.',
      'Push: Die letzten 3 Knoten müssen warten. Nur {useful} von {pushes} Nachrichten treffen sie.',
    ],
    pushStart: [
      'Nun ein Cluster aus nur 12 Knoten.',
      'Aus der Nähe, mit 12 Knoten: Je mehr das Update haben, desto mehr Pushes sind Duplikate.',
    ],
    pullTail: [
      'Pull: Die letzten 3 Knoten fragen nach dem Update.',
      'Neuer Lauf mit Pull: Die letzten 3 finden je einen Informierten. Nur ihre Pulls sind gezeigt.',
    ],
    both: [
      'Ein neuer Lauf, mit Push-Pull.',
      'Push-Pull: Informierte senden und antworten. Hier verdreifacht sich die Zahl: {counts}.',
    ],
    end: 'Push braucht {pushAll} Runden, Pull {pullAll} und Push-Pull nur {bothAll}.',
  },
  question: 'Push oder Pull: Was erreicht die letzten Knoten schneller?',
  options: {
    push: 'Push',
    pull: 'Pull',
    same: 'Kein Unterschied',
  },
  why:
    'Am Ende trifft Push selten Uninformierte, Pull aber fast immer Informierte. Push-Pull tut beides und startet ' +
    'schneller.',
  takeaway: 'Bei gleichem Fanout ist Pull meist schneller als Push.',
  labels: {
    push: 'Push',
    pull: 'Pull',
    main: 'Push-Pull',
  },
  teacher:
    'Ist ein Anteil p uninformiert, lässt eine Runde Pull p² übrig, eine Runde Push mindestens p/e (Demers ' +
    'et al. 1987, Abschnitt 1.3). Anfangs liegt keins klar vorn: Push erreichte die Hälfte in {start} von ' +
    '{runs} Läufen zuerst. Pull fragt auch, wenn es keine Updates gibt. Gesendet wurden {pushBytes} bei ' +
    'Push, {pullBytes} bei Pull und {bothBytes} bei Push-Pull.',
  slider: {
    label: 'Fanout bei Push',
    result:
      'Push mit Fanout {value} braucht {pushAll} Runden. Mit Fanout 1 braucht Pull {pullAll} und Push-Pull ' +
      '{bothAll}.',
  },
  next: 'Vergleiche Push und Pull bei 30 % Verlust.',
};

export default {
  name: 'Push, Pull und Push-Pull',
  goal: 'Push und Pull am Anfang und am Ende der Verbreitung eines Updates vergleichen.',
  setup:
    'Neun von 12 Knoten haben ein Update. Bei Push sendet es jeder informierte Knoten pro Runde an einen ' +
    'zufälligen anderen. Bei Pull fragt jeder Knoten pro Runde einen zufälligen anderen.',
  steps: {
    start: [
      'Push: Pro Runde sendet jeder Informierte das Update an einen Zufälligen, und hört nie auf.',
      'Push: Wer das Update hat, sendet es pro Runde an einen Zufälligen. Nach {startRounds}: 9 von 12.',
    ],
    guess: 'Drei Knoten fehlen noch. Sie können auf einen Push warten oder per Pull jemanden fragen.',
    pushTail: [
      'Push: Neun Knoten wählen je einen zufälligen anderen.',
      'Push: Neun Nachrichten erreichen nur {useful} neuen Knoten. Die letzten müssen warten.',
    ],
    pullTail: [
      'Derselbe Moment mit Pull. Wir zeigen nur die Nachrichten der letzten drei Knoten.',
      'Bei Pull hat fast jeder Gefragte das Update: Alle drei erhalten es. Nur sie sind gezeichnet.',
    ],
    push: [
      'Nun 500 Knoten, mit Push. Achte darauf, wie lange die letzten warten.',
      'Bei 500 Knoten braucht Push {pushAll} Runden, davon {pushLast} für die letzten zehn Knoten.',
    ],
    pull: [
      'Dieselben 500 Knoten, mit Pull. Jeder fragt in jeder Runde, auch wenn es nichts Neues gibt.',
      'Bei Pull fragt jeder in jeder Runde, auch ohne Neues. Die letzten zehn brauchen {pullLast}.',
    ],
    both: [
      'Push-Pull tut bei jedem Austausch beides.',
      'Push-Pull tut beides zugleich: {bothAll} Runden, {bothSent} Nachrichten. Push: {pushSent}, Pull: {pullSent}.',
    ],
    swap: [
      'Zurück zu den letzten drei von 12 Knoten, nun mit Push-Pull.',
      'Push-Pull ist ein Austausch: Ein Knoten sendet, was er hat, und erhält nur Neueres zurück.',
    ],
    cost: 'Pull sendet pro Runde mehr, endet aber früher, mit weniger Kopien: {pullBytes} statt {pushBytes}.',
  },
  question: 'Push oder Pull: Was erreicht die letzten Knoten schneller?',
  options: {
    push: 'Push',
    pull: 'Pull',
    same: 'Kein Unterschied',
  },
  why:
    'Am Ende trifft Push selten Uninformierte, Pull aber fast immer Informierte. So ist Pull früher fertig. ' +
    'Hier hört keiner auf, doch nur Push könnte es: Pull muss ständig nach Neuem fragen.',
  takeaway: 'Pull erreicht die letzten Knoten früher, sendet aber auch ohne Neuigkeit.',
  labels: {
    push: 'Push',
    pull: 'Pull',
    both: 'Push-Pull',
    rounds: 'Runden',
    waiting: 'Wartende Knoten (logarithmisch)',
    traffic: 'Verkehr, bis alle 500 informiert sind',
  },
  teacher:
    'Ist ein Anteil p uninformiert, lässt eine Runde Pull p² übrig, eine Runde Push mindestens p/e (Demers et al. ' +
    '1987, Abschnitt 1.3). Anfangs liegt keins klar vorn: Push erreichte die Hälfte in {start} von {runs} Läufen ' +
    'zuerst. Pull fragt auch, wenn es keine Updates gibt. Gesendet wurden {pushBytes} bei Push, {pullBytes} bei ' +
    'Pull und {bothBytes} bei Push-Pull.',
  slider: {
    label: 'Größe des Updates in Bytes',
    result:
      'Bei Größe {value} sendet Push {pushBytes} und Pull {pullBytes}. Die Anfragen von Pull bleiben gleich groß.',
  },
  next: 'Zieh den Regler auf das kleinste Update, bei dem Pull weniger Bytes sendet.',
  nextAnswer:
    '50 Bytes auf diesem Regler. Die Anfragen von Pull schrumpfen nicht mit dem Update, also kosten sie darunter ' +
    'mehr, als Pull spart.',
};

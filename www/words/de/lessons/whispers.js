export default {
  name: 'Rumor Mongering',
  goal: 'Ein Gerücht Runde für Runde verfolgen und erklären, was seine Reichweite begrenzt.',
  setup:
    'Eines von 15 Kindern hat ein Geheimnis. Wer es hört, flüstert es in der nächsten Runde zwei zufällig ' +
    'gewählten anderen zu und schweigt dann.',
  steps: {
    meet: 'Erreicht ein Geheimnis 15 Kinder, wenn jedes es nur zwei anderen weitersagt?',
    first: [
      'Kind 1 flüstert „{pizza}“ zwei zufällig gewählten Kindern zu.',
      'Wer es hört, sagt es zwei zufälligen anderen und hört auf. Nach einer Runde wissen es drei.',
    ],
    second: [
      'Diese beiden sagen es je zwei weiteren.',
      'Nach zwei Runden wissen es {second}. Was ein Kind zum zweiten Mal hört, ist ein Duplikat.',
    ],
    third: [
      'Jetzt sind die neu Eingeweihten dran.',
      'Nach drei Runden wissen es nur {third}: {wasted} der {told} Nachrichten waren Duplikate.',
    ],
    rest: [
      'Die zuletzt Eingeweihten sind noch dran.',
      'Das Gerücht ist verstummt, und {left} Kinder haben es nie gehört.',
    ],
    end: 'Jeder Ast endet in einem Duplikat, und das Gerücht verstummt, bevor es alle erreicht.',
  },
  question: 'Wie viele der 15 wissen es nach drei Runden?',
  options: {
    all: 'Alle 15',
    some: '7 bis 14',
    few: 'Weniger als 7',
  },
  result: '{third} von 15',
  why:
    'Die Kinder sehen nicht, wer es schon weiß. Je mehr es wissen, desto mehr Nachrichten sind Duplikate, und aus ' +
    'einem Duplikat wächst kein Ast.',
  takeaway: 'Hören Knoten zu früh auf, gehen einige leer aus.',
  teacher:
    'Spielt es zuerst nach: Wer das Geheimnis hört, flüstert es zwei anderen zu und schweigt dann. Nur etwa einer ' +
    'von {perfect} Läufen erreicht in drei Runden alle 15. Eine Runde pro Knoten ist zu wenig. Echte Protokolle ' +
    'senden ein Update mehrere Runden lang oder unbegrenzt.',
  slider: {
    label: 'Nachrichten pro Kind',
    result: 'Sagt jedes Kind es {value}-mal weiter, erreicht das Gerücht {reached} der 15 Kinder.',
  },
  next: 'Wie oft muss jedes Kind mindestens flüstern, damit es alle 15 erfahren? Nutze den Regler.',
  nextAnswer:
    'Meist dreimal, doch das scheitert in zwei von fünf Läufen. Mehr Flüstern macht Lücken seltener, aber selbst bei ' +
    'fünfmal kann ein Kind leer ausgehen.',
};

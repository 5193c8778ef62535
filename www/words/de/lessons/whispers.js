export default {
  name: 'Rumor Mongering',
  steps: {
    guess: 'Jedes Kind, das das Geheimnis hört, sagt es einmal zwei zufälligen anderen.',
    first: ['Kind 1 wählt zufällig zwei Kinder.', 'Nach einer Runde kennen drei Kinder das Geheimnis.'],
    second: [
      'Diese beiden sagen es je zwei weiteren.',
      'Nach zwei Runden wissen es {second}. Ein perfekter Baum käme auf 7.',
    ],
    third: [
      'Jetzt sind die neu Eingeweihten dran.',
      'Nach drei Runden wissen es {third}. Ein perfekter Baum käme auf 15.',
    ],
    rest: [
      'Die zuletzt Eingeweihten sind noch dran.',
      'Das Gerücht ist verstummt, und {left} Kinder haben es nie gehört.',
    ],
    seeds: 'Nur etwa einer von {perfect} Läufen erreicht in drei Runden alle 15.',
    end: 'Zufälliges Flüstern erreicht die meisten Kinder, aber selten alle.',
  },
  question: 'Wie viele der 15 wissen es nach drei Runden?',
  options: {
    all: 'Alle 15',
    some: '7 bis 14',
    few: 'Weniger als 7',
  },
  result: '{third} von 15',
  why:
    'Die Kinder sehen nicht, wer es schon weiß. In den ersten drei Runden waren {wasted} von {told} ' +
    'Nachrichten Duplikate, und an jedem Duplikat endet ein Ast.',
  takeaway: 'Hören Knoten zu früh auf, gehen einige leer aus.',
  axis: 'Kinder, die es nach drei Runden wissen',
  teacher:
    'Spielt es zuerst nach: Wer das Geheimnis hört, flüstert es zwei anderen zu und schweigt dann. Eine ' +
    'Runde pro Knoten ist zu wenig. Echte Protokolle senden ein Update mehrere Runden lang oder unbegrenzt.',
  next: 'Speise noch ein Geheimnis ein. Wer verpasst es jetzt?',
};

export default {
  name: 'Das Lehrbuchbild',
  steps: {
    guess: 'Im Lehrbuch sagt 1 es 2 und 3, dann sagt es 2 der 4 und 3 der 5. Hier wählt der Zufall.',
    first: ['Knoten 1 sagt es zwei zufällig gewählten anderen.', 'Den Knoten 2 und 3: genau wie im Buch.'],
    second: [
      'Jetzt sagen es die Knoten 2 und 3 je zwei anderen.',
      'Da ist es. Einer von {rarity} Läufen zeichnet dieses Bild.',
    ],
    again: ['Dasselbe mit anderen Würfeln …', '… gibt ein anderes Bild.'],
  },
  question: 'Wie oft zeichnet der Zufall das Bild aus dem Buch?',
  options: { always: 'Jedes Mal', half: '1 von 2 Läufen', tenth: '1 von 10 Läufen', rare: '1 von 50 Läufen' },
  result: '1 von {rarity}',
  why: 'Es wurde sechsmal geflüstert, nicht viermal: Das Buch lässt die {wasted} weg, die nichts Neues brachten. In {all} von {runs} Läufen wissen es nach zwei Runden alle fünf.',
  teacher:
    'Die Würfel dieses Laufs wurden gesucht: Anders kommt man mit echtem Zufall nicht zum Bild aus dem Lehrbuch. ' +
    'Lass die Klasse den Baum des zweiten Laufs neben den ersten zeichnen. Wer hat es zweimal gehört?',
  next: 'Starte einen neuen Lauf, sag Knoten 1 etwas und zeichne, wer es wem sagt.',
};

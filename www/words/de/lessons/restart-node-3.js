export default {
  name: 'Knoten 3 ist zurück',
  steps: {
    know: ['Knoten 1 hört „{pizza}“ und sagt es weiter.', 'Alle vier sagen {pizza}.'],
    miss: [
      'Knoten 3 fällt aus, und es gibt {sushi} statt {pizza}.',
      'Die anderen sagen {sushi}. Auf der Platte von Knoten 3 steht noch {pizza}.',
    ],
    guess: 'Gleich startet Knoten 3 neu. Er kann fragen oder warten, bis es ihm jemand sagt.',
    back: [
      'Knoten 3 ist zurück und sagt noch {pizza}.',
      'Knoten 3 sagt {sushi}: Er fragt, und die anderen sagen es ihm.',
    ],
    wipe: [
      'Noch einmal, und schlimmer: Die Platte ist verloren. Knoten 3 startet mit nichts.',
      'Knoten 3 hat alles nachgeholt.',
    ],
  },
  question: 'Was geht sicher schnell?',
  options: { push: 'Warten', pull: 'Fragen', either: 'Beides', neither: 'Keins von beiden' },
  why: 'Wer fragt, hat die Antwort nach höchstens {bound}. Wer wartet, muss zufällig gewählt werden: In {late} von {runs} Läufen hat das länger gedauert.',
  table: [
    ['Knoten 3 holt auf durch', 'nach'],
    ['Fragen', '{pull}'],
    ['Warten', '{push}'],
    ['beides', '{both}'],
  ],
  teacher:
    'Die drei Zeiten kommen aus drei Läufen mit denselben Würfeln bis zum Neustart. In Lehrbüchern heißt es pull (fragen) und push (sagen). ' +
    'Es wird schlimmer, wenn die Knoten nach einer Weile aufhören: Dann sagt es Knoten 3 vielleicht nie jemand. Das ist die nächste Lektion, und der Grund für Anti-Entropie.',
  next: 'Schalte zwei Knoten aus, ändere das Essen und starte beide neu.',
};

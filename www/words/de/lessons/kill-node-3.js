export default {
  name: 'Knoten 3 fällt aus',
  steps: {
    meet: ['Knoten 1 hört „{pizza}“ und sagt es weiter.', 'Alle vier sagen {pizza}.'],
    guess: 'Knoten 3 fällt aus, und keiner sagt es den anderen. Gleich gibt es {sushi} statt {pizza}.',
    write: [
      'Knoten 1 hört „{sushi}“. Nachrichten an Knoten 3 sind vergeblich.',
      'Knoten 4 hat es von Knoten {teller} gehört, nach {time}.',
    ],
    left: 'Nur Knoten 3 hat es verpasst: Auf seiner Platte steht noch {pizza}.',
  },
  question: 'Erfährt Knoten 4 von {sushi}?',
  options: { yes: 'Ja', no: 'Nein', later: 'Erst wenn Knoten 3 zurück ist' },
  why: 'Neuigkeiten haben keinen festen Weg, also kann kein einzelner Knoten sie aufhalten. In {around} der Läufe hört Knoten 4 es von Knoten 2, sonst von Knoten 1 selbst.',
  teacher:
    'Nachrichten, die in einem Kreuz enden, gingen an den toten Knoten. Niemand muss wissen, dass er tot ist: Die anderen reden einfach weiter. ' +
    'Frag, was geschehen wäre, wenn alles über Knoten 3 laufen müsste.',
  next: 'Schalte auch Knoten 2 aus und ändere das Essen noch einmal.',
};

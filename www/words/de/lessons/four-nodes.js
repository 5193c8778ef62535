export default {
  name: 'Es spricht sich rum',
  steps: {
    talk: 'Jede Sekunde wählt jeder Knoten zufällig einen anderen, und die beiden gleichen sich ab.',
    guess: 'Knoten 1 hört „{pizza}“. Sonst weiß es noch keiner.',
    spread: ['Wer es gehört hat, sagt es weiter.', 'Alle vier sagen {pizza}.'],
    again: ['Es gibt etwas anderes: Knoten 2 hört „{sushi}“.', 'Das Neuere gilt: Alle vier sagen {sushi}.'],
  },
  question: 'Wie viele Runden, bis alle vier {pizza} sagen?',
  options: { one: '1 Runde', two: '2 Runden', three: '3 Runden', more: 'Mehr' },
  result: '{rounds}',
  why: 'Wer es gehört hat, sagt es weiter, deshalb geht es immer schneller. Den Rest entscheidet der Zufall: In {two} von {runs} Läufen reichten 2 Runden.',
  teacher:
    'Niemand hat die Leitung, und niemand hat eine Liste, wer es schon weiß. Frag die Klasse: Woran merkt Knoten 1, dass alle es gehört haben? Er merkt es nie. ' +
    'Umschalt und Klick auf einen Knoten zeigt alles, was er weiß. Lass jemanden einen Knoten spielen, der nur in die eigenen Notizen schauen darf.',
  next: 'Schalte einen Knoten aus und sag Knoten 1 etwas Neues.',
};

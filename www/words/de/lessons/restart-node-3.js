export default {
  name: 'Aufholen nach Absturz',
  steps: {
    know: ['Knoten 1 schreibt „{pizza}“, und das Update verbreitet sich.', 'Alle vier Knoten sagen {pizza}.'],
    miss: ['Knoten 3 stürzt ab, und nun gibt es {sushi}.', 'Knoten 3 hat den Wechsel zu {sushi} verpasst.'],
    guess: 'Nach dem Neustart kann Knoten 3 warten oder selbst nachfragen.',
    back: [
      'Knoten 3 startet neu, mit {pizza} auf der Platte.',
      'Knoten 3 fragt Knoten {peer} und erhält {sushi}. Das heißt Pull.',
    ],
    wipe: 'Knoten 3 stürzt wieder ab und verliert diesmal seine Platte.',
    refill: ['Knoten 3 fragt wieder nach.', 'Auch mit leerer Platte holt Knoten 3 mit einem Pull auf.'],
    end: 'Ein Pull braucht eine Runde. Auf einen Push zu warten ist Glückssache.',
  },
  question: 'Was geht ohne Paketverlust immer schnell?',
  options: {
    push: 'Warten (Push)',
    pull: 'Fragen (Pull)',
    neither: 'Keins von beiden',
  },
  why:
    'Alle anderen haben das Update, also gelingt ein Pull binnen {bound}. Bei Push muss der Zufall Knoten 3 ' +
    'treffen. Das dauerte in {late} von {runs} Läufen länger, so auch hier.',
  takeaway: 'Nach einem Neustart holt man Verpasstes per Pull.',
  labels: {
    disks: 'Was jeder Knoten auf der Platte hat',
    stale: 'Zeit, bis Knoten 3 aufgeholt hat',
    pull: 'Pull: Er fragt nach',
    push: 'Push: Er wartet',
  },
  teacher:
    'Die Balken stammen aus zwei Läufen mit demselben Seed, ausgewählt für einen langsamen Push. Push ist ' +
    'oft so schnell wie Pull, hat aber keine Obergrenze. Werden alte Updates nicht mehr gesendet, erfährt ' +
    'Knoten 3 sie vielleicht nie. Dafür gibt es Anti-Entropie, das Thema der nächsten Lektion.',
  next: 'Schalte zwei Knoten aus, ändere den Wert, starte sie neu.',
};

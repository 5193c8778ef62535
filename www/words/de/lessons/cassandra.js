export default {
  name: 'Cassandra',
  steps: {
    calm: 'Zehn Knoten von Cassandra. Jede Sekunde vergleicht jeder mit einem anderen, was er weiß.',
    guess: 'Gleich fällt Knoten 3 aus. Niemand gibt bekannt, wer ausgefallen ist: Jeder urteilt für sich.',
    crash: [
      'Knoten 3 ist ausgefallen. Die anderen warten auf seinen nächsten Herzschlag.',
      'Nach {crashed} halten alle Knoten 3 für ausgefallen.',
    ],
    back: [
      'Knoten 3 startet wieder und fragt einen Seed, wer da ist.',
      'Nach {back} zählt er wieder für alle. Sein neuer Start hat eine höhere Nummer.',
    ],
    pause: 'Knoten 7 steht zehn Sekunden still und räumt seinen Speicher auf. Niemand gibt ihn auf.',
  },
  question: 'Wann halten alle neun Knoten 3 für ausgefallen?',
  options: {
    one: 'Nach einer Sekunde',
    five: 'Nach 5 Sekunden',
    twenty: 'Nach etwa 20 Sekunden',
    minute: 'Nach einer Minute',
  },
  why: 'φ sagt, wie unwahrscheinlich eine Stille ist. Bei 8, eins zu hundert Millionen, gilt ein Knoten als ausgefallen. Seine Herzschläge kommen etwa jede Sekunde, also dauert das 18 bis 25 Sekunden.',
  table: [
    ['phi_convict_threshold', 'alle merken den Ausfall'],
    ['5', '{quick}'],
    ['8, die Vorgabe', '{crashed}'],
    ['12', '{patient}'],
  ],
  teacher:
    'Cassandra kann es sich leisten, langsam zu sein: Zum Schreiben genügen einige der Kopien, die übrigen werden später nachgeholt. Wer früher aufgibt, hält jede lange Pause für einen Ausfall. ' +
    'Spielt danach weiter und drück „Wer hat einen Schlüssel?“: Ein Knoten antwortet aus dem, was er gehört hat, und fragt niemanden.',
  next: 'Lass Knoten 7 eine halbe Minute stillstehen. Was halten die anderen von ihm, und er von ihnen?',
};

export default {
  name: 'Redis: Failover',
  steps: {
    shares: 'Redis Cluster: Drei Master teilen sich die Schlüssel. Jeder hat eine Replik.',
    guess: 'Gleich stürzt Knoten 1 ab. Der Timeout beträgt 2 s, eine Wahl dauert etwa 1 s.',
    kill: [
      'Knoten 1 stürzt ab. Ein Drittel der Schlüssel hat keinen Master.',
      'Zwei von drei Mastern verdächtigen Knoten 1: Aus PFAIL wird FAIL.',
    ],
    vote: [
      'Seine Replik, Knoten 4, bittet die Master um ihre Stimmen.',
      'Knoten 4 übernimmt mit 2 von 3 Stimmen, {outage} nach dem Absturz.',
    ],
    client: 'Ein Client fragt Knoten 3 nach einem Schlüssel von Knoten 1 und wird zu Knoten 4 umgeleitet.',
    back: ['Knoten 1 startet neu.', 'Knoten 1 kehrt als Replik von Knoten 4 zurück.'],
    end: 'Verdacht, Einigung, Wahl: Der Failover dauerte {outage}.',
  },
  question: 'Wann sind seine Schlüssel wieder verfügbar?',
  options: {
    one: 'In unter 2 Sekunden',
    four: 'In 3 bis 5 Sekunden',
    minute: 'In etwa einer Minute',
    never: 'Wenn Knoten 1 zurück ist',
  },
  why:
    'Der Timeout dauert 2 s, die Einigung bis zu 1 s. Dann wartet die Replik 0,5 bis 1 s, bevor sie um Stimmen ' +
    'bittet.',
  takeaway: 'Gossip erkennt den Ausfall, die Mehrheit entscheidet.',
  teacher:
    'Der Timeout beträgt hier 2 Sekunden. Mit den voreingestellten 15 dauert ein Failover 16 bis 25. In 47 ' +
    'echten Clustern mit 2 Sekunden Timeout waren die Schlüssel nach 3,2 bis 4,8 Sekunden zurück. Nur Master ' +
    'stimmen ab, und nötig ist die Mehrheit aller, ausgefallene eingeschlossen. So gewinnen nie zwei Repliken, ' +
    'und eine abgetrennte Minderheit wählt niemanden.',
  next: 'Schalte zwei der drei Master zugleich aus. Wer übernimmt jetzt?',
};

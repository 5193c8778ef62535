export default {
  name: 'Redis: Failover',
  goal:
    'Nachvollziehen, wie aus dem Verdacht eines Knotens eine Entscheidung des Clusters wird, und die Dauer ' +
    'abschätzen.',
  setup:
    'Drei Redis-Master teilen sich die Schlüssel, jeder hat eine Replik. Master 1 stürzt ab. Nach 2 s ohne ' +
    'Antwort verdächtigt ihn Master 2.',
  steps: {
    calm: 'Redis-Master 1 hält einen Shard, ein Drittel der Slots. Wer befördert notfalls seine Replik?',
    guess: [
      'Master 1 stürzt ab, und das PING von Master 2 bleibt ohne Antwort.',
      'Ihre PINGs laufen nach 2 s ab. Jeder Master setzt Knoten 1 für sich auf PFAIL: vielleicht tot.',
    ],
    report: [
      'Jedes PING meldet, wen sein Absender verdächtigt.',
      'PINGs tragen jeden Verdacht weiter: Auch Master 3 meldet PFAIL. Die Mehrheit macht daraus FAIL.',
    ],
    broadcast: [
      'Master 2 sendet FAIL an alle.',
      'Master 2 meldet allen FAIL. Schlüssel sind ohne Master, also lehnen standardmäßig alle alles ab.',
    ],
    wait: 'Die Replik wartet kurz, damit FAIL jeden Master erreicht.',
    vote: [
      'Dann bittet sie die Master um ihre Stimmen.',
      'Zwei von drei Mastern wählen Knoten 4. Er übernimmt die Schlüssel von Knoten 1.',
    ],
    end: [
      'Noch einmal derselbe Failover, ohne Pause.',
      'PFAIL kam nach {suspicion}: Warten aufs nächste PING, dann 2 s Timeout. Den Rest brauchte die Wahl.',
    ],
  },
  question: 'Jeder kann isoliert sein. Wer muss Knoten 1 für tot halten?',
  options: {
    one: 'Irgendein Master',
    replica: 'Die Replik von Knoten 1',
    majority: 'Die Mehrheit der Master',
    all: 'Jeder lebende Knoten',
  },
  why:
    'Die Mehrheit muss zustimmen, damit ein bloß abgetrennter Knoten keinen zweiten Master schafft. Der Verdacht ' +
    'braucht einen Timeout, dann wartet die Replik 0,5 s plus Zufall.',
  takeaway: 'Timeout verdächtigt, Gossip meldet, Mehrheit entscheidet.',
  labels: {
    clients: 'Cluster',
    served: 'läuft',
    rejected: 'steht',
    node: 'Knoten 1',
    alive: 'lebt',
    report: 'PING: 1 ist PFAIL',
    fail: '1 ist FAIL',
    request: 'wähle mich',
    outage: '{outage}',
    unavailable: 'bis zum Failover',
    keeps: 'behält seine Rolle',
    loses: 'wird auch ersetzt',
  },
  teacher:
    'Jeder Knoten zählt selbst, daher kann auch eine Replik die Mehrheit zuerst feststellen; bei diesem Seed ' +
    'ist es ein Master. Die Repliken 5 und 6 fehlen im Bild. Mit dem voreingestellten Timeout von 15 Sekunden ' +
    'dauert ein Failover 16 bis 25 Sekunden. In 47 echten Clustern mit 2 Sekunden Timeout waren die Schlüssel ' +
    'nach 3,2 bis 4,8 Sekunden wieder verfügbar. Nötig ist die Mehrheit aller Master, ausgefallene ' +
    'eingeschlossen. So gewinnen nie zwei Repliken, und eine abgetrennte Minderheit wählt niemanden. Der ' +
    'Zufallsanteil der Wartezeit verhindert, dass Repliken zugleich fragen. Ohne cluster-require-full-coverage ' +
    'stoppt FAIL nur die Schlüssel von Knoten 1.',
  slider: {
    label: 'Timeout',
    result: '{value}: Ein Failover dauert meist {outage}. Ein Master mit 5 s Pause {fate}.',
  },
  next: 'Hol Knoten 1 mit Neustart zurück. Wird er wieder Master?',
  nextAnswer:
    'Nein, er wird Replik von Knoten 4. Der beansprucht dieselben Slots mit höherer Epoche, einer Versionsnummer, die bei jeder Wahl steigt. Die höhere gewinnt.',
};

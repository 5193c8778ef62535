export default {
  name: 'Redis: Failover',
  goal:
    'Nachvollziehen, wie aus dem Verdacht eines Knotens eine Entscheidung des Clusters wird, und die Dauer ' +
    'abschätzen.',
  setup:
    'Drei Redis-Master teilen sich die Schlüssel, jeder hat eine Replik. Nach 2 s ohne Antwort wird ein Knoten ' +
    'verdächtigt. Master 1 stürzt ab.',
  steps: {
    shares: 'Die Slots (Schlüsselgruppen) sind auf drei Master mit je einer Replik verteilt.',
    guess: 'Knoten 1 stürzt ab, doch die anderen fünf halten ihn noch für lebendig.',
    kill: [
      'Master 2 sendet ein PING an Knoten 1.',
      'Nach 2 s Stille markiert Master 2 Knoten 1 als PFAIL: vielleicht ausgefallen.',
    ],
    report: [
      'Jedes PING und PONG meldet, wen sein Absender verdächtigt.',
      'Auch das PING von Master 3 meldet PFAIL. Mit der Mehrheit wird daraus FAIL: tot.',
    ],
    rule: 'Die Regel: Wer eine Mehrheit zählt, setzt FAIL und sendet es an alle.',
    broadcast: [
      'Master 2 informiert die anderen.',
      'Master 2 sendet FAIL an alle. Für alle fünf lebenden Knoten ist 1 nun tot.',
    ],
    wait: 'Replik 4 wartet, ehe sie um Stimmen bittet. Master 2 und 3 halten da schon FAIL.',
    vote: [
      'Die Replik, Knoten 4, bittet die Master um ihre Stimmen.',
      'Zwei von drei Mastern wählen Replik 4. Sie übernimmt {outage} nach dem Absturz.',
    ],
    serve: 'Knoten 4 ist jetzt Master und bedient die Slots von Knoten 1.',
    end: [
      'Derselbe Failover noch einmal, auf einer Zeitachse.',
      'Verdacht, Einigung, Wahl: Der Failover dauerte {outage}.',
    ],
  },
  question: 'Timeout 2 s: Wann sind seine Schlüssel wieder verfügbar?',
  options: {
    one: 'Unter 2,5 s',
    four: '2,5 bis 5 s',
    minute: 'Über 5 s',
    never: 'Wenn Knoten 1 zurück ist',
  },
  why: 'Der Verdacht braucht einen Timeout. Die nächsten PINGs melden ihn, dann wartet die Replik 0,5 s plus Zufall.',
  takeaway: 'Timeout verdächtigt, Gossip meldet, Mehrheit entscheidet.',
  labels: {
    reports: 'Master 2 zählt PFAIL für Knoten 1',
    votes: 'Stimmen für Replik 4',
    clock: 'Zeit seit dem Absturz von Knoten 1',
    ping: 'Master 2 sendet PING an Knoten 1',
    silence: 'Timeout: kein PONG',
    pfail: 'Die nächste Prüfung setzt PFAIL',
    held2: 'Master 2 hält FAIL (nötig zum Abstimmen)',
    held3: 'Master 3 hält FAIL (nötig zum Abstimmen)',
    delay: 'Replik 4 erhält FAIL, wartet 0,5 bis 1 s und bis zur nächsten Prüfung',
    asks: 'Sie bittet die Master um Stimmen',
    report: 'PING: 1 ist PFAIL',
    suspect: 'Verdacht: bis zum ersten PFAIL',
    agree: 'Einigung: bis FAIL',
    elect: 'Wahl: Knoten 4 wartet und gewinnt',
  },
  teacher:
    'Jeder Knoten zählt selbst, daher kann auch eine Replik die Mehrheit zuerst feststellen; bei diesem Seed ' +
    'ist es ein Master. Mit dem voreingestellten Timeout von 15 Sekunden dauert ein Failover 16 bis 25 ' +
    'Sekunden. In 47 echten Clustern mit 2 Sekunden Timeout waren die Schlüssel nach 3,2 bis 4,8 Sekunden ' +
    'wieder verfügbar. Nötig ist die Mehrheit aller Master, ausgefallene eingeschlossen. So gewinnen nie zwei ' +
    'Repliken, und eine abgetrennte Minderheit wählt niemanden. Die feste Wartezeit lässt FAIL die Master ' +
    'erreichen, und der Zufallsanteil verhindert, dass Repliken zugleich fragen.',
  slider: {
    label: 'Timeout',
    result: 'Mit einem Timeout von {value} dauert der Failover {outage}.',
  },
  next: 'Schalte zwei der drei Master zugleich aus. Wer übernimmt jetzt?',
};

export default {
  name: 'Cassandra: Phi Accrual',
  goal:
    'Erklären, wie ein Phi-Accrual-Detektor aus Stille ein Urteil macht, und sein Verhalten bei Jitter ' +
    'vorhersagen.',
  setup:
    'Knoten 1 misst seinen Verdacht gegen Knoten 3 als φ: die aktuelle Stille im Verhältnis zum mittleren Abstand' +
    ' der Heartbeats. Übersteigt φ den Wert 8, erklärt er Knoten 3 für tot; in einem ruhigen Netz dauert das etwa' +
    ' 19 s. Bei Jitter sind die Abstände länger; nimm an, dass alle in den Mittelwert eingehen.',
  steps: {
    calm: 'φ (Phi) misst den Verdacht. Es wächst mit der Stille und fällt bei jedem neuen Heartbeat.',
    gaps: 'Knoten 1 misst die Abstände der Heartbeats von Knoten 3 und mittelt sie.',
    baseline: [
      'Knoten 3 stürzt ab, und seine Stille treibt φ hoch.',
      'Knoten 3 stürzt ab. Nach 8 × 2,3 = 18,4 mittleren Abständen Stille erreicht φ die 8.',
    ],
    jitter: 'Von vorn, mit zufälligen Laufzeiten (Jitter): Viele Heartbeats werden überholt oder ausgelassen.',
    guess: 'Mit Jitter ist der mittlere Abstand etwa doppelt so lang.',
    crash: [
      'Knoten 3 stürzt in beiden Netzen ab.',
      'φ hat sich angepasst: Bei etwa doppeltem Mittel steigt es halb so schnell.',
    ],
    limit: 'Bisher zählten alle Abstände. Standardmäßig ignoriert Cassandra die über 2 s.',
    end: 'Bei Schwelle 8 ist der Timeout das 18,4-Fache (8 × 2,3) des mittleren erfassten Abstands.',
  },
  question: 'Wann fällt beim längeren Mittel ein Absturz auf?',
  options: {
    sooner: 'Unter 15 s',
    same: '15 bis 30 s',
    later: 'Über 30 s',
  },
  why:
    'Bei Jitter werden viele Heartbeats überholt oder ausgelassen. Neue sind seltener, also wächst das ' +
    'Mittel, und φ steigt langsamer.',
  takeaway: 'Phi Accrual passt den Timeout an die letzten Abstände an.',
  labels: {
    sent: 'Heartbeats von 3, einer pro Sekunde',
    arrived: 'Ankunft bei Knoten 1',
    counted: 'gezählt',
    overtaken: 'überholt: ignoriert',
    skipped: 'übersprungen: Gossip trägt nur den neuesten',
    formula: 'φ = Stille ÷ (2,3 × mittlerer Abstand)',
    steady: 'Ruhiges Netz',
    jittery: 'Netz mit Jitter',
    raised: 'Jitter, alle Abstände zählen',
    capped: 'Jitter, Standardgrenze 2 s',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); die Schwelle heißt phi_convict_threshold, der ' +
    'längste gezählte Abstand cassandra.fd_max_interval_ms (hier 10 s). ' +
    'Knoten 1 startet zu Beginn neu, sein Mittel umfasst' +
    ' also kaum mehr als die gezeigten Abstände. In Cassandra 5.0 setzt ein Fehler die Grenze ' +
    'außer Kraft. Heartbeats reisen per Gossip, daher kann einer noch nach dem Absturz ankommen. Jeder Knoten ' +
    'prüft φ einmal pro Sekunde und entscheidet selbst. Cassandra kann sich die langsame Erkennung leisten, ' +
    'weil ein Schreibzugriff nur einen Teil der Replikate braucht.',
  slider: {
    label: 'Längste Laufzeit',
    result: 'Bis {value} Laufzeit: tot {jittery} nach dem Absturz. Die Kurve beginnt beim letzten Heartbeat.',
  },
  next: 'Pausiere Knoten 2 für 30 Sekunden. Wird er für tot erklärt?',
};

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
    gaps: 'Knoten 1 notiert, wann der Heartbeat-Zähler von 3 steigt, und mittelt die Abstände.',
    baseline: [
      'Knoten 3 stürzt ab, und seine Stille treibt φ hoch.',
      'Knoten 3 ist abgestürzt. Je 2,3 mittlere Abstände Stille steigt φ um 1, auf 8 also nach 18,4.',
    ],
    jitter: 'Bei Jitter zählt Knoten 1 weniger als die Hälfte der Heartbeats.',
    guess: 'Weniger Heartbeats, längere Abstände. Hier zählen alle, standardmäßig nur die bis 2 s.',
    crash: [
      'Knoten 3 stürzt in beiden Netzen ab.',
      'φ hat sich angepasst: Bei etwa doppeltem Mittel steigt es halb so schnell.',
    ],
    limit: 'Standardmäßig ignoriert Cassandra Abstände über 2 s und passt sich so viel Jitter kaum an.',
    end: 'Der Timeout beträgt 18,4 mittlere Abstände, wie lang sie auch sind.',
  },
  question: 'Wenn alle zählen: Wann fällt der Absturz auf?',
  options: {
    sooner: 'Unter 15 s',
    same: '15 bis 30 s',
    later: 'Über 30 s',
  },
  why:
    'Bei φ = 8 schätzt der Detektor, dass nur 1 von 100 Millionen Abständen so lang ist. Jitter hebt das ' +
    'Mittel, also braucht das mehr Stille.',
  takeaway: 'Phi Accrual lernt seinen Timeout aus den gezählten Abständen.',
  labels: {
    model: 'φ = 8 heißt: 1 von 10⁸ Abständen ist so lang (bei Exponentialverteilung)',
    odds: 'GAPS × Mittel: 1 von ODDS Abständen ist so lang',
    sent: 'Heartbeats von 3, einer pro Sekunde',
    arrived: 'Ankunft bei Knoten 1',
    counted: 'gezählt',
    overtaken: 'überholt: ignoriert',
    skipped: 'übersprungen: Gossip trägt nur den neuesten',
    steady: 'Ruhiges Netz',
    jittery: 'Netz mit Jitter: Laufzeit bis 4 s',
    raised: 'Jitter, alle zählen (Grenze 10 s)',
    capped: 'Jitter, Standardgrenze 2 s',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); die Schwelle heißt phi_convict_threshold, der ' +
    'längste gezählte Abstand cassandra.fd_max_interval_ms. Knoten 1 startet zu Beginn neu, sein Mittel umfasst' +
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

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
    gaps: 'Knoten 1 notiert, wann Heartbeats von Knoten 3 ankommen, und mittelt die Abstände.',
    baseline: [
      'Knoten 3 stürzt ab, und seine Stille treibt φ hoch.',
      'Nach einem Absturz erreicht φ = Stille / (2,3 × Mittel) die 8 in 18,4 mittleren Abständen.',
    ],
    jitter: 'Bei Jitter sind weniger ankommende Heartbeats neu, also werden die Abstände länger.',
    guess: 'Hier zählt jeder Abstand bis 10 s zum Mittel. Die Schwelle bleibt 8.',
    crash: [
      'Knoten 3 stürzt in beiden Netzen ab.',
      'φ hat sich angepasst: Bei etwa doppeltem Mittel steigt es halb so schnell.',
    ],
    limit: 'Standardmäßig ignoriert Cassandra Abstände über 2 s und passt sich so viel Jitter kaum an.',
    end: 'Zählen lange Abstände mit, wartet dieselbe Schwelle im schlechteren Netz länger.',
  },
  question: 'Wann gilt Knoten 3 bei Jitter nach einem Absturz als tot?',
  options: {
    sooner: 'Früher',
    same: 'Etwa zur selben Zeit',
    later: 'Später',
  },
  why:
    'Die Schwelle 8 entspricht 18,4 mittleren Abständen Stille. Jitter hebt das Mittel, also wartet Knoten 1 ' +
    'länger. Die Standardgrenze von 2 s beschränkt das.',
  takeaway: 'Phi Accrual lernt seinen Timeout aus den gezählten Abständen.',
  labels: {
    steady: 'Ruhiges Netz',
    jittery: 'Netz mit Jitter: Laufzeit bis 4 s',
    raised: 'Jitter, Abstände bis 10 s',
    capped: 'Jitter, Abstände bis 2 s (Standard)',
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
    result: 'Bei Laufzeiten bis {value} erkennt Knoten 1 den Absturz nach {jittery}.',
  },
  next: 'Pausiere Knoten 2 für 30 Sekunden. Wird er für tot erklärt?',
};

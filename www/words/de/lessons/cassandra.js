export default {
  name: 'Cassandra: Phi Accrual',
  goal:
    'Erklären, wie ein Phi-Accrual-Detektor aus Stille ein Urteil macht, und sein Verhalten bei Jitter ' +
    'vorhersagen.',
  setup:
    'Knoten 1 misst seinen Verdacht gegen Knoten 2 als φ: die aktuelle Stille im Verhältnis zum mittleren Abstand' +
    ' der Heartbeats. Übersteigt φ den Wert 8, erklärt er Knoten 2 für tot; in einem ruhigen Netz dauert das etwa' +
    ' 19 s. Bei Jitter sind die Abstände länger; nimm an, dass alle in den Mittelwert eingehen.',
  steps: {
    calm: 'φ (Phi) misst den Verdacht. Es wächst mit der Stille und fällt bei jedem neuen Heartbeat.',
    gaps: 'Knoten 1 misst die Abstände der Heartbeats von Knoten 2 und mittelt sie.',
    baseline: [
      'Knoten 2 stürzt ab, und seine Stille treibt φ hoch.',
      'Knoten 2 stürzt ab. Sobald φ die 8 übersteigt, erklärt Knoten 1 ihn für tot.',
    ],
    odds: 'Je 2,3 mittlere Abstände Stille erhöhen φ um 1. Bis zur 8 dauert es 18,4 Abstände.',
    jitter: 'Ein zweiter Lauf hat zufällige Laufzeiten (Jitter). Überholte Heartbeats zählen nicht.',
    guess: 'Mit Jitter ist der mittlere Abstand etwa doppelt so lang.',
    crash: [
      'Knoten 2 ist in beiden Netzen abgestürzt.',
      'φ hat sich angepasst: Bei etwa doppeltem Mittel steigt es halb so schnell.',
    ],
    limit: 'Standardmäßig ignoriert Cassandra Abstände über 2 s: Timeout {capped} statt {raised}.',
    end: 'Der Timeout ist keine feste Zeit, sondern das 18,4-Fache des mittleren Abstands.',
  },
  question: 'Wann fällt beim längeren Mittel ein Absturz auf?',
  options: {
    sooner: 'Unter 15 s',
    same: '15 bis 30 s',
    later: 'Über 30 s',
  },
  why:
    'Bei Jitter kommt oft ein neuerer Heartbeat zuerst an. Weniger zählen, also wächst das Mittel. Erst eine längere Stille ' +
    'ist dann ebenso unwahrscheinlich.',
  takeaway: 'Phi Accrual passt den Timeout an die letzten Abstände an.',
  labels: {
    sent: 'Zehn Heartbeats von Knoten 2',
    arrived: 'Knoten 1 empfängt sie',
    counted: 'neu: gezählt',
    overtaken: 'überholt: ignoriert',
    odds:
      'φ = −log10(p); p ist die Wahrscheinlichkeit, dass ein lebender Knoten so lange schweigt. ' +
      'Cassandra\u00a0nimmt zufällige Ankünfte an: p = exp(−Stille / mittlerer Abstand).',
    steady: 'Ruhiges Netz',
    jittery: 'Jitter: Laufzeiten bis 6 s',
    raised: 'Jitter, Grenze erhöht: alle zählen',
    capped: 'Jitter, Standardgrenze 2 s',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); die Schwelle heißt phi_convict_threshold, der ' +
    'längste gezählte Abstand cassandra.fd_max_interval_ms (hier 10 s). ' +
    'Knoten 1 startet zu Beginn neu, sein Mittel umfasst' +
    ' also kaum mehr als die gezeigten Abstände. In Cassandra 5.0 setzt ein Fehler die Grenze ' +
    'außer Kraft. Gossip-Antworten tragen nur den neuesten Heartbeat, daher bleibt bei Jitter etwa ein Viertel ' +
    'ungesendet; die zehn gezeigten wurden alle gesendet. Jeder Knoten ' +
    'prüft φ einmal pro Sekunde und entscheidet selbst. Cassandra kann sich die langsame Erkennung leisten, ' +
    'weil ein Schreibzugriff nur einen Teil der Replikate braucht.',
  slider: {
    label: 'Längste Laufzeit',
    result: 'Bei Laufzeiten bis {value} ist der mittlere Abstand {mean}, der Timeout das 18,4-Fache.',
  },
  next: 'Starte den Lauf neu und pausiere Knoten 2 für 30 Sekunden. Wird er für tot erklärt?',
};

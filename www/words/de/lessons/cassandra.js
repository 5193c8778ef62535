export default {
  name: 'Cassandra: Phi Accrual',
  goal:
    'Erklären, wie ein Phi-Accrual-Detektor aus Stille ein Urteil macht, und sein Verhalten bei Jitter ' +
    'vorhersagen.',
  setup:
    'Knoten 1 misst seinen Verdacht gegen Knoten 2 als φ: die aktuelle Stille im Verhältnis zum mittleren Abstand' +
    ' der Heartbeats. Übersteigt φ den Wert 8, erklärt er Knoten 2 für tot; in einem ruhigen Netz dauert das etwa' +
    ' 19 s. Bei Jitter sind die Abstände länger; hier zählen alle, wie im ursprünglichen Algorithmus.',
  steps: {
    calm: 'φ (Phi) misst den Verdacht. Es wächst mit der Stille und fällt bei jedem neuen Heartbeat.',
    gaps: 'Knoten 1 misst die Abstände der Heartbeats von Knoten 2 und mittelt sie.',
    baseline: [
      'Knoten 2 stürzt ab, und seine Stille treibt φ hoch.',
      'Knoten 2 stürzt ab. Sobald φ die 8 übersteigt, erklärt Knoten 1 ihn für tot.',
    ],
    odds: 'Je 2,3 mittlere Abstände Stille erhöhen φ um 1. Bis zur 8 dauert es 18,4 Abstände.',
    jitter: 'Ein zweiter Lauf hat zufällige Laufzeiten (Jitter). Überholte Heartbeats entfallen.',
    guess: 'Ohne Obergrenze für Abstände verdoppelt Jitter etwa den mittleren Abstand.',
    crash: [
      'Knoten 2 ist in beiden Netzen abgestürzt.',
      'φ hat sich angepasst: Bei etwa doppeltem Mittel steigt es halb so schnell.',
    ],
    limit: 'Cassandra ignoriert standardmäßig Abstände über 2 s: Timeout {capped} statt {raised}.',
    end: 'Der Timeout ist nicht fest: Er ist das 18,4-Fache des Mittels der gezählten Abstände.',
  },
  question: 'Jitter, keine Obergrenze: Wann fällt ein Absturz auf?',
  options: {
    sooner: 'Unter 15 s',
    same: '15 bis 30 s',
    later: 'Über 30 s',
  },
  why:
    'Bei Jitter werden weniger Heartbeats erfasst: Das Mittel wächst. Cassandra ignoriert standardmäßig Abstände ' +
    'über 2 s, damit ein Ausfall die Erkennung nicht bremst.',
  takeaway: 'Phi Accrual passt den Timeout an; Cassandra begrenzt das.',
  labels: {
    sent: 'Zehn Heartbeats von Knoten 2',
    arrived: 'Knoten 1 empfängt sie',
    counted: 'neu: erfasst',
    overtaken: 'überholt: ignoriert',
    odds:
      'φ = −log10(p); p ist die Wahrscheinlichkeit, dass ein lebender Knoten so lange schweigt. ' +
      'Cassandra\u00a0nimmt zufällige Ankünfte an: p = exp(−Stille / mittlerer Abstand); ln 10 ≈ 2,3.',
    steady: 'Ruhiges Netz',
    jittery: 'Jitter: Laufzeiten bis 6 s',
    raised: 'Jitter, keine Obergrenze (nicht Standard)',
    capped: 'Standardgrenze: hält Ausfälle aus dem Mittel',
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
  next: 'Starte Knoten 2 neu, lass ihn laufen und pausiere ihn dann 30 s. Wird er für tot erklärt?',
};

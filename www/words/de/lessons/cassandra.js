export default {
  name: 'Cassandra: Phi Accrual',
  goal: 'Erklären, wie ein Phi-Accrual-Detektor aus Stille ein Urteil macht, und sein Verhalten bei Überlast vorhersagen.',
  setup:
    'Knoten 1 misst seinen Verdacht gegen Knoten 2 als φ und erklärt ihn für tot, wenn φ die 8 übersteigt: nach ' +
    'einer Stille von 18 mittleren Heartbeat-Abständen. In einem überlasteten Netz dauern die Abstände mehrere ' +
    'Sekunden, manche über 20 s. Cassandra zählt Abstände über 2 s standardmäßig nicht zum Mittel.',
  steps: {
    calm: 'Ist ein stiller Knoten tot oder nur spät? φ (Phi) misst die Stille bis zum nächsten Heartbeat.',
    baseline: [
      'Knoten 2 stürzt ab, und seine Stille treibt φ hoch.',
      'Knoten 2 stürzt ab. Nach 18 mittleren Heartbeat-Abständen übersteigt φ die 8.',
    ],
    adapt: 'Im überlasteten Netz ist der mittlere Abstand {adapted}. φ steigt langsam: kein Fehlalarm.',
    guess: 'Der längste Abstand dauert über 20 s. Doch Cassandra zählt solche über 2 s nicht zum Mittel.',
    verdict: 'Cassandras Mittel bleibt bei {mean}, also übersteigt φ die 8, obwohl Knoten 2 gesund ist.',
    end: 'In so einem Netz hilft eine höhere Schwelle. Der Preis ist eine spätere Erkennung.',
  },
  question: 'Erklärt Cassandra den gesunden Knoten für tot?',
  options: {
    never: 'Nein, es passt sich an',
    once: 'Ja, bei den längsten Abständen',
    always: 'Ja, bei jedem über 2 s',
  },
  why:
    'φ vergleicht die Stille mit dem üblichen Abstand, der Timeout folgt also dem Netz. Cassandra ignoriert Abstände ' +
    'über 2 s, damit ein Ausfall die Erkennung nicht bremst. Das begrenzt die Anpassung.',
  takeaway: 'Phi Accrual passt den Timeout an; Cassandra begrenzt das.',
  labels: {
    steady: 'Ruhiges Netz',
    original: 'Überlastetes Netz: Jeder Abstand zählt, wie im ursprünglichen Algorithmus',
    capped: 'Überlastetes Netz: Cassandra',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); φ = 8 braucht also 18,4 mittlere Abstände. Kämen ' +
    'Heartbeats zufällig, schwiege ein lebender Knoten einmal in 10⁸ Abständen so lange. Die Schwelle heißt ' +
    'phi_convict_threshold, der längste gezählte Abstand cassandra.fd_max_interval_ms; in Cassandra 5.0 setzt ein ' +
    'Fehler diese Grenze außer Kraft. Die Überlast ist übertrieben: Nachrichten brauchen bis zu einer Minute, ' +
    'überholte Heartbeats entfallen. Jeder Knoten prüft φ einmal pro Sekunde und entscheidet selbst. Cassandra kann ' +
    'sich die langsame Erkennung leisten, weil ein Schreibzugriff nur einen Teil der Replikate braucht.',
  slider: {
    label: 'Schwelle für φ',
    result: 'Fehlalarme hier: {mistakes}. Im ruhigen Netz fällt ein Absturz nach {detection} auf.',
  },
  next: 'Mach das Netz wieder schnell und pausiere Knoten 2 für 30 s. Wird er für tot erklärt?',
};

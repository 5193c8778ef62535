export default {
  name: 'Cassandra: Phi Accrual',
  goal: 'Erklären, wie ein Phi-Accrual-Detektor aus Stille ein Urteil macht, und sein Verhalten bei Pausen vorhersagen.',
  setup:
    'Knoten 1 misst seinen Verdacht gegen Knoten 2 als φ und erklärt ihn für tot, wenn φ die 8 übersteigt: nach ' +
    'einer Stille von 18 mittleren Heartbeat-Abständen. Knoten 2 ist überlastet und pausiert immer wieder, bis zu ' +
    '30 s lang. Cassandra zählt Abstände über 2 s standardmäßig nicht zum Mittel.',
  steps: {
    calm: 'Ist ein stiller Knoten tot oder nur spät? φ (Phi) misst die Stille bis zum nächsten Heartbeat.',
    baseline: [
      'Knoten 2 stürzt ab, und seine Stille treibt φ hoch.',
      'φ ≈ 0,43 × Stille ÷ mittlerer Heartbeat-Abstand. 18 Abstände nach dem Absturz: über 8, also tot.',
    ],
    adapt: [
      'Jetzt lebt Knoten 2, ist aber überlastet: Er pausiert immer wieder.',
      'Knoten 2 pausiert oft, der mittlere Abstand wächst auf {adapted}. φ steigt langsamer: kein Fehlalarm.',
    ],
    guess: 'Die längste Pause dauert {longest}. Doch Cassandra zählt Abstände über 2 s nicht zum Mittel.',
    verdict: 'Cassandras Mittel bleibt bei {mean}, also übersteigt φ die 8, obwohl Knoten 2 lebt.',
    end: 'Bei so langen Pausen hilft eine höhere Schwelle. Der Preis ist eine spätere Erkennung.',
  },
  question: 'Erklärt Cassandra den pausierenden Knoten für tot?',
  options: {
    never: 'Nein, es passt sich an',
    once: 'Ja, in den längsten Pausen',
    always: 'Ja, in jeder Pause über 2 s',
  },
  why:
    'Cassandra ignoriert Abstände über 2 s, damit ein Ausfall die spätere Erkennung nicht bremst. φ übersteigt 8 ' +
    'daher nach etwa 18 s, und so lange dauern nur die längsten Pausen.',
  takeaway: 'Phi Accrual passt den Timeout an; Cassandra begrenzt das.',
  labels: {
    steady: 'Regelmäßige Heartbeats',
    original: 'Wiederholte Pausen: Jeder Abstand zählt, wie im ursprünglichen Algorithmus',
    capped: 'Wiederholte Pausen: Cassandra',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); φ = 8 braucht also 18,4 mittlere Abstände. Kämen ' +
    'Heartbeats zufällig, schwiege ein lebender Knoten einmal in 10⁸ Abständen so lange. Die Schwelle heißt ' +
    'phi_convict_threshold, der längste gezählte Abstand cassandra.fd_max_interval_ms. In 5.0.0 bis 5.0.6 zählte ' +
    'durch einen Fehler jeder Abstand, sodass jede Pause die spätere Erkennung bremste. Das Mittel umfasst die ' +
    'letzten 1.000 Abstände; dieser Cluster ist neu und passt sich daher schnell an. Pausen entstehen oft durch ' +
    'Garbage Collection. Jeder Knoten prüft φ einmal pro Sekunde und entscheidet selbst. Er führt einen Peer erst ' +
    'wieder als aktiv, wenn dieser auf ein Echo antwortet. Cassandra kann sich die langsame Erkennung leisten, weil ' +
    'ein Schreibzugriff nur einen Teil der Replikate braucht.',
  slider: {
    label: 'Schwelle für φ',
    result: 'Fehlalarme hier: {mistakes}. Ohne Pausen fällt ein Absturz nach {detection} auf.',
  },
  next: 'Zieh den Regler auf die niedrigste Schwelle ohne Fehlalarme.',
  nextAnswer:
    'Sie enden bei Schwelle 14; die Erkennung dauert dann 32 s statt 18 s. Die Schwelle muss die längste Pause dulden, also fällt ein Absturz erst danach auf.',
};

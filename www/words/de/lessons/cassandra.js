export default {
  name: 'Cassandra: Phi Accrual',
  steps: {
    calm: 'Knoten 1 misst seinen Verdacht gegen Knoten 3 als φ. Jeder Heartbeat setzt φ auf 0.',
    pause: 'Knoten 3 pausiert 10 Sekunden. Die Stille treibt φ hoch.',
    resume: 'Knoten 3 läuft weiter, bevor φ 8 erreicht: kein Fehlalarm.',
    guess: 'Gleich stürzt Knoten 3 ab. Sieh dir an, wie schnell φ in der Pause stieg.',
    crash: ['Knoten 3 stürzt ab, und φ steigt wieder.', 'Als φ 8 überschreitet, erklärt Knoten 1 Knoten 3 für tot.'],
    tune: 'Eine niedrigere Schwelle erkennt Abstürze früher, verträgt aber nur kürzere Pausen.',
    end: 'Eine kurze Pause bleibt unter der Schwelle. Ein Absturz überschreitet sie.',
  },
  question: 'Wann erklärt Knoten 1 ihn für tot?',
  options: {
    one: 'Nach etwa 1 s',
    five: 'Nach etwa 5 s',
    twenty: 'Nach etwa 20 s',
    minute: 'Nach etwa 60 s',
  },
  why:
    'φ vergleicht die Stille mit dem üblichen Abstand der Heartbeats. Die Schwelle 8 entspricht etwa 18 ' +
    'Abständen, also passt sich der Timeout einem langsamen Netz an.',
  takeaway: 'Die Schwelle wägt schnelle Erkennung gegen Fehlalarme ab.',
  labels: {
    detection: 'Zeit, bis jeder Knoten den Absturz erkannt hat',
    quick: 'Schwelle 5',
    main: 'Schwelle 8 (Standard)',
    patient: 'Schwelle 12',
  },
  teacher:
    'Cassandra rechnet φ = Stille / (mittlerer Abstand × ln 10); die Einstellung heißt phi_convict_threshold. ' +
    'Heartbeats reisen per Gossip, daher kann einer noch nach dem Absturz ankommen. Urteile werden nicht ' +
    'verbreitet: Jeder Knoten entscheidet selbst. Cassandra kann sich die langsame Erkennung leisten, weil ' +
    'ein Schreibzugriff nur einen Teil der Replikate braucht.',
  next: 'Pausiere Knoten 5 per Rechtsklick für 30 Sekunden. Wird er für tot erklärt?',
};

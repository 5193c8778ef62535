export default {
  name: 'Heartbeats und Fehlalarme',
  steps: {
    beat: 'Knoten 3 sendet allen anderen jede Sekunde einen Heartbeat.',
    lost: 'Zwei Heartbeats an Knoten 1 gehen nacheinander verloren.',
    wrong: [
      'Knoten 1 hat einen Timeout von 2 Sekunden.',
      'Ein Fehlalarm: Knoten 1 erklärt einen laufenden Knoten für tot.',
    ],
    probe: 'Der Detektor SWIM pingt einen Knoten. Ohne Ack lässt er es andere versuchen.',
    guess: '20 Knoten, 20 % Verlust. SWIM lässt drei andere nachprüfen und wartet dann mindestens 5 s.',
    calm: [
      'Jeder Detektor läuft 30 Sekunden. Kein Knoten stürzt ab.',
      'Länger warten hilft. Eine zweite Meinung hilft mehr.',
    ],
    kill: ['Jetzt stürzt Knoten 7 wirklich ab.', 'Der schnellste Detektor macht die meisten Fehler.'],
    pause: ['Unter SWIM pausiert Knoten 12 lange.', 'Auch SWIM irrt: Es erklärt den pausierten Knoten 12 für tot.'],
    end: 'Kein Fehlerdetektor hat immer recht, aber längeres Warten hilft.',
  },
  question: 'Was gibt die wenigsten Fehlalarme?',
  options: {
    short: 'Heartbeats, 2 s Timeout',
    long: 'Heartbeats, 5 s Timeout',
    swim: 'SWIM',
  },
  why:
    'Absturz und Nachrichtenverlust sehen gleich aus: Stille. Mehr Belege machen Fehler seltener, kosten aber ' +
    'Zeit.',
  takeaway: 'Jeder Detektor wägt Tempo gegen Genauigkeit ab.',
  labels: {
    short: '2 s Timeout',
    long: '5 s Timeout',
    swim: 'SWIM',
    mistakes: 'Fehlalarme in 30 s',
    detection: 'Erkennungszeit',
  },
  teacher:
    'Als Fehlalarm zählt jedes Mal, wenn ein laufender Knoten einen anderen für tot erklärt. Auch SWIM, hier ' +
    'wie in memberlist mit TCP als Ausweichweg, irrt bei pausierten, überlasteten oder abgetrennten Knoten. ' +
    'Jeder Knoten sendet mit Heartbeats {shortSent} Nachrichten pro Sekunde, mit SWIM {swimSent}; dort wächst ' +
    'die Last pro Knoten nicht mit dem Cluster (Das, Gupta, Motivala 2002).',
  next: 'Erhöhe den Timeout, bis die Fehlalarme aufhören. Schalte dann einen Knoten aus.',
};

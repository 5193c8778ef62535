export default {
  name: 'Ausfallerkennung mit SWIM',
  goal: 'Die Schritte nachvollziehen, mit denen SWIM von einer fehlenden Antwort zum Urteil kommt.',
  setup:
    'Fünf Knoten sind alle miteinander verbunden. Jede Sekunde pingt jeder einen anderen an und erwartet eine ' +
    'Antwort, das Ack. Knoten 1 erhält von Knoten 3 kein Ack: Entweder ist Knoten 3 abgestürzt, oder die Verbindung ' +
    'zwischen beiden ist defekt.',
  steps: {
    calm: 'Bei SWIM prüft ein Knoten pro Sekunde einen anderen: Ping hin, Ack zurück.',
    ping: ['Knoten 3 stürzt ab.', 'Knoten 3 ist abgestürzt; der Ping von Knoten 1 bleibt ohne Ack.'],
    guess: 'Absturz oder defekte Verbindung? Knoten 1 sieht nur, dass das Ack ausbleibt.',
    request: 'Kein Ack, also bittet Knoten 1 zwei andere, Knoten 3 anzupingen: ein Ping-Req.',
    detour: 'Ist nur die Verbindung defekt, erreicht ein Helfer Knoten 3 und leitet sein Ack weiter.',
    indirect: 'Doch Knoten 3 ist abgestürzt, also erhält kein Helfer ein Ack.',
    suspect: 'Auf keinem Weg kommt ein Ack, also verdächtigt Knoten 1 Knoten 3.',
    dead: [
      'Knoten 3 hat bis zum Ablauf des Verdachts Zeit zu antworten.',
      'Der Verdacht läuft ab, und Knoten 1 erklärt Knoten 3 für tot.',
    ],
    compare: 'Bei 20 Knoten geht ein Heartbeat an alle anderen, ein SWIM-Ping nur an einen.',
    end: 'Zurück zum ersten Lauf: Knoten 3 gilt {detected} nach dem Absturz als tot.',
  },
  question: 'Wie schließt Knoten 1 eine defekte Verbindung aus?',
  options: {
    again: 'Knoten 3 erneut anpingen',
    others: 'Andere pingen lassen',
    wait: 'Länger warten',
  },
  why:
    'Ein fehlendes Ack beweist wenig: SWIM probiert andere Wege und wartet dann. In großen Clustern mit wenig ' +
    'Verlust sendet es weit weniger als Heartbeats.',
  takeaway: 'Erst eine zweite Meinung einholen, dann für tot erklären.',
  labels: {
    crashed: 'Wenn Knoten 3 abgestürzt ist',
    broken: 'Wenn nur die Verbindung defekt ist',
    delay: 'Absturz erkannt nach',
    load: 'Nachrichten/s je Knoten (ohne Absturz und Verlust)',
    heartbeat: 'Heartbeats jede Sekunde, Timeout angeglichen',
    swim: 'SWIM',
    heartbeatLoad: 'Heartbeats: je einer an 19 Knoten',
    swimLoad: 'SWIM: ein Ping und ein Ack',
  },
  teacher:
    'Das ist SWIM mit Verdacht (Das, Gupta, Motivala 2002). Das Diagramm zeigt nur die Ereignisse hinter dem Urteil ' +
    'von Knoten 1; auch die anderen prüfen. Der Seed ist so gewählt, dass Knoten 1 der erste ist. memberlist fragt ' +
    'standardmäßig drei Knoten, versucht auch TCP und nutzt Lifeguard, dessen Timeout mit jeder Bestätigung ' +
    'schrumpft. Der Vergleich zeigt den Median der Zeit bis zum Urteil, mit Seeds, bei denen beide gleichauf ' +
    'liegen; der Verdachts-Timeout bleibt bei etwa 4 s. Der Heartbeat-Timeout von {timeout} s zählt ab dem ' +
    'letzten Heartbeat und wird einmal pro Sekunde geprüft. Ohne Verlust sendet SWIM bei jeder Clustergröße einen Ping ' +
    'und ein Ack pro Sekunde. Bei 20 % Verlust werden daraus durch Wiederholungen und falschen Verdacht {lossy} ' +
    'Nachrichten, und der Vorteil ist fast dahin.',
  slider: {
    label: 'Verdachts-Timeout (s)',
    result: 'Knoten 3 hat {value} s Zeit und wird {detected} nach dem Absturz für tot erklärt.',
  },
  next: 'Öffne das Menü von Knoten 5 und frage, warum er Knoten 3 für tot hält.',
};

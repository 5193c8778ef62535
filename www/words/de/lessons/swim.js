export default {
  name: 'Ausfallerkennung mit SWIM',
  goal: 'Die Schritte nachvollziehen, mit denen SWIM von einer fehlenden Antwort zum Urteil kommt.',
  setup:
    'Fünf Knoten sind alle miteinander verbunden. Jede Sekunde pingt jeder einen anderen an und erwartet eine ' +
    'Antwort, das Ack. Knoten 1 erhält von Knoten 3 kein Ack: Entweder ist Knoten 3 abgestürzt, oder die ' +
    'Verbindung zwischen beiden ist defekt.',
  steps: {
    calm: 'Heartbeats an alle kosten N² Nachrichten. Bei SWIM genügt jedem ein Ping samt Ack pro Sekunde.',
    ping: [
      'Knoten 3 stürzt ab.',
      'Der Ping von Knoten 1 bleibt ohne Ack. Absturz oder defekte Verbindung? Er weiß es nicht.',
    ],
    request: 'Kein Ack, also bittet Knoten 1 zwei andere, Knoten 3 anzupingen: ein Ping-Req.',
    detour: 'Ist nur die Verbindung defekt, erreichen die Helfer Knoten 3 und leiten sein Ack weiter.',
    suspect: [
      'Doch Knoten 3 ist abgestürzt, also erhält kein Helfer ein Ack.',
      'Knoten 3 ist abgestürzt, kein Weg bringt ein Ack. Knoten 1 verdächtigt ihn; ein Timer läuft.',
    ],
    spread: 'Der Verdacht braucht keine eigene Nachricht: Er reist huckepack auf Pings und Acks.',
    dead: [
      'Auch Pings an Knoten 3 tragen den Verdacht, damit er widersprechen kann.',
      'Pings nennen Knoten 3 den Verdacht, doch er schweigt. Der Timer endet: 1 erklärt ihn für tot.',
    ],
    end: [
      'Wer Knoten 3 verdächtigt, hat einen eigenen Timer. Auch das Urteil reist huckepack.',
      'Bei 2 und 5 läuft der eigene Timer ab, Knoten 4 hört das Urteil. Nach {detected} wissen es alle.',
    ],
  },
  question: 'Wie schließt Knoten 1 eine defekte Verbindung aus?',
  options: {
    again: 'Knoten 3 erneut anpingen',
    others: 'Andere pingen lassen',
    wait: 'Länger warten',
  },
  why:
    'Erneut pingen oder warten prüft dieselbe Verbindung, also probiert SWIM andere Wege. Von 20 gesunden Knoten ' +
    'sendet jeder {swimLoad} Nachrichten pro Sekunde, mit Heartbeats {heartbeatLoad}.',
  takeaway: 'Erst eine zweite Meinung einholen, dann für tot erklären.',
  labels: {
    ping: 'Ping + „3 {value}“',
    ack: 'Ack + „3 {value}“',
  },
  teacher:
    'Das ist SWIM mit Verdacht (Das, Gupta, Motivala 2002), das Updates nur huckepack sendet (Piggybacking). ' +
    'Eigene Gossip-Nachrichten sind eine Ergänzung von memberlist. Standardmäßig fragt memberlist außerdem drei ' +
    'Helfer, versucht TCP und nutzt Lifeguard, dessen Timeout mit jeder Bestätigung schrumpft. Das Diagramm zeigt ' +
    'nur die Ereignisse hinter dem Urteil von Knoten 1; auch die anderen prüfen. Der Seed ist so gewählt, dass ' +
    'Knoten 1 der erste ist.',
  next: '{click} Knoten 5, um ihn auszuschalten. Wann halten ihn alle anderen für tot?',
  nextAnswer:
    'Meist nach 5 bis 7 s. Erst muss ein Ping scheitern, dann ein Timer von 4 s ablaufen. Wie ein Knoten entschied, ' +
    'zeigt „Warum?“ auf seiner Karte.',
};

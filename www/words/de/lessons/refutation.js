export default {
  name: 'SWIM: einen Verdacht widerlegen',
  goal: 'Erklären, wie ein zu Unrecht verdächtigter Knoten den Cluster überzeugt, dass er läuft.',
  setup:
    'Knoten 3 pausiert kurz, und die anderen verdächtigen ihn. Jede Aussage über Knoten 3 trägt eine Nummer, ' +
    'derzeit 1. Die höhere Nummer gewinnt, bei Gleichstand schlägt „verdächtig“ die Aussage „aktiv“. Knoten 3 ' +
    'läuft weiter und erfährt vom Verdacht.',
  steps: {
    pause: [
      'Knoten 3 pausiert, wie bei einer langen Garbage Collection.',
      'Knoten 3 pausiert (Garbage Collection) und schweigt. Knoten 1 verdächtigt ihn; ein Timer läuft.',
    ],
    spread: [
      'Der Verdacht verbreitet sich auf Pings und Acks.',
      'Der Verdacht verbreitet sich: Bei gleicher Inkarnationsnummer, v{before}, gewinnt „verdächtig“.',
    ],
    guess: 'Knoten 3 läuft gleich weiter. Er muss sich entlasten, bevor der Timer abläuft.',
    refute: [
      'Knoten 3 läuft weiter und erfährt durch ein Ack vom Verdacht.',
      'Ein Ack nennt Knoten 3 den Verdacht. Er erhöht seine Inkarnationsnummer von v{before} auf v{after}.',
    ],
    cleared: [
      'Die Nachrichten von Knoten 3 tragen nun die neue Aussage.',
      '„Aktiv, v{after}“ schlägt „verdächtig, v{before}“. Der Verdacht ist widerlegt, der Timer stoppt.',
    ],
    late: [
      'Angenommen, Knoten 3 wäre pausiert geblieben.',
      'Wäre Knoten 3 pausiert geblieben, wäre der Timer abgelaufen: ein Fehlalarm.',
    ],
    end: 'Zurück im ersten Lauf: Alle führen Knoten 3 als aktiv, mit Inkarnation v{after}.',
  },
  question: 'Wie kann Knoten 3 den Verdacht beenden?',
  options: {
    ack: 'Wartende Pings beantworten',
    repeat: 'Erneut „aktiv“ melden',
    counter: '„Aktiv“ mit höherer Nummer',
  },
  labels: {
    about: 'Über Knoten 3',
    claim: '3 {value}, v{version}',
  },
  why:
    'Acks und ein erneutes „aktiv“ tragen die alte Nummer, und bei Gleichstand gilt „verdächtig“. Nur Knoten 3 erhöht ' +
    'sie: Die höhere ist neuer.',
  takeaway: 'Nur der verdächtigte Knoten kann sich entlasten.',
  teacher:
    'Bei gleicher Inkarnation schlägt „verdächtig“ die Aussage „aktiv“; die späten Acks von Knoten 3 beenden also ' +
    'keinen Verdacht. Nachrichten an einen pausierten Knoten warten in seinem Eingang. Wie im SWIM-Artikel reisen ' +
    'Aussagen hier nur huckepack auf Pings und Acks. memberlist sendet zusätzlich eigene Gossip-Nachrichten, die ' +
    'sie schneller verbreiten.',
  next: '{openCard} Knoten 3 und halte ihn an, bis er verdächtigt wird. Welche Nummer hat er danach?',
  nextAnswer:
    'Seine Inkarnationsnummer steigt von 2 auf 3. Der neue Verdacht gilt Inkarnation 2, und nur eine höhere Nummer hebt ihn auf.',
};

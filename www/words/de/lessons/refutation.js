export default {
  name: 'SWIM: einen Verdacht widerlegen',
  goal: 'Erklären, wie ein zu Unrecht verdächtigter Knoten den Cluster überzeugt, dass er läuft.',
  setup:
    'Knoten 3 pausiert kurz, und Knoten 1 verdächtigt ihn. Bald verbreiten sich „3 ist verdächtig“ und „3 ist ' +
    'aktiv“ zugleich, und jeder Knoten muss sich entscheiden. Nachrichten können sich verspäten, und jeder Rechner ' +
    'hat seine eigene Uhr.',
  steps: {
    pause: [
      'Knoten 3 pausiert, wie bei einer langen Garbage Collection.',
      'Knoten 3 pausiert nur, doch Knoten 1 verdächtigt ihn.',
    ],
    spread: 'Der Verdacht verbreitet sich per Gossip, hier zu Knoten 4.',
    guess: 'Zwei Aussagen über Knoten 3 konkurrieren jetzt: „verdächtig“ und „aktiv“.',
    compare: 'Jede Aussage trägt den Zähler von Knoten 3, die Inkarnationsnummer: {after} ist neuer als {before}.',
    refute: 'Knoten 3 wechselte zu Inkarnation {after}, als er weiterlief und den Verdacht las.',
    cleared: [
      'Knoten 3 verbreitet, dass er aktiv ist.',
      '„Aktiv“ mit Inkarnation {after} schlägt „verdächtig“ mit Inkarnation {before}.',
    ],
    rule: 'Die Regel: Wer verdächtigt wird, erhöht seine Inkarnationsnummer und verbreitet „aktiv“.',
    late: [
      'Angenommen, Knoten 3 wäre pausiert geblieben.',
      'Wäre Knoten 3 pausiert geblieben, wäre der Timer abgelaufen.',
    ],
    end: 'Die Widerlegung stoppte den Timer von Knoten 1.',
  },
  question: 'Was zeigt verlässlich, welche Aussage neuer ist?',
  options: { clock: 'Die Uhr des Absenders', accuser: 'Ein Zähler von Knoten 1', counter: 'Ein Zähler von Knoten 3' },
  labels: {
    unread: 'Ping (ungelesen)',
    lists: 'Zwei Mitgliederlisten, kurz nach der Pause von Knoten 3',
    subject: 'Knoten 3',
    incarnation: 'Inkarnation',
  },
  why:
    'Nachrichten überholen sich, Uhren weichen ab. Aber nur Knoten 3 erhöht seine Nummer: Die höhere ist neuer. ' +
    'Bei Gleichstand gilt „verdächtig“.',
  takeaway: 'Nur der verdächtigte Knoten kann sich entlasten.',
  teacher:
    'Bei gleicher Inkarnation schlägt „verdächtig“ die Aussage „aktiv“; ein spätes Ack beendet also keinen ' +
    'Verdacht. Nachrichten an einen pausierten Knoten warten in seinem Eingang. ' +
    'Dauert die Pause länger als der Verdacht, folgt ein Fehlalarm.',
  next: 'Pausiere einen Knoten über sein Menü. Wann wird er für tot erklärt?',
};

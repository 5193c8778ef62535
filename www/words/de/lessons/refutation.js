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
    guess: 'Knoten 1 sagt „3 ist verdächtig“. Knoten 3 wird danach sagen: „3 ist aktiv“.',
    spread: 'Der Verdacht verbreitet sich mit einem Zähler von Knoten 3: der Inkarnationsnummer {before}.',
    refute: 'Knoten 3 läuft weiter, sieht den Verdacht und wechselt zu Inkarnation {after}.',
    rule: 'Die Regel: Wer von einem Verdacht gegen sich erfährt, erhöht seine Inkarnationsnummer.',
    cleared: [
      'Knoten 3 verbreitet, dass er aktiv ist.',
      '„Aktiv“ mit Inkarnation {after} schlägt „verdächtig“ mit Inkarnation {before}.',
    ],
    end: 'Knoten 3 hat den Verdacht widerlegt und wurde nie für tot erklärt.',
  },
  question: 'Was zeigt verlässlich, welche Aussage neuer ist?',
  options: {
    last: 'Die Reihenfolge der Ankunft',
    clock: 'Die Uhr des Absenders',
    counter: 'Ein Zähler von Knoten 3',
  },
  why:
    'Nachrichten überholen sich, Uhren weichen ab. Aber nur Knoten 3 kann seine Inkarnationsnummer erhöhen: ' +
    'Eine höhere ist also ein neueres Lebenszeichen.',
  takeaway: 'Nur der verdächtigte Knoten kann sich entlasten.',
  teacher:
    'Bei gleicher Inkarnation schlägt „verdächtig“ die Aussage „aktiv“; ein spätes Ack beendet also keinen ' +
    'Verdacht. Nachrichten an einen pausierten Knoten warten in seinem Eingang, daher die steilen Pfeile. ' +
    'Dauert die Pause länger als der Verdacht, folgt ein Fehlalarm.',
  next: 'Pausiere einen Knoten über sein Menü. Wann wird er für tot erklärt?',
};

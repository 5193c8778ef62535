export default {
  name: 'Redis: eine kurze Partition',
  steps: {
    calm: 'Knoten 1 ist Master, Knoten 4 seine Replik. Der Timeout beträgt 2 s.',
    cut: 'Knoten 1 ist 3 s lang abgetrennt. Er läuft, wird aber als FAIL markiert.',
    guess: 'Das Netz ist repariert. FAIL gilt 4 s lang, und die Wahl von Knoten 4 beginnt binnen 1 s.',
    heal: ['Alle erreichen Knoten 1 wieder.', 'Knoten 4 übernimmt trotzdem, {late} nach der Reparatur.'],
    after: 'Knoten 1 erfährt, dass Knoten 4 seine Schlüssel hat, und wird Replik.',
    end: 'Die Partition war vorbei, doch der Failover lief weiter.',
  },
  question: 'Wer hat am Ende die Schlüssel von Knoten 1?',
  options: {
    master: 'Knoten 1',
    replica: 'Knoten 4',
    both: 'Beide',
    nobody: 'Keiner',
  },
  why:
    'Ein Master bleibt zwei Timeouts lang FAIL, auch wenn er antwortet. Knoten 1 verlor seine Rolle in {lost} ' +
    'von {runs} Läufen.',
  takeaway: 'Ein kurzer Timeout macht aus einer Störung einen Failover.',
  teacher:
    'In sechs von sechs echten Clustern mit denselben Einstellungen verlor der Master seine Rolle 0,5 bis 1,3 ' +
    'Sekunden nach seiner Rückkehr. Was Knoten 1 während der Partition annahm, ist verloren, denn Redis ' +
    'repliziert asynchron. Ein längerer Timeout macht das seltener, verlängert aber jeden echten Ausfall.',
  next: 'Trenne einen Master eine Sekunde lang ab, dann zehn. Was ändert sich?',
};

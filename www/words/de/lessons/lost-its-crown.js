export default {
  name: 'Rechtzeitig zurück und doch zu spät',
  steps: {
    calm: 'Drei Master teilen sich alle Schlüssel. Knoten 1 hat eine Replik: Knoten 4.',
    cut: 'Drei Sekunden lang kommt nichts zu Knoten 1 und nichts von ihm. Er lebt, gilt aber als tot.',
    guess: 'Jetzt ist das Netz wieder ganz, und Knoten 4 hat noch nicht übernommen.',
    heal: ['Alle erreichen Knoten 1 wieder.', 'Knoten 4 übernimmt trotzdem, {late} nachdem Knoten 1 zurück war.'],
    after: 'Knoten 1 hört, dass jemand seine Schlüssel hat, und wird zur Replik.',
  },
  question: 'Wer hat in Zukunft die Schlüssel von Knoten 1?',
  options: {
    master: 'Knoten 1: Er war ja zurück',
    replica: 'Knoten 4',
    both: 'Beide',
    nobody: 'Niemand, bis jemand entscheidet',
  },
  why: 'Dass ein Master tot ist, gilt zwei Timeouts lang, auch wenn er wieder antwortet, und eine begonnene Wahl geht weiter. In {lost} von {runs} solchen Fällen verliert Knoten 1 seinen Platz.',
  teacher:
    'In sechs von sechs echten Clustern mit denselben Einstellungen verlor der Master seine Rolle 0,5 bis 1,3 Sekunden nach seiner Rückkehr. ' +
    'Was Clients zuletzt nur ihm geschrieben haben, ist verloren: Redis kopiert erst, nachdem es geantwortet hat. Ein längerer Timeout macht das seltener und jeden echten Absturz teurer.',
  next: 'Trenne Knoten 1 nur eine Sekunde lang ab, oder zehn. Was ändert sich?',
};

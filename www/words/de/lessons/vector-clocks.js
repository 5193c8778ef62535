export default {
  name: 'Dynamo: Vektoruhren',
  steps: {
    first: 'Die Vektoruhr eines Warenkorbs zählt die Schreibzugriffe je Knoten.',
    split: 'Eine Partition trennt Knoten 2 und 4.',
    left: 'Knoten 2 fügt Salat hinzu.',
    right: 'Knoten 4 kennt den Salat nicht. Er legt Tee in den alten Korb.',
    guess: 'Eine Version ersetzt eine andere nur, wenn keiner ihrer Zähler kleiner ist.',
    heal: 'Die Schreibzugriffe sind nebenläufig, also behält jedes Replikat beide Körbe.',
    merge: 'Der nächste Schreibzugriff vereinigt beide Körbe und fügt Suppe hinzu.',
    end: 'Die Uhr des vereinigten Korbs umfasst beide Siblings und ersetzt sie daher.',
  },
  question: 'Welcher Korb bleibt nach der Partition erhalten?',
  options: {
    salad: 'Der mit Salat',
    tea: 'Der mit Tee',
    both: 'Beide',
  },
  why:
    'Jede Uhr zählte einen Schreibzugriff, der der anderen fehlte, also war kein Korb neuer. Dynamo behält ' +
    'solche Siblings, bis die Anwendung sie vereinigt.',
  takeaway: 'Vektoruhren erkennen Konflikte. Die Anwendung löst sie.',
  teacher:
    'Last Writer Wins würde den Tee behalten und den Salat stillschweigend verlieren. Die Vereinigung ' +
    'verliert nie einen hinzugefügten Artikel, aber ein entfernter kann zurückkehren (DeCandia et al. 2007, ' +
    'Abschnitt 4.4). Die Simulation speichert die Uhren als Dotted Version Vectors.',
  next: 'Partitioniere erneut. Entferne auf einer Seite etwas und füge auf der anderen etwas hinzu. Was bleibt?',
};

export default {
  name: 'Dynamo: Vektoruhren',
  goal: 'Zwei Vektoruhren vergleichen und entscheiden, ob eine Version die andere ersetzt.',
  setup:
    'Die Vektoruhr eines Warenkorbs zählt die Schreibzugriffe je Knoten. Während einer Partition fügt Knoten 2 ' +
    'Salat hinzu, [n2: 2, n4: 0], und Knoten 4 Tee, [n2: 1, n4: 1]. Eine Version ersetzt eine andere nur, wenn ' +
    'keiner ihrer Zähler kleiner ist.',
  steps: {
    first: 'Welcher Warenkorb ist neuer? Seine Vektoruhr zählt das Schreiben über Knoten 2 (n2) und 4 (n4).',
    left: 'Knoten 2 fügt Salat hinzu, und sein Zähler steigt auf 2.',
    right: 'Wegen einer Partition kennt Knoten 4 den Salat nicht. Er fügt Tee hinzu: Sein Zähler wird 1.',
    guess: 'Eine Version ersetzt eine andere nur, wenn keiner ihrer Zähler kleiner ist.',
    heal: 'Jede Uhr liegt in einem Zähler vorn, also ist kein Korb neuer. Beide bleiben als Siblings.',
    merge: 'Die Anwendung liest beide Körbe, vereinigt die Artikel und schreibt über Knoten 2.',
    end: 'Die neue Uhr ist in jedem Zähler ≥ beiden Siblings und ersetzt sie daher.',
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
    'Last Writer Wins würde den Tee behalten und den Salat stillschweigend verlieren. Die Vereinigung verliert ' +
    'nie einen hinzugefügten Artikel, aber ein entfernter kann zurückkehren (DeCandia et al. 2007, Abschnitt ' +
    '4.4). Die Simulation speichert die Uhren als Dotted Version Vectors und führt Lesen, Vereinigen und ' +
    'Schreiben der Anwendung als eine Anfrage auf Knoten 2 aus.',
  next: 'Drück auf „In den Warenkorb“. Welcher Zähler steigt, und wird die alte Version ersetzt?',
  nextAnswer:
    'Der Zähler des Replikats, das das Schreiben koordiniert, steigt um eins. Die neue Uhr umfasst die zusammengeführte ganz, also ersetzt die neue Version die alte.',
};

export default {
  name: 'Ideale und echte Bäume',
  goal: 'Einen geplanten Verteilbaum und Gossip nach Nachrichtenzahl und Fehlertoleranz vergleichen.',
  setup:
    'Ein geplanter Baum erreicht 15 Knoten mit 14 Nachrichten, doch ein Absturz kappt einen ganzen Ast. Bei Gossip ' +
    'sendet jeder informierte Knoten in jeder Runde an zwei zufällige andere. Einer der 15 Knoten ist abgestürzt.',
  steps: {
    plan: [
      'Warum nicht die Wege planen? Jeder Knoten sendet „{pizza}“ an die zwei unter ihm.',
      'Ein geplanter Baum verschwendet nichts: {planned} Nachrichten erreichen alle 15 in drei Runden.',
    ],
    broken: [
      'Nun derselbe Plan, aber Knoten 2 ist abgestürzt.',
      'Ein Absturz kappt einen ganzen Ast: {cutOff} laufende Knoten erhalten das Update nie.',
    ],
    guess: [
      'Derselbe Absturz, mit Gossip statt Plan.',
      'Dieser Gossip hört nie auf: Pro Runde sendet jeder Informierte an zwei zufällige (Fanout 2).',
    ],
    gossip: [
      'Jeder Knoten steht unter dem, der ihn zuerst informiert hat. Kleine Kreise sind Duplikate.',
      'Gossip bringt {useful} neue Kopien und {duplicates} Duplikate (kleine Kreise). Nicht gezeigt: {lost} an Knoten 2.',
    ],
    end: 'Der Plan ist zerbrechlich. Gossip sendete weiter und erreichte alle laufenden Knoten.',
  },
  question: 'Der Plan braucht 14 Nachrichten. Wie viele braucht Gossip?',
  options: {
    same: 'Etwa 14',
    more: 'Etwa 20',
    double: '28 oder mehr',
  },
  result: '{sent} Nachrichten',
  why:
    'Ein Plan gibt jedem Knoten einen Weg: Jede Nachricht zählt, und jeder Absturz schadet. Zufall erzeugt ' +
    'Duplikate, gibt aber jedem Knoten viele Wege.',
  takeaway: 'Duplikate sind der Preis dafür, keinen Plan zu brauchen.',
  teacher:
    'Der geplante Baum ist dasselbe Protokoll, nur ist jeder Knoten allein mit seinen zwei Kindern verbunden. ' +
    'Gezählt wird, bis der letzte Knoten das Update hat; die Knoten selbst wissen nicht, wann das ist. Plumtree, ' +
    'in der Lektion über Riak, verbindet beides: Es sendet entlang eines Baums und repariert ihn per Gossip.',
  next: 'Drück dreimal auf Ausschalten, dann auf Eingeben. Erreicht Gossip noch alle übrigen?',
  nextAnswer:
    'Ja, alle. Die Knoten wählen immer neue zufällige Partner. Ein Absturz kostet also ein paar Nachrichten, versperrt aber keinen Weg.',
};

export default {
  name: 'Last Writer Wins',
  steps: {
    first: 'Die Verbindung zweier Replikate ist unterbrochen. Knoten 1 schreibt A.',
    second: 'Drei Sekunden später schreibt Knoten 2 B unter denselben Schlüssel.',
    heal: [
      'Die Verbindung steht wieder, die Knoten vergleichen Zeitstempel.',
      'Der spätere Zeitstempel gewinnt: Beide behalten B, A geht verloren.',
    ],
    guess: 'Noch einmal, aber die Uhr von Knoten 1 geht zehn Sekunden vor.',
    skew: [
      'Die Verbindung steht wieder, die Knoten vergleichen Zeitstempel.',
      'Wegen der falschen Uhr gewinnt A, obwohl B später geschrieben wurde.',
    ],
    end: 'Die Replikate sind sich einig, aber ein Wert geht unbemerkt verloren.',
  },
  question: 'Welcher Wert bleibt diesmal?',
  options: {
    older: 'Der frühere, A',
    newer: 'Der spätere, B',
    both: 'Beide',
  },
  why:
    'Jeder Wert trägt die Uhrzeit seines Knotens, und der höchste Zeitstempel gewinnt. Eine vorgehende Uhr ' +
    'sieht aus wie ein späterer Schreibzugriff.',
  takeaway: 'Zeitstempel lösen Konflikte, indem sie Werte verwerfen.',
  labels: {
    result: 'behält',
  },
  teacher:
    'Cassandra löst Konflikte so und braucht daher synchronisierte Uhren. Selbst mit perfekten Uhren geht ' +
    'einer von zwei nebenläufigen Werten verloren. Frag, wo das vertretbar ist (Profilbild) und wo nicht ' +
    '(Warenkorb).',
  next: 'Schreib weiter auf Knoten 2. Ab wann bleibt sein Wert?',
};

export default {
  name: 'Last Writer Wins',
  goal: 'Vorhersagen, welcher von zwei widersprüchlichen Werten bleibt, wenn Replikate Zeitstempel vergleichen.',
  setup:
    'Bei unterbrochener Verbindung schreibt Knoten 1 A, zwei Sekunden später schreibt Knoten 2 B unter denselben ' +
    'Schlüssel. Jeder stempelt mit seiner eigenen Uhr, und die von Knoten 1 geht zehn Sekunden vor. Steht die ' +
    'Verbindung wieder, vergleichen sie die Zeitstempel.',
  steps: {
    first: 'Die Verbindung fehlt. Knoten 1 schreibt A, mit einem Zeitstempel seiner Uhr.',
    second: 'Zwei Sekunden später schreibt Knoten 2 unter demselben Schlüssel einen anderen Wert, B.',
    heal: [
      'Die Verbindung steht wieder, die Knoten vergleichen Zeitstempel.',
      'Der höhere Zeitstempel gewinnt: Beide behalten B, A geht verloren.',
    ],
    guess: 'Noch einmal, aber die Uhr von Knoten 1 geht zehn Sekunden vor.',
    skew: [
      'Die Verbindung steht wieder, die Knoten vergleichen Zeitstempel.',
      'Wegen der falschen Uhr gewinnt A, obwohl B später geschrieben wurde.',
    ],
    end: 'Die Replikate sind sich einig, aber ein Wert geht unbemerkt verloren.',
  },
  question: 'Welcher Wert übersteht den Abgleich?',
  options: {
    older: 'Der frühere, A',
    newer: 'Der spätere, B',
    both: 'Beide',
  },
  why:
    'Jeder Wert trägt die Uhrzeit seines Knotens, und der höchste Zeitstempel gewinnt. Eine vorgehende Uhr sieht ' +
    'aus wie ein späterer Schreibzugriff.',
  takeaway: 'Zeitstempel lösen Konflikte, indem sie Werte verwerfen.',
  teacher:
    'Cassandra löst Konflikte so und braucht daher synchronisierte Uhren. Selbst mit perfekten Uhren geht einer ' +
    'von zwei nebenläufigen Werten verloren. Frag, wo das vertretbar ist (Profilbild) und wo nicht (Warenkorb).',
  slider: {
    label: 'Uhr 1 geht vor um',
    result: 'B wurde 2 s nach A geschrieben. Geht Uhr 1 um {value} vor, behalten beide {kept}.',
  },
  next: 'Zieh den Regler auf den größten Vorsprung von Uhr 1, bei dem B erhalten bleibt.',
  nextAnswer:
    'Auf diesem Regler 1 s. B wurde 2 s nach A geschrieben und behält den höheren Zeitstempel, solange Uhr 1 weniger als 2 s vorgeht.',
};

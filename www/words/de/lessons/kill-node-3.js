export default {
  name: 'Fehlertoleranz',
  goal: 'Vorhersagen, wie sich ein Absturz auf die Verbreitung eines Updates auswirkt.',
  setup:
    'Pro Runde sendet jeder von vier Knoten seinen Wert an einen zufälligen anderen. Knoten 3 stürzt ab, ohne dass ' +
    'die anderen es erfahren. Dann schreibt Knoten 1 „{sushi}“.',
  steps: {
    meet: [
      'Knoten 1 schreibt „{pizza}“ und gibt es weiter. Diese Knoten hören nie auf.',
      'Knoten 1 schrieb „{pizza}“, und es kam über Knoten 3 zu Knoten 4.',
    ],
    guess: 'Knoten 3 stürzt ab. Gleich schreibt Knoten 1 „{sushi}“.',
    miss: [
      'Knoten 1 schreibt „{sushi}“ und wählt zufällig einen anderen.',
      'In Runde 1 wählt Knoten 1 ahnungslos Knoten 3. Die Nachricht geht verloren.',
    ],
    write: [
      'Jede Runde bringt eine neue zufällige Wahl.',
      'Jede Runde wählt neu per Zufall. So erreicht das Update Knoten 4 über Knoten {teller} statt über 3.',
    ],
    end: 'Trotz des Absturzes haben alle drei laufenden Knoten {sushi}.',
  },
  question: 'Kommt {sushi} bei Knoten 4 an?',
  options: {
    yes: 'Ja',
    no: 'Nein',
    later: 'Erst nach Neustart von 3',
  },
  why:
    'Ein Update hat keine feste Route, also kann kein Zwischenknoten es aufhalten. Geht eine Nachricht ins Leere, ' +
    'wählt ihr Absender in der nächsten Runde neu.',
  takeaway: 'Gossip umgeht einen Absturz, ohne ihn erkennen zu müssen.',
  teacher:
    'Nachrichten, die an einem Balken enden, gingen an den abgestürzten Knoten. Die anderen wissen nichts vom ' +
    'Absturz und machen weiter. Frag, was passiert, wenn jedes Update über Knoten 3 laufen muss.',
  next: 'Gib ein Update ein und stopp es mit einem Absturz. {click} einen Knoten, um ihn auszuschalten.',
  nextAnswer:
    'Halte den Lauf an, gib ein Update ein und schalte Knoten 1 aus, bevor er sendet. Sobald zwei Knoten es haben, ' +
    'stoppt es kein einzelner Absturz mehr.',
};

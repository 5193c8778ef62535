export default {
  name: 'Einseitige Netzausfälle',
  goal: 'Vorhersagen, wie sich SWIM verhält, wenn eine Verbindung nur in einer Richtung ausfällt.',
  setup:
    'Fünf Knoten nutzen das SWIM von memberlist, in dem auch „tot“ widerlegbar ist, und keiner stürzt ab. Eine ' +
    'falsche Firewall-Regel blockiert jede Nachricht an Knoten 4. Alles, was er sendet, kommt aber an, auch sein ' +
    'Verdacht gegen andere.',
  steps: {
    block: 'Das Protokoll SWIM erkennt Abstürze per Ping. Eine Firewall lässt Knoten 4 nur noch senden.',
    accuse: [
      'Knoten 4 pingt Knoten 1 an und wartet auf die Antwort.',
      'Das Ack wird blockiert. Der eigene Timer von Knoten 4 endet: Er verdächtigt Knoten 1.',
    ],
    guess: 'Kein Ping erreicht Knoten 4, also gerät er unter Verdacht. Seinen eigenen verbreitet er noch.',
    refute: [
      'Knoten 1 erfährt von dem Verdacht und widerlegt ihn: Er meldet, dass er lebt.',
      'Knoten 1 erhöht seine Version, die Inkarnationsnummer: „lebt v2“ widerlegt „verdächtig v1“.',
    ],
    verdict: [
      'Die anderen verdächtigen Knoten 4, und ihre Verdachts-Timer laufen.',
      'Knoten 4 erfährt nie von dem Verdacht, kann ihn nicht widerlegen und wird für tot erklärt.',
    ],
    end: 'Knoten 4 hält alle anderen für tot, sie dagegen nur ihn.',
    relay: [
      'Von vorn, doch nur die Verbindung von Knoten 1 zu Knoten 4 ist blockiert.',
      'Die Abhilfe, wenn nur manche Wege ausfallen: Eine indirekte Probe leitet Ping und Ack um.',
    ],
  },
  question: 'Wen erklären die anderen am Ende für tot?',
  options: {
    none: 'Niemanden',
    one: 'Nur Knoten 4',
    all: 'Knoten 4 und wen er beschuldigt',
  },
  why:
    'Nur Knoten 4 kann nichts widerlegen. In memberlist schlägt eine neuere Inkarnation sogar „tot“; im SWIM-Paper ' +
    'ist „tot“ endgültig.',
  takeaway: 'SWIM umgeht eine blockierte Verbindung. Doch wen niemand erreicht, der ist tot.',
  labels: {
    list: 'Mitgliederliste',
    aboutOne: '1: {value}',
    aboutFour: '4: {value}',
  },
  teacher:
    'Mit Heartbeats ist es umgekehrt: Die anderen hören Knoten 4 weiter und behalten ihn, während er alle ' +
    '{heartbeat} für tot erklärt. Unter SWIM beschuldigt Knoten 4 weiter gesunde Knoten; in Consuls Issue 5928 ' +
    'ließ ein halb verbundener Agent gesunde ausfallen. Der Übersicht halber hat eine Probe hier nur einen ' +
    'Helfer und kein TCP. Der Timeout beträgt fest 4 s: In wenigen Läufen verpasst ein Knoten eine Widerlegung und ' +
    'erklärt einen gesunden für tot. Lifeguard, das Consul nutzt, wartet deshalb bei unbestätigtem Verdacht länger.',
  next: 'Knoten 4 ist blockiert und gilt als tot. Drück auf Verbinden: Bringt ihn das zurück?',
  nextAnswer:
    'Nein. Knoten 4 und die anderen haben sich gegenseitig für tot erklärt. Tote Knoten prüft niemand, also muss er neu beitreten. Serf und Consul versuchen das von selbst.',
};

export default {
  name: 'Einseitige Netzausfälle',
  goal: 'Vorhersagen, wie sich SWIM verhält, wenn eine Verbindung nur in einer Richtung ausfällt.',
  setup:
    'Fünf Knoten nutzen SWIM mit festem Timeout, und keiner stürzt ab. Eine falsche Firewall-Regel blockiert ' +
    'jede Nachricht an Knoten 4. Alles, was er sendet, kommt aber an, auch sein Verdacht gegen andere.',
  steps: {
    pair: 'Eine falsche Firewall-Regel blockiert Nachrichten von Knoten 4 an Knoten 1.',
    detour: 'Kein Schaden: Das Ping-Req umgeht die blockierte Verbindung.',
    worse: 'Eine schlimmere Regel blockiert jede Nachricht an Knoten 4.',
    guess: 'Alle nutzen SWIM. Knoten 4 kann senden, empfängt aber nichts.',
    accuse: ['Knoten 4 prüft Knoten 1.', 'Kein Ack erreicht Knoten 4, also verdächtigt er den gesunden Knoten 1.'],
    refute: 'Knoten 1 erfährt von dem Verdacht und widerlegt ihn.',
    condemn: [
      'Der Timer von Knoten 4 läuft weiter.',
      'Knoten 1 hat widerlegt, doch nichts erreicht Knoten 4: Er erklärt Knoten 1 für tot.',
    ],
    ignore: 'Knoten 2 ignoriert das Urteil, denn er kennt eine neuere Inkarnation von Knoten 1.',
    suspect: 'Inzwischen erreicht kein Ping Knoten 4, also verdächtigt ihn Knoten 1.',
    verdict: [
      'Knoten 1 verbreitet seinen Verdacht.',
      'Kein Gossip erreicht Knoten 4, also widerlegt er nichts. Knoten 1 erklärt ihn für tot.',
    ],
    end: 'Knoten 4 hält alle anderen für tot, Knoten 1 nur Knoten 4.',
  },
  question: '„Tot“ sei widerlegbar. Wen erklärt Knoten 1 für tot?',
  options: {
    none: 'Niemanden',
    one: 'Nur Knoten 4',
    all: 'Knoten 4 und wen er beschuldigt',
  },
  why:
    'Nur Knoten 4 kann nichts widerlegen. In memberlist schlägt eine neuere Inkarnation sogar „tot“; im SWIM-Paper ' +
    'ist „tot“ endgültig.',
  takeaway: 'Für SWIM ist tot, wen niemand erreicht.',
  labels: {
    subject: 'Knoten 1',
    incarnation: 'Inkarnation',
    lists: 'Mitgliederlisten',
    rule: 'Regel der SWIM-Bibliothek memberlist: Eine neuere Inkarnation schlägt sogar „tot“',
    verdict: 'Urteil (ignoriert)',
  },
  teacher:
    'Mit Heartbeats ist es umgekehrt: Die anderen hören Knoten 4 weiter und behalten ihn, während er alle ' +
    '{heartbeat} für tot erklärt. Unter SWIM beschuldigt Knoten 4 weiter gesunde Knoten; in Consuls Issue 5928 ' +
    'ließ ein halb verbundener Agent gesunde ausfallen. Der Übersicht halber hat eine Probe hier nur einen ' +
    'Helfer und kein TCP. Der Timeout beträgt fest 4 s: In wenigen Läufen verpasst ein Knoten eine Widerlegung und ' +
    'erklärt einen gesunden für tot. Lifeguard, das Consul nutzt, wartet deshalb bei unbestätigtem Verdacht länger.',
  next: 'Repariere das Netz. Wie kommt Knoten 4 zurück?',
};

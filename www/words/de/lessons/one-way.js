export default {
  name: 'Einseitige Netzausfälle',
  steps: {
    pair: 'Eine falsche Firewall-Regel blockiert Nachrichten von Knoten 4 an Knoten 1.',
    detour: 'Kein Schaden: Das Ping-Req umgeht die blockierte Verbindung.',
    guess: 'Eine schlimmere Regel: Knoten 4 kann senden, empfängt aber nichts.',
    accuse: ['Knoten 4 prüft Knoten 1.', 'Kein Ack erreicht Knoten 4, also verdächtigt er den gesunden Knoten 1.'],
    refute: 'Knoten 1 erfährt von dem Verdacht und widerlegt ihn.',
    verdict: [
      'Inzwischen verdächtigen die anderen Knoten 4.',
      'Knoten 4 erfährt nie von dem Verdacht und wird für tot erklärt.',
    ],
    end: 'Knoten 4 läuft, doch der Cluster hat ihn für tot erklärt.',
  },
  question: 'Wen erklären die anderen vier für tot?',
  options: {
    none: 'Niemanden',
    one: 'Nur Knoten 4',
    all: 'Sich gegenseitig',
  },
  why:
    'Beide Seiten verdächtigen einander. Die gesunden Knoten erfahren davon und widerlegen es. Knoten 4 ' +
    'empfängt nichts und kann das nicht.',
  takeaway: 'Für einen Fehlerdetektor heißt unerreichbar tot.',
  teacher:
    'Mit Heartbeats ist es umgekehrt: Die anderen hören Knoten 4 weiter und behalten ihn, während er alle ' +
    '{heartbeat} für tot erklärt. Unter SWIM beschuldigt Knoten 4 weiter gesunde Knoten; in Consuls Issue 5928 ' +
    'ließ ein halb verbundener Agent gesunde ausfallen. Der Übersicht halber hat eine Probe hier nur einen ' +
    'Helfer und kein TCP.',
  next: 'Repariere das Netz. Wie kommt Knoten 4 zurück?',
};

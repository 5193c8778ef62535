export default {
  name: 'Einseitige Netzausfälle',
  goal: 'Vorhersagen, wie sich SWIM verhält, wenn eine Verbindung nur in einer Richtung ausfällt.',
  setup:
    'Fünf Knoten nutzen SWIM, und keiner stürzt ab. Eine falsche Firewall-Regel blockiert jede Nachricht an Knoten ' +
    '4. Alles, was er sendet, kommt aber an, auch sein Verdacht gegen andere.',
  steps: {
    pair: 'Eine falsche Firewall-Regel blockiert Nachrichten von Knoten 4 an Knoten 1.',
    detour: 'Kein Schaden: Das Ping-Req umgeht die blockierte Verbindung.',
    worse: 'Eine schlimmere Regel blockiert jede Nachricht an Knoten 4.',
    guess: 'Knoten 4 kann senden, empfängt aber nichts.',
    accuse: ['Knoten 4 prüft Knoten 1.', 'Kein Ack erreicht Knoten 4, also verdächtigt er den gesunden Knoten 1.'],
    refute: 'Knoten 1 erfährt von dem Verdacht und widerlegt ihn.',
    suspect: 'Inzwischen erreicht kein Ping Knoten 4, also verdächtigt ihn Knoten 1.',
    verdict: [
      'Knoten 1 verbreitet seinen Verdacht.',
      'Knoten 4 erfährt nichts vom Verdacht, kann ihn nicht widerlegen und wird für tot erklärt.',
    ],
    end: 'Knoten 4 läuft noch, ist aber auf allen anderen Mitgliederlisten tot.',
  },
  question: 'Wen erklären die anderen vier für tot?',
  options: {
    none: 'Niemanden',
    one: 'Nur Knoten 4',
    all: 'Sich gegenseitig',
  },
  why:
    'Gesunde Knoten erfahren von einem Verdacht und widerlegen ihn. Knoten 4 empfängt nichts. Mit Heartbeats bliebe ' +
    'er im Cluster, denn sie prüfen nur, ob er senden kann.',
  takeaway: 'Für SWIM heißt unerreichbar tot.',
  teacher:
    'Mit Heartbeats ist es umgekehrt: Die anderen hören Knoten 4 weiter und behalten ihn, während er alle ' +
    '{heartbeat} für tot erklärt. Unter SWIM beschuldigt Knoten 4 weiter gesunde Knoten; in Consuls Issue 5928 ' +
    'ließ ein halb verbundener Agent gesunde ausfallen. Der Übersicht halber hat eine Probe hier nur einen ' +
    'Helfer und kein TCP.',
  next: 'Repariere das Netz. Wie kommt Knoten 4 zurück?',
};

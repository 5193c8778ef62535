export default {
  name: 'Bitfehler: Amazon S3',
  goal: 'Eine verfälschte Nachricht durch einen Cluster verfolgen und Gegenmaßnahmen beurteilen.',
  setup:
    'Drei Knoten verbreiten einen Wert und behalten die höchste Version. Alle haben „{pizza}“ als Version 1, bis ' +
    'ein gekipptes Bit die Version von Knoten 2 auf über eine Milliarde hebt. Dann schreibt ein Client „{sushi}“ ' +
    'als Version 2 auf Knoten 3.',
  steps: {
    first: '2008 legten Bitfehler Amazon S3 lahm. Unser einfaches Modell sendet einen Wert ohne Ende.',
    flip: [
      'In einer Nachricht von Knoten 1 kippt ein Bit.',
      'Ein gekipptes Bit macht auf dem Weg zu Knoten 2 aus Version 1 die Version {high}.',
    ],
    guess: 'Jeder behält die höchste Version. Knoten 3, noch bei 1, schreibt „{sushi}“ als Version 2.',
    reject: [
      'Knoten 3 tauscht sich mit Knoten 2 aus.',
      'Version 2 wirkt älter: Knoten 2 ignoriert {sushi} und antwortet mit der verfälschten Version.',
    ],
    change: 'Die verfälschte Version erreicht alle Knoten, und {sushi} geht verloren.',
    restart: [
      'Ein Admin leert Knoten 3.',
      'Nur Knoten 3 zu leeren scheitert: Die anderen hören nie auf und stecken ihn wieder an.',
    ],
    empty: 'Es hilft nur, den Gossip-Zustand überall zugleich zu löschen: Keine falsche Kopie bleibt.',
    checksum: [
      'Von vorn, mit Prüfsummen. Dasselbe Bit kippt in derselben Nachricht an Knoten 2.',
      'Von vorn, mit Prüfsummen: Dasselbe Bit kippt. Knoten 2 merkt es und verwirft die Nachricht.',
    ],
    end: 'Knoten 3 schreibt wieder {sushi}. Keine verfälschte Version kam an, also bleibt der Wert.',
  },
  question: 'Welchen Wert haben die Knoten am Ende?',
  options: {
    new: 'Alle {sushi}',
    old: 'Alle {pizza}',
    both: 'Teils, teils',
  },
  why:
    'Knoten verbreiten, was am neuesten aussieht. 2008 legten Bitfehler im Serverzustand Amazon S3 ' +
    'stundenlang lahm. Unser Beispiel ist vereinfacht.',
  takeaway: 'Gossip verbreitet Falsches so zuverlässig wie Richtiges: Prüfe jede Nachricht.',
  labels: {
    versioned: '{value} · v{version}',
    corrupt: 'verfälschte Nachricht',
    rejected: 'Prüfsumme falsch: verworfen',
  },
  teacher:
    'Am 20. Juli 2008 enthielten einige Nachrichten zwischen S3-Servern ein falsches Bit, blieben aber lesbar. ' +
    'Kundendaten hatten Prüfsummen, dieser interne Zustand nicht. Amazon musste die Server anhalten, ihren Zustand ' +
    'löschen und neu starten. Die verfälschte Versionsnummer ist unser Beispiel, kein Detail des Vorfalls. Der ' +
    'Empfänger verwirft ein Datagramm mit falscher Prüfsumme, daher ist es wie eine verlorene Nachricht gezeichnet. ' +
    'Späterer Gossip gleicht das aus.',
  next: 'Wieder ohne Prüfsummen: Schalte alle drei aus und starte sie neu. Ist die defekte Version weg?',
  nextAnswer:
    'Nein. Ein Neustart behält die Daten, also kehrt die defekte Version zurück. Sie verschwindet nur, wenn man alle drei Knoten zugleich leert.',
};

export default {
  name: 'Bitfehler: Amazon S3',
  goal: 'Eine verfälschte Nachricht durch einen Cluster verfolgen und Gegenmaßnahmen beurteilen.',
  setup:
    'Drei Knoten verbreiten einen Wert und behalten die höchste Version. Alle haben „{pizza}“ als Version 1, bis ' +
    'ein gekipptes Bit die Version von Knoten 2 auf über eine Milliarde hebt. Dann schreibt ein Client „{sushi}“ ' +
    'als Version 2 auf Knoten 3.',
  steps: {
    first: 'Werte sind nummeriert. Alle Knoten speichern den ersten, „{pizza}“, als Version 1.',
    flip: [
      'In einer Nachricht von Knoten 1 kippt ein Bit.',
      'Ein gekipptes Bit macht auf dem Weg zu Knoten 2 aus Version 1 die Version {high}.',
    ],
    guess: 'Knoten 3 hat jetzt einen zweiten Wert: „{sushi}“ als Version 2.',
    reject: [
      'Knoten 3 tauscht sich mit Knoten 2 aus.',
      'Version 2 wirkt älter: Knoten 2 ignoriert {sushi} und antwortet mit der verfälschten Version.',
    ],
    rule: 'In der Regel heißt „neuer“ nur: eine höhere Versionsnummer, ob gültig oder nicht.',
    change: 'Die verfälschte Version erreicht alle Knoten, und {sushi} geht verloren.',
    wipe: 'Ein Admin will die Knoten einzeln bereinigen und leert Knoten 3.',
    restart: ['Knoten 3 tauscht sich wieder aus.', 'Das scheitert: Die nächste Nachricht steckt Knoten 3 wieder an.'],
    empty: 'Es hilft nur, den Gossip-Zustand überall zugleich zu löschen: Keine falsche Kopie bleibt.',
    checksum: 'Mit einer Prüfsumme hätte Knoten 2 die verfälschte Nachricht verworfen.',
    end: 'Dasselbe gekippte Bit, zwei Ergebnisse: Mit Prüfsumme in jeder Nachricht bleibt {sushi}.',
  },
  question: 'Welchen Wert haben die Knoten am Ende?',
  options: {
    new: 'Alle {sushi}',
    old: 'Alle {pizza}',
    both: 'Teils, teils',
  },
  why:
    'Knoten verbreiten, was am neuesten aussieht. 2008 legte ein Bitfehler im Serverzustand Amazon S3 ' +
    'stundenlang lahm. Unser Beispiel ist vereinfacht.',
  takeaway: 'Gossip verbreitet falsche Daten so zuverlässig wie richtige.',
  labels: {
    unsafe: 'Ohne Prüfsumme',
    safe: 'Mit Prüfsumme',
  },
  teacher:
    'Am 20. Juli 2008 enthielten einige Nachrichten zwischen S3-Servern ein falsches Bit, blieben aber lesbar. ' +
    'Kundendaten hatten Prüfsummen, dieser interne Zustand nicht. Amazon musste die Server anhalten, ihren ' +
    'Zustand löschen und neu starten. Die verfälschte Versionsnummer ist unser Beispiel, kein Detail des ' +
    'Vorfalls. Die gezeigte Prüfsumme ist eine CRC-32. Im Lauf mit Prüfsummen wird die Nachricht neu gesendet.',
  next: 'Starte alle Knoten neu. Bleibt {sushi} erhalten?',
};

export default {
  name: 'Bitfehler: Amazon S3',
  steps: {
    first: 'Knoten 1 schreibt „{pizza}“ als Version 1. Die höchste Version gewinnt.',
    flip: [
      'In einer Nachricht von Knoten 1 kippt ein Bit.',
      'Ein gekipptes Bit macht bei Knoten 2 aus Version 1 die Version {high}.',
    ],
    guess: 'Nun schreibt ein Client „{sushi}“ als Version 2 auf Knoten 3.',
    reject: [
      'Knoten 3 tauscht sich mit Knoten 2 aus.',
      'Version 2 wirkt älter: Knoten 2 lehnt {sushi} ab und überschreibt es.',
    ],
    change: 'Die verfälschte Version erreicht alle Knoten, und {sushi} geht verloren.',
    wipe: 'Knoten 3 wird geleert. Für einen Moment nimmt er {sushi} an.',
    restart: [
      'Knoten 3 tauscht sich wieder aus.',
      'Knoten einzeln zu leeren hilft nicht: Die anderen stecken sie wieder an.',
    ],
    stop: 'Alle Knoten müssen zugleich anhalten, wie 2008 bei Amazon S3.',
    begin: [
      'Alle starten leer, und der Client schreibt erneut „{sushi}“.',
      'Nach dem leeren Neustart aller Knoten nimmt der Cluster {sushi} an.',
    ],
    end: 'Eine Prüfsumme hätte die beschädigte Nachricht abgefangen.',
  },
  question: 'Was sagen die Knoten am Ende?',
  options: {
    new: 'Alle {sushi}',
    old: 'Alle {pizza}',
    both: 'Teils, teils',
  },
  why:
    'Ein Knoten übernimmt, was am neuesten aussieht, und gibt es weiter. 2008 legten wenige Nachrichten mit ' +
    'einem gekippten Bit Amazon S3 rund acht Stunden lahm.',
  takeaway: 'Gossip verbreitet falsche Daten so zuverlässig wie richtige.',
  labels: {
    unsafe: 'Ohne Prüfsumme',
    safe: 'Mit Prüfsumme',
  },
  teacher:
    'Am 20. Juli 2008 enthielten einige Nachrichten zwischen S3-Servern ein falsches Bit, blieben aber ' +
    'lesbar. Kundendaten hatten Prüfsummen, dieser interne Zustand nicht. Amazon musste die Server ' +
    'anhalten, ihren Zustand löschen und neu starten. Die verfälschte Versionsnummer ist unser Beispiel, ' +
    'kein Detail des Vorfalls.',
  next: 'Starte alle Knoten neu. Bleibt {sushi} erhalten?',
};

export default {
  name: 'Riak und Bäume, die heilen',
  steps: {
    first: [
      'Knoten 1 weiß etwas Neues. Er sagt es sofort einigen, und die sagen es weiter.',
      'Alle zwölf wissen es, manche doppelt. Das brauchte {first} Nachrichten.',
    ],
    second: [
      'Knoten 1 weiß wieder etwas Neues.',
      'Diesmal genügen {second} Nachrichten: Verbindungen, die nichts Neues brachten, sind jetzt dünn.',
    ],
    guess: 'Die dicken Verbindungen sind ein Baum. Knoten 3 ist ein Ast davon und fällt gleich aus.',
    crash: [
      'Knoten 3 ist ausgefallen, und Knoten 1 weiß wieder etwas Neues.',
      'Nach {mended} wissen es alle elf: Aus einer dünnen Verbindung wurde eine dicke.',
    ],
  },
  question: 'Wer erfährt das nächste Neue?',
  options: {
    some: 'Nicht die hinter Knoten 3',
    late: 'Alle, manche etwas später',
    same: 'Alle, so schnell wie zuvor',
    repair: 'Alle, nach Reparatur von Hand',
  },
  why: 'Über eine dünne Verbindung sagt ein Knoten nur einmal pro Sekunde, dass er etwas Neues weiß. Wem es fehlt, der fragt danach, und die Verbindung wird dick. Kommt etwas doppelt, wird die Verbindung dünn, die es vergeblich brachte.',
  teacher:
    'Das ist Plumtree, von 2007, und Riak verbreitet damit seine Einstellungen. Wem welche Schlüssel gehören, steht in einem eigenen Dokument, dem Ring: Wer einen neueren hat, schickt ihn an zwei andere, höchstens 45-mal in zehn Sekunden. ' +
    'Gespeicherte Werte werden ständig verglichen, Partition für Partition, mit Merkle-Bäumen. Die Farben am Rand zeigen, wer für einen Teil der Schlüssel antwortet: Für Knoten 3 springen andere ein.',
  next: 'Plane den Abschied von Knoten 5 und beginne den Plan, dann den von Knoten 6. Worauf wartet der? Vermerke Knoten 3 als ausgefallen und versuch es noch einmal.',
};

export default {
  name: 'Der Neustart-Sturm',
  steps: {
    meet: 'Hundert Knoten mit dem Protokoll von Consul. Wer startet, meldet sich bei Knoten 1, 2 oder 3.',
    guess: 'Für ein Update starten die anderen 97 neu: zehn pro Sekunde, jeder fehlt eine Sekunde.',
    roll: [
      'Wer zurückkommt, holt sich die Liste aller Mitglieder.',
      'Alle 100 laufen. Trotzdem halten {mourners} von ihnen Knoten {victim} für tot.',
    ],
    calm: ['In den Leitungen staut es sich noch.', 'Wieder Ruhe. Unterwegs galten {fast} gesunde Knoten als tot.'],
    slow: ['Dasselbe Update, ein Neustart pro Sekunde.', 'Keiner galt als tot. Langsamer ist schon die ganze Lösung.'],
  },
  question: 'Wie viele gesunde Knoten gelten plötzlich als tot?',
  options: { none: 'Keiner', few: '1 bis 10', many: 'Mehr als 10' },
  result: '{victims}',
  why: 'Jede Rückkehr kostet einen Server {join} in jede Richtung. Zehn pro Sekunde brauchen {need}/s auf jeder Leitung, und die schafft {carries}/s. Die Worte „Ich lebe“ stehen in derselben Schlange und kommen zu spät.',
  table: [
    ['Neustarts', '10 pro Sekunde', '1 pro Sekunde'],
    ['gesunde Knoten für tot erklärt', '{fast}', '{slow}'],
    ['längstes Warten auf eine Leitung', '{fastWait}', '{slowWait}'],
    ['am meisten wartende Nachrichten', '{fastInbox}', '{slowInbox}'],
  ],
  teacher:
    'So erzählt man sich den Ausfall von Slack am 22. Februar 2022. Der öffentliche Bericht nennt keinen Gossip-Sturm: Die Agenten wurden viertelweise neu gestartet, ihre Cache-Rechner fielen aus dem Verzeichnis und wurden durch leere ersetzt, ' +
    'und die Datenbank ertrank in Anfragen. Nenn es also einen Sturm nach demselben Muster, nicht das, was bei Slack geschah. ' +
    'Mit dem Cluster wachsen die Größe einer Anmeldung und ihre Zahl. Bei einem Neustart pro Sekunde gilt in {none} der Läufe keiner als tot.',
  next: 'Schalte 10 % der Knoten aus. Wird ein gesunder für tot gehalten?',
};

export default {
  name: 'Gossip und Konvergenz',
  goal: 'Erklären, wie sich Knoten einigen, obwohl keiner das Sagen hat.',
  setup:
    'Pro Runde sendet jeder Knoten, der ein Update hat, es an einen zufälligen der drei anderen. Knoten 1 hat ' +
    'gerade „{pizza}“ geschrieben.',
  steps: {
    talk: 'Vier Knoten wählen ihr Essen und senden endlos im Takt. Knoten 1 schreibt ein Update: „{pizza}“.',
    guess: 'Keiner hat das Sagen. Pro Runde sendet jeder mit dem Update es an einen zufälligen anderen.',
    second: [
      'Jetzt senden zwei Knoten.',
      'In Runde 2 senden beide. Für Knoten 4 ist es eine Neuigkeit, Knoten 1 hat es schon.',
    ],
    spread: [
      'Jetzt senden drei Knoten.',
      'In Runde 3 sendet Knoten 4 an 2. Alle sind sich einig: Der Cluster ist konvergiert.',
    ],
    write: [
      'Planänderung: Knoten 3 schreibt „{sushi}“. Der Simulator vergibt Version 2.',
      'Knoten 3 schrieb „{sushi}“ und sendet es an Knoten 2. Die höhere Version gewinnt.',
    ],
    end: [
      'Jeder Knoten, der „{sushi}“ hat, gibt es weiter.',
      'Runde {idle} erreichte zufällig keinen Neuen, daher {again}. Drei reichen in {three} der Läufe.',
    ],
  },
  question: 'Nach wie vielen Runden haben es wohl alle vier?',
  options: {
    few: '1 bis 3',
    some: '4 bis 9',
    many: '10 oder mehr',
  },
  result: '{rounds}',
  so: 'Drei reichen in {three} der Läufe.',
  why:
    'Jeder Knoten darf schreiben, und wer das Update hat, verbreitet es mit. Die Dauer hängt vom Zufall ab: In ' +
    '{three} von {runs} Läufen reichten drei Runden.',
  takeaway: 'Zufällige Nachrichten erreichen alle, ohne Koordinator.',
  teacher:
    'Kein Knoten weiß, wer das Update schon hat. Frag, wie Knoten 1 von der Konvergenz erfährt: gar nicht. Per ' +
    'Rechtsklick lässt sich ein Knoten untersuchen. Lass jemanden einen Knoten spielen, nur mit dessen Zustand. ' +
    'Die Versionen vergibt ein Zähler im Simulator, als nummerierte ein einziger Client seine Updates; ein ' +
    'angehaltener Knoten erhält die Nummer erst beim Fortsetzen. Knoten teilen keinen solchen Zähler, daher ' +
    'brauchen unabhängige Schreiber eine Merge-Regel.',
  next: 'Gib Updates ein, bis eines alle vier Knoten in so wenigen Runden wie möglich erreicht.',
  nextAnswer:
    'Zwei Runden, etwa bei jedem fünften Versuch. Die Zahl kann sich pro Runde höchstens verdoppeln, also müssen ' +
    'beide Nachrichten der Runde 2 neue Knoten erreichen.',
};

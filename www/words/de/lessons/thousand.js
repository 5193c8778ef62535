export default {
  name: 'Tausend Knoten',
  steps: {
    guess: '1.000 Knoten. Wer {pizza} sagt, sagt es in jeder Runde 3 anderen.',
    all: [
      'Einer sagt es drei anderen, vier sagen es zwölf …',
      'Jeder Punkt ist ein Knoten. Die orangen haben es gerade gehört.',
    ],
  },
  question: 'Wie viele Runden, bis alle es sagen?',
  options: { eight: 'etwa 8', thirty: 'etwa 30', hundred: 'etwa 100', hundreds: 'etwa 300' },
  result: '{rounds}',
  so: 'Nach {number} ist keiner mehr übrig.',
  why:
    'Es wächst in jeder Runde bis auf das Vierfache, also würden {doubling} Runden reichen. Die letzten Knoten dauern länger, weil die meisten Nachrichten jemanden erreichen, der es schon weiß. ' +
    'Die Theorie sagt: {expected} in neun von zehn Läufen.',
  axis: 'Runden, bis alle es sagen',
  teacher:
    'Oft hört man „garantiert nach log n Runden“. Garantiert ist nichts: Nach jeder Zahl von Runden kann noch jemand fehlen, und jede weitere Runde macht das etwa 20-mal unwahrscheinlicher. ' +
    'Die Formel ist log₄ n + (ln n)/3 = {doubling} + {ending} (Pittel 1987). Am Ende hatten {wasted} der Nachrichten nichts Neues gebracht.',
  next: 'Zehnmal so viele Knoten: wie viele Runden mehr?',
};

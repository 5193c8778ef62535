export default {
  name: 'Gift im Gerücht',
  steps: {
    first: ['Knoten 1 hört „{pizza}“: Wort Nummer 1. Die höchste Nummer gilt als neueste.', 'Alle acht sagen {pizza}.'],
    flip: [
      'In einer Nachricht von Knoten 1 kippt ein einziges Bit.',
      'Sie sagen weiter {pizza}. Aber jetzt ist es Wort Nummer {high}.',
    ],
    guess: 'Jetzt gibt es doch {sushi}: Wort Nummer 2.',
    change: ['Knoten 5 hört „{sushi}“.', 'Keiner sagt {sushi}, nicht einmal Knoten 5: {high} ist mehr als 2.'],
    restart: [
      'Ein Knoten nach dem anderen startet neu und vergisst alles.',
      'Alle acht sagen wieder {pizza}. Die anderen haben es ihnen gesagt.',
    ],
    stop: 'Also müssen alle auf einmal anhalten.',
    begin: ['Alle fangen bei null an, und Knoten 5 hört „{sushi}“.', 'Alle acht sagen {sushi}.'],
  },
  question: 'Was sagen sie acht Runden später?',
  options: { new: 'Alle {sushi}', old: 'Alle {pizza}', both: 'Manche dies, manche das' },
  why: 'Ein Knoten glaubt, was am neuesten aussieht, und sagt es weiter. Mit einer Prüfsumme merkt der Empfänger, dass die Nachricht beschädigt ist, und alle würden {safe} sagen.',
  teacher:
    'So ging es Amazon S3 am 20. Juli 2008: In ein paar Nachrichten zwischen den Servern war ein Bit falsch, und sie ergaben trotzdem Sinn. ' +
    'Die Daten der Kunden hatten Prüfsummen, dieser Tratsch nicht. Amazon musste alle Server anhalten, ihr Wissen löschen und neu beginnen; das dauerte acht Stunden.',
  next: 'Schalte alle acht aus und starte sie neu. Weiß noch jemand von {sushi}?',
};

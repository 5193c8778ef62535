export default {
  name: 'Kommen und gehen',
  steps: {
    meet: 'Elf Knoten kennen einander. Von Knoten 12 hat noch keiner gehört.',
    guess: 'Gleich startet Knoten 12. Er kennt eine einzige Adresse: die von Knoten 1.',
    join: ['Knoten 12 startet und meldet sich bei Knoten 1.', 'Nach {joined} kennen alle Knoten 12.'],
    leave: ['Knoten 3 verabschiedet sich und hält an.', 'Nach {left} wissen alle, dass Knoten 3 gegangen ist.'],
    crash: ['Knoten 5 fällt aus und sagt nichts.', 'Erst nach {crashed} wissen alle, dass Knoten 5 tot ist.'],
    back: ['Knoten 5 startet neu und meldet sich bei Knoten 1.', 'Für alle lebt Knoten 5 wieder.'],
  },
  question: 'Wer sagt den anderen zehn, dass es Knoten 12 gibt?',
  options: {
    self: 'Knoten 12 ruft jeden an',
    seed: 'Knoten 1 ruft jeden an',
    gossip: 'Wer es weiß, sagt es einigen',
    poll: 'Sie fragen Knoten 1',
  },
  why: 'Knoten 1 und 12 tauschen einmal alles aus, was sie wissen. Von da an ist es ein Gerücht wie jedes andere, das immer einigen weitergesagt wird.',
  teacher:
    'Ein Abschied ist eine Nachricht und braucht {left}. Ein Ausfall ist ein Schluss aus der Stille und braucht {crashed}: Erst muss ein Ping fehlschlagen, dann steht der Knoten eine Weile unter Verdacht. ' +
    'Wer Maschinen ohne Abschied anhält, bezahlt jedes Mal den Preis eines Ausfalls. Als erste Adresse taugt jeder lebende Knoten; echte Systeme nennen mehrere.',
  next: 'Schalte einen Knoten aus und lass einen anderen gehen. Wer fehlt zuerst?',
};

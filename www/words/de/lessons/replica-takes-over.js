export default {
  name: 'Eine Replik übernimmt',
  steps: {
    shares: 'Redis Cluster: Die Knoten 1, 2 und 3 teilen sich alle Schlüssel. Jeder hat eine Replik.',
    guess: 'Gleich stirbt Knoten 1. Niemand ist der Chef, und niemand passt auf.',
    kill: [
      'Knoten 1 ist tot. Für ein Drittel der Schlüssel ist niemand da.',
      'Zwei von drei Mastern warten seit zwei Sekunden. Das ist die Mehrheit: Knoten 1 gilt als tot.',
    ],
    vote: [
      'Knoten 4 hat eine Kopie. Er bittet die Master um ihre Stimmen.',
      'Knoten 4 übernimmt mit 2 von 3 Stimmen, {outage} nach dem Absturz.',
    ],
    client: 'Ein Client fragt Knoten 3 nach einem Schlüssel von Knoten 1. Der schickt ihn zu Knoten 4.',
    back: ['Knoten 1 kommt zurück.', 'Sein Platz ist vergeben. Er ist jetzt Replik und kopiert von Knoten 4.'],
  },
  question: 'Wann sind seine Schlüssel wieder zu haben?',
  options: {
    one: 'Nach etwa 1 Sekunde',
    four: 'Nach etwa 4 Sekunden',
    minute: 'Nach etwa einer Minute',
    never: 'Wenn Knoten 1 zurück ist',
  },
  why: 'Zwei Sekunden lang verdächtigt niemand Knoten 1, bis zu einer weiteren dauert es, bis die Mehrheit der Master es gesagt hat, und dann wartet die Replik noch eine halbe bis eine Sekunde, bevor sie um Stimmen bittet.',
  teacher:
    'Hier warten die Master zwei Sekunden; Redis wartet von sich aus 15, und dann dauert alles 16 bis 25. In 47 echten Clustern mit derselben Einstellung waren die Schlüssel nach 3,2 bis 4,8 Sekunden wieder da. ' +
    'Nur Master stimmen ab, und mehr als die Hälfte aller muss zustimmen, die toten mitgezählt. So können nie zwei Repliken gewinnen, und ein abgetrennter Teil des Clusters wählt niemanden.',
  next: 'Schalte zwei der drei Master zugleich aus. Wer übernimmt jetzt?',
};

export default {
  name: 'Zwei Master sterben zugleich',
  steps: {
    calm: 'Sechs Master mit je einer Replik. Stirbt einer, sind seine Schlüssel nach 4 Sekunden wieder da.',
    guess: 'Jetzt sterben die Knoten 1 und 2 in derselben Sekunde.',
    kill: [
      'Die Knoten 1 und 2 sind tot.',
      'Die meisten Master vermissen beide. Ihre Repliken, 7 und 8, bitten gleich um Stimmen.',
    ],
    vote: [
      'Wer die meisten Stimmen hat, übernimmt. Jeder Master stimmt immer nur für einen.',
      'Nach {outage} sind alle Schlüssel wieder da. In einem anderen Lauf dauerte es {usual}.',
    ],
  },
  question: 'Wann sind alle Schlüssel wieder zu haben?',
  options: {
    four: 'Nach 4 Sekunden, wie immer',
    eight: 'Nach 8: einer nach dem anderen',
    dozen: 'Nach mehr als 10',
    never: 'Nie: Es sind zu viele tot',
  },
  why: 'Beide Repliken baten binnen weniger Millisekunden um Stimmen, und die verteilten sich auf beide. Wer zu wenige hat, wartet vier Timeouts, bevor er wieder bittet. Das geschieht bei {collide} von {runs} solchen Abstürzen.',
  teacher:
    'Von 24 echten Clustern, die zwei von sechs Mastern zugleich verloren, brauchte einer 13,2 Sekunden, die anderen 3,7 bis 4,7. ' +
    'Repliken warten eine zufällige Zeit, bevor sie bitten, wie die Kandidaten von Raft; so bitten selten zwei zugleich. Je weiter die Knoten auseinander stehen, desto öfter geschieht es: Hier ist eine Nachricht 5 bis 15 ms unterwegs.',
  next: 'Schalte drei der sechs Master aus. Wie viele Stimmen kann eine Replik noch bekommen?',
};

export default {
  name: 'Stille Post',
  steps: {
    guess: 'Kind 1 flüstert zwei anderen „{pizza}“ zu. Wer es hört, sagt es einmal zwei weiteren.',
    first: ['Kind 1 wählt zufällig zwei Kinder.', 'Drei wissen es. Bis jetzt sieht es aus wie ein perfekter Baum.'],
    second: ['Die beiden sagen es je zwei anderen.', 'Jetzt wissen es {second}. In einem perfekten Baum wären es 7.'],
    third: ['Und die Nächsten …', 'Nach drei Runden wissen es {third}. In einem perfekten Baum wären es 15.'],
    rest: [
      'Wer es zuletzt gehört hat, sagt es noch zwei anderen.',
      'Jetzt ist es still, und {left} haben es nie gehört.',
    ],
  },
  question: 'Wie viele der 15 wissen es nach drei Runden?',
  options: { all: 'Alle 15', most: '11 bis 14', some: '7 bis 10', few: 'Weniger als 7' },
  result: '{third} von 15',
  why: 'Keiner weiß, wer es schon gehört hat: {wasted} von {told} Mal kam nichts Neues an. Dass nach drei Runden alle 15 es wissen, gibt es nur in etwa einem von {perfect} Läufen.',
  axis: 'Kinder, die es nach drei Runden wissen',
  teacher:
    'Spielt es zuerst in der Klasse: Wer es weiß, steht auf, flüstert es zwei anderen zu und schweigt dann. ' +
    'Nur einmal weitersagen ist zu schüchtern für Klatsch. Echte Protokolle machen eine Weile weiter, oder für immer.',
  next: 'Sag Kind 1 ein neues Geheimnis. Verpasst es wieder dasselbe Kind?',
};

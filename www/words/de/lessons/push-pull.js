export default {
  name: 'Sagen oder fragen?',
  steps: {
    guess: '500 Knoten, und einer sagt {pizza}. In jeder Runde trifft jeder einen anderen.',
    half: [
      'Hier tut jeder, der einen trifft, beides: sagen und fragen.',
      'Die Hälfte sagt es. Bis hierher waren Sagen und Fragen etwa gleich gut.',
    ],
    all: [
      'Von jetzt an ist Fragen besser: Fast jeder kennt die Antwort.',
      'Beides zusammen brauchte {bothAll} Runden. Nur fragen braucht {pullAll}, nur sagen {pushAll}.',
    ],
  },
  question: 'Was erreicht zuerst alle 500?',
  options: { push: 'Nur sagen', pull: 'Nur fragen', same: 'Kein Unterschied' },
  why: 'Gegen Ende trifft Sagen meist auf Knoten, die es schon wissen, Fragen geht fast nie schief. Bis zur Hälfte liegt keins klar vorn: Sagen war in {start} von {runs} Läufen schneller.',
  table: [
    ['Runden bis', 'zur Hälfte', 'zu allen'],
    ['nur sagen', '{pushHalf}', '{pushAll}'],
    ['nur fragen', '{pullHalf}', '{pullAll}'],
    ['beides', '{bothHalf}', '{bothAll}'],
  ],
  teacher:
    'In Lehrbüchern heißt es push (sagen) und pull (fragen). Weiß es ein Anteil p noch nicht, lässt eine Runde Fragen p² übrig, eine Runde Sagen mindestens p/e: ' +
    'Gegen Ende gewinnt das Quadrat (Demers u. a. 1987, Abschnitt 1.3). Fragen kostet: Es wird auch gefragt, wenn es nichts Neues gibt. ' +
    'Bis alle es wussten, haben die Knoten mit beidem {bothBytes} verschickt, mit Fragen {pullBytes}, mit Sagen {pushBytes}.',
  next: 'Vergleiche zwei Läufe nebeneinander: einen, der sagt, und einen, der fragt.',
};

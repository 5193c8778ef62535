export default {
  name: 'Wie eine Krankheit',
  steps: {
    guess: '1.000 Knoten. Wer jemanden anruft, der es schon weiß, ruft nie wieder an.',
    quiet: [
      'Es wächst wie eine Krankheit, bis die Anrufer fast nur noch Eingeweihte treffen.',
      'Keiner ruft mehr an, und {missing} von {nodes} haben es nie gehört.',
    ],
  },
  question: 'Wie viele hören es nie?',
  options: { none: 'Keiner', six: 'Etwa 6 %', fifth: 'Etwa 20 %', half: 'Etwa die Hälfte' },
  result: '{share}',
  so: 'Die Gleichungen der Ärzte sagen {theory}.',
  why:
    'Im Schnitt macht ein Knoten zwei Anrufe: einen, der Neues bringt, und einen, der nichts bringt und ihn verstummen lässt. Zwei Anrufe pro Knoten lassen ein Fünftel aus, egal wie groß der Cluster ist. ' +
    'Bewege die Regler: Was ändert, wie schnell es geht, und was, wie weit?',
  teacher:
    'Ärzte zählen Anfällige, Ansteckende und Genesene; hier sind es die, die es nicht gehört haben, die es weitersagen und die verstummt sind. ' +
    'Die Gleichungen stammen von Kermack und McKendrick 1927, für Gerüchte von Demers u. a. 1987, Abschnitt 1.4: s = e^(−(k+1)(1−s)), also 20 % für k = 1, 6 % für zwei, 2 % für drei. ' +
    'Sie kennen keinen Zufall: Einzelne Läufe folgen ihnen früher oder später, deshalb legt das Bild beide dort übereinander, wo es 30 % wissen. Nach {rounds} Runden war alles still.',
  next: 'Stell die Regler so, dass keiner übrig bleibt. Was kostet das?',
};

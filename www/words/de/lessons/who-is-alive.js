export default {
  name: 'Heartbeats und Fehlalarme',
  goal: 'Erklären, wie ein Timeout Abstürze erkennt und was bei seiner Wahl abzuwägen ist.',
  setup:
    'Jeder von vier Knoten sendet allen anderen jede Sekunde einen Heartbeat, und das Netz verliert jede fünfte ' +
    'Nachricht. Nach 2 s Stille erklärt ein Knoten einen anderen für tot. Läuft dieser noch, ist das ein Fehlalarm.',
  steps: {
    beat: 'Wer abstürzt, kann es nicht melden. Also sendet jeder laufende Knoten pro Sekunde Heartbeats.',
    listen: 'Knoten 1 misst, wie lange Knoten 3 schweigt. Nach 2 s würde er ihn für tot erklären.',
    wrong: [
      'Jetzt verliert das Netz zwei Heartbeats in Folge.',
      'Zwei Heartbeats gehen verloren, und Knoten 1 erklärt Knoten 3 für tot: ein Fehlalarm.',
    ],
    minute: [
      'Das Netz verliert jede fünfte Nachricht. Wir lassen es eine Minute laufen.',
      'Eine Minute, 20 % Verlust, jeder beobachtet drei: zusammen {early} Fehlalarme. Gezeigt: ein Paar.',
    ],
    patient: [
      'Dieselbe Minute und dieselben Verluste, mit 4 s Timeout.',
      'Ein Timeout von 4 s irrt erst nach vier Verlusten in Folge. Das passiert nur einmal, von 4 zu 1.',
    ],
    kill: [
      'Jetzt stürzt Knoten 3 wirklich ab.',
      'Der Preis: Stürzt Knoten 3 wirklich ab, merkt Knoten 1 es erst nach {delay}.',
    ],
    end: 'Fehlalarme bei 4 s Timeout: {mistakes}. Absturz erkannt nach {delay}.',
  },
  question: 'Wie viele Fehlalarme bleiben bei 4 s Timeout?',
  options: {
    half: 'Etwa die Hälfte',
    quarter: 'Etwa ein Viertel',
    few: 'Höchstens ein Zehntel',
  },
  so: '{mistakes} statt {early}.',
  why:
    'Absturz und Nachrichtenverlust sehen gleich aus: Stille. Jede Sekunde mehr Timeout senkt hier die Fehler auf ' +
    'ein Fünftel, verzögert aber jedes Urteil.',
  takeaway: 'Jeder Detektor wägt Tempo gegen Genauigkeit ab.',
  teacher:
    'Das Diagramm zeigt eines der 12 Knotenpaare; gezählt wird über alle. Bei 20 % Verlust teilt jede weitere ' +
    'Sekunde die Zahl etwa durch fünf. Knoten prüfen ihre Timeouts einmal pro Sekunde, ein Urteil kann also bis zu ' +
    'einer Sekunde später fallen. Verluste sind hier unabhängig; Verlustserien und Pausen täuschen den Detektor ' +
    'öfter. Jeder sendet an jeden; die nächste Lektion vermeidet das.',
  slider: {
    label: 'Timeout',
    result: 'Fehlalarme: {mistakes}. Absturz erkannt nach {delay}.',
  },
  next: 'Zieh den Regler auf den kürzesten Timeout ohne Fehlalarme.',
  nextAnswer:
    'Sie enden bei 5 s Timeout; der Absturz wird dann nach 4,9 s erkannt. Ein Timeout, der Serien verlorener Heartbeats überdauert, verzögert ein richtiges Urteil ebenso.',
};

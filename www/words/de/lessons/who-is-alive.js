export default {
  name: 'Heartbeats und Fehlalarme',
  goal: 'Erklären, wie ein Timeout Abstürze erkennt und was bei seiner Wahl abzuwägen ist.',
  setup:
    'Jeder von 20 Knoten sendet allen anderen jede Sekunde einen Heartbeat, und das Netz verliert jede fünfte ' +
    'Nachricht. Nach 2 s Stille erklärt ein Knoten einen anderen für tot. Läuft dieser noch, ist das ein ' +
    'Fehlalarm.',
  steps: {
    beat: 'Ein einfacher Fehlerdetektor: Ein Knoten sendet den anderen jede Runde einen Heartbeat.',
    listen: 'Knoten 1 misst, wie lange Knoten 3 schweigt. Jeder Heartbeat setzt die Uhr zurück.',
    wrong: [
      'Jetzt verliert das Netz zwei Heartbeats in Folge.',
      'Zwei Heartbeats gehen verloren, und Knoten 1 erklärt Knoten 3 für tot: ein Fehlalarm.',
    ],
    patient: 'Mit 4 s Timeout richten dieselben zwei Verluste keinen Schaden an.',
    cluster: [
      'Jetzt laufen 20 Knoten 30 s lang, und das Netz verliert 20 % der Heartbeats.',
      'Wieder 2 s Timeout, mit 20 Knoten und 20 % Verlust: Mehrere gelten zu Unrecht als tot.',
    ],
    guess: 'Jeder überwacht 19 andere. In 30 s hat jedes der 380 Paare im Mittel einen Fehlalarm.',
    calm: 'Ein längerer Timeout irrt erst nach mehr Verlusten: Die Fehlalarme sinken steil.',
    kill: [
      'Jetzt stürzt Knoten 3 wirklich ab.',
      'Der Preis: Stürzt Knoten 3 wirklich ab, erkennt ein längerer Timeout das später.',
    ],
    end: 'Jeder Timeout ist ein Punkt auf dieser Kurve: schneller erkennen oder seltener irren.',
  },
  question: 'Wie viele bleiben bei 4 s Timeout übrig?',
  options: {
    half: 'Etwa die Hälfte',
    quarter: 'Etwa ein Viertel',
    few: 'Weniger als ein Zehntel',
  },
  why:
    'Absturz und Nachrichtenverlust sehen gleich aus: Stille. Lange Verlustserien sind selten, also vermeidet ' +
    'Warten die meisten Fehler, verzögert aber jedes Urteil.',
  takeaway: 'Jeder Detektor wägt Tempo gegen Genauigkeit ab.',
  labels: {
    two: '2 s Timeout',
    four: '4 s Timeout',
    twoLosses: '2 s Timeout: 2 Verluste in Folge nötig',
    threeLosses: '3 s Timeout: 3 Verluste in Folge nötig',
    fourLosses: '4 s Timeout: 4 Verluste in Folge nötig',
    fiveLosses: '5 s Timeout: 5 Verluste in Folge nötig',
    baseline: 'Fehlalarme in 30 s, über alle 20 × 19 Paare (20 % Verlust)',
    byLosses: 'Fehlalarme in 30 s, über alle 20 × 19 Paare (20 % Verlust)',
    mistakes: 'Fehlalarme in 30 s',
    detection: 'Timeout (länger erkennt Abstürze später)',
    chosen: '{timeout} s Timeout: {mistakes}',
  },
  teacher:
    'Als Fehlalarm zählt jedes Mal, wenn ein laufender Knoten einen anderen für tot erklärt. Bei 20 % Verlust teilt ' +
    'jede weitere Sekunde ihre Zahl etwa durch fünf. Knoten prüfen ihre Timeouts einmal pro Sekunde, ein Urteil ' +
    'kann also bis zu einer Sekunde später fallen. Verluste sind hier unabhängig; Verlustserien und Pausen täuschen ' +
    'den Detektor öfter. Die nächste Lektion vergleicht Heartbeats mit SWIM.',
  slider: {
    label: 'Timeout',
    result: 'Timeout: {value}. Fehlalarme in 30 s: {mistakes}.',
  },
  next: 'Erhöhe den Timeout, bis die Fehlalarme aufhören. Lass dann einen Knoten abstürzen.',
};

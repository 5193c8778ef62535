export default {
  name: 'Was bringt Tempo?',
  steps: {
    guess: '1.000 Knoten, und jeder sagt es 3 anderen pro Runde. Und wenn es 10 wären, oder 10.000?',
    all: ['Zuerst ein Lauf mit 1.000 Knoten.', 'Jetzt dasselbe in anderen Größen, viele Male.'],
    sweep: 'Von {small} auf {large} Runden: zehnmal so viele Knoten, {step} Runden mehr.',
    end: 'Größe kostet wenig Zeit. Es mehr Knoten zu sagen spart etwas davon und kostet Bytes.',
  },
  question: 'Von 10 Knoten auf 10.000: Wie viel länger dauert es?',
  options: { thousand: '1.000-mal', hundred: '100-mal', ten: '10-mal', few: '4-mal' },
  so: '{large} Runden statt {small}.',
  why:
    'Jede Linie steht für eine Zahl von anderen, denen man es pro Runde sagt: eins bis fünf. Mit fünf statt einem brauchen 10.000 Knoten {large5} Runden statt {large1}, ' +
    'verschicken aber {times}-mal so viele Bytes pro Sekunde.',
  teacher:
    'Zehnmal so viele Knoten kosten ln 10 / ln(k + 1) + (ln 10)/k Runden mehr, wenn es jeder k anderen sagt: 5,6 bei einem, 2,4 bei drei, 1,7 bei fünf (Pittel 1987; Doerr und Kostrygin 2017). ' +
    'Der einfachste Hebel ist das Intervall: halbes Intervall, halbe Zeit, doppelt so viele Bytes pro Sekunde ({bytes1} bei einem, {bytes5} bei fünf). ' +
    'Gestrichelt ist die genaue Theorie, gepunktet ihre wichtigsten Glieder.',
  next: 'Öffne das Bild im Labor und lass den Verlust von 0 auf 50 % steigen.',
};

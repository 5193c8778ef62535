export default {
  name: 'Verlorene Post',
  steps: {
    meet: 'Fünfzig Knoten und ein schlechtes Netz: 3 von 10 Nachrichten gehen verloren.',
    guess: 'Wer es jemandem sagt, der es schon weiß, sagt es nicht mehr weiter.',
    spread: [
      'Knoten 1 hört „{pizza}“. Am Anfang geht es schnell.',
      'Keiner sagt es mehr weiter, und {left} von {nodes} haben es nie gehört.',
    ],
    repair: [
      'Anti-Entropie: Ab und zu vergleichen zwei zufällige Knoten alles, was sie haben.',
      'Alle fünfzig sagen {pizza}.',
    ],
    end: 'Weitersagen ist schnell und billig, Abgleichen langsam und sicher. Echte Systeme tun beides.',
  },
  question: 'Wie viele der fünfzig hören es nie?',
  options: { none: 'Keiner', few: '1 bis 5', some: '6 bis 15', many: 'Mehr als 15' },
  result: '{missed}',
  why: 'Ein Gerücht, das irgendwann keiner mehr erzählt, kann immer jemanden verfehlen: Nur in {nobody} von {runs} Läufen kam es bei allen an. Selbst ohne Verluste wären es hier {calm}.',
  axis: 'Knoten, die es nie gehört haben',
  teacher:
    'Das Fachwort für die Übergangenen ist residue, der Rest. Jeder Knoten hat im Schnitt {messages} Nachrichten damit verschickt. ' +
    'Wer länger weitersagt, macht den Rest kleiner, aber nie sicher null; ein Vergleich von allem schafft es in jedem Netz, das manche Nachricht durchlässt. ' +
    'Ohne Verluste bleibt in der Theorie ein Fünftel sehr vieler Knoten übrig (Demers u. a. 1987, Abschnitt 1.4).',
  next: 'Schalte die Anti-Entropie aus und sag Knoten 1 etwas Neues.',
};

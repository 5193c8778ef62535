export default {
  name: 'Topologie und Vernetzung',
  goal: 'Aus den Verbindungen eines Netzes ableiten, welche Knoten ein Update nach Abstürzen erreicht.',
  setup:
    'Zwölf Knoten bilden der Reihe nach einen Ring, und jeder erreicht nur seine beiden Nachbarn. Knoten 4 und 10 ' +
    'stürzen ab. Knoten 1 hat ein Update, und der Gossip hört nie auf.',
  steps: {
    ring: 'Jeder Knoten erreicht nur seine zwei Partner und hört nie auf. Was, wenn einige abstürzen?',
    guess: 'Knoten 4 und 10 sind abgestürzt, und Knoten 1 hat ein Update.',
    stuck: [
      'Das Update kann nur den Verbindungen folgen.',
      'Zwei Abstürze teilen den Ring, und das Update erreicht nur {reached} Knoten.',
    ],
    more: 'Noch einmal mit denselben Abstürzen, aber mit vier Partnern pro Knoten.',
    bypass: [
      'Das Update folgt den Verbindungen.',
      'Über 3–5 und 11–9 umgeht das Update die Abstürze und erreicht alle {live} laufenden Knoten.',
    ],
  },
  question: 'Wie viele laufende Knoten erhalten es?',
  options: {
    all: 'Alle',
    half: 'Die Hälfte',
    three: 'Nur drei',
  },
  result: 'Die Hälfte: {reached} von {live}',
  why:
    'Gossip braucht einen Pfad aus laufenden Knoten; Wiederholen ersetzt ihn nicht. Bei zwei Partnern ' +
    'teilen zwei Abstürze den Ring, bei vier Partnern erst vier.',
  takeaway: 'Mehr Partner bieten mehr Wege um einen Absturz herum.',
  teacher:
    'Jeder Knoten kontaktiert weiterhin einen Partner pro Runde; die Zahl der Kontakte bleibt gleich. ' +
    'Firewall-Regeln kappen Pfade genauso wie Abstürze. Eine vollständige Netzwerkpartition überbrücken ' +
    'auch noch so viele Partner nicht.',
  next: '{click} zwei weitere Knoten, deren Ausfall den Ring teilt. Prüfe es mit Eingeben.',
  nextAnswer:
    'Je einen Nachbarn der toten Knoten, etwa 5 und 11. Kanten überspringen nur einen Knoten, also teilen Zweierlücken den Ring, und das Update bleibt stecken.',
};

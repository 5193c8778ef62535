export default {
  name: 'Der taube Knoten',
  steps: {
    meet: 'Zwölf Knoten sehen nacheinander. Alles ist gut.',
    guess: 'Eine Firewall-Regel ist falsch: Knoten 4 kann noch sprechen, hört aber nichts.',
    deaf: [
      'Knoten 4 fragt die anderen, ob sie leben, und hört keine Antwort.',
      'Alle {clear} anderen halten Knoten 4 für tot. Er glaubt dasselbe von {mourned}.',
    ],
    heal: [
      'Die Regel ist berichtigt.',
      'Knoten 4 hat gehört, dass er als tot gilt, und widersprochen. Alles ist wieder gut.',
    ],
    pair: [
      'Ein kleinerer Fehler: Nur Nachrichten von Knoten 4 an Knoten 7 gehen verloren.',
      'Keiner hat es gemerkt. Andere haben für Knoten 7 geantwortet.',
    ],
  },
  question: 'Wen halten die anderen nach einer halben Minute für tot?',
  options: { none: 'Keinen', deaf: 'Nur Knoten 4', some: 'Einander' },
  why: 'Knoten 4 beschuldigt alle und wird gehört. Aber auch die Beschuldigten hören es und widersprechen. Eine alte Anklage zählt nicht gegen ein neueres „Ich lebe“.',
  table: [
    ['In einer halben Minute', 'SWIM wie in Consul', 'einfaches SWIM', 'Herzschläge'],
    ['lebende Knoten für tot erklärt', '{accused}', '{plainAccused}', '{heartbeatAccused}'],
    ['falsche Urteile', '{mistakes}', '{plain}', '{heartbeat}'],
  ],
  teacher:
    'Mit Herzschlägen trennen sich die Ansichten für immer: Knoten 4 hält alle anderen für tot, und sie halten ihn für lebendig, denn sie hören ihn. ' +
    'Einfaches SWIM wartet nicht vor dem Urteil, also wird jeder Fehlversuch von Knoten 4 geglaubt, bis der Beschuldigte widerspricht. ' +
    'Das ist Consuls Issue 5928: Ein halb verbundener Agent ließ gesunde als ausgefallen gelten. In {agreed} der Läufe sind sich alle elf einig; sonst hat einer einen Widerspruch verpasst.',
  next: 'Trenne den Cluster in zwei Teile. Wer hat recht, und über wen?',
};

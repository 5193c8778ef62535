export default {
  name: 'Redis: Ausfalldomänen',
  steps: {
    calm: 'Die Schlüssel liegen in 15 Shards mit je einem Master und einem Replikat.',
    guess: 'Gleich stürzen zehn zufällig gewählte der 30 Knoten ab.',
    kill: [
      'Wo ein Master fehlt, startet sein Replikat ein Failover.',
      '{down} Shards bleiben ausgefallen: Master und Replikat sind abgestürzt.',
    ],
    apart: 'Jetzt läuft jedes Replikat in einer anderen Zone als sein Master.',
    power: [
      'In Zone 1 fällt der Strom aus: wieder zehn Knoten.',
      'Zone 1 ist ausgefallen, aber nach {outage} sind alle Shards zurück.',
    ],
    end: 'Es zählt nicht nur, wie viele Knoten ausfallen, sondern welche.',
  },
  question: 'Wie viele Shards bleiben wohl ausgefallen?',
  options: {
    none: 'Keiner',
    few: '1 bis 3',
    many: '4 oder mehr',
  },
  result: '{down} von 15',
  why:
    'Zehn zufällige Abstürze trafen in {loses} von {runs} Läufen beide Kopien eines Shards. Ein ' +
    'Zonenausfall trifft höchstens eine, und die Mehrheit der Master kann wählen.',
  takeaway: 'Master und Replikat gehören in verschiedene Ausfalldomänen.',
  teacher:
    'Ein Drittel der Master stürzt ab, und etwa ein Drittel davon verliert auch das Replikat. Gegen ' +
    'unabhängige Abstürze helfen keine Zonen, sondern mehr Replikate. Zwölf echte Cluster mit 30 Knoten, ' +
    'die zehn Knoten, aber keinen ganzen Shard verloren, erholten sich in 3,6 bis 5,5 Sekunden. Valkey ' +
    'strebt 2.000 Knoten bei 15 Sekunden Timeout an. So groß simuliert, dauert die Erholung zweieinhalb ' +
    'Minuten: 333 Replikate bitten zugleich um Stimmen, und jeder Verlierer wartet eine Minute.',
  next: 'Nimm 45 Knoten mit zwei Replikaten pro Master.',
};

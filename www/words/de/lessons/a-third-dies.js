export default {
  name: 'Redis: Ausfalldomänen',
  goal: 'Unabhängige und gemeinsame Ausfälle vergleichen und entscheiden, wo Repliken laufen sollten.',
  setup:
    'Ein Redis-Cluster teilt seine Schlüssel in 15 Shards mit je einem Master und einer Replik. Ein Shard ' +
    'erholt sich, wenn einer der beiden überlebt. Zehn zufällig gewählte der 30 Knoten stürzen zugleich ab.',
  steps: {
    guess: 'Redis teilt die Schlüssel in 15 Shards, je auf Master und Replik. Reichen zwei Kopien?',
    kill: [
      'Wo ein Master fehlt, startet seine Replik einen Failover.',
      'Repliken ersetzen abgestürzte Master, doch {down} Shards haben beide Kopien verloren.',
    ],
    coverage: 'Standardmäßig lehnen alle Knoten Anfragen ab (grau gezeigt), sobald ein Shard fehlt.',
    together: 'Von vorn, in drei Zonen, etwa Rechenzentren. Jeder Shard liegt in einer Zone.',
    power: [
      'In Zone 1 fällt der Strom aus.',
      'Stromausfall in Zone 1: wieder zehn Knoten, doch {together} Shards verlieren beide Kopien.',
    ],
    apart: 'Von vorn, mit jeder Replik in einer anderen Zone als ihr Master.',
    end: [
      'In Zone 1 fällt wieder der Strom aus.',
      'Wieder fällt Zone 1 aus, doch jeder Shard hat woanders eine Kopie.',
    ],
  },
  question: '10 Zufallsabstürze: Wie viele Shards bleiben wohl aus?',
  options: {
    none: 'Keiner',
    few: '1 bis 3',
    many: '4 oder mehr',
  },
  result: 'Meist 1 bis 3; hier {down}',
  why:
    'Ein Zonenausfall trifft nun höchstens eine Kopie pro Shard, und die Mehrheit der Master bleibt. Zehn ' +
    'zufällige Abstürze kosteten in {loses} von {runs} Läufen einen Shard.',
  takeaway: 'Master und Replik gehören in verschiedene Ausfalldomänen.',
  teacher:
    'Den ganzen Cluster stoppt die Einstellung cluster-require-full-coverage. ' +
    'Ein Drittel der Master stürzt ab, und etwa ein Drittel davon verliert auch die Replik. Gegen unabhängige ' +
    'Abstürze helfen keine Zonen, sondern mehr Repliken. Zwölf echte Cluster mit 30 Knoten, die zehn Knoten, ' +
    'aber keinen ganzen Shard verloren, erholten sich in 3,6 bis 5,5 Sekunden. Valkey strebt 2.000 Knoten bei ' +
    '15 Sekunden Timeout an. So groß simuliert, dauert die Erholung zweieinhalb Minuten: 333 Repliken bitten ' +
    'zugleich um Stimmen, und jeder Verlierer wartet eine Minute.',
  next: 'Gib Zone 1 mit Neustart wieder Strom. Welche Rolle erhalten ihre früheren Master?',
  nextAnswer:
    'Sie werden Repliken. Ihre eigenen Repliken haben die Slots mit höheren Epochen übernommen, und Redis gibt keine Rolle zurück.',
};

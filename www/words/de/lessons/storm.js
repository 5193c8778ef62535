export default {
  name: 'Gossip-Sturm',
  goal: 'Nachvollziehen, wie ein gewöhnlicher Rollout einen Cluster überlastet, und eine sichere Neustartrate wählen.',
  setup:
    'Ein Rollout startet 30 von 40 Knoten neu, zehn pro Sekunde, und jeder holt die Mitgliederliste von Server ' +
    '1. Der Server sendet alles über eine Warteschlange, deren Wartezeit binnen 2 s auf etwa 8 s steigt. ' +
    'Braucht ein Ack über 1 s, wird der Knoten verdächtigt und hat etwa 6 s, um per Gossip zu widersprechen.',
  steps: {
    basics: 'Knoten 2 prüft, ob Knoten 1 lebt: Er sendet einen Ping und erwartet binnen 1 s ein Ack.',
    roll: [
      'Ein Rollout spielt neue Software ein. Knoten starten neu und treten über Server 1 wieder bei.',
      'Ein Software-Rollout startet zehn Knoten pro Sekunde neu. Server 1 sendet die Mitgliederliste.',
    ],
    late: 'Das Ack auf einen Ping wartet hinter den Mitgliederlisten, weit über die Frist von 1 s hinaus.',
    suspect: 'Ohne rechtzeitiges Ack verdächtigen andere den gesunden Server, abgestürzt zu sein.',
    guess: 'Server 1 reiht einen Widerspruch ein: „Ich lebe.“ Nach etwa 6 s Verdacht gilt er als tot.',
    dead: [
      'Der Widerspruch kriecht durch die Schlange.',
      'Der Widerspruch kommt zu spät: Andere Knoten haben den gesunden Server für tot erklärt.',
    ],
    loop: [
      'Endlich geht der Widerspruch hinaus, doch dahinter füllt Gossip über Verdacht die Schlange.',
      'Acks warten hinter diesem Gossip, also wird der Server wieder verdächtigt: eine Rückkopplung.',
    ],
    compare: 'Ohne Proben fehlt die Rückkopplung. Eine Lösung ist das nicht: Echte Abstürze blieben unbemerkt.',
    end: [
      'Mit Proben leert sich die Schlange wegen der Rückkopplung viel später.',
      'Die Schlange leerte sich viel später, und {victims} gesunde Knoten (markiert) wurden für tot erklärt.',
    ],
    cure: [
      'Die Lösung: Die Proben bleiben, aber pro Sekunde startet nur ein Knoten neu.',
      'Bei einem Neustart pro Sekunde bleibt der Sturm aus. Anlass der Lektion: Slacks Ausfall 2022.',
    ],
  },
  question: 'Was geschieht zuerst?',
  options: {
    slow: 'Der Widerspruch geht hinaus',
    dead: 'Server 1 wird für tot erklärt',
  },
  why:
    'Neustarts stauen Acks. Das erzeugt Verdacht, und Gossip darüber staut weitere Acks. ' +
    'Der Anlass, Slacks Ausfall von 2022, verlief anders: Neustarts leerten Caches, was eine Datenbank überlastete.',
  takeaway: 'Überlast sieht aus wie Ausfall: Drossle Neustarts.',
  labels: {
    server: 'Server',
    join: 'Beitritt',
    queue: 'Sendewarteschlange von Server 1',
    unprobed: 'Dieselbe Schlange, ohne Proben',
    mainCurve: 'mit Proben',
    unprobedCurve: 'ohne Proben',
    fastCurve: 'zehn pro Sekunde',
    slowCurve: 'dieser Rollout',
    victims: '{victims}',
    slowVictims: '{slowVictims}',
    spared: '{spared}',
    declaredDead: 'für tot erklärt',
    delay: 'Wartezeit',
    time: 'Zeit seit Beginn des Rollouts',
    memberList: 'Liste',
    gossip: 'Gossip',
    other: 'Pings, Acks',
    ack: 'Ack braucht {value} s',
    refutation: 'Widerspruch',
    deadline: 'Frist für ein Ack',
    timeout: 'Verdachts-Timeout',
  },
  teacher:
    'Jeder Beitritt kostet {join}, also braucht der Server {need}/s, hat aber nur {carries}/s. Alle Leitungen sind ' +
    'so schmal und stehen für einen viel größeren Cluster; daher kann ein beitretender Knoten bei jeder Rate kurz ' +
    'verdächtigt werden. Selbst beim langsamen Rollout wird in {unlucky} der Läufe ein gesunder Knoten für tot ' +
    'erklärt. Meist sind neu gestartete Knoten beteiligt, die jedes neue Mitglied per Gossip melden, auch ' +
    'in Pings, die dadurch groß werden. Ping-Reqs warten in denselben Schlangen. Der periodische Vollabgleich ist ' +
    'aus. Der Verdachts-Timeout beginnt länger und schrumpft mit Bestätigungen auf etwa 6 s. Ein verspäteter ' +
    'Widerspruch belebt den Server wieder, bis zum nächsten Verdacht. Bei Slacks Ausfall vom 22. Februar 2022 lösten ' +
    'Consul-Neustarts eine andere Rückkopplung aus: Sie leerten Caches, und Cache-Misses überlasteten die Datenbank. ' +
    'Dieser Lauf bildet das nicht nach.',
  slider: {
    label: 'Neustarts pro Sekunde',
    result:
      'Bei {value}/s wartet ein Widerspruch bis zu {wait} und muss sich dann verbreiten. Für tot erklärt: {victims}.',
  },
  next: 'Zieh den Regler auf den schnellsten Rollout, bei dem niemand für tot erklärt wird.',
  nextAnswer:
    '1,5 pro Sekunde in diesem Lauf, doch diese Rate scheitert etwa in jedem sechsten Lauf. Plane eine Reserve ein.',
};

export default {
  name: 'Gossip-Sturm',
  goal: 'Nachvollziehen, wie ein gewöhnlicher Rollout einen Cluster überlastet, und eine sichere Neustartrate wählen.',
  setup:
    'Ein Rollout startet 30 von 40 Knoten neu, zehn pro Sekunde, und jeder holt die Mitgliederliste von Server ' +
    '1. Der Server sendet alles über eine Warteschlange, deren Wartezeit binnen 2 s auf etwa 8 s steigt. ' +
    'Braucht ein Ack über 1 s, wird der Knoten verdächtigt und hat etwa 6 s, um per Gossip zu widersprechen.',
  steps: {
    cluster: 'Der Cluster hat 40 gesunde Knoten. Knoten 1 ist der Server, der Kontakt für den Beitritt.',
    roll: 'Zehn Neustarts pro Sekunde: Jeder Knoten holt die Mitgliederliste. Die Antworten stauen sich.',
    late: 'Das Ack auf einen Ping steht in derselben Schlange, weit über die Frist von 1 s hinaus.',
    suspect: 'Ohne rechtzeitiges Ack verdächtigen andere Knoten einen gesunden Server.',
    ping: 'Auch der Ping von Server 1 steckt fest, also verdächtigt er einen gesunden Knoten.',
    guess: 'Server 1 reiht seinen Widerspruch ein. Der Verdachts-Timeout beträgt etwa 6 s.',
    dead: [
      'Der Widerspruch rückt vor, während die Verdachts-Timer laufen.',
      'Der Timer läuft ab, während der Widerspruch noch in der Schlange steht.',
    ],
    relay: 'Gossip über solche Verdachtsfälle füllt nun das Ende der Schlange von Server 1.',
    loop: 'Die Listen sind gesendet, doch Acks kommen weiter zu spät: Nun warten sie hinter Gossip.',
    compare: 'Ohne Proben leert sich die Schlange früher, und kein lebender Knoten wird für tot erklärt.',
    end: 'Zehn Neustarts pro Sekunde lösen einen Sturm aus. Bei welcher Rate gilt niemand als tot?',
  },
  question: 'Was geschieht zuerst?',
  options: {
    slow: 'Der Widerspruch geht hinaus',
    dead: 'Server 1 wird für tot erklärt',
  },
  why:
    'Neustarts füllen die Schlange des Servers. Späte Acks erzeugen ' +
    'Verdacht, und der Gossip darüber hält weitere Acks auf.',
  takeaway: 'Überlast sieht aus wie Ausfall: Drossle Neustarts.',
  labels: {
    queue: 'Sendewarteschlange von Server 1',
    main: 'Mit Proben',
    unprobed: 'Experiment: keine Proben, kein Verdacht',
  },
  teacher:
    'Jeder Beitritt kostet {join}, also braucht der Server {need}/s, hat aber nur {carries}/s. Alle Leitungen sind ' +
    'so schmal und stehen für einen viel größeren Cluster; daher kann ein beitretender Knoten bei jeder Rate kurz ' +
    'verdächtigt werden. Meist sind neu gestartete Knoten beteiligt, die jedes neue Mitglied per Gossip melden, ' +
    'auch in Pings, die dadurch groß werden. Ping-Reqs warten in denselben Schlangen. Der periodische Vollabgleich ' +
    'ist aus. Der Verdachts-Timeout beginnt länger und schrumpft mit Bestätigungen auf etwa 6 s. Ein verspäteter ' +
    'Widerspruch belebt den Server wieder, bis zum nächsten Verdacht. Slacks Ausfall vom 22. Februar 2022 gilt oft ' +
    'als Gossip-Sturm, doch der öffentliche Bericht nennt keinen: Consul-Neustarts leerten Caches, und ' +
    'Cache-Misses überlasteten die Datenbank. Dieser Lauf zeigt eine ähnliche Rückkopplung, keine Rekonstruktion.',
  slider: {
    label: 'Neustarts pro Sekunde',
    result: 'Neustarts pro Sekunde: {value}. Fälschlich für tot erklärt: {victims}.',
  },
  next: 'Finde die höchste Neustartrate ohne Fehlalarm.',
};

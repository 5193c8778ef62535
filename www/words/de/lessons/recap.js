export default {
  name: 'Rückblick: Warum Gossip?',
  goal: 'Stärken und Kosten von Gossip abwägen und entscheiden, für welche Daten es taugt.',
  setup:
    'Pro Runde tauscht jeder Knoten mit einem zufälligen Partner Updates aus, ohne je aufzuhören. Knoten können ' +
    'abstürzen, und das Netz kann beliebig lange geteilt sein.',
  steps: {
    guess: 'Alle führen diesen Code aus: jede Runde Updates mit einem zufälligen Partner tauschen.',
    crash: [
      'Ein Drittel der Knoten stürzt ab, und ein Update breitet sich aus.',
      'Kein Knoten ist unentbehrlich: Gossip läuft auch ohne ein Drittel von ihnen.',
    ],
    scale: [
      'Dieselbe Regel läuft in drei Clustergrößen.',
      'Gossip skaliert: Zehnmal so viele Knoten brauchen nur wenige Runden mehr.',
    ],
    split: [
      'Eine Partition teilt den Cluster, und eine Seite erhält ein Update.',
      'Gossip kennt keine Frist: In der Partition bleiben {stale} Knoten veraltet.',
    ],
    heal: ['Die Partition endet.', 'Die Partition endet, und alle 30 sind sich einig: Eventual Consistency.'],
    end: 'Gossip ist dezentral, skalierbar und letztlich konsistent.',
  },
  question: 'Was kann Gossip zusichern?',
  options: {
    instant: 'Updates kommen der Reihe nach',
    deadline: 'Zustellung in fester Frist',
    eventual: 'Verbundene Knoten konvergieren',
  },
  why:
    'Kein Knoten ist besonders, jeder informierte hilft mit, und der Austausch endet nie. Der Preis sind ' +
    'Duplikate und veraltete Antworten.',
  takeaway: 'Nimm Gossip, wenn Verfügbarkeit vorgeht.',
  labels: {
    informed: 'Laufende Knoten mit dem Update',
    elapsed: 'Runden',
    crash: 'Dezentral: 10\u00a0von\u00a030 ausgefallen',
    scale: 'Skalierbar: 1.000\u00a0Knoten',
    heal: 'Letztlich konsistent: 10 Runden Partition',
    rounds: 'Runden, bis alle informiert sind (Push-Pull, Fanout 1)',
  },
  teacher:
    'Frag nach Daten, die zu Gossip passen (Mitgliedschaft, Zustand, Konfiguration), und solchen, die nicht ' +
    'passen (Sperren, Kontostände). Wer beides braucht, kombiniert Gossip mit Abstimmungen, wie Consul und ' +
    'Redis Cluster.',
  next: 'Schreib einen Knoten in Python.',
};

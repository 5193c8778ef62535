export default {
  name: 'Rückblick: Warum Gossip?',
  goal: 'Stärken und Kosten von Gossip abwägen und entscheiden, für welche Daten es taugt.',
  setup:
    'Pro Runde tauscht jeder Knoten mit einem zufälligen Partner Updates aus, ohne je aufzuhören. Knoten können ' +
    'abstürzen, und das Netz kann beliebig lange geteilt sein.',
  steps: {
    crash: [
      'Ein Drittel der Knoten stürzt ab, und ein Update breitet sich aus. Keiner hört je auf.',
      'Kein Knoten ist unentbehrlich: Gossip läuft auch ohne ein Drittel von ihnen.',
    ],
    guess: 'Alle vier starten neu, und das Netz zerfällt. Diese Knoten hören nie auf zu senden.',
    split: [
      'Eine Seite der Partition erhält ein Update.',
      'Gossip kennt keine Frist: In der Partition bleiben {stale} Knoten veraltet.',
    ],
    heal: ['Die Partition endet.', 'Die Partition endet, und alle sind sich einig: Eventual Consistency.'],
    scale: [
      'Dieselbe Regel läuft auf hundertmal so vielen Knoten.',
      'Gossip skaliert: Ohne Abstürze brauchen 12 Knoten {small} Runden und 1.200 Knoten nur {large}.',
    ],
    end: 'Gossip ist dezentral, skalierbar und letztlich konsistent.',
  },
  question: 'Was kann Gossip zusichern?',
  options: {
    instant: 'Updates kommen der Reihe nach',
    deadline: 'Zustellung in fester Frist',
    eventual: 'Verbundene Knoten konvergieren',
  },
  why:
    'Die Partner sind zufällig, also gibt es weder Reihenfolge noch Frist. Doch der Austausch endet nie, also ' +
    'konvergieren verbundene Knoten.',
  takeaway: 'Nimm Gossip, wenn Verfügbarkeit vorgeht.',
  teacher:
    'Frag nach Daten, die zu Gossip passen (Mitgliedschaft, Zustand, Konfiguration), und solchen, die nicht ' +
    'passen (Sperren, Kontostände). Wer beides braucht, kombiniert Gossip mit Abstimmungen, wie Consul und ' +
    'Redis Cluster.',
  next: 'Schreib einen Knoten in Python.',
};

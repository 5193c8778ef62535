// Runs from lectures and lessons, most of which once got a false or misleading ending in This run.

/** The name, the setting, its new value, and the scenario. */
export const HISTORIES = [
  [
    'interval (L1)',
    'interval',
    '500ms',
    'rumor; nodes 1000; seed 1; set stop sends; set k 13; set clock rounds; set latency 700ms..900ms; ' +
      'at 2.1s inject 1 pizza',
  ],
  [
    'central (L2)',
    'protocol',
    'rumor',
    'central; nodes 12; seed 1; at 2s inject 1 pizza; at 2.02s kill 1; at 14s restart 1',
  ],
  ['tokens (L3)', 'num-tokens', '1', 'cassandra; nodes 6; seed 1; at 2s add-node'],
  [
    'five cuts (L4)',
    'protocol',
    'heartbeat',
    'swim; nodes 6; seed 1; at 2s cut 1 > 4; at 4s cut 2 > 4; at 6s cut 3 > 4; at 8s cut 5 > 4; at 10s cut 6 > 4',
  ],
  [
    'counter (L5)',
    'merge',
    'last-writer',
    'anti-entropy; nodes 6; seed 1; set merge counter; at 1s partition 1-3 | 4-6; at 3s inject 1; ' +
      'at 6s inject 2; at 9s inject 5; at 15s heal',
  ],
  [
    'hints (L6)',
    'hinted-handoff',
    'false',
    'dynamo; nodes 8; seed 1; set retry-interval 1s; at 2s kill 3; at 4s put 1 item pizza; at 9s restart 3; ' +
      'at 14s get 1',
  ],
  ['replicas (L7)', 'replicas', '2', 'redis; nodes 6; seed 1; at 2s kill 1; at 3s kill 4; at 30s get 2'],
  [
    'anti entropy (L8)',
    'anti-entropy',
    'true',
    'rumor; nodes 1000; seed 1; set stop sends; set k 13; set clock rounds; set latency 700ms..900ms; ' +
      'at 2.1s inject 1 pizza',
  ],
  [
    'heal (E1)',
    'fanout',
    '3',
    'rumor; nodes 12; seed 1; set stop sends; set k 8; set clock rounds; set latency 700ms..900ms; ' +
      'at 1s partition 1-6 | 7-12; at 2.3s inject 1 pizza; at 6.5s heal',
  ],
  [
    'opening (E2)',
    'fanout',
    '3',
    'rumor; nodes 4; seed 1; set stop sends; set k 7; set latency 700ms..900ms; at 0s kill 3; ' +
      'at 0.5s inject 1 sushi; at 7s restart 3; at 9s anti-entropy on',
  ],
  [
    'restart (E3)',
    'fanout',
    '3',
    'rumor; nodes 12; seed 1; set clock rounds; set stop sends; set k 8; at 0s kill 3; at 0.5s inject 1 pizza; ' +
      'at 7s restart 3',
  ],
  [
    'late heal (E4)',
    'fanout',
    '3',
    'rumor; nodes 12; seed 1; set stop sends; set k 8; set clock rounds; set latency 700ms..900ms; ' +
      'at 1s partition 1-6 | 7-12; at 2.3s inject 1 pizza; at 12.5s heal; at 20s anti-entropy on',
  ],
  [
    'lesson (E5)',
    'k',
    '30',
    'rumor; nodes 8; seed 20; set stop sends; set k 4; set repair-interval 2s; set clock rounds; ' +
      'at 0s partition 1-4 | 5-8; at 0s inject 5 sushi; at 20s heal; at 30s anti-entropy on',
  ],
  [
    'two updates (E6)',
    'fanout',
    '3',
    'rumor; nodes 50; seed 1; set stop sends; set k 10; set clock rounds; set latency 700ms..900ms; ' +
      'at 1.5s inject 1 pizza; at 3.5s kill 30; at 4.5s kill 12; at 6.5s restart 12; at 8.5s inject 1 sushi',
  ],
  [
    'partitioned (P1)',
    'fanout',
    '3',
    'rumor; nodes 8; seed 20; set stop sends; set k 4; set clock rounds; at 0s partition 1-4 | 5-8; ' +
      'at 0s inject 5 sushi',
  ],
  [
    'to serf (P2)',
    'protocol',
    'serf',
    'rumor; nodes 8; seed 20; set stop sends; set k 4; set clock rounds; at 0s partition 1-4 | 5-8; ' +
      'at 0s inject 5',
  ],
  [
    'restart (P3)',
    'fanout',
    '3',
    'rumor; nodes 4; seed 1; set stop sends; set k 7; set latency 700ms..900ms; at 0.3s inject 1 pizza; ' +
      'at 4s kill 3; at 4.3s inject 1 sushi; at 10s restart 3; at 15s anti-entropy on',
  ],
  [
    'rumor size (P4)',
    'nodes',
    '10000',
    'rumor; nodes 1000; seed 1; set stop sends; set k 13; set clock rounds; set latency 700ms..900ms; ' +
      'at 2.1s inject 1 pizza',
  ],
  ['central size (P5)', 'nodes', '10000', 'central; nodes 50; seed 1; at 2.1s inject 1 pizza'],
  ['cut link (P6)', 'indirect', 'false', 'swim; nodes 6; seed 1; at 2s cut 1 | 4'],
  ['swim size (P7)', 'nodes', '200', 'swim; nodes 6; seed 1; at 2s kill 3'],
  [
    'dynamo lesson (P8)',
    'hinted-handoff',
    'false',
    'dynamo; nodes 8; seed 3995; set tokens 1; set retry-interval 1s; set latency 40ms..60ms; ' +
      'at 0s put 1 item pizza; at 0.4s get 1; at 0.7s kill 3,4; at 0.7s put 1 item soup',
  ],
  ['storm (P9)', 'detector', 'suspicion', 'serf; nodes 50; seed 1; set capacity 8000; at 2s rolling all 5 2s 1s'],
  ['swim restart (O1)', 'profile', 'wan', 'swim; nodes 8; seed 1; at 2s kill 3; at 5s kill 6; at 20s restart 3'],
  ['serf heal (O2)', 'loss', '30%', 'serf; nodes 10; seed 1; at 2s partition 1-5 | 6-10; at 4s inject 1; at 30s heal'],
  ['consul (O3)', 'servers', '5', 'consul; nodes 8; seed 1; at 2s kill 1; at 3s kill 2; at 30s restart 1'],
  ['redis (O4)', 'node-timeout', '3s', 'redis; nodes 6; seed 1; at 2s kill 1; at 10s get 2; at 40s restart 1'],
  [
    'cassandra (O5)',
    'consistency',
    'one',
    'cassandra; nodes 6; seed 1; at 2s partition 1-2 | 3-6; at 30s put 1 item tea; at 33s get 4; at 40s heal; ' +
      'at 60s get 4',
  ],
  [
    'dynamo (O6)',
    'w',
    '3',
    'dynamo; nodes 8; seed 1; set retry-interval 1s; at 2s partition 1-4 | 5-8; at 4s put 1 item tea; ' +
      'at 6s put 5 item soup; at 10s heal; at 16s get 1',
  ],
  [
    'riak (O7)',
    'r',
    '1',
    'riak; nodes 8; seed 1; at 2s put 1 item tea; at 4s kill 2; at 5s kill 3; at 8s put 1 item soup; ' +
      'at 20s restart 2; at 22s get 1',
  ],
  ['heartbeat pause (O8)', 'timeout', '2s', 'heartbeat; nodes 6; seed 1; at 2s freeze 2; at 5.5s thaw 2; at 9s kill 5'],
  [
    'merkle (O9)',
    'compare',
    'merkle',
    'anti-entropy; nodes 8; seed 1; set keys 100; set preload true; at 2s kill 4; at 3s inject 1; ' +
      'at 10s restart 4',
  ],
  [
    'tombstone (O10)',
    'grace',
    '2s',
    'anti-entropy; nodes 4; seed 1; set merge tombstones; at 1s inject 1 pizza; at 6s kill 3; at 7s remove 1; ' +
      'at 16s restart 3',
  ],
];

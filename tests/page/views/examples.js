// One run for each kind of picture: a scenario, the second at which to look, and a spec.
const PAIR = 'protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set latency 10ms';
const CART = 'protocol dynamo; nodes 8; seed 8; at 0s put 2 item pizza';
const FORK = `${CART}; at 2s partition 1-3 | 4-8; at 2s put 2 item salad; at 2s put 4 item tea`;
const MERKLE = 'set compare merkle; set merkle-fanout 2; set merkle-depth 3; set keys 16; set preload true';

export const EXAMPLES = {
  merge: [
    `${PAIR}; set merge union; at 0s inject 1; at 3s inject 1; at 3s inject 2`,
    4.1,
    { kind: 'state', nodes: [1, 2], merge: 'union', since: 3_000_001 },
  ],
  exchange: [
    'protocol cassandra; nodes 2; seed 1; at 3s inject 1 pizza',
    4,
    { kind: 'state', nodes: [1, 2], since: 3e6 },
  ],
  merkle: [`${PAIR}; ${MERKLE}; at 0s inject 1`, 1, { kind: 'topology', graph: 'merkle', since: 0 }],
  phi: [
    'protocol cassandra; nodes 6; seed 1; at 8s freeze 3; at 18s thaw 3; at 28s kill 3',
    51,
    { kind: 'chart', gauge: 'detector', observer: 1, subject: 3 },
  ],
  ring: [`${CART}; at 2s kill 3; at 3s put 2 item soup`, 9, { kind: 'topology', graph: 'preference-list', since: 3e6 }],
  versions: [`${FORK}; at 10s heal; at 40s put 2 item pizza`, 42, { kind: 'topology', graph: 'versions' }],
  graft: [
    'protocol riak; nodes 12; seed 35; at 0s inject 1; at 2s inject 1; at 4s kill 9; at 4s inject 1',
    6,
    { kind: 'topology', graph: 'broadcast', since: 4e6 },
  ],
  random: ['protocol rumor; nodes 20; seed 1; topology random 2; at 0s inject 1', 3, { kind: 'topology' }],
};

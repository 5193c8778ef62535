// Runs whose links are kept in archive.json, each a scenario without its first line and the moment up to which it is seen. Add one for each new
// protocol and command; `node tests/page/links/archive.js` then keeps its link.

/** @type {[what: string, until: string, scenario: string][]} */
export const RUNS = [
  ['the first thing that anybody shared', '8s', 'set mode push-pull; set latency 200ms..400ms; at 1.5s inject 1; at 4s kill 3; at 5s inject 2; at 6s restart 3'],
  ['all at their defaults', '20s', 'nodes 50; seed 7; at 1s inject 1'],
  ['rumors that stop, and repair', '40s', 'nodes 200; seed 3; topology random 4; set fanout 2; set stop coin; set loss 10%; set anti-entropy true; set repair-interval 5s; at 0s inject 1; at 3s kill 10%; at 9s restart all'],
  ['Demers’ rounds', '30s', 'nodes 500; seed 11; set clock rounds; set stop counter; set k 3; set feedback true; at 0s inject 17'],
  ['a merge of sets, a deletion and a bit that flips', '30s', 'nodes 16; seed 5; set merge or-set; set mode pull; at 0s inject 1; at 2s inject 5; at 6s remove 1; at 8s corrupt 5; at 9s inject 9'],
  ['zones, a partition and its end', '30s', 'nodes 60; seed 2; set zones 3; set zone-latency 80ms; set latency lognormal(20ms,0.5); at 1s partition zone 1 | zone 2; at 2s inject 1; at 15s heal'],
  ['roads closed one way, slowed and isolated', '25s', 'nodes 12; seed 4; topology ring; at 1s inject 1; at 1s cut 3 > 4; at 2s delay 5 > 6 300ms..500ms; at 3s isolate 9; at 4s slow 2 50ms; at 12s heal'],
  ['clocks that jump and drift', '30s', 'nodes 10; seed 8; set mode push-pull; at 1s clock 3 +2s; at 2s drift 4 +5%; at 3s inject 4; at 5s set fanout 3'],
  ['anti-entropy over many keys', '30s', 'protocol anti-entropy; nodes 24; seed 6; set keys 16; set preload true; set compare merkle; at 1s inject 3; at 5s kill 4; at 6s inject 5; at 20s restart 4 empty'],
  ['mail', '30s', 'protocol mail; nodes 40; seed 9; set loss 5%; set anti-entropy true; at 1s inject 2; at 8s inject 30'],
  ['a central master', '20s', 'protocol central; nodes 30; seed 2; at 1s inject 4; at 5s kill 1; at 9s inject 7'],
  ['heartbeats', '40s', 'protocol heartbeat; nodes 20; seed 5; at 5s kill 7; at 12s freeze 9; at 25s thaw 9'],
  ['SWIM with a crash, a freeze and a goodbye', '60s', 'protocol swim; nodes 40; seed 3; at 5s kill 3; at 12s freeze 7; at 20s leave 8; at 30s thaw 7; at 35s restart 3'],
  ['SWIM as in its paper', '60s', 'protocol swim; nodes 30; seed 12; set detector plain; set loss 10%; set tcp-fallback false; set gossip false; at 10s kill 1'],
  ['SWIM, joined one by one', '40s', 'protocol swim; nodes 16; seed 2; set absent 4; at 3s join 13 via 1; at 6s join 14 via 2; at 12s rolling 2-6 2 3s 2s'],
  ['Serf', '60s', 'protocol serf; nodes 24; seed 3; at 4s kill 5; at 25s force-leave 5 at 2; at 30s leave 9; at 40s restart 5'],
  ['Consul', '60s', 'protocol consul; nodes 24; seed 3; set zones 2; at 5s ask 9 2; at 10s kill 4; at 30s ask 9 2 in 2'],
  ['Serf as measured', '60s', 'protocol serf; nodes 24; seed 3; at 4s kill 5; at 30s leave 9; at 40s restart 5'],
  ['two futures that were left', '20s', 'nodes 9; seed 5; set mode push-pull; at 1s inject 1; at 4s kill 2; branch 4s seen 15s; at 5s kill 3; branch 2s seen 9s; at 3s inject 4; at 6s heal'],
];

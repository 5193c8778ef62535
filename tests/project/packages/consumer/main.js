import { parse_scenario, Workshop } from 'gossip-workshop';

const run = new Workshop(parse_scenario('gossip 8; protocol swim; nodes 10; at 5s kill 3'));
run.seek(25_000_000);
console.log(`Result: ${run.frame(0).dead[2]} nodes declared node 3 dead, digest ${run.digest()}`);
run.free();

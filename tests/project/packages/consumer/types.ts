import { catalog, parse_scenario, type trace, Workshop } from 'gossip-workshop';

const run = new Workshop(parse_scenario('gossip 8'));
export const events: trace.TraceEvent[] = run.trace(0, Uint32Array.of(1), 10).events(run, 0);

// @ts-expect-error A setup is an object.
new Workshop('swim');
// @ts-expect-error A name is a string.
export const name: number = catalog().protocols[0].name;
// @ts-expect-error Only the page adds this field.
export const { tracked } = run.frame(0);

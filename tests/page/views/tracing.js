// Runs that answer trace requests as the worker does.
import { traceApi } from '../../../www/engine/tracing.js';
import { glue, play } from './render.js';

export function traced(scenario, seconds) {
  const source = play(scenario, seconds);
  const { engine } = source;
  const api = traceApi(
    () => glue,
    () => engine,
    () => engine.setup().commands.join('\n'),
  );
  const finish = (name, query) => {
    for (;;) {
      const { result } = api[name](query);
      if (result) return result;
    }
  };
  return {
    ...source,
    api,
    client: { ask: async (name, ...args) => (name in api ? api[name](...args) : source.client.ask(name, ...args)) },
    why: (node, about) => finish('why', { node, about, at: engine.now() }),
    trace: (query) => finish('trace', { nodes: [], since: 0, until: engine.now(), capacity: 1e6, ...query }),
  };
}

export const PROTOCOLS = glue.catalog().protocols.map(({ name }) => name);
/** A write, a crash, a pause, a one-way cut and a restart, on a lossy network. */
export const eventful = (protocol) =>
  `protocol ${protocol}; nodes 6; set loss 10%; at 1s inject 1; at 3s kill 3; at 4s freeze 4; at 7s thaw 4; ` +
  'at 9s cut 1-5 > 6; at 10s inject 2; at 28s restart 3';

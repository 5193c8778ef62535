// A foreign node in Node.js: node neighbor.mjs ID PORT NEIGHBOR_PORT
// Its requests and responses use chunked encoding, which is Node's default.
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';

const [me, port, neighbor] = process.argv.slice(2);
const states = { [me]: 0 };

async function handle(incoming) {
  if (incoming.method === 'GET') return { node_id: Number(me), states };
  if (incoming.url === '/update') return { status: 'updated', new_version: ++states[me] };
  for (const [writer, version] of Object.entries(await json(incoming))) {
    states[writer] = Math.max(version, states[writer] ?? 0);
  }
  return { status: 'merged', current_state: states };
}

createServer(async (incoming, response) => {
  response.writeHead(200, { 'content-type': 'application/json' });
  response.end(JSON.stringify(await handle(incoming)));
}).listen(Number(port), '127.0.0.1');

setInterval(() => {
  const gossip = request(`http://127.0.0.1:${neighbor}/gossip`, { method: 'POST' });
  gossip.on('error', () => {}); // The neighbor is down. Try again next round.
  gossip.write(JSON.stringify(states));
  gossip.end();
}, 200);

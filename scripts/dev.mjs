// Started by `cargo xtask dev` as: node scripts/dev.mjs PORT ENGINE_FOLDER BUILD_COMMAND...
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { DevServer } from './dev/server.mjs';
import { watchSources } from './dev/watch.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const [port, engineFolder, program, ...args] = process.argv.slice(2);

/** Builds the engine and returns its folder. Throws the compiler's output if that fails. */
async function build() {
  const start = performance.now();
  const env = { CARGO_TERM_COLOR: process.stderr.isTTY ? 'always' : 'never', ...process.env };
  const child = spawn(program, args, { env, stdio: ['ignore', 'inherit', 'pipe'] });
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text) => {
    output += text;
    process.stderr.write(text);
  });
  const [status] = await once(child, 'close');
  if (status !== 0) throw new Error(stripVTControlCharacters(output).replace(/^ *(Compiling|Download).*\n/gm, ''));
  console.log(`Built the engine in ${((performance.now() - start) / 1000).toFixed(1)} s. The page is at ${url}`);
  return engineFolder;
}

const server = new DevServer(root);
const url = await server.listen(Number(port)).catch((error) => {
  console.error(`Could not serve on port ${port} (${error.code}). Choose another with \`cargo xtask dev PORT\`.`);
  process.exit(1);
});
console.log(`Open ${url}\nThe page reloads when you save a source file. Press Ctrl+C to stop.`);
await watchSources(root, server, build);

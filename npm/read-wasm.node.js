export { readFile as readWasm } from 'node:fs/promises';

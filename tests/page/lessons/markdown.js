// Markdown lessons for the unit and browser tests.
import { readFileSync } from 'node:fs';

export const block = (lines) => `\`\`\`gossip\n${lines}\n\`\`\``;

export const MINIMAL = `# A node misses an update

${block('gossip 8\nprotocol rumor\nnodes 6')}

## Node 3 crashes, then node 1 gets an update.

${block('kill 3\ninject 1 pizza\nuntil all know')}

> A speaker's note.

## How many nodes have it now?

- [ ] All six
- [x] Five
`;

const manual = readFileSync(new URL('../../../docs/lesson-files.md', import.meta.url), 'utf8');
export const EXAMPLES = [...manual.matchAll(/````markdown\n(.*?)````\n/gs)].map(([, lesson]) => lesson);
export const [DOCUMENTED] = EXAMPLES;

export const deck = (tool) => readFileSync(new URL(`../../fixtures/lessons/decks/${tool}.md`, import.meta.url), 'utf8');

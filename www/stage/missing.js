/** Colors the nodes of a failed test by the update that one of them lacks. */
import { words } from '../words/words.js';
import { LOOKS, sorting } from './colors.js';

/**
 * @param {import('../engine/generated.js').MissingUpdate} update
 * @param {import('./scene.js').Scene['run']['tables']} tables
 */
export function missingColoring({ key, origin, version }, tables) {
  const entries = new Map(tables.map(({ node, known }) => [node - 1, known.find((one) => one.origin === origin)]));
  return sorting({
    name: 'missing',
    look: (_, i) => ((entries.get(i)?.version ?? 0) >= version ? LOOKS.knows : LOOKS.empty),
    word: (_, i) => entries.get(i)?.name ?? words.program.lacksKey(key),
    rows: () => [
      { label: words.stage.knows, look: LOOKS.knows },
      { label: words.marks.outdated, look: LOOKS.empty },
    ],
  });
}

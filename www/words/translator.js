/**
 * Translates the engine's English text. In a table, `#` stands for a number, a name or another sentence.
 *
 * Identifiers are never translated: what is quoted, and a single lowercase word, stay as they are. Where such a word is
 * ordinary English, as in "declares node 3 dead", the translation has `~` in place of `#`.
 */

/** So many sentences are remembered: as many as the log holds. */
const MOST = 10_000;
/** @param {string} text */
const escaped = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
const IDENTIFIER = /^[a-z][\w.-]*$/;
/** “# of #” takes only numbers, or it would match many a sentence. */
const holeOf = (/** @type {string} */ english) => (english === '# of #' ? '(\\d+)' : '(.+?)');

/** @param {Record<string, string>} sentences  By the English ones. @returns {(english: string) => string} */
export function translatorOf(sentences) {
  // The more a sentence says, the surer it is meant.
  const patterns = Object.entries(sentences).filter(([english]) => english.includes('#')).sort(([a], [b]) => b.length - a.length)
    .map(([english, said]) => ({ pattern: new RegExp(`^${english.split('#').map(escaped).join(holeOf(english))}$`), said, before: english.split('#') }));
  /** @type {Map<string, string>} */
  const known = new Map();

  /** What stands in a hole may be a sentence, too. @param {string} english @returns {string} */
  function translated(english) {
    if (Object.hasOwn(sentences, english)) return sentences[english];
    for (const { pattern, said, before } of patterns) {
      const values = pattern.exec(english)?.slice(1);
      // “Node # is alive” must not match the whole of “Node 1 replies: Node 2 is alive”.
      if (!values || (before[0] === 'Node ' && values[0].includes(': '))) continue;
      let index = -1;
      return said.replace(/[#~]/g, (hole) => {
        index += 1;
        const value = values[index] ?? '';
        const isIdentifier = before[index]?.endsWith('“') || (hole === '#' && IDENTIFIER.test(value));
        return isIdentifier ? value : translated(value);
      });
    }
    return english;
  }

  return (english) => {
    const said = known.get(english) ?? translated(english);
    if (known.size > MOST) known.clear();
    known.set(english, said);
    return said;
  };
}

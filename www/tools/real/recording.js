/** All that was told of real nodes so far: lines and commands, which the engine plays as they come, or all anew. */

/** @typedef {{ commands: string[], program: string }} News  What happened since the last look, as a scenario has it. */
/** @template T @typedef {{ all: T[], told: number }} Told  And how much of it was handed on. */

export class Recording {
  /** When it began, and how far the nodes' clock is ahead of the page's, in microseconds. */
  since = 0;
  #ahead = 0;
  /** @type {Told<string>} */
  #lines = { all: [], told: 0 };
  /** @type {Told<string>} */
  #commands = { all: [], told: 0 };

  /** @param {number} since @param {number} at  What time it is by the nodes' clock. @param {string[]} lines @param {string[]} commands  So far. */
  begin(since, at, lines, commands) {
    this.since = since;
    this.#ahead = at - 1000 * Date.now();
    // What was told while others were still being asked comes after what they began with.
    this.#lines.all = lines.concat(this.#lines.all);
    this.#commands.all = commands.concat(this.#commands.all);
  }

  /** The moment that the nodes have come to, in microseconds of the recording. */
  get now() {
    return 1000 * Date.now() + this.#ahead - this.since;
  }

  /** @param {string} line  What a node did. */
  note(line) {
    this.#lines.all.push(line);
  }

  /** @param {string} command  What befell one. */
  befall(command) {
    this.#commands.all.push(command);
  }

  /** All so far, as a run. @param {number} nodes @param {number} absent  How many of them, the last ones, came later. @param {number[]} [gaps]  The others that came later. @returns {import('../../engine/types.js').Setup} */
  scenario(nodes, absent, gaps = []) {
    this.news();
    const head = gaps.length > 0 ? `absent ${gaps.join(' ')}\n` : '';
    /** @type {Record<string, string>} */
    const knobs = absent > 0 ? { absent: String(absent) } : {};
    return { protocol: 'recorded', nodes, seed: 1, topology: 'mesh', knobs, commands: [...this.#commands.all], branches: [], program: `${head}${this.#lines.all.join('\n')}\n` };
  }

  /** What was told since this was last asked; null if nothing. @returns {News | null} */
  news() {
    const [lines, commands] = [this.#lines, this.#commands].map((list) => list.all.slice(list.told));
    for (const list of [this.#lines, this.#commands]) list.told = list.all.length;
    return lines.length + commands.length === 0 ? null : { commands, program: lines.join('\n') };
  }
}

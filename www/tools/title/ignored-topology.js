/** Tells the user when a run has a topology that its system ignores. */
import { shapeOf } from '../../engine/network.js';
import { shortLabel, words } from '../../words/words.js';

export class IgnoredTopologyNotice {
  #app;
  #sentence = '';
  #isDue = false;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  opened() {
    const { protocol, setup, notice, session } = this.#app;
    const isIgnored = protocol.topology === 'ignored' && shapeOf(setup.topology) !== 'mesh';
    const sentence = isIgnored ? words.title.ignoresTopology(shortLabel(protocol)) : '';
    // A lesson opens its run again for every step.
    if (sentence === this.#sentence && session.isIn('lesson')) return;
    if (notice.sentence === this.#sentence) notice.clear();
    [this.#sentence, this.#isDue] = [sentence, isIgnored];
  }

  /** Waits until any other notice has been read. */
  paint() {
    if (!this.#isDue || this.#app.notice.sentence) return;
    this.#isDue = false;
    this.#app.notice.show(this.#sentence, []);
  }
}

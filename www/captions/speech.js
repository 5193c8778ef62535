/** Decides which captions a screen reader hears. */
import { announceCaption } from '../ui/announcer.js';
import { words } from '../words/words.js';

/** A caption whose numbers change sooner than this is counting, and is not announced again. */
const COUNTING_MS = 2000;

export class CaptionSpeech {
  #changedAt = 0;
  #sendLimit = 0;
  #lastSpoken = '';
  /** @type {Set<string>} What was announced since the user last acted. A caption that comes back is not news. */
  #texts = new Set();
  /** @type {Set<string>} The questions and answers that were announced in this run. */
  #topics = new Set();

  forgetTexts() {
    this.#texts.clear();
  }

  forgetTopics() {
    this.#topics.clear();
  }

  /**
   * Announces an unchanged caption whose topic is new, such as a count that rose in silence and is now the result.
   * @param {{ text: string, topic?: string }} caption
   */
  sayIfNewTopic({ text, topic }) {
    if (topic && !this.#topics.has(topic) && text !== this.#lastSpoken) this.say({ text, topic }, false, 0);
  }

  /**
   * @param {{ text: string, topic?: string }} caption
   * @param {boolean} isReworded Whether more than its numbers has changed.
   * @param {number} sendLimit The limit that the stage shows, or 0. No caption states it, so it is added once.
   */
  say({ text, topic }, isReworded, sendLimit) {
    const isCounting = !topic && !isReworded && performance.now() - this.#changedAt <= COUNTING_MS;
    this.#changedAt = performance.now();
    const spoken = topic ? this.#topics : this.#texts;
    if (isCounting || spoken.has(topic ?? text)) return;
    spoken.add(topic ?? text);
    this.#lastSpoken = text;
    const isNewLimit = sendLimit > 0 && sendLimit !== this.#sendLimit;
    if (isNewLimit) this.#sendLimit = sendLimit;
    announceCaption(isNewLimit ? `${text} ${words.stopRule.limit(sendLimit)}` : text);
  }
}

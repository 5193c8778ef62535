/** What a screen reader hears of a lesson besides its captions: the question with its answers, and the verdict. */
import { announce } from '../../ui/announcer.js';
import { words } from '../../words/words.js';
import { wordsOf } from '../takes.js';

/** @import { Track } from '../track.js' */

/**
 * Joins phrases, and ends each with a period if it needs one, so that speech pauses there.
 * @param {string[]} phrases
 */
const sentences = (phrases) =>
  phrases
    .filter(Boolean)
    .map((phrase) => (/[.?!:…]$/.test(phrase) ? phrase : `${phrase}.`))
    .join(' ');

/** @param {Track} track */
function question(track) {
  const { asks = [] } = track.step;
  const answers = asks.map((name, place) => `${'ABCDE'[place]}: ${track.option(name)}`);
  return sentences([track.question.text, ...answers]);
}

/** @param {Track} track */
function verdict(track) {
  const { result, so = '' } = wordsOf(track.lesson);
  const { answer } = track.question;
  const outcome = [result ? track.words(result) : track.option(answer), track.words(so)];
  if (track.guess === answer) return sentences([words.lesson.correct, ...outcome]);
  const mistake = track.guess === null ? [] : [words.lesson.incorrect, track.option(track.guess)];
  return sentences([...mistake, words.lesson.answer, ...outcome]);
}

/**
 * Returns the announcement for the step on screen, or an empty string if it has none.
 * @param {Track} track
 * @param {string} heard A caption that need not be repeated as the result.
 */
function speechOf(track, heard) {
  if (track.runs) return '';
  if (track.asks) return question(track);
  return sentences([track.answers ? verdict(track) : '', track.result === heard ? '' : track.result]);
}

export class Speech {
  #spoken = '';
  /** The caption while the step played, until the step or its result changes. */
  #heard = '';

  /**
   * @param {Track | null} track Null while no step is on screen.
   * @param {string} [task] A task that is done, if no answer opens to say so.
   */
  update(track, task = '') {
    if (track?.runs) this.#heard = track.sentence;
    else if (track?.result !== this.#heard) this.#heard = '';
    const text = track ? speechOf(track, this.#heard) : task;
    if (text !== this.#spoken) announce('lesson', text);
    this.#spoken = text;
  }
}

/** Thirty links, and who passed what: each program is run again here. */
import { Refusal } from '../../engine/client.js';
import { BROKEN } from '../../engine/problem.js';
import { Dialog } from '../../ui/dialog.js';
import { save, textFile } from '../../ui/files.js';
import { readText } from '../../ui/text.js';
import { readInteger } from '../../ui/typed-value.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { challengeMenu } from './challenge-menu.js';
import { explanation, totalOf } from './results.js';
import { readRoster } from './roster.js';
import { distinctNames, programOf } from './submission.js';
import { RUNS, Trials } from './trials.js';

const MAX_SEED = 2 ** 32 - 1;

/** @import { Challenge, Verdict } from '../../engine/types.js' */
/**
 * @typedef {object} Result
 * @property {string} who
 * @property {import('./roster.js').RosterEntry} entry
 * @property {Verdict[]} verdicts
 * @property {string} problem Why there is no program that can run, or why the page could not grade it.
 * @property {'pending' | 'graded' | 'unread'} state An unread line has no program to grade. It scores 0, as an
 *   unreadable file does on the command line.
 */

/** @param {Result} result */
const isDone = ({ state }) => state !== 'pending';

export class Classroom {
  #dialog = new Dialog('classroom', { isBusy: () => !this.#interrupted && !this.#results.every(isDone), onClose: () => this.#interrupt() });
  #client;
  /** One `Trials` per worker, each grading one student. No core is reserved for the stage, which the dialog covers. */
  #lanes;
  #challenges;
  #choose;
  /** @type {Challenge | null} */
  #challenge = null;
  /** @type {Result[]} */
  #results = [];
  #headerLine = 0;
  /** The cells of the export that `#results` are from. */
  #exported = readRoster('').exported;
  #interrupted = false;
  /** Why the scores are gone, or a file was not read. */
  #notice = '';
  /** The form's texts. */
  #typed = { links: '', seed: '' };
  /** The texts that the scores are for. */
  #graded = this.#typed;
  /** Why Grade refused the seed, until the seed is edited. */
  #seedProblem = '';

  /**
   * @param {import('../../app.js').App} app
   * @param {import('./challenges.js').Challenges} challenges
   * @param {(challenge: Challenge) => unknown} choose Changes the editor's challenge, which the class is graded on.
   */
  constructor(app, challenges, choose) {
    this.#client = app.client;
    this.#lanes = Array.from({ length: app.pool.size }, () => new Trials(app.pool));
    this.#challenges = challenges;
    this.#choose = choose;
  }

  open() {
    this.#paint();
    this.#dialog.open();
  }

  /**
   * Discards the scores if they are for another challenge, or for another version of its file.
   * @param {Challenge} challenge
   */
  setChallenge(challenge) {
    const isSame = challenge.name === this.#challenge?.name && challenge.file === this.#challenge.file;
    this.#challenge = challenge;
    if (isSame) return;
    if (this.#results.length > 0) this.#reset(words.program.challengeChanged);
    else if (this.#dialog.isOpen) this.#paint();
  }

  get #isOutdated() {
    const { links, seed } = this.#graded;
    return this.#results.length > 0 && (links !== this.#typed.links || seed !== this.#typed.seed);
  }

  /** @param {HTMLFormElement} form */
  #read(form) {
    const textOf = (/** @type {string} */ name) => /** @type {HTMLInputElement} */ (form.elements.namedItem(name)).value;
    const seed = textOf('seed').trim();
    if (seed !== this.#typed.seed) this.#seedProblem = '';
    this.#typed = { links: textOf('links'), seed };
  }

  /**
   * Grades the form's links. A seed that is refused leaves the earlier scores on screen.
   * @param {Challenge} challenge
   */
  #grade(challenge) {
    const seed = this.#typed.seed ? readInteger(this.#typed.seed, 0, MAX_SEED) : undefined;
    this.#seedProblem = seed?.problem ?? '';
    if (this.#seedProblem) return this.#paint();
    this.#graded = this.#typed;
    this.#check(challenge, this.#typed.links, seed?.value);
  }

  /** @param {string} notice */
  #reset(notice = '') {
    for (const trials of this.#lanes) trials.stop();
    this.#results = [];
    this.#headerLine = 0;
    this.#interrupted = false;
    this.#notice = notice;
    this.#paint();
  }

  /** @param {Challenge} challenge @param {string} text @param {number} [seed] */
  async #check(challenge, text, seed) {
    const { entries, headerLine, exported } = readRoster(text);
    this.#reset(entries.length === 0 ? words.program.noStudents : '');
    const names = distinctNames(entries);
    /** @type {Result[]} */
    const results = entries.map((entry, index) => ({ who: names[index], entry, verdicts: [], problem: '', state: 'pending' }));
    this.#results = results;
    this.#headerLine = headerLine;
    this.#exported = exported;
    this.#paint();
    const queue = results.values();
    const work = async (/** @type {Trials} */ trials) => {
      for (const result of queue) if (this.#isWanted(result)) await this.#judge(trials, challenge, result, seed);
    };
    await Promise.all(this.#lanes.map(work));
    if (this.#results !== results) return;
    if (results.every(isDone)) return this.#dialog.announce(this.#summary());
    this.#interrupt();
    this.#paint();
  }

  /** Closing the dialog ends the grading. */
  #interrupt() {
    for (const trials of this.#lanes) trials.stop();
    this.#interrupted = !this.#results.every(isDone);
  }

  /** Returns false once the grading that `result` belongs to was interrupted or begun again. @param {Result} result */
  #isWanted(result) {
    return !this.#interrupted && this.#results.includes(result);
  }

  /** @param {Trials} trials @param {Challenge} challenge @param {Result} result @param {number} [seed] */
  async #judge(trials, challenge, result, seed) {
    let program;
    try {
      program = await programOf(result.entry, challenge, (name) => this.#challenges.find(name), (text) => this.#client.ask('parse', text));
      if (!this.#isWanted(result)) return;
      await trials.run(challenge, program, (verdict) => {
        result.verdicts.push(verdict);
        if (result.verdicts.length === challenge.rows.length) result.state = 'graded';
        this.#paint();
      }, seed);
    } catch (error) {
      // After a failure of the page itself, the row stays pending, so that no 0 can be saved for it.
      const isSubmissionsFault = error instanceof Refusal && error.field !== BROKEN;
      if (isSubmissionsFault) result.state = program === undefined ? 'unread' : 'graded';
      result.verdicts = [];
      result.problem = /** @type {Error} */ (error).message;
    }
    this.#paint();
  }

  /** @param {Challenge} challenge */
  async #save({ name, file }) {
    const { headings, rows } = this.#exported;
    const entries = this.#results.map(({ who, problem, verdicts }, index) => ({
      name: who,
      problem: problem || null,
      results: verdicts,
      exported: rows[index] ?? [],
    }));
    save(`grades-${name}.csv`, textFile(await this.#client.ask('gradeTable', entries, name, file, headings), 'text/csv'));
  }

  /** Puts a file's text in place of the links. @param {Event} event */
  async #openFile({ target }) {
    const input = /** @type {HTMLInputElement} */ (target);
    const [file] = input.files ?? [];
    if (!file) return;
    try {
      /** @type {HTMLTextAreaElement} */ (input.form?.elements.namedItem('links')).value = await readText(file);
      this.#reset();
    } catch (error) {
      this.#notice = `${file.name}: ${/** @type {Error} */ (error).message}`;
      this.#paint();
    }
    input.value = '';
  }

  #summary() {
    const text = words.program;
    if (this.#isOutdated) return text.outdatedScores;
    const count = (/** @type {Result['state']} */ wanted) => this.#results.filter(({ state }) => state === wanted).length;
    const unread = count('unread');
    const sentences = [text.graded(count('graded'), this.#results.length), unread > 0 && text.unread(unread), this.#headerLine > 0 && text.header(this.#headerLine)];
    return sentences.filter(Boolean).join(' ');
  }

  #paint() {
    const challenge = this.#challenge;
    if (!challenge) return;
    const { classroom, links, check } = words.program;
    const cell = (/** @type {Verdict} */ verdict) => {
      const { label, passed, of } = verdict;
      return html`<li title=${explanation(verdict)}>${passed === of ? '✓' : '✕'} ${label}${passed === of ? nothing : ` ${passed}/${RUNS}`}</li>`;
    };
    const row = (/** @type {Result} */ result) => {
      const { who, verdicts, problem, state } = result;
      const missing = verdicts.length > 0 ? words.program.unfinished : words.program.notGraded;
      const score = isDone(result) ? words.program.total(...totalOf(challenge, verdicts)) : this.#interrupted ? missing : '';
      return html`<div><dt>${who}</dt><dd><b>${score}</b><ul>${verdicts.map(cell)}</ul>
        <p class=${state === 'unread' ? 'error' : ''}>${translated(problem)}</p></dd></div>`;
    };
    const done = this.#results.filter(isDone).length;
    const interruption = this.#interrupted && words.program.interrupted(done, this.#results.length);
    const notice = this.#seedProblem || interruption || this.#notice;
    const edit = (/** @type {Event} */ { target }) => {
      const wasOutdated = this.#isOutdated;
      this.#read(/** @type {HTMLFormElement} */ (/** @type {HTMLInputElement} */ (target).form));
      if (this.#isOutdated && !wasOutdated) this.#dialog.announce(words.program.outdatedScores);
      this.#paint();
    };
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      this.#read(/** @type {HTMLFormElement} */ (event.target));
      this.#grade(challenge);
    };
    const pick = () => /** @type {HTMLElement} */ (this.#dialog.element.querySelector('[type=file]')).click();
    const body = html`<form @submit=${submit}>
        <div class="field"><label for="classroom-links">${links}</label><textarea id="classroom-links" name="links" rows="4" required @input=${edit}></textarea></div>
        <div class="group fields">
          <div class="field"><label for="classroom-challenge">${words.program.challenge}</label>
            ${challengeMenu(this.#challenges.all, challenge, this.#choose, 'classroom-challenge')}</div>
          <div class="field"><label for="classroom-seed">${words.program.seed}</label>
            <input id="classroom-seed" name="seed" type="text" inputmode="numeric" autocomplete="off"
              aria-invalid=${this.#seedProblem !== ''} @input=${edit}></div></div>
        <div class="group"><button class="button primary">${check}</button>
          <button type="button" class="button" @click=${pick}>${words.program.openExport}</button>
          <input type="file" accept=".csv,.tsv,.txt,text/*" hidden @change=${(/** @type {Event} */ event) => this.#openFile(event)}></div></form>
      ${notice ? html`<p role="alert" class="error">${notice}</p>` : nothing}
      <dl class="definitions">${this.#results.map(row)}</dl>`;
    const footer = html`<p class=${this.#isOutdated ? 'error' : 'hint'}>${this.#summary()}</p>
      <button type="button" class="button" ?disabled=${done < this.#results.length || this.#isOutdated} @click=${() => this.#save(challenge)}>${words.program.saveGrades}</button>`;
    this.#dialog.render({ title: classroom, body, footer: this.#results.length > 0 ? footer : nothing });
  }
}

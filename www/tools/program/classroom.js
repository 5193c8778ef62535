/** Thirty links, and who passed what: each program is run again here. */
import { Dialog } from '../../ui/dialog.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { explanation } from './results.js';
import { RUNS, Trials } from './trials.js';
import { solutionIn } from './travel.js';

/** @import { Verdict } from '../../engine/types.js' */
/** @typedef {{ who: string, hash: string, challenge: string, verdicts: Verdict[], problem: string, total?: string }} Result */

/** @param {Verdict[]} verdicts */
function totalOf(verdicts) {
  const sum = (/** @type {'score' | 'max_score'} */ field) => verdicts.reduce((total, row) => total + row[field], 0);
  return words.program.total(sum('score'), sum('max_score'));
}

/** @param {Result} result */
const isDone = ({ total, problem }) => Boolean(total || problem);

export class Classroom {
  #dialog = new Dialog('classroom', { isBusy: () => !this.#interrupted && !this.#results.every(isDone), onClose: () => this.#interrupt() });
  #trials;
  #challenges;
  /** @type {Result[]} */
  #results = [];
  #interrupted = false;

  /** @param {import('../../app.js').App} app @param {import('./challenges.js').Challenges} challenges */
  constructor(app, challenges) {
    this.#trials = new Trials(app.pool);
    this.#challenges = challenges;
  }

  open() {
    this.#paint();
    this.#dialog.open();
  }

  /** A line is a link, and before it whose it is. @param {string} text @param {number} [seed] */
  async #check(text, seed) {
    this.#trials.stop();
    const lines = text.split('\n').map((line) => line.trim()).filter(Boolean);
    const results = lines.map((line, index) => {
      const [, name = line, link = ''] = /^(.*?)\s*(\S*#write=\S+)/.exec(line) ?? [];
      const who = name || words.program.link(index + 1);
      return { who, hash: link.slice(link.indexOf('#')), challenge: '', verdicts: [], problem: '' };
    });
    this.#results = results;
    this.#interrupted = false;
    this.#paint();
    for (const result of results) if (this.#isWanted(result)) await this.#judge(result, seed);
  }

  /** Closing the dialog ends the grading. */
  #interrupt() {
    this.#trials.stop();
    this.#interrupted = !this.#results.every(isDone);
  }

  /** Returns false once the grading that `result` belongs to was interrupted or begun again. @param {Result} result */
  #isWanted(result) {
    return !this.#interrupted && this.#results.includes(result);
  }

  /** @param {Result} result @param {number} [seed] */
  async #judge(result, seed) {
    const { hash } = result;
    try {
      const solution = await solutionIn(hash);
      if (!this.#isWanted(result)) return;
      if (!solution) throw new Error(hash ? words.link.changed : words.program.noLink);
      const challenge = this.#challenges.find(solution.challenge);
      if (!challenge) throw new Error(words.program.needsFile(solution.challenge));
      result.challenge = challenge.label;
      this.#paint();
      await this.#trials.run(challenge, solution.program, (verdict) => {
        result.verdicts.push(verdict);
        if (result.verdicts.length === challenge.rows.length) result.total = totalOf(result.verdicts);
        this.#paint();
        return true;
      }, seed);
    } catch (error) {
      result.problem = /** @type {Error} */ (error).message;
    }
    this.#paint();
  }

  #paint() {
    const { classroom, links, check } = words.program;
    const cell = (/** @type {Verdict} */ verdict) => {
      const { label, passed, of } = verdict;
      return html`<li title=${explanation(verdict)}>${passed === of ? '✓' : '✕'} ${label}${passed === of ? nothing : ` ${passed}/${RUNS}`}</li>`;
    };
    const row = (/** @type {Result} */ result) => {
      const { who, challenge, verdicts, problem, total } = result;
      const missing = verdicts.length > 0 ? words.program.unfinished : words.program.notGraded;
      const score = this.#interrupted && !isDone(result) ? missing : total;
      return html`<div><dt>${who}</dt><dd>${challenge} <b>${score}</b><ul>${verdicts.map(cell)}</ul>${problem}</dd></div>`;
    };
    const notice = words.program.interrupted(this.#results.filter(isDone).length, this.#results.length);
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
      this.#check(String(form.get('links')), form.get('seed') ? Number(form.get('seed')) : undefined);
    };
    const body = html`<form @submit=${submit}>
        <div class="field"><label for="classroom-links">${links}</label><textarea id="classroom-links" name="links" rows="5" required></textarea></div>
        <div class="group fields"><div class="field"><label for="classroom-seed">${words.program.seed}</label>
          <input id="classroom-seed" name="seed" type="number" min="0" max="4294967295"></div>
          <button class="button primary">${check}</button></div></form>
      ${this.#interrupted ? html`<p role="alert" class="error">${notice}</p>` : nothing}
      <dl class="definitions">${this.#results.map(row)}</dl>`;
    this.#dialog.render({ title: classroom, body });
  }
}

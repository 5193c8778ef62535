/** The teacher's tools in the Lessons menu: plans, lesson files, and the list of their own lessons. */
import { el } from '../../ui/dom.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { hasUnsavedImages, storeImages } from '../../views/slides/image-store.js';
import { words } from '../../words/words.js';
import { way } from '../board/strip.js';
import { hasMarkdown, single } from '../plans/plan.js';
import { Planner } from '../plans/planner.js';
import { Editor } from './editor.js';
import { followEdits } from './edits.js';
import { withQuotesShown } from './front-matter.js';
import { withImages } from './image-files.js';
import { titleOf } from './outline.js';
import { hasUnsavedWork, myLessons, namedLessons, newId, refreshed, releaseImages } from './store.js';
import { WarningsPanel } from './warnings.js';

/**
 * Returns the lesson that shares the most lines with a text.
 * @template {{ markdown: string }} Lesson
 * @param {string} text
 * @param {Lesson[]} lessons
 */
function closestTo(text, lessons) {
  const lines = new Set(text.split('\n'));
  const shared = (/** @type {Lesson} */ { markdown }) => markdown.split('\n').filter((line) => lines.has(line)).length;
  return lessons.toSorted((a, b) => shared(b) - shared(a)).at(0);
}

export class Teaching {
  editor;
  #app;
  #lessons;
  #planner;
  #warnings;
  #picker = el('input', { type: 'file', multiple: true, accept: '.md,.markdown,.qmd,.Rmd,.mdx,.txt,image/*' });
  #folderPicker = el('input', { type: 'file', webkitdirectory: true });

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
    this.editor = new Editor(app, lessons, async (markdown, id) => {
      await lessons.openChecked(markdown, id);
      this.#showWarnings(id);
    });
    this.#planner = new Planner(app, lessons, this.editor);
    this.#warnings = new WarningsPanel(app, lessons);
    for (const picker of [this.#picker, this.#folderPicker]) {
      picker.addEventListener('change', (event) => app.files.openPicked(event, 'lesson'));
      picker.addEventListener('click', () => lessons.loader.prepare());
    }
    addEventListener('beforeunload', (event) => hasUnsavedWork() && event.preventDefault());
    // The lesson may have been edited in another tab, whose editor reports any mistake.
    addEventListener('focus', () => followEdits(lessons).catch(() => {}));
  }

  /**
   * Plays a lesson file and adds it to the user's lessons. Asks before replacing a lesson with the same file name and
   * title, because the file may be a different deck.
   * @param {string} source
   * @param {string} file The file's name.
   * @param {import('../../session/file-opener.js').Companions} [companions]
   */
  async openFile(source, file, companions = { path: file, images: [] }) {
    const namesakes = namedLessons().filter((entry) => entry.file === file && entry.title === titleOf(source));
    const earlier = closestTo(source, namesakes);
    const updated = await withImages(source, companions, earlier?.markdown);
    const same = myLessons.entries.find((entry) => entry.markdown === updated);
    const isUpdate = !same && earlier && confirm(words.myLessons.confirmReplace(earlier.name));
    const replaced = same ?? (isUpdate ? earlier : undefined);
    const lesson = {
      markdown: replaced ? updated : await withImages(source, companions),
      file: same ? same.file : file,
    };
    const id = replaced?.id ?? newId();
    const store = () => {
      this.#store(lesson, id);
      return id;
    };
    await this.#playAndStore(lesson, id).catch((error) => this.editor.refuse(error, { file, store }));
  }

  /**
   * Adds images to the user's lesson that is on screen.
   * @param {import('../../session/file-opener.js').OpenedFile[]} images
   */
  async addImages(images) {
    const { plan, track } = this.#lessons;
    const shown = plan ? refreshed(plan).lessons[0] : undefined;
    const isOwn = track && plan?.lessons.length === 1 && hasMarkdown(shown);
    if (!isOwn) throw new Error(words.myLessons.imagesAlone);
    const markdown = await withImages(shown.markdown, { path: '', images });
    if (markdown === shown.markdown) throw new Error(words.myLessons.imagesUnused);
    const stored = myLessons.entries.find((entry) => entry.markdown === shown.markdown);
    await this.#playAndStore({ markdown, file: stored?.file }, stored?.id);
  }

  /**
   * @param {{ markdown: string, file?: string }} lesson
   * @param {string} [id] Of the stored lesson that it replaces.
   */
  async #playAndStore(lesson, id = newId()) {
    await this.#lessons.openChecked(lesson.markdown, id);
    await this.#store(lesson, id);
    this.#showWarnings(id);
  }

  /**
   * The text is stored at once, and its images by the time that this resolves.
   * @param {{ markdown: string, file?: string }} lesson
   * @param {string} id
   */
  async #store(lesson, id) {
    const replaced = myLessons.get(id);
    myLessons.save(lesson, id);
    await storeImages(lesson.markdown);
    if (replaced) releaseImages(replaced.markdown);
  }

  /** @param {string} id Of the stored lesson that is on screen. */
  #showWarnings(id) {
    const { unsaved, imagesUnsaved } = words.myLessons;
    const lacksImages = hasUnsavedImages(myLessons.get(id)?.markdown ?? '');
    const notice = myLessons.unsaved.has(id) ? unsaved : lacksImages ? imagesUnsaved : '';
    const warnings = this.#lessons.track?.lesson.warnings ?? [];
    const has = (/** @type {string} */ text) => warnings.some((warning) => warning.text === text);
    const text = words.lessonWarnings;
    const showQuotes = () => {
      const { markdown = '', file } = myLessons.get(id) ?? {};
      this.#playAndStore({ markdown: withQuotesShown(markdown), file }, id).catch(({ message }) =>
        this.#app.refuse(message),
      );
    };
    const actions = [
      ...(has(text.quote) ? [{ label: text.showQuotes, act: showQuotes }] : []),
      ...(has(text.missingImage) ? [{ label: text.addImages, act: () => this.#picker.click() }] : []),
      { label: words.myLessons.editor, act: () => this.editor.open(id) },
    ];
    this.#warnings.show(warnings, actions, notice);
  }

  /** @param {() => void} closeMenu */
  templates(closeMenu) {
    const text = words.myLessons;
    const leave = (/** @type {() => unknown} */ action) => () => {
      closeMenu();
      action();
    };
    const own = namedLessons().map(({ id, markdown, name: title }) => {
      const play = () => this.#lessons.openPlan(single(markdown, id)).catch((error) => this.editor.refuse(error));
      return html`<span class="own">${way(title, leave(play))}<button type="button" class="button soft"
        aria-label="${text.edit}: ${title}" @click=${leave(() => this.editor.open(id))}>${text.edit}</button></span>`;
    });
    // A recording of real nodes takes no commands.
    const canReplay = this.#app.run.shown && this.#app.setup.protocol !== 'recorded';
    const tool = (/** @type {string} */ label, /** @type {() => unknown} */ action) =>
      way(label, leave(action), 'plain');
    return {
      tools: [
        tool(words.plans.title, () => this.#planner.open()),
        canReplay ? tool(text.fromRun, () => this.editor.openRun()) : nothing,
        tool(text.openFile, () => this.#picker.click()),
        tool(text.openFolder, () => this.#folderPicker.click()),
      ],
      ownLessons: own.length > 0 ? html`<div class="group my-lessons"><h3>${text.title}</h3>${own}</div>` : nothing,
    };
  }
}

// Decks made with the real reveal.js and Marp, and a way through them that every browser's driver can take.
import { execFile } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { deflateRawSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { packPlan, single } from '../../../www/lessons/plans/plan.js';
import { slideSnippet } from '../../../www/tools/share/snippets.js';
import { block } from '../lessons/markdown.js';

/**
 * @typedef {object} Driver
 * @property {(key: 'PageDown' | 'PageUp') => Promise<unknown>} press
 * @property {(script: Function, ...args: unknown[]) => Promise<any>} inDeck
 * @property {(index: number, script: Function) => Promise<any>} inFrame Runs a script in the deck's nth frame.
 */

const fromRoot = (path) => new URL(`../../../${path}`, import.meta.url);
const revealFile = (path) => fromRoot(`node_modules/reveal.js/dist/${path}`);
const PAGE_FILE = 'gossip-workshop.html';
const SLIDE_COUNT = 20;
const TIMEOUT_MS = 120_000;

/** `build` writes a deck from Markdown slides, and `current` selects the slide that is on screen. */
export const SLIDE_TOOLS = {
  reveal: {
    current: '.slides > .present',
    build: (markdown, path) =>
      writeFile(
        path,
        `<!doctype html><link rel="stylesheet" href="${revealFile('reveal.css')}">
        <link rel="stylesheet" href="${revealFile('theme/white.css')}">
        <div class="reveal"><div class="slides"><section data-markdown>
        <script type="text/template">\n${markdown}</script></section></div></div>
        <script src="${revealFile('reveal.js')}"></script>
        <script src="${revealFile('plugin/markdown.js')}"></script>
        <script src="${revealFile('plugin/notes.js')}"></script>
        <script>Reveal.initialize({ plugins: [RevealMarkdown, RevealNotes], transition: 'none' })</script>`,
      ),
  },
  marp: {
    current: '.bespoke-marp-active',
    async build(markdown, path) {
      await writeFile(`${path}.md`, markdown);
      const cli = fileURLToPath(fromRoot('node_modules/@marp-team/marp-cli/marp-cli.js'));
      await promisify(execFile)(process.execPath, [cli, '--no-stdin', '--html', `${path}.md`, '-o', path]);
    },
  },
};

/** Returns the embed code for a Markdown lesson. */
export const lessonSnippet = async (tool, markdown) =>
  slideSnippet(tool, `${PAGE_FILE}?embed&lang=en#${await packPlan(single(markdown))}`);

function runSnippet(tool, nodes) {
  const scenario = deflateRawSync(`gossip 4\nprotocol rumor\nnodes ${nodes}\nat 0s inject 1\n`).toString('base64url');
  return slideSnippet(tool, `${PAGE_FILE}?embed&lang=en#run=1.${scenario}`);
}

/**
 * Writes a deck beside a copy of the built page, and returns its address. Slide N has the heading "Slide N.".
 * @param {keyof SLIDE_TOOLS} tool
 * @param {string} folder
 * @param {string[]} bodies
 */
export async function writeDeck(tool, folder, bodies) {
  const path = join(folder, `${tool}.html`);
  await mkdir(folder, { recursive: true });
  await copyFile(fromRoot(`www/dist/${PAGE_FILE}`), join(folder, PAGE_FILE));
  const slides = Array.from(bodies, (body, index) => `## Slide ${index + 1}.\n\n${body ?? 'Text'}`);
  await SLIDE_TOOLS[tool].build(slides.join('\n\n---\n\n'), path);
  return pathToFileURL(path).href;
}

/** Writes a deck with a run on slides 2 and 20, and a lesson of two steps on slide 9. */
export async function writeLongDeck(tool, folder) {
  const steps = `## One\n${block('inject 1\nview stage, sequence')}\n## Two\n${block('kill 2\nview stage, state')}`;
  const lesson = await lessonSnippet(tool, `# Week 3\n${block('gossip 4\nprotocol rumor\nnodes 6')}\n${steps}\n`);
  const bodies = { 1: runSnippet(tool, 5), 8: lesson, 19: runSnippet(tool, 7) };
  return writeDeck(tool, folder, Object.assign(Array(SLIDE_COUNT), bodies));
}

/** Describes what an embedded page shows. Runs in its frame. */
export function readFrame() {
  const stage = document.getElementById('stage');
  const canvas = stage?.querySelector('canvas.ground');
  if (!canvas?.width || !canvas.height) return null;
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  const counts = new Map();
  for (const pixel of new Uint32Array(data.buffer)) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const probe = document.createElement('canvas').getContext('2d');
  const has = (name) => {
    probe.fillStyle = getComputedStyle(stage).getPropertyValue(`--${name}`);
    probe.fillRect(0, 0, 1, 1);
    return counts.get(new Uint32Array(probe.getImageData(0, 0, 1, 1).data.buffer)[0]) > 100;
  };
  const views = [...document.querySelectorAll('.view[aria-busy=false]:has(svg text)')];
  return {
    isDrawn: has('paper') && (has('fresh') || has('knows')),
    status: document.getElementById('status').textContent,
    step: document.querySelector('.lesson[aria-busy=false]')?.dataset.step,
    views: views.filter((view) => !view.innerHTML.includes('NaN')).map((view) => view.dataset.view),
  };
}

/** Returns how far the frame on the current slide extends below that slide. Runs in the deck. */
function overflowOf(current) {
  const frame = document.querySelector(`${current} iframe`);
  const slide = frame.closest('.slides, section:not(.present)');
  return frame.getBoundingClientRect().bottom - slide.getBoundingClientRect().bottom;
}

/**
 * Plays a deck from `writeLongDeck` to its end and back by remote, and checks that each cluster is drawn and runs.
 * @param {keyof SLIDE_TOOLS} tool
 * @param {Driver} driver
 */
export async function playLongDeck(tool, { press, inDeck, inFrame }) {
  const { current } = SLIDE_TOOLS[tool];
  const eventually = (check) => expect(check).toPass({ timeout: TIMEOUT_MS, intervals: [50, 200] });
  const heading = () => inDeck((selector) => document.querySelector(`${selector} h2`)?.textContent, current);
  let slide = 1;
  const expectSlide = () => eventually(async () => expect(await heading()).toBe(`Slide ${slide}.`));
  const goTo = async (target) => {
    while (slide !== target) {
      await press(target > slide ? 'PageDown' : 'PageUp');
      slide += Math.sign(target - slide);
      await expectSlide();
    }
  };
  const expectFrame = async (index, expected) => {
    await eventually(async () => expect(await inFrame(index, readFrame)).toMatchObject({ isDrawn: true, ...expected }));
    expect(await inDeck(overflowOf, current)).toBeLessThanOrEqual(1);
  };
  const spreading = (nodes) => ({ status: expect.stringMatching(new RegExp(`[2-9] of ${nodes} `)) });
  const steps = [
    { step: 'custom/1', views: ['sequence'] },
    { step: 'custom/2', views: ['state'] },
  ];

  await expectSlide();
  // A page that is shown before it has started would not test anything.
  for (const index of [0, 1, 2]) {
    await eventually(async () =>
      expect(await inFrame(index, () => !!document.querySelector('#stage canvas'))).toBe(true),
    );
  }
  await goTo(2);
  await expectFrame(0, spreading(5));
  await goTo(9);
  await expectFrame(1, steps[0]);
  await press('PageDown');
  await expectFrame(1, steps[1]);
  await goTo(20);
  await expectFrame(2, spreading(7));
  await goTo(9);
  await expectFrame(1, steps[1]);
  await press('PageUp');
  await expectFrame(1, steps[0]);
  await goTo(2);
  await expectFrame(0, spreading(5));
}

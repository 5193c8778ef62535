// The arrows of earlier rounds recede, but a projector must still show who told whom.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const THEMES = readFileSync(new URL('../../../www/style/colors.css', import.meta.url), 'utf8').split('[data-theme');

function colorIn(theme, name) {
  const [, hex] = new RegExp(`--${name}: #(\\w{6})`).exec(theme);
  return [...Buffer.from(hex, 'hex')].map((channel) => channel / 255);
}

/** Relative luminance, as WCAG 2 defines it. */
function luminance(color) {
  const [red, green, blue] = color.map((one) => (one <= 0.04045 ? one / 12.92 : ((one + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

for (const scenario of ['rumor; nodes 16; at 0s inject 1', 'rumor; nodes 50; topology grid; at 0s inject 1']) {
  test(`arrows that brought news keep a contrast of 3:1 in both themes: ${scenario}`, () => {
    const { engine } = play(`protocol ${scenario}`, 30);
    const { scene } = stageOf(engine, STAGES.lesson, { asks: true, countsAside: true })();
    const causes = scene.arrows.filter(({ isCause }) => isCause);
    assert.ok(causes.filter(({ variant }) => variant === 'past').length > 10, 'many are from earlier rounds');
    for (const theme of THEMES) {
      const paper = colorIn(theme, 'paper');
      for (const { color, opacity } of causes) {
        const drawn = colorIn(theme, color).map((channel, i) => opacity * channel + (1 - opacity) * paper[i]);
        const [darker, lighter] = [luminance(drawn), luminance(paper)].sort((a, b) => a - b);
        assert.ok((lighter + 0.05) / (darker + 0.05) >= 3, `opacity ${opacity}`);
      }
    }
  });
}

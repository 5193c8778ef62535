// Formulas and remark's classes come out as their author wrote them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { words } from '../../../www/words/words.js';
import { load, projected } from '../lessons/load.js';

const { raw } = String;
const slide = (body) => load(`---\ndialect: remark\n---\n# Title\n\n---\n\n# A\n\n${body}\n`);
const lastStep = (track) => projected(track).at(-1);
const warnings = (track) => track.lesson.warnings.map(({ text }) => text);

test('a deck on failure detectors keeps its notation', async () => {
  const track = await load(
    readFileSync(new URL('../../fixtures/lessons/cases/detector-notation.md', import.meta.url), 'utf8'),
  );
  assert.deepEqual(lastStep(track).split(' | '), [
    'The class ◇P',
    '• The suspects are S = {a, b}.',
    '• Node i keeps Hᵢ, and node p keeps Hₚ.',
    '• Name one run that fools it.',
    '• Name one that does not.',
  ]);
});

test('no character of a formula vanishes', async () => {
  for (const [tex, expected, unknown] of [
    [raw`\{a\} \cup \\{b\\} \cup {c, d}`, '{a} ∪ {b} ∪ {c, d}'],
    [raw`\{informed\}`, '{informed}'],
    [raw`\Diamond \mathcal{S}, \Box p`, '◇S, □p'],
    [raw`\text{a, b} = 1{,}000`, 'a, b = 1,000'],
    [raw`\textcolor{red}{x} &lt; \|y\|`, 'x < ‖y‖'],
    [raw`\begin{pmatrix}1 & 2\end{pmatrix}`, '(1 2)'],
    ['T_{max} + H_q', 'Tₘₐₓ + H_q'],
    [raw`\texttt{max_size} + \mathit{last_seen} + T_max`, 'max_size + last_seen + T_max'],
    [raw`a_ix_i + p_iN + \sum_if(i)`, 'aᵢxᵢ + pᵢN + ∑ᵢf(i)'],
    [raw`\text{time_to_live}`, 'time_to_live'],
    [raw`x\_{t+1} + R\\\_1`, 'xₜ₊₁ + R_1'],
    [raw`x \in {\mathbb R}, y = {\frac 1 2}n`, 'x ∈ R, y = (1/2)n'],
    [raw`\frac{1}{2}\frac{3}{4} + e^\frac{1}{2}x`, '(1/2)(3/4) + e^(1/2)x'],
    [raw`S = {}, S \cup {p}, {q} \cap S`, 'S = {}, S ∪ {p}, {q} ∩ S'],
    [raw`{x \mid x > 0}`, '{x | x > 0}'],
    [raw`y = {x}^2 + \log{n}`, 'y = x² + log n'],
    [raw`2^{m}n + \frac{1}{2}\lambda`, '2^m n + (1/2)λ'],
    [raw`x\\_i = 50\\%`, 'x_i = 50%'],
    [raw`\begin{array}{cc}1 & 2\end{array}`, '1 2'],
    [raw`i \bmod n`, 'i mod n'],
    ['a & {b^', 'a & {b^'],
    [raw`a \textbackslash b`, raw`a \textbackslash b`, raw`\textbackslash`],
    [raw`\overset{a}{b}`, raw`\overset{a}{b}`, raw`\overset`],
  ]) {
    const track = await slide(`- $${tex}$\n- End`);
    assert.equal(lastStep(track), `A | • ${expected} | • End`);
    const texWarnings = warnings(track).filter((text) => text.includes('LaTeX'));
    assert.deepEqual(texWarnings, unknown ? [words.lessonWarnings.tex(unknown)] : [], tex);
  }
});

test('a fraction gets parentheses wherever it would merge with its neighbor', async () => {
  for (const [tex, expected] of [
    [raw`\frac{1}{k}(1-s)`, '(1/k)(1-s)'],
    [raw`2\frac{1}{n}`, '2(1/n)'],
    [raw`\log\frac{n}{2}`, 'log(n/2)'],
    [raw`\log_2{\frac{n}{2}}`, 'log₂(n/2)'],
    [raw`\frac1k\left(1-s\right)`, '(1/k)(1-s)'],
    [raw`\frac1k \ln s`, '(1/k) ln s'],
    [raw`2\,\textcolor{red}{\dfrac1n}`, '2 (1/n)'],
    [raw`{\frac12}^k + \frac{n}{2}!`, '(1/2)ᵏ + (n/2)!'],
    [raw`a/\frac{b}{c}`, 'a/(b/c)'],
    [raw`\frac{2\frac1n}{\frac{a}{b}}`, '(2(1/n))/(a/b)'],
    [raw`\frac{1}{n}`, '1/n'],
    [raw`p = \frac1n + \frac1k \le \frac12, q`, 'p = 1/n + 1/k ≤ 1/2, q'],
    [raw`\left(1-\frac1n\right)^k + \sqrt{\frac{n}{2}}`, '(1-1/n)ᵏ + √(n/2)'],
  ]) {
    assert.equal(lastStep(await slide(`- $${tex}$\n- End`)), `A | • ${expected} | • End`);
  }
});

test('a class around a list is removed, wherever its brackets are', async () => {
  const list = '- `a]` in $[0, 1)$\n- b[1]';
  for (const body of [`.x[${list}]`, `.x[\n${list}]`, `.x[${list}\n]`, `.x.y[.z[${list}]]`, `.x[\n.z[${list}]\n]`]) {
    assert.equal(lastStep(await slide(body)), 'A | • a] in [0, 1) | • b[1]', body);
  }
  for (const body of ['.hidden[- Secret\n- Secret]', '.x[.hidden[- Secret\n- Secret]]']) {
    assert.doesNotMatch(String(projected(await slide(body))), /Secret/, body);
  }
});

// Plays a scenario on the real engine and renders views of it to markup, without a browser.
import { readAct } from '../../../www/engine/acts.js';
import { readSpread } from '../../../www/engine/answer-summary.js';
import { VIEW_KINDS } from '../../../www/views/kinds.js';
import { loadEngine } from '../lessons/engine.js';

export const glue = await loadEngine();
export const PROJECTOR = { width: 1270, height: 500 };
export const WORKBENCH = { width: 710, height: 420 };
export const PHONE = { width: 455, height: 560 };

/** Returns a view source that stands at `seconds`. */
export function play(scenario, seconds) {
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 8; ${scenario}`));
  engine.seek(seconds * 1e6);
  const acts = engine.setup().commands.map(readAct);
  const run = { shown: engine.frame(engine.now()), clock: engine.now(), protocol: engine.protocol(), acts };
  const code = (node) => engine.code(node).advance(engine, 2 ** 31);
  const own = { code, spread: () => readSpread(engine) };
  const ask = async (name, ...args) => (name in own ? own[name](...args) : engine[name](...args));
  return { engine, run, client: { ask } };
}

export function markupOf(value) {
  if (Array.isArray(value)) return value.map(markupOf).join('');
  if (!value?.strings) return typeof value === 'symbol' ? '' : String(value).replaceAll('<', '&lt;');
  const parts = value.values.map((part, i) =>
    value.strings[i].endsWith('=') ? `"${markupOf(part)}"` : markupOf(part),
  );
  return String.raw({ raw: value.strings }, ...parts);
}

export async function view(source, spec, canvas = PROJECTOR) {
  const kind = VIEW_KINDS[spec.kind];
  const data = await kind.load(source, spec);
  const drawing = kind.draw(data, spec, { ...canvas, clock: source.run.clock });
  const markup = markupOf(drawing.body);
  const all = (pattern) => [...markup.matchAll(pattern)].map((match) => match[1]);
  return { ...drawing, data, markup, all, texts: all(/<text[^>]*>([^<]*)</g) };
}

// The engine's own record of the run on screen, from a second simulation, and what a picture may not contradict.
import { faceOf, nodesInSight } from '../../../www/stage/marks/nodes.js';
import { decimal, words } from '../../../www/words/words.js';
import { glue } from '../views/render.js';

/** An arrow may stay this long on the wall after its message has ended, in microseconds. */
const MAX_LINGER_US = 1_000_000;
/** Each message costs a replay, so a crowded frame is sampled. */
const MAX_ARROWS = 12;
const MAX_NODES = 32;
/** What an arrow inside a band may say instead of a value, by its kind of message. */
const EXCHANGE_LABELS = { state: ['state'], ask: ['request'], digest: ['versions'], hashes: ['hashes'] };
const RESENT = / \(resent after .*\)$/;

const textsOf = (rows) => rows.flatMap(({ items }) => items.map(({ text }) => text));
const sample = (all, limit) => all.filter((_, i) => i % Math.ceil(all.length / limit) === 0);

export class Record {
  /** How much has been checked. */
  counts = { frames: 0, arrows: 0, values: 0, cards: 0, views: 0 };
  #engine = null;
  #setup = '';
  #acts = [];

  /** Returns an engine that has only ever played forward to the moment of `run`. */
  at(setup, { acts, history, shown }) {
    const key = JSON.stringify({ ...setup, commands: [] });
    const added = acts.slice(this.#acts.length);
    const isSame = ({ at, text }, i) => acts[i]?.at === at && acts[i].text === text;
    const now = this.#engine?.now();
    const continues = key === this.#setup && now <= shown.now && this.#acts.every(isSame);
    if (continues && added.every(({ at }) => now <= at && at <= shown.now)) {
      for (const { at, text } of added) {
        this.#engine.advance(at, Infinity);
        this.#engine.command(text);
      }
    } else {
      this.#engine?.free();
      this.#engine = new glue.Workshop({ ...setup, commands: history.commands });
    }
    [this.#setup, this.#acts] = [key, acts];
    this.#engine.advance(shown.now, Infinity);
    return this.#engine;
  }

  /** Lists what is false in a scene of the stage. `lingerUs` is how far the clock came in the last second of play. */
  faultsOfScene(scene, setup, lingerUs = MAX_LINGER_US * scene.run.rate) {
    const engine = this.at(setup, scene.run);
    this.counts.frames += 1;
    const faults = [
      ...sample(scene.arrows, MAX_ARROWS).map((arrow) => this.#faultOfArrow(arrow, scene, engine, lingerUs)),
      ...this.#faultsOfNodes(scene, engine),
      ...this.#faultsOfCards(scene, engine),
    ];
    if (nodesInSight(scene).length === 0) faults.push('the stage shows no node');
    if (scene.clock !== engine.now()) faults.push(`the clock is at ${scene.clock}, and the nodes at ${engine.now()}`);
    return faults.filter(Boolean);
  }

  #faultOfArrow({ message, label, variant, isCause: isLasting }, scene, engine, lingerUs) {
    const { kinds, view, clock, flights, arrows } = scene;
    this.counts.arrows += 1;
    const { from, to, kind, sent_at: sentAt } = message;
    const name = `the arrow ${from} → ${to} (${kinds[kind].name}, sent at ${sentAt})`;
    // A node can send several messages of one kind to one peer at once.
    const cards = engine.contents(message);
    const rows = cards.flatMap((card) => card.rows);
    // What a node sends as it starts has no card.
    const sent = engine.message(from, to, kind, sentAt);
    if (!sent || (cards.length === 0 && sentAt > 0) || sentAt > clock) return `${name} is no message`;
    if (variant === 'lost' && cards.length === 1 && cards[0].outcome === 'delivered') return `${name} is drawn as lost`;
    const oldest = Math.min(clock - lingerUs, view.trail ? view.since : Infinity);
    // What changed a node in this step stays, and so does the request that it answers.
    const isKept = view.step && arrows.some((one) => one.variant === 'news' && [from, to].includes(one.message.to));
    // An exchange keeps its earlier messages while it is drawn.
    const isInBand = scene.exchanges.some((exchange) => exchange.arrows.some((one) => one.message === message));
    const isCause = isLasting || isKept || isInBand || (view.step && view.paths);
    if (cards.length === 1 && sent.arrives_at < oldest && !isCause) return `${name} has outlived its message`;
    const spec = view.messages?.[kinds[kind].name];
    const said = variant === 'lost' ? label?.replace(/ \((lost|blocked)\)$/, '') : label?.replace(RESENT, '');
    // A lesson's own label says what a kind of message is for.
    if (!said || said === kinds[kind].label || spec?.label) return '';
    if (isInBand && EXCHANGE_LABELS[kinds[kind].name].some((id) => said === words.marks.exchange.contents[id]))
      return '';
    // Some rows stand for an update without naming it: a Consul registration, or a program's key and version.
    const standsFor = ({ origin, version }, { key, node, items, ...row }) =>
      key === `name:${origin ? `x${origin}` : 'lunch'}`
        ? items[0].number === version
        : node === origin && row.version === version;
    const updates = [...flights.told, ...engine.inspect(from).known].filter((update) =>
      rows.some((row) => standsFor(update, row)),
    );
    const carried = [...textsOf(rows), ...updates.map(({ name }) => name)];
    if (['request', 'exchange'].includes(kinds[kind].name) && !flights.believes) {
      carried.push(...(updates.length > 0 ? updates.map((one) => words.marks.pushPull(one.name)) : [words.marks.pull]));
    }
    const isTrue = carried.includes(said) || said.split(', ').every((part) => carried.includes(part));
    return isTrue ? '' : `${name} says “${said}”, but carries “${textsOf(rows).join(', ')}”`;
  }

  #faultsOfNodes(scene, engine) {
    const nodes = sample(nodesInSight(scene), MAX_NODES).map((index) => index + 1);
    const { state, estimates = [] } = engine.frame(engine.now());
    if (String(state) !== String(scene.frame.state)) return ['the nodes are those of another run or moment'];
    if (nodes.length === 0 || scene.view.eyes || scene.layout.style === 'dots') return [];
    return engine.cards({ nodes }).flatMap(({ node, truth, rows }) => {
      const { look, lines } = faceOf(scene, node - 1);
      const drawn = look.cross || look.ghost ? 'crashed' : look.paused ? 'paused' : 'running';
      if (drawn !== truth) return `node ${node} is ${truth}, but drawn as ${drawn}`;
      if (scene.coloring.lines?.(scene.frame, node - 1) !== null || truth === 'crashed') return [];
      this.counts.values += lines.length;
      const held = rows.filter(({ status }) => status !== 'missing');
      const items = held.flatMap(({ items }) => items.filter(({ status }) => status !== 'missing'));
      const texts = textsOf([{ items }]);
      const estimate = node <= estimates.length && decimal(estimates[node - 1], 1);
      const wrong = lines.filter((line) => !texts.includes(line) && line !== estimate);
      return wrong.map((line) => `node ${node} shows “${line}”, but holds “${textsOf([{ items }]).join(', ')}”`);
    });
  }

  #faultsOfCards({ frame }, engine) {
    return Object.entries(frame.attached?.cards ?? {}).flatMap(([node, rows]) => {
      this.counts.cards += 1;
      const held = engine.cards({ nodes: [Number(node)] })[0].rows.filter(({ status }) => status !== 'missing');
      const [shown, real] = [rows, held].map((some) => textsOf(some).join(', '));
      return shown === real ? [] : `the card of node ${node} shows “${shown}”, but it holds “${real}”`;
    });
  }

  /** Lists what is false in the markup of a view. */
  faultsOfView(markup, setup, run) {
    const engine = this.at(setup, run);
    this.counts.views += 1;
    const faults = [];
    if (!/<(circle|rect|path)\b/.test(markup)) faults.push('it is empty');
    if (/NaN|undefined|Infinity|\{\w+\}</.test(markup.replace(/@\w+="[\s\S]*?"(?=[\s>])/g, ''))) {
      faults.push('it has a value that is missing');
    }
    for (const [, node, drawn] of markup.matchAll(/data-node="(\d+)" data-truth="(\w+)"/g)) {
      const { up } = engine.inspect(Number(node));
      if (up && drawn === 'crashed') faults.push(`node ${node} is up, but drawn as crashed`);
    }
    const arrows = [
      ...markup.matchAll(/data-message="(.*?)" data-from="(\d+)" data-to="(\d+)"[^>]*?data-sent="(\d+)"/g),
    ];
    for (const [, name, ...numbers] of sample(arrows, MAX_ARROWS / 4)) {
      this.counts.arrows += 1;
      const [from, to, sentAt] = numbers.map(Number);
      const kind = run.protocol.messages.findIndex((one) => one.name === name);
      const isReal = engine.contents({ from, to, kind, sent_at: sentAt }).length > 0;
      if (!isReal) faults.push(`the arrow ${from} → ${to} (${name}, sent at ${sentAt}) is no message`);
    }
    return faults;
  }
}

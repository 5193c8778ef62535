// Presses every control, card entry and key under random restrictions, in every system.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { initialSetting } from '../../../www/engine/acts.js';
import { allowedActions, boxesOf } from '../../../www/tools/share/restriction.js';
import { shaped } from '../../../www/tools/share/shape.js';
import { deedName } from '../../../www/tools/workbench/deeds.js';
import { words } from '../../../www/words/words.js';
import { app, frame, press } from '../app/app.js';
import { nameOf } from '../app/names.js';
import { all, cardButtons, click, inspectorButtons, visit } from '../app/restricted.js';
import { Random } from '../random-play/random.js';
import { EXHAUSTIVE, everyNth } from '../sampling.js';

const SEEDS = EXHAUSTIVE ? [1, 2, 3] : [1];
/** The link's own commands, which leave a node in each state. */
const FAULTS = 'at 0s kill 2; at 0s freeze 3; at 0s cut 4 | 5';
/** The verbs that a teacher expects each box to govern. A protocol's own commands go by their labels. */
const VERBS = {
  inject: ['inject', 'remove'],
  kill: ['kill'],
  restart: ['restart'],
  antiEntropy: ['anti-entropy'],
  partition: ['partition', 'cut', 'isolate', 'heal', 'block-udp'],
  rollingRestart: ['rolling'],
  pauseNode: ['freeze', 'thaw'],
  slowDown: ['slow'],
  addNode: ['add-node', 'join', 'meet', 'leave', 'decommission'],
  drop: ['drop'],
  put: ['put'],
  get: ['get'],
};
/** These have runs of their own, which no restriction binds. */
const TOOLS = ['lessons', 'program', 'lab', 'cluster', 'findFailure'];

/** The commands that the visitor has given, and what the page has said, since the latest press. */
const given = [];
const said = [];
for (const [owner, method, calls] of [
  [app.session, 'command', given],
  [app, 'say', said],
]) {
  const original = owner[method].bind(owner);
  owner[method] = (text, ...rest) => {
    calls.push(text);
    return original(text, ...rest);
  };
}

/** The number of presses that have not ended. One that waits for an animation holds up all later ones. */
let unfinished = 0;
const pressGate = app.gate.press.bind(app.gate);
app.gate.press = (...action) => {
  unfinished += 1;
  return pressGate(...action).finally(() => {
    unfinished -= 1;
  });
};

function boxOf(verb, boxes) {
  const common = Object.keys(VERBS).find((box) => VERBS[box].includes(verb));
  if (common) return common;
  if (verb === app.run.shown.questions?.services?.command) return 'own';
  const label = deedName(app.protocol.deeds.find(({ name }) => name === verb));
  return boxes.find((box) => box.label === label)?.name ?? 'deed';
}

const settingOf = (name) => String(app.setup[name] ?? initialSetting(app.run, name));
/** Actions that need no run change only the page's look, or open a dialog. */
const actsOnRun = (name) => !TOOLS.includes(name) && app.gate.actions[name].needs !== 'nothing';
const usable = (buttons) => buttons.filter(({ disabled, dataset }) => !disabled && actsOnRun(dataset.action ?? 'play'));

async function workbenchTab(selector, tab) {
  if (!app.session.modes.has('workbench')) await press('workbench');
  await frame(0);
  await click(document.querySelector(tab));
  return all(selector);
}

async function opening(action, selector) {
  if (app.gate.isAllowed(action)) await press(action);
  return all(selector);
}

async function messageButtons() {
  await press('message');
  return app.run.tracked ? cardButtons({ message: app.run.tracked }) : [];
}

/** Each opens a part of the page, and returns its buttons. */
const PANELS = {
  page: async () => all('#deck button, #top button[data-action], #top .name'),
  ...Object.fromEntries([[1], [2], [3], [1, 4]].map((nodes) => [`card of ${nodes}`, () => cardButtons({ nodes })])),
  'card of a link': () => cardButtons({ link: [1, 6] }),
  'card of a cut link': () => cardButtons({ link: [4, 5] }),
  'card of a message': messageButtons,
  'card of the cluster': () => cardButtons({}),
  'title menu': () => opening('title', '.title-menu[open] :is(.systems, .shapes) button:first-child'),
  'rolling restart': () => opening('rollingRestart', '.rolling-menu[open] button:not(.primary)'),
  'sheet of a live node': () => inspectorButtons(1),
  'sheet of a dead node': () => inspectorButtons(2),
  'More in the workbench': () => workbenchTab('#more button[data-action]', '#views-tab-cluster'),
  settings: () => workbenchTab('.stepper:has([id^=set-]) button:last-child', '#views-tab-cluster'),
};

/** A visitor of one link. Each press starts from the link's own run. */
class Visitor {
  /** The boxes whose commands were given. */
  used = new Set();

  constructor(text, boxes, unticked, lock) {
    const names = boxes.map(({ name }) => name);
    const link = shaped('', '', { show: 'page', only: allowedActions(names, unticked), lock });
    const fixed = unticked.includes('title') ? ['protocol', 'nodes', 'topology'] : [];
    Object.assign(this, { text, boxes, unticked, query: link.slice(0, -1), fixed: [...lock, ...fixed] });
  }

  async arrive() {
    for (const dialog of all('dialog[open]')) dialog.close();
    if (app.navigation.experiment.isOpen) await press('closeWhatIf');
    for (const mode of ['presenter', 'dark']) app.session.modes.set(mode, false);
    await press('closeWorkbench');
    await press('cancel');
    if (given.length > 0 || app.setup !== this.setup) await visit(this.query, this.text);
    this.setup = app.setup;
    given.length = 0;
  }

  async check(what, act, isOffered) {
    const before = this.fixed.map(settingOf);
    said.length = 0;
    await act();
    while (unfinished > 0) await frame();
    const context = `${what}, with ${this.query}`;
    for (const command of given) {
      const [verb, setting] = command.split(' ');
      if (verb === 'set') assert.ok(!this.fixed.includes(setting), `${context}: ${command}`);
      else this.used.add(boxOf(verb, this.boxes));
      assert.ok(!this.unticked.some((box) => this.used.has(box)), `${context}: ${command}`);
    }
    // Another system may lack a setting, or have another default for it.
    if (this.text.includes(`protocol ${app.setup.protocol};`) || this.fixed.includes('protocol')) {
      assert.deepEqual(this.fixed.map(settingOf), before, context);
    }
    if (isOffered) assert.ok(!said.includes(words.refused.restricted), `${context}: offered, but refused`);
    await this.arrive();
  }

  async pressButtons() {
    const pressed = new Set();
    for (const [panel, show] of Object.entries(PANELS)) {
      while (true) {
        const idOf = (button, index) => `${panel}: ${button.dataset.action ?? index} ${nameOf(button)}`;
        const next = usable(await show())
          .map((button, index) => ({ button, id: idOf(button, index) }))
          .find(({ id }) => !pressed.has(id));
        if (!next) break;
        pressed.add(next.id);
        await this.check(next.id, () => click(next.button), true);
      }
      await this.arrive();
    }
  }

  async pressKeysAndNodes() {
    for (const key of app.gate.names.filter(actsOnRun).flatMap((name) => app.gate.actions[name].keys ?? [])) {
      const modifiers = { ctrlKey: key.includes('Ctrl+'), shiftKey: key.includes('Shift+') };
      const event = new KeyboardEvent('keydown', { key: key.replace(/^(\w+\+)+/, ''), ...modifiers, bubbles: true });
      await this.check(`key ${key}`, async () => {
        document.body.dispatchEvent(event);
        await frame();
      });
    }
    for (const node of [1, 2]) await this.check(`node ${node}`, () => press('strike', node));
  }
}

// The Python editor opens the runs of `program`.
const systems = app.catalog.protocols.filter(({ name }) => name !== 'program');

for (const [index, { name, knobs, default_nodes: nodes }] of everyNth(4, [...systems.entries()])) {
  for (const seed of SEEDS) {
    test(`${name}, seed ${seed}: the visitor gives no forbidden command, and changes no locked setting`, async (t) => {
      const random = new Random(100 * seed + index);
      // The page draws nodes and seeds of its own.
      const draws = new Random(seed);
      t.mock.method(Math, 'random', () => draws.below(1e6) / 1e6);
      const text = `protocol ${name}; topology mesh; nodes ${Math.max(6, nodes ?? 0)}; ${FAULTS}`;
      await visit('', text);
      // Previous run and Undo must not lead to the previous test's run.
      await app.open(app.done);
      const boxes = boxesOf(app);
      const unticked = boxes.map((box) => box.name).filter(() => random.chance(50));
      const settings = ['protocol', 'nodes', 'topology', 'seed', ...knobs.map((knob) => knob.name)];
      const lock = settings.filter(() => random.chance(30));
      const visitor = new Visitor(text, boxes, unticked, lock);
      await visitor.arrive();
      await visitor.pressButtons();
      await visitor.pressKeysAndNodes();
      // Not every run has a message to drop, or another command.
      const expected = boxes.map((box) => box.name).filter((box) => box === 'own' || (box in VERBS && box !== 'drop'));
      const unused = expected.filter((box) => !unticked.includes(box) && !visitor.used.has(box));
      assert.deepEqual(unused, [], `allowed by ${visitor.query}, but never given`);
    });
  }
}

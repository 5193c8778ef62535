/**
 * Real nodes: the page comes from one of them, or from the laptop between the phones of a class; it plays what they tell. Phones do what
 * buttons say; what is done to processes is done by hand.
 */
import { everybody, fitting, isUp as isLive } from '../../actions/targets.js';
import { isServedAs } from '../../session/address.js';
import { el } from '../../ui/dom.js';
import { firstLiving, isUp } from '../../engine/frame.js';
import { button } from '../../actions/buttons.js';
import { keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { Classroom } from './classroom.js';
import { exerciseCaption } from './exercise.js';
import { Gathering } from './gathering.js';
import { drawNames } from './names.js';
import { Phone } from './phone.js';
import { Watching } from './watching.js';

/** @typedef {import('../../app.js').App} App */

/** What phones speak, without phones: the same number as in many a class. */
const SIMULATED = Object.freeze({ protocol: 'swim', nodes: 30, seed: 1, topology: 'mesh', knobs: {}, commands: [] });

/** Actions that neither processes nor phones can carry out. */
const SIMULATED_ONLY = ['pauseNode', 'resumeNode', 'leave', 'join', 'addNode', 'cutLink', 'restoreLink', 'drop',
  'wipe', 'blockIncoming', 'slowDown', 'speedUp'];
/** @type {import('../../actions/gate.js').Action} */
const REFUSED = { isRefused: true, can: () => true, act: (app) => app.say(words.card.real) };

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, view } = app;
  const watching = new Watching(app, caption);
  const host = el('div', { className: 'real' });
  app.region('over').append(host);
  host.addEventListener('mousedown', keepFocus);

  /** @param {'kill' | 'restart' | 'strike'} name @param {(...args: any[]) => unknown} act  In the place of its usual deed, while real processes are on screen. */
  const instead = (name, act) => ({ act: (/** @type {App} */ one, /** @type {any[]} */ ...args) => (watching.room ? app.gate.declared(name).act(one, ...args) : act(...args)) });
  /** How to do it. @param {number} node */
  const strike = (node) => {
    if (watching.isForeign(node)) return app.say(words.real.deaf(node));
    return app.say(isUp(run.shown, node - 1) ? words.real.kill(node) : words.real.restart(node, watching.port(node)));
  };
  const firstDead = () => run.shown.state.findIndex((_, i) => !isUp(run.shown, i)) + 1;
  const classroom = isServedAs('class') ? ofClass(app, watching) : null;

  function caption() {
    if (watching.room?.isLost) return words.classroom.lost;
    if (watching.room) return watching.room.faces.phones === 0 ? words.classroom.scan : '';
    if (watching.unanswered > 0) return words.real.unanswered(watching.unanswered);
    return watching.isOn ? exerciseCaption(run.shown, view, (node) => watching.port(node)) : '';
  }

  return {
    actions: {
      live: { needs: 'turn', can: () => watching.isOn, act: () => watching.catchUp() },
      ...classroom?.actions,
    },
    overrides: {
      real: {
        ...Object.fromEntries(SIMULATED_ONLY.map((name) => [name, REFUSED])),
        // Real nodes cannot start over, and a simulation in their place would look the same.
        newRun: { ...REFUSED, place: undefined },
        inject: { act: (_, nodes = view.chosen) => watching.write(nodes.length > 0 ? [...nodes] : [firstLiving(run.shown)]) },
        kill: instead('kill', (nodes = view.chosen) => strike(fitting(app, nodes, isLive)[0] ?? firstLiving(run.shown))),
        restart: instead('restart', (nodes = [firstDead()]) => strike(nodes[0])),
        cutOff: { can: () => watching.room !== null && !run.shown.cut, act: cutOffPhones },
        strike: instead('strike', strike),
        partition: { can: () => watching.room !== null && (Boolean(run.shown.cut) || run.shown.up > 1) },
      },
    },
    stage: { above: [(context, scene) => watching.room && drawNames(context, scene, watching.room.faces.names)] },
    routes: { phone: async () => new Phone(app.client) !== null, real: (_, signal) => enter(watching, signal) },
    frame: () => watching.frame(),
    tempo: () => watching.tempo,
    paint() {
      app.session.modes.set('real', watching.isOn);
      render(watching.isOn && !watching.room?.isLost ? html`${watching.live ? html`<p>${words.real.live}</p>` : button(app, 'live', { look: 'primary' })}` : nothing, host);
      classroom?.paint();
    },
  };
};

/**
 * The relay between the phones knows only partitions.
 * @param {App} app
 * @param {number[]} nodes
 */
function cutOffPhones(app, nodes) {
  const rest = everybody(app).filter((node) => !nodes.includes(node));
  return app.command(`partition ${nodes} | ${rest}`, words.did.cutOff(nodes));
}

/** Shows what is behind this page's own address. @param {Watching} watching @param {AbortSignal} [signal] */
const enter = (watching, signal) =>
  watching.open(location.host + location.pathname.replace(/\/$/, ''), isServedAs('class') ? new Classroom() : undefined, signal);

/** What there is only in class. @param {App} app @param {Watching} watching */
function ofClass(app, watching) {
  const host = el('section', { className: 'gathering' });
  app.region('side').before(host);
  /** @type {Gathering | null} */
  let gathering = null;
  let isOpen = true;
  return {
    /** @type {import('../../actions/gate.js').Actions} */
    actions: {
      gather: {
        needs: 'picture',
        place: 'wide',
        on: () => isOpen && watching.room !== null,
        /** From a simulation it leads back to the phones. */
        act() {
          isOpen = !isOpen || !watching.room;
          return watching.room ?? enter(watching);
        },
      },
      simulateClass: { needs: 'picture', act: () => app.fresh(SIMULATED) },
    },
    paint() {
      host.hidden = !isOpen || !watching.room || watching.room.isLost;
      if (watching.room) (gathering ??= new Gathering(app, host)).draw(watching.room);
    },
  };
}

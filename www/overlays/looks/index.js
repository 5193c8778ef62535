/** Other ways to look at a run: colors that tell a number, places that tell how the news came to each node, and its way to one of them. */
import { heardLast } from '../../engine/frame.js';
import { forceLayout, foundingGraph, needsForceLayout } from '../../stage/layout/shaped.js';
import { frameLoop } from '../../ui/frame-loop.js';
import { words } from '../../words/words.js';
import { colorings } from './colorings.js';
import { placeRounds } from './rounds.js';
import { drawPaths } from './spread.js';
import { kinOf, placeTree } from './tree.js';
import { drawBranches, drawWay, links } from './ways.js';

/** The one after the chosen one, and after the last the first. @template {{ name: string }} T @param {readonly T[]} list @param {string} name */
const next = (list, name) => list[(list.findIndex((one) => one.name === name) + 1) % list.length];

/** @type {import('../../app.js').Part} */
export default (page) => ({
  /** Lays out a graph a slice at a time, before the stage would do it all at once. */
  frame() {
    for (const frame of [page.run.shown, page.beside?.run.shown]) {
      if (!frame || !needsForceLayout(frame)) continue;
      if (!forceLayout.value) forceLayout.loadInBackground(page.notice, () => page.refresh());
      else if (!forceLayout.value.advanceForce(...foundingGraph(frame))) frameLoop.wake();
    }
  },
  /** An update's path, a node's own view or a followed message would hide what a command does to the cluster. */
  async command() {
    Object.assign(page.view, { followed: 0, eyes: 0 });
    await page.run.track(null);
  },
  stage: {
    colorings,
    arrangements: [{ name: 'rounds', moves: true, place: placeRounds }, { name: 'tree', moves: true, place: placeTree }],
    kin: kinOf,
    below: [drawBranches, links],
    behind: [drawPaths],
    above: [drawWay],
  },
  actions: {
    color: {
      keys: ['c'],
      needs: 'picture',
      act(app) {
        const { repertoire, run, protocol, view } = app;
        const { name } = next(repertoire.colorsFor(run.shown, protocol.groups).filter(({ reigns }) => !reigns), view.color);
        Object.assign(view, { color: name, eyes: 0, about: 0 });
        app.say(words.picture.colored(words.stage.colors[name]));
      },
    },
    arrange: {
      keys: ['a'],
      needs: 'picture',
      act(app) {
        const { name } = next(app.repertoire.arrangements, app.view.arrange);
        app.view.arrange = name;
        app.say(words.picture.arranged(words.stage.arrangements[name]));
      },
    },
    /** The selected node's news, or that of whoever heard last; once more, nobody's. */
    follow: {
      keys: ['f'],
      needs: 'picture',
      on: ({ view }) => view.followed > 0,
      act(app) {
        const { view, run } = app;
        const was = view.followed;
        view.followed = was ? 0 : view.selected || heardLast(run.shown);
        if (view.followed) app.say(words.picture.following(view.followed));
        else if (!was) app.say(words.refused.nothingToFollow);
      },
    },
  },
});

/** Where nodes tell the living from the dead: what they believe of each other. */
import { firstLiving, isMistaken, isUp } from '../../engine/frame.js';
import { beliefWord, count, presence, words } from '../../words/words.js';
import { drawBeliefBadges } from './badges.js';
import { ABOUT, AWARE, VERDICTS } from './colorings.js';
import { drawCountdownName, drawCountdownRings } from './countdowns.js';

/** @import { Frame } from '../../engine/types.js' */

/** Among more nodes nobody follows a single suspicion, only what becomes of a crash that somebody brought about. */
const WATCHED_NODES = 120;

const NOTHING = Object.freeze({ cases: [], crashes: [] });

/** The cluster through one node's eyes. @param {Frame} frame */
export function eyesSentence(frame) {
  const counts = [0, 0, 0, 0, 0];
  for (const belief of frame.sight) counts[belief] += 1;
  const wrong = frame.sight.filter((belief, index) => isMistaken(belief, isUp(frame, index))).length;
  if (!isUp(frame, frame.eyes - 1)) return words.eyes.blind(frame.eyes, presence(frame.state[frame.eyes - 1]));
  return words.eyes.sees(frame.eyes, counts.flatMap((number, belief) => (number > 0 ? [`${count(number)} ${beliefWord(belief)}`] : [])), wrong);
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const { run, journal } = app;
  const isListed = () => run.shown.believes && (run.shown.nodes <= WATCHED_NODES || run.acts.some(({ at, verb }) => verb === 'kill' && at <= run.shown.now));
  return {
    stage: { colorings: (frame) => (frame.believes ? [ABOUT, AWARE, VERDICTS] : []), above: [drawCountdownRings, drawBeliefBadges, drawCountdownName] },
    async read() {
      journal.detection = isListed() ? await app.client.ask('detection') : NOTHING;
    },
    sentence: () => (run.shown.eyes ? eyesSentence(run.shown) : ''),
    actions: {
      /** The cluster as the selected node, or the first living one, believes it to be; once more, as it is. */
      eyes: {
        keys: ['y'],
        needs: 'picture',
        can: () => run.shown.believes,
        on: ({ view }) => view.eyes > 0,
        act({ view }) {
          const again = view.eyes > 0 && (view.eyes === view.selected || !view.selected);
          view.eyes = again ? 0 : view.selected || firstLiving(run.shown);
          return app.say(view.eyes ? '' : words.picture.asItIs);
        },
      },
    },
  };
};

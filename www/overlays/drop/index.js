/** Drops a message. If it has already arrived, the run goes back to when it was sent, and branches. */

import { Refusal } from '../../engine/client.js';
import { FATE, fateOf } from '../../engine/frame.js';
import { endOf } from '../../stage/flights.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */
/** @import { MessageName } from '../../engine/types.js' */

/**
 * Goes to a moment at which the message has not arrived, and drops it.
 * @param {App} app
 * @param {MessageName} name
 * @param {number} now
 * @returns {Promise<number>} When the stage shows its loss.
 */
async function rewindAndDrop(app, name, now) {
  const { run, protocol } = app;
  await run.track(name);
  // The run forgets old messages.
  if (!run.frame.tracked) await run.seek(name.sent_at);
  const message = run.frame.tracked;
  await run.track(null);
  if (!message || fateOf(message.fate) !== FATE.ARRIVES) {
    throw new Refusal({ field: 'command', message: words.card.message.neverArrives });
  }
  const { from, to, sent_at: sent, arrives_at: due } = message;
  const kind = protocol.messages[name.kind];
  // In a synchronous round, a message takes no time, and is dropped just before it is sent.
  const before = due > sent ? Math.floor((sent + due) / 2) : Math.max(0, due - 1);
  await run.seek(sent <= now && now < due ? now : before);
  app.journal.rewind(run.frame.now);
  const did = words.why.dropped(kind.label, from, to);
  await app.command(`drop ${from} > ${to} ${kind.name} ${due}us`, did);
  app.say(did);
  return Math.ceil(sent + (due - sent) * endOf(FATE.LOST));
}

/** @param {App} app */
async function drop(app, name = app.run.tracked) {
  if (!name) return app.say(words.card.message.none);
  const { run, session } = app;
  session.leaveScript();
  const { playing, history } = run;
  const now = Math.max(run.goal, run.frame.now);
  session.pause();
  try {
    const lostAt = await rewindAndDrop(app, name, now);
    if (!playing && lostAt > run.frame.now) await run.seek(lostAt);
  } catch (error) {
    if (error instanceof Refusal && `${run.history.commands}` === `${history.commands}`) await run.seek(now);
    throw error;
  } finally {
    session.setPlaying(playing);
  }
}

/** @type {import('../../app.js').Part} */
export default (app) => ({
  actions: {
    drop: { keys: ['Delete'], gives: 'drop', act: drop },
    /** Pauses, so that the message stays in the diagram from which it was picked, and opens its card there. */
    selectMessage: {
      needs: 'picture',
      async act(_, /** @type {MessageName} */ message) {
        const box = document.activeElement?.getBoundingClientRect();
        const point = box && { x: box.left + box.width / 2, y: box.top + box.height / 2 };
        app.session.pause();
        await app.track(message);
        if (app.run.tracked) await app.press('card', { message, point });
      },
    },
  },
});

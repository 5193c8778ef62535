/** What a run of any size and protocol has to say, where the opening's table does not apply. It says only what the engine has reported. */
import { NODE, downIn, spreadingIn } from '../engine/frame.js';
import { zoneName } from '../stage/layout/grid.js';
import { translated, words } from '../words/words.js';
import { declaredCaption, settingNow } from './declared.js';
import { estimateCaption } from './estimates.js';

/** Up to so many nodes each event is told. */
const NARRATED = 12;
/** Of more it is told how long it takes, not how. */
const RULE_TOLD = 120;
/** What is worth a sentence; messages come and go too fast to be read. */
const TOLD = new Set(['learned', 'repaired', 'wrote', 'forgot', 'down', 'up', 'belief', 'accused', 'said', 'takeover']);

/** @param {import('../app.js').App} app */
export function clusterStory(app) {
  const { run: { shown: frame }, journal } = app;
  const say = words.cluster;
  const unaware = frame.up - frame.knows;
  const turn = journal.lines.findLast(({ kind }) => /^(down|up|takeover|said|wrote)$/.test(kind));
  if (turn?.kind === 'takeover' || turn?.kind === 'said') return `${translated(turn.text).replace(/\.$/, '')}.`;
  if (frame.up === 0) return say.allDead;
  if (frame.estimates.length > 0) return estimateCaption(app);
  if (frame.updates === 0) return declaredCaption(app, 'opening') || (frame.believes ? say.killOne : frame.cut ? say.splitInject : say.inject);
  const forgetful = forgetfulNode(app);
  if (forgetful) return say.lostInRestart(forgetful, frame.watched_says ?? '');
  // In a data store, Inject and a write are easily taken for the same thing.
  const write = app.protocol.deeds.find(({ name }) => name === 'put');
  if (write && !frame.cut) return unaware === 0 ? say.notStored(frame.watched_name ?? '', write.label) : say.metadata(frame.watched_name ?? '', unaware);
  if (frame.watched_says) return newsStory(app, frame.watched_says);
  if (unaware === 0) return frame.up === frame.nodes ? say.allKnow(frame.nodes) : downIn(frame) === 0 ? say.allThereKnow(frame.up) : say.livingKnow(frame.up);
  const spreading = spreadingIn(frame);
  if (spreading === 0 && frame.in_flight === 0 && frame.anti_entropy === false) return say.stopped(unaware);
  if (frame.nodes > NARRATED) return say.spreading(spreading, unaware);
  const event = journal.lines.findLast(({ kind }) => TOLD.has(kind));
  if (event?.kind === 'learned') return say.heard(event.node, event.peer);
  return event ? `${translated(event.text)}.` : '';
}

/**
 * Returns the node that restarted last, if it had the latest update before and lacks it now; otherwise 0.
 * @param {import('../app.js').App} app
 */
function forgetfulNode({ run: { shown }, journal: { lines } }) {
  const node = lines.findLast(({ kind }) => kind === 'up')?.node;
  if (!node || (shown.state[node - 1] & (NODE.UP | NODE.KNOWS)) !== NODE.UP) return 0;
  const learned = lines.findLast((line) => line.node === node && ['learned', 'wrote'].includes(line.kind));
  // Two updates can have the same words.
  const { origin, version } = learned?.update ?? {};
  return origin === shown.watched_origin && version === shown.watched_version ? node : 0;
}

/** News with words among many. @param {import('../app.js').App} app @param {string} value */
function newsStory(app, value) {
  const { run, run: { shown } } = app;
  const say = words.cluster;
  const missed = shown.up - shown.knows;
  const spreading = spreadingIn(shown);
  if (missed === 0) return shown.up === shown.nodes ? say.allSay(shown.nodes, value) : say.livingSay(shown.up, value);
  const alone = shown.cut ? silentZone(run) : 0;
  if (alone) return say.zoneCutOff(words.stage.zone(zoneName(alone)));
  if (spreading === 0 && shown.in_flight === 0 && shown.anti_entropy === false) return say.neverHeard(missed);
  if (shown.nodes > RULE_TOLD) return say.began(shown.nodes, run.clock - (run.acts.find(({ verb }) => verb === 'inject')?.at ?? 0));
  const fanout = settingNow(app, 'mode') === 'push' ? Number(settingNow(app, 'fanout')) : 0;
  return fanout ? say.rule(shown.nodes, fanout) : declaredCaption(app, 'spreading') || say.spreading(spreading, missed);
}

/** The first zone in which nobody has heard though others have; 0 = none. @param {import('../session/run.js').Run} run */
function silentZone({ zones, shown }) {
  const heard = new Set(zones.filter((_, i) => (shown.state[i] & NODE.KNOWS) !== 0));
  return zones.find((zone) => !heard.has(zone)) ?? 0;
}

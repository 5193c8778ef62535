// What the stage must show, and may not, while it asks a question. The engine is a separate replay of the run.
import { FATE, fateOf } from '../../../www/engine/frame.js';
import { distanceTo } from '../../../www/stage/layout/boxes.js';
import { pathBetween, pointAt, shareAtCrossing } from '../../../www/stage/layout/paths.js';
import { arrowsAt, findingsAt, narrativeOf } from '../../../www/stage/narrative.js';

/** How much has been checked. */
export const counts = {
  boldArrows: 0,
  boldInFlight: 0,
  told: 0,
  foundOut: 0,
  besideWalls: 0,
  atCuts: 0,
  alongLinks: 0,
};

const NEWS = ['news', 'past'];

const nameOf = ({ kinds }, { from, to, kind, sent_at: sent }) =>
  `${kinds[kind].name} ${from} → ${to}, sent at ${sent},`;

function faultOfBoldArrow(scene, { message, isCause }, engine) {
  counts.boldArrows += 1;
  const sent = engine.message(message.from, message.to, message.kind, message.sent_at);
  if (!sent || message.sent_at > scene.clock) return 'is no message';
  if (sent.arrives_at > scene.clock) counts.boldInFlight += 1;
  return isCause && fateOf(sent.fate) !== FATE.ARRIVES ? 'is a cause, but does not arrive' : '';
}

function faultOfPath({ walls, layout, run }, { path, share, message }, engine) {
  const points = Array.from({ length: 21 }, (_, i) => pointAt(path, (share * i) / 20));
  if (layout.countRoom && points.some(({ x, y }) => distanceTo(layout.countRoom, x, y) === 0))
    return 'crosses the count';
  // A one-way cut has a wall too, which the other direction may pass.
  if (walls.length === 0 || run.cuts.one_way.length > 0) return '';
  counts.besideWalls += 1;
  if ((shareAtCrossing(path, walls) ?? 1) >= share) return '';
  // A partition lets the messages through that are already in flight.
  const cut = run.acts.findLast(({ at, verb }) => at <= run.clock && ['partition', 'isolate'].includes(verb));
  const { fate } = engine.message(message.from, message.to, message.kind, message.sent_at);
  return message.sent_at > cut.at || fateOf(fate) === FATE.CUT ? 'crosses a wall' : '';
}

function faultOfLink({ frame, run }, { share, message: { from, to, kind, sent_at: sent } }, engine) {
  if (frame.network) {
    counts.alongLinks += 1;
    const lists = (node, peer) => engine.inspect(node).neighbours.includes(peer);
    if (!lists(from, to) && !lists(to, from)) return 'follows no link';
  }
  const isCut = run.cuts.one_way.some(([senders, receivers]) => senders.includes(from) && receivers.includes(to));
  if (!isCut || fateOf(engine.message(from, to, kind, sent).fate) !== FATE.CUT) return '';
  counts.atCuts += 1;
  return share < 1 ? '' : 'gets through a cut';
}

function faultOfChange(scene, { node, at, trigger: cause, answer }) {
  const { arrows, layout, walls, clock, drawn, question } = scene;
  const narrative = narrativeOf(scene);
  const causes = arrows.filter(({ variant, message }) => NEWS.includes(variant) && message.to === node);
  const isCutOff = (from) => shareAtCrossing(pathBetween(layout, from - 1, node - 1), walls) !== null;
  // A node keeps its latest cause, which may be a message that it has counted since.
  const isReplacement = ({ to, from, role, arrives }) =>
    to === node && role !== 'lead-up' && at < arrives && arrives <= clock && (causes.length > 0 || isCutOff(from));
  if (arrowsAt(narrative, clock).some(isReplacement)) return '';
  // The claimant's decision replaces the gossip that led to it.
  if (arrowsAt(narrative, clock).some(({ step }) => step === 'committed')) return '';
  // The reply to a check only confirms what gossip has told.
  const told = narrative.introductions.findLast(({ to, arrives }) => to === node && arrives <= at);
  const trigger = told && cause.type === 'message' ? { ...cause, from: told.from, kind: told.kind } : cause;
  if (trigger.type === 'message' && trigger.from !== node && !isCutOff(trigger.from)) {
    counts.told += 1;
    const isShown = causes.some(({ message }) => message.from === trigger.from && message.kind === trigger.kind);
    return isShown ? '' : `node ${node} has no arrow from node ${trigger.from}, which told it at ${at}`;
  }
  if (trigger.type !== 'timer' && trigger.type !== 'disconnect') return '';
  // The mark says “found out”, which fits neither a late suspicion after a heal nor a node that is unaware.
  const isLateSuspicion = question.kind === 'members' && question.action === 'heal' && answer !== 'yes';
  if (isLateSuspicion || question.awareness[node - 1] === 'unaware') return '';
  counts.foundOut += 1;
  const isMarked = findingsAt(narrative, clock).some((one) => one.node === node && one.kind === trigger.type);
  const isDrawn = drawn.has(trigger.type === 'timer' ? 'ownTimer' : 'disconnect');
  return isMarked && isDrawn ? '' : `node ${node} has no mark for its ${trigger.type} at ${at}`;
}

/** Returns each node's latest change of answer that the stage must explain. An estimate has no single cause. */
function changesOf({ question, run }, engine) {
  if (!question || question.kind === 'average') return [];
  const since = question.kind === 'update' ? 0 : (run.acts[question.id]?.at ?? 0);
  const latest = new Map(engine.answer_record(question.id, 0).changes.map((change) => [change.node, change]));
  return [...latest.values()].filter(
    ({ at, answer }) => at > since && at >= question.cleared_before && answer !== 'down',
  );
}

export function faultsOfQuestion(scene, engine) {
  const ofArrows = scene.arrows.flatMap((arrow) =>
    [
      NEWS.includes(arrow.variant) && faultOfBoldArrow(scene, arrow, engine),
      faultOfPath(scene, arrow, engine),
      faultOfLink(scene, arrow, engine),
    ]
      .filter(Boolean)
      .map((fault) => `${nameOf(scene, arrow.message)} ${fault}`),
  );
  return [...ofArrows, ...changesOf(scene, engine).map((change) => faultOfChange(scene, change))].filter(Boolean);
}

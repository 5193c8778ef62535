/**
 * All that a mark may look at while it draws. Marks are functions `(context, scene) => void`: they read, and ask for nothing.
 * They write only to `space`, `arrows`, `exchanges`, `labels` and `drawn`.
 * The repertoire says which there are, and in which order they are painted.
 */

/** Flights; all of the way while paused; only appear and go, where motion is unwanted. @typedef {'flight' | 'paused' | 'none'} Motion */

/**
 * @typedef {object} Hand  What the visitor points at.
 * @property {number} hovered  A node, or 0.
 * @property {import('../engine/types.js').MessageName | null} pointed  The message that a click would follow.
 * @property {import('./gestures.js').Trace | null} trace  What is being drawn.
 */

/**
 * @typedef {object} Scene
 * @property {import('../session/run.js').Run} run
 * @property {import('../engine/types.js').Frame} frame  Whose nodes are on screen.
 * @property {import('../engine/types.js').Frame} flights  Where messages are.
 * @property {import('../engine/preview.js').Preview | null} preview  The lesson step on screen, played ahead.
 * @property {import('./step-plan.js').StepPlan | null} plan  Where that step keeps its text.
 * @property {number} clock  The shown moment, in simulated microseconds.
 * @property {number} now  The wall clock, in milliseconds: for what moves while the run stands still.
 * @property {Motion} motion
 * @property {import('./layout/layout.js').Layout} layout
 * @property {{ width: number, height: number, ratio: number }} size
 * @property {import('./palette.js').Palette} palette
 * @property {number} letters  The least size of words, in pixels.
 * @property {import('../engine/types.js').ActionQuestion | null} question  The one that the stage answers.
 * @property {string} rival The update that races the newest one, or ''.
 * @property {import('./colors.js').Coloring} coloring
 * @property {import('./stage.js').View} view
 * @property {ReadonlySet<number>} chosen  All nodes that Kill, Restart and Inject act on.
 * @property {import('../engine/types.js').MessageKind[]} kinds
 * @property {import('../engine/types.js').Protocol['groups']} groups
 * @property {import('./repertoire.js').Kin | null} kin  Whom we follow: the others are dimmed.
 * @property {Hand} hand
 * @property {import('./deaths.js').Deaths} deaths
 * @property {import('./glows.js').Glows} glows
 * @property {string[]} tags  Of each node; none if the layout has no room for them.
 * @property {import('./marks/attached.js').Attachments} attached  Cards, tallies and timers.
 * @property {(import('./marks/arrow.js').Arrow & { message: import('../engine/types.js').MessageName })[]} arrows  The messages drawn so far.
 * @property {import('./traffic/exchanges.js').Exchange[]} exchanges  The anti-entropy exchanges drawn so far.
 * @property {readonly number[][]} walls  The lines of a partition, each as x1, y1, x2, y2.
 * @property {import('./space.js').Space} space  What is still free for text.
 * @property {import('./marks/labels.js').Label[]} labels  Of the arrows drawn so far.
 * @property {Set<import('./legend.js').MarkName>} drawn  The marks that the legend must explain.
 */

/** `sign`: what one below the discs goes by beside them; all is painted anew when it differs. `reserve` keeps panels and text off it. @typedef {((context: CanvasRenderingContext2D, scene: Scene) => void) & { sign?: (scene: Scene) => string, reserve?: (scene: Scene) => void }} Mark */

/** How long ago on the wall something happened, at the usual pace: a story that hurries must not bring back what is over. @param {Pick<Scene, 'clock' | 'run'>} scene @param {number} at  Simulated microseconds. @returns {number} milliseconds */
export const since = ({ clock, run }, at) => (clock - at) / (1000 * run.speed);

/** Slow at both ends. @param {number} share */
export const eased = (share) => (share < 0.5 ? 2 * share * share : 1 - 2 * (1 - share) ** 2);

export const FONT = 'Inter, system-ui, "Segoe UI", Roboto, sans-serif';

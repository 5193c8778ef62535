/**
 * The run's clock, which only the session holds. In order of priority, its speed comes from a transit, a part's
 * `tempo`, a pacer such as the question's (overlays/hurry/), or the default.
 */

/** @typedef {{ clock: number, tempo: number }} Move Where the clock goes next, and at what factor on the speed. */

/** The controls of a run's clock. Whoever creates a run keeps them; the run lets everyone else only read them. */
export class Playback {
  playing = false;
  /** Simulated time per wall time, as the user wants it. */
  speed = 1;
  /** Slower and Faster scale the wall clock by this factor, which leaves the pacing on. */
  speedFactor = 1;
  /**
   * A factor on the speed, for a passage of the run. It overrides the pacer.
   * @type {number | undefined}
   */
  tempo;
  /**
   * Returns the move for an animation frame of some milliseconds, or undefined to play at the speed.
   * @type {(ms: number) => Move | undefined}
   */
  pacer = () => undefined;
  /** How far another run that shares this clock has come, in microseconds. The clock waits for it. */
  leash = Infinity;
}

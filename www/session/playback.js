/** The controls of a run's clock. Whoever creates a run keeps them; the run lets everyone else only read them. */
export class Playback {
  playing = false;
  /** Simulated time per wall time, as the user wants it. */
  speed = 1;
  /** A factor on the speed, to hurry through quiet stretches or slow down for a suspicion. */
  tempo = 1;
  /** How far another run that shares this clock has come, in microseconds. The clock waits for it. */
  leash = Infinity;
}

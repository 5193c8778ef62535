/** The requests that What if adds to the worker. */
import type { Outcome, Replayable } from './outcomes.js';

declare module '../../../engine/types.js' {
  interface WorkerApi {
    replayable(setup: Setup): Replayable;
    outcomes(setup: Setup): Outcome[];
  }
}

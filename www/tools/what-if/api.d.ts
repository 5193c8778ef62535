/** The requests that What if adds to the worker. */
import type { whatIfRequests } from './requests.js';

declare module '../../engine/types.js' {
  interface WorkerApi extends ReturnType<typeof whatIfRequests> {}
}

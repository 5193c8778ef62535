/** The requests that the Lab adds to the worker. */
import type { labRequests } from './requests.js';

declare module '../../engine/types.js' {
  interface WorkerApi extends ReturnType<typeof labRequests> {}
}

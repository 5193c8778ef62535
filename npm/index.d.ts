import type * as engine from './engine/types.js';
import type * as listings from './views/listings.js';
import type * as trace from './views/trace.js';

export type * from './engine/types.js';
export type * as calls from './tools/program/calls.js';
export type * as listings from './views/listings.js';
export type * as reports from './views/reports.js';
export type * as trace from './views/trace.js';

/** The counters and columns of a run at one moment. */
export type Frame = Omit<engine.Frame, 'edges' | 'eyes' | 'held' | 'latest' | 'sight' | 'subject' | 'tracked'>;

/** A run. Times are in microseconds. Call `free()` to release its memory. */
export interface Workshop extends Omit<engine.Workshop, 'frame'> {
  /** Leaves out the messages that ended before `sinceUs`. */
  frame(sinceUs: number): Frame;
  /** Returns the latest time that this branch has reached. */
  seen(): number;
  /** Makes frames describe one update, counted from 1, or the latest (0). */
  watch(update: number): void;
}

/** Starts a run, paused at time zero. Throws a `Problem[]` if the setup is invalid. */
export const Workshop: new (setup: engine.Setup) => Workshop;

export type Phone = engine.Phone;
export const Phone: engine.Glue['Phone'];

export type CodeJob = listings.CodeJob;
export const CodeJob: abstract new () => CodeJob;

export type TraceJob = trace.TraceJob;
export const TraceJob: abstract new () => TraceJob;

export type WhyJob = trace.WhyJob;
export const WhyJob: abstract new () => WhyJob;

// scripts/pack-npm.mjs appends the engine's functions.

/** Traces and explanations. The Rust side is src/engine/trace.rs and src/engine/why/. Times are microseconds. */
import type * as Rust from '../engine/generated.js';
import type { MessageName, Workshop } from '../engine/types.js';
import type { BaseSpec } from './types.js';

export type Verdict = Rust.Belief;
/** The engine reports a message that waits at a partition as pending. */
export type Delivery = Rust.Delivery | 'waiting';
export type TraceEvent = Rust.TraceEvent;

/** One of: a verdict on `node`; the `value` written by that node (0: the shared value); the `state` row of that key. */
export interface About {
  node?: number;
  value?: number;
  state?: string;
}

export type Claim = Omit<Rust.Claim, 'about'> & { about: About };
export type Explanation = Omit<Rust.Explanation, 'claim'> & { claim: Claim };

export interface TraceQuery {
  /** Empty for all. */
  nodes: number[];
  since: number;
  until: number;
  capacity: number;
}

export interface WhyQuery {
  node: number;
  about?: About;
  /** The moment of the belief. Any but the present costs a replay from the start. */
  at: number;
}

/** Ask again with the same query until there is a result. */
export interface Slice<Result> {
  progress: number;
  result: Result | null;
}

/** Requests to the worker. */
export interface TraceApi {
  trace(query: TraceQuery): Slice<TraceEvent[]>;
  /** Lists a node's messages among the run's latest 20,000, in order. Unlike `trace`, it needs no replay. */
  sends(node: number): Send[];
  claims(node: number): Claim[];
  why(query: WhyQuery): Slice<Explanation>;
  cancelWhy(query: WhyQuery): void;
}

/** Methods of `Workshop`. */
export interface Tracing {
  trace(since: number, nodes: Uint32Array, capacity: number): TraceJob;
  claims(node: number): Claim[];
  why(node: number, subject?: number, writer?: number, key?: string): WhyJob;
}

/** A message's kind, and when it was sent and is due, in microseconds. */
export interface Send {
  name: string;
  at: number;
  due: number;
}

export interface TraceJob {
  advance(until: number, maxEvents: number): number;
  events(workshop: Workshop, since: number): TraceEvent[];
  free(): void;
}

export interface WhyJob {
  advance(workshop: Workshop, maxEvents: number): Explanation | null;
  progress(): number;
  free(): void;
}

/**
 * A space-time diagram. Two or more `nodes` are its lifelines, in that order; one node is shown with its peers.
 * With `until`, the whole window is laid out at once and revealed as the clock moves. Without, it shows the latest events.
 */
export interface SequenceSpec extends BaseSpec {
  kind: 'sequence';
  /** Shows only the chain behind this belief, as it is held at `until` or now. */
  why?: { node: number; about?: About };
  /** Shows a chain that the caller already has. */
  explanation?: Explanation;
  /** Keeps only messages of these kinds, by name. */
  messageKinds?: string[];
  /** Keeps only messages of exchanges that these nodes began. */
  startedBy?: number[];
  /** Leaves out events of these kinds. */
  hide?: TraceEvent['kind'][];
  /** Labels a message to a crashed node "no answer" rather than "lost". */
  noAnswer?: boolean;
  /** Counts time from `since` rather than from the start of the run. */
  relative?: boolean;
}

/** An event whose links are references. */
export interface LinkedEvent extends Omit<TraceEvent, 'cause' | 'basis'> {
  /** What a `command` event does. */
  command?: Rust.CommandView;
  /** What a message is called on the page. */
  label: string;
  cause?: LinkedEvent;
  basis?: LinkedEvent;
  /** Of a send that was delivered. */
  arrival?: LinkedEvent;
  /** Of a send: the value or verdict that was news to its receiver. */
  news?: LinkedEvent;
  /** Of a failed send that stands for several identical ones. */
  attempts?: number;
}

export interface SequenceData {
  events: LinkedEvent[];
  /** Nodes that have a lifeline even without events. */
  nodes: number[];
  explanation: Explanation | null;
  /** The frame's state bits, and whether an update is spreading. */
  states: Uint8Array;
  hasUpdate: boolean;
  now: number;
  selected: MessageName | null;
}

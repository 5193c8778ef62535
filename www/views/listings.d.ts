/** The Code view's spec, and the data that src/engine/reports/code.rs supplies. */
import type * as Rust from '../engine/generated.js';
import type { BaseSpec } from './types.js';

/** The rule that each node runs, with the line that one node ran last. */
export interface CodeSpec extends BaseSpec {
  kind: 'code';
  /** The node to follow. Default: the first of `nodes`, or else the node that acted last. */
  node?: number;
  /** The id of one of the protocol's listings. Default: the first one that the node has run lately. */
  listing?: string;
  /** Keeps only the blocks with these ids, such as `receive`. An id that the listing does not show is refused. */
  blocks?: string[];
}

export interface LineValue extends Rust.LineValue {
  kind:
    | 'from'
    | 'to'
    | 'nodes'
    | 'newer'
    | 'stored'
    | 'known'
    | 'belief'
    | 'change'
    | 'share'
    | 'elapsed'
    | 'timer'
    | 'numbers'
    | 'durations'
    | 'flag';
}

export interface ListingLine extends Rust.LineView {
  value: LineValue | null;
}

export interface Listing extends Rust.ListingView {
  lines: ListingLine[];
}

export interface CodeData {
  node: number;
  isRunning: boolean;
  listing: Listing;
  /** Whether the protocol has other listings. */
  hasOthers: boolean;
  /** The length of a round. */
  interval: number;
}

export interface CodeJob {
  advance(engine: unknown, maxEvents: number): Listing[] | null;
  free(): void;
}

export interface CodeApi {
  /** Does one slice of the replay. Returns null if there is more to do. */
  code(node: number): Listing[] | null;
}

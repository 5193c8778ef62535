/** One handler call of a Python program, as `src/grade/stepper.rs` traces it. Times are microseconds. */
import type * as Rust from '../../engine/generated.js';

export type CallQuery = Pick<Rust.CallQuery, 'node' | 'at'> & Partial<Rust.CallQuery>;

/** A variable's name, and its value as Python text. */
export type Variable = [name: string, value: string];
export type Change = [variable: string, path: string, before: string | null, after: string | null];
export type Step = Rust.Step;

export interface Call extends Rust.Call {
  handler: 'on_write' | 'on_message' | 'on_tick' | null;
}

export interface CallApi {
  /** Returns null if there is no such call. */
  findCall(query: CallQuery): Call | null;
}

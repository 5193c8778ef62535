/**
 * How a lesson sets the stage. Nodes count from 1. Rows, timers and tallies are named by the engine's ids. A `label`,
 * a `title` or a tag is a key of `labels`; any other text is shown as it is.
 */
import type { RowSelector } from '../engine/attached.js';
import type { Frame, Setup } from '../engine/types.js';

/** Across and down, in percent of the stage. */
export type Position = readonly [number, number] | readonly number[];
export type Side = 'left' | 'right' | 'above' | 'below';
/** With two sides, the second applies where `upright` does. */
export type Sides = Side | readonly [Side, Side];

/** `{value}` in the label stands for the row's value, and `{version}` for its version. */
export interface RowText extends RowSelector {
  label?: string;
  /** Labels to show instead of some values: by the row's belief, its number or its text; `*` for any. */
  values?: Record<string, string>;
}

export interface CardSpec {
  node: number;
  title?: string;
  /** Default: the node's data. A row that has changed since `since` glows, and so does one with `highlight`. */
  rows?: readonly (string | (RowText & { highlight?: boolean }))[];
  /** Hides the card while it has no rows. */
  optional?: boolean;
  /** Whether rows show their version or vector clock. */
  versions?: boolean;
  /** Where it stands if there is room. Default: away from the cluster. */
  side?: Sides;
}

/** A timer or a tally of `node`. It is drawn only while the engine reports it. */
export interface ProgressSpec {
  node: number;
  id: string;
  /** The node that it is about. Default: any. */
  subject?: number;
  label?: string;
  side?: Sides;
  /** A timer's full length, where the engine does not know when it was set. */
  seconds?: number;
}

/** What the arrows of one kind of message say. */
export interface MessageSpec extends RowText {
  /** Hides the messages that lack the row. */
  only?: boolean;
  /** Hides the messages to other nodes than these. */
  to?: readonly number[];
  /** The label of a lost message, where it is the receiver that discards it. Its arrow then goes all the way. */
  rejected?: string;
  /** Draws the arrows in the color of text, to set them apart from gossip, with this label in the legend. */
  distinctAs?: string;
}

/** An ellipse, in percent of the stage. `key` is the key's share of the way around, clockwise from the top. */
export type Oval = { center: Position; radii: Position; key: number };

export interface RingSpec {
  oval: Oval;
  upright: Oval;
  /** The key's preference list is shaded up to this node. */
  last: number;
  labels: { key: string; list: string };
  /** Whether both labels appear on the ring. Otherwise, the legend names the key. */
  isNamed?: boolean;
}

/** The lesson step on screen. Times are microseconds. */
export interface StagedStep {
  from: number;
  until: number;
  /** The cluster at `until`. */
  end: Frame;
  /** The step's run, or null if the step does not show the stage. */
  setup: Setup | null;
  /** Returns each text that the caption has during the step. */
  captions(): string[];
}

export interface Staging {
  arrange: string;
  color: string;
  /** Whose beliefs are shown; 0 shows the truth. */
  eyes: number;
  /** Colors each node by what it believes about this one; 0 for none. */
  about: number;
  /** For a task: plain nodes, and no question. Unlike `color`, it does not travel in links. */
  isPlain: boolean;
  /** The node whose update is traced back to its source; 0 for none. */
  followed: number;
  /** Whether the count of informed nodes may be shown. */
  counts: boolean;
  /** Nodes without a position are left out, with their messages. The label `omitted` says why, in the legend. */
  places: Record<number, Position> | null;
  /** Replaces `places` on a narrow stage, such as a phone's. */
  upright: Record<number, Position> | null;
  /** Draws the hash ring as an ellipse, on which `places` must put its nodes. */
  ring: RingSpec | null;
  /** Colorings about one node are about the first. */
  focus: readonly number[];
  /** These nodes are pale, and so are their tags, cards and arrows. */
  dim: readonly number[];
  /** Replaces the role below a node. A tag with a `row` applies while the node has that row. */
  tags: Record<number, string | RowText>;
  cards: readonly CardSpec[];
  timers: readonly ProgressSpec[];
  tallies: readonly ProgressSpec[];
  /** By the name of a kind of message. */
  messages: Record<string, MessageSpec>;
  /**
   * Draws only the messages to or from `nodes`, from `senders`, and of `kinds`. No filter hides a message that changes
   * a node, or the request that it answers, so `{ kinds: [] }` draws just those.
   */
  traffic: { nodes?: readonly number[]; senders?: readonly number[]; kinds?: readonly string[] } | null;
  /** Whether the arrows that ended since `since` stay, the latest of each link; or the kinds that do. */
  trail: boolean | readonly string[];
  /** Whether the messages that are under way at the end of the step stay on screen. */
  inFlight: boolean;
  /** Replaces the count of informed nodes. Among `places`, it stands `at` a position; without `value` the count does. */
  headline: { value?: string; note?: string; at?: Position; upright?: Position } | null;
  /** Whether nodes show what others believe about them. With `bubbles`, only those with a bubble do. */
  badges: boolean | 'bubbles';
  /** Whether the links of a topology or a broadcast tree are drawn. */
  links: boolean;
  /** Whether suspected nodes show their suspicion timeout as a ring. */
  countdowns: boolean;
  /** Whether the event list stands beside the stage. */
  events: boolean;
  /** Whether an arrow shows where each node got the latest update, and unless `plain`, in which round. */
  paths: boolean | 'plain';
  labels: Record<string, string>;
  /** When the lesson's step began, in microseconds; null outside a lesson. */
  since: number | null;
  /** Within a step, text and the legend stay in place. */
  step: StagedStep | null;
}

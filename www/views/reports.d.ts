/**
 * What a run reports about itself: state cards, gauges and graphs. The Rust side is src/report/ and src/engine/reports/.
 *
 * Times are microseconds of simulated time, and nodes count from 1. A report covers the run up to the present moment
 * and never changes it. Titles, labels and units are English, for the `engine` table to translate, unless they are
 * marked `literal`. A query that does not fit the run throws a Problem.
 */
import type * as Rust from '../engine/generated.js';

/** Methods of `Workshop`, and requests to the worker under the same names. */
export interface ReportApi {
  /** Lists the gauges and graphs of this run, the most specific first. */
  reports(): ReportCatalog;
  cards(query: CardQuery): NodeCard[];
  /** Returns the latest messages that match, oldest first, including those that were never delivered. */
  contents(query: ContentsQuery): MessageCard[];
  gauge(query: GaugeQuery): Gauge;
  graph(query: GraphQuery): Graph;
}

export type ReportCatalog = Rust.ReportCatalog;
export type ReportInfo = Rust.ReportInfo;
/**
 * `new`: changed after the query's `since`; in a message, not held by the receiver when it was sent.
 * `stale`: another node has a later version. `missing`: only other nodes have it. `hint`: held for another node.
 * `neutral` is set by views, for a value that they do not judge.
 */
export type Status = Rust.RowStatus | 'neutral';
export type Truth = Rust.Truth;

/** A chip. Writes that have no text of their own are called A, B, C … in the order they were made. */
export interface Item extends Pick<Rust.Item, 'text' | 'literal'>, Partial<Pick<Rust.Item, 'number' | 'deleted'>> {
  status: Status;
  /** Set by the State view, for one writer's part of a counter. */
  writer?: number;
}

/** Fields that a row lacks if a view made it. */
type Derived = 'id' | 'node' | 'belief' | 'local';

export interface Row extends Omit<Rust.Row, Derived | 'items' | 'status'>, Partial<Pick<Rust.Row, Derived>> {
  items: Item[];
  status: Status;
  /** Whether it has changed since the last action. The view adds this. */
  affected?: boolean;
}

export interface Card extends Omit<Rust.Card, 'rows'> {
  rows: Row[];
}

export interface CardQuery {
  /** At most 32. */
  nodes: number[];
  /** Marks as `new` what changed at or after this time. Costs a replay from the nearest checkpoint. */
  since?: number;
}

export interface NodeCard extends Card, Pick<Rust.NodeCard, 'node' | 'truth' | 'heartbeat_ages'> {
  /** The rows just before `since`; empty without it. */
  before: Row[];
  /** Whether it has the latest update. The view adds this. */
  informed?: boolean;
  /** Set by a view: the node's merged value lacks a write that another node has. */
  behind?: boolean;
}

/** `{ from, to, kind, sent_at }` names one message. `{ nodes, since }` asks for a conversation. */
export interface ContentsQuery {
  from?: number;
  to?: number;
  kind?: number;
  sent_at?: number;
  /** Both ends are among these nodes. */
  nodes?: number[];
  /** Default: one round ago. */
  since?: number;
  /** Default: 16. */
  limit?: number;
}

export type MessageCard = Card & Omit<Rust.MessageCard, 'rows'>;

export interface GaugeQuery {
  /** `detector` (φ, or silence against a timeout), `suspicion` (SWIM's timer), `load` or `informed`. */
  name: string;
  /** Default: the first running node other than the subject. */
  observer?: number;
  /** Default: the first node that is crashed or paused, else the latest to have crashed, else the last node. */
  subject?: number;
  /** `load` is the mean over these nodes. Default: all. */
  nodes?: number[];
  /** Default: 60 rounds ago; less in large clusters. */
  since?: number;
}

export type Gauge = Rust.Gauge;

export interface GraphQuery {
  /** `neighbors`, `broadcast`, `preference-list`, `versions` or `merkle`. */
  name: string;
  /**
   * `merkle`: the two replicas. `neighbors`, `broadcast`: the nodes to keep if the cluster is too large to draw.
   * Given two or more, `broadcast` marks all lazy links as `minor` except those between them.
   */
  nodes?: number[];
  key?: string;
  /** Marks what changed at or after this time. */
  since?: number;
}

export interface Graph extends Omit<Rust.Graph, 'vertices' | 'edges' | 'legend' | 'notes'> {
  vertices: Vertex[];
  edges: Edge[];
  legend: { style: Edge['style']; label: string }[];
  notes: (Omit<Rust.Note, 'status'> & { status: Status })[];
  /** Whether it is a broadcast tree in a run without an update. The view adds this. */
  lacksUpdate?: boolean;
  /** Each node's side of a partition. The view adds this. */
  sides?: number[];
  /** Set by the view for a whole network, which then stands as it does on the stage. */
  network?: import('../engine/network.js').Network;
  /** The nodes' names from an edge list, from node 1. The view adds them. */
  names?: string[];
}

export interface Vertex extends Omit<Rust.Vertex, 'status' | 'card'> {
  status: Status;
  card: Card | null;
}

export interface Edge extends Omit<Rust.Edge, 'style'> {
  /** The view adds `one-way`, for a link that is cut only in its arrow's direction. */
  style: Rust.Edge['style'] | 'one-way';
}

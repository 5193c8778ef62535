/**
 * What a run reports about itself: state cards, gauges and graphs. The Rust side is src/report/ and src/engine/reports/.
 *
 * Times are microseconds of simulated time, and nodes count from 1. A report covers the run up to the present moment
 * and never changes it. Titles, labels and units are English, for the `engine` table to translate, unless they are
 * marked `literal`. A query that does not fit the run throws a Problem.
 */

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

export interface ReportCatalog {
  gauges: ReportInfo[];
  graphs: ReportInfo[];
  listings: ReportInfo[];
  /** Stored keys that a graph can be asked about. */
  keys: string[];
}

export interface ReportInfo {
  name: string;
  title: string;
  /** The query fields that it reads. Each has a default. */
  parameters: ('observer' | 'subject' | 'nodes' | 'key')[];
}

/**
 * `new`: changed after the query's `since`; in a message, not held by the receiver when it was sent.
 * `stale`: another node has a later version. `missing`: only other nodes have it. `hint`: held for another node.
 * `neutral` is set by views, for a value that they do not judge.
 */
export type Status = 'current' | 'new' | 'stale' | 'missing' | 'hint' | 'neutral';
export type Truth = 'running' | 'paused' | 'crashed';

/** A chip. Writes that have no text of their own are called A, B, C … in the order they were made. */
export interface Item {
  number?: number | null;
  deleted?: boolean;
  text: string;
  /** The user's own text: do not translate it. */
  literal: boolean;
  status: Status;
  /** Set by the State view, for a value in its `alerts`. */
  alert?: boolean;
}

export interface Row {
  id?: string;
  node?: number;
  belief?: 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | null;
  /** The same across nodes, messages and time. Siblings share a key. The result of a merge rule is `value`. */
  key: string;
  /** Rows come in this order: replicated data, beliefs about members, everything else. */
  section: 'data' | 'members' | 'details';
  /** May be empty. */
  label: string;
  literal: boolean;
  items: Item[];
  version: number | null;
  /** A vector clock; empty if there is none. */
  clock: { node: number; counter: number; changed: boolean }[];
  status: Status;
  /** A fact of this node or message alone, such as a role, rather than a copy of replicated data. */
  local?: boolean;
  /** Whether it has changed since the last action. The view adds this. */
  affected?: boolean;
  /** What to call the version. The view adds this. */
  versionLabel?: string;
}

export interface Card {
  /** One line, such as "At version 7", "I have version 5." or "Hint for node 3". May be empty. */
  title: string;
  rows: Row[];
  /** How many more rows there are. A card has at most 64. */
  omitted: number;
}

export interface CardQuery {
  /** At most 32. */
  nodes: number[];
  /** Marks as `new` what changed at or after this time. Costs a replay from the nearest checkpoint. */
  since?: number;
}

export interface NodeCard extends Card {
  node: number;
  truth: Truth;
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

export interface MessageCard extends Card {
  from: number;
  to: number;
  /** Index into the protocol's message kinds. */
  kind: number;
  sent_at: number;
  bytes: number;
  /** `unknown`: more than 65,536 messages ago. */
  outcome: 'in-flight' | 'delivered' | 'lost' | 'unknown';
}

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

export interface Gauge {
  name: string;
  title: string;
  /** "φ", "s", "kB/s" or "nodes". */
  unit: string;
  /** 0 if the gauge has none. */
  observer: number;
  subject: number;
  since: number;
  until: number;
  /** Samples in order of time. A jump is two samples at the same time. null: no reading. */
  at: number[];
  values: (number | null)[];
  /** Whether a value holds until the next sample; otherwise samples are joined by lines. */
  stepped: boolean;
  /** `values` has one entry per sample if the threshold moves (Lifeguard), else none. `excess` names the area above. */
  threshold: { label: string; value: number; values: (number | null)[]; excess: string } | null;
  /** When the observer received a new heartbeat of the subject. */
  ticks: number[];
  /** What the subject was really doing. */
  truth: { since: number; until: number; state: Truth }[];
  /** `peak`: the highest reading of an outage that ended with no verdict. `node` is whom the mark is about. */
  marks: {
    at: number;
    value: number;
    kind: 'suspect' | 'dead' | 'alive' | 'false-positive' | 'peak';
    label: string;
    node: number;
  }[];
}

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

export interface Graph {
  /** Each node's side of a partition. The view adds this. */
  sides?: number[];
  /** The nodes that the latest write and read counted. The view adds this. */
  quorums?: Record<'write' | 'read', number[]>;
  name: string;
  title: string;
  /**
   * `tree`: a forest, by each vertex's `parent`. `hash-ring`: by `position`. `layers`: top to bottom, by `layer`.
   * `grid`: row by row, `columns` wide. `star`: the first vertex is the hub.
   */
  layout: 'mesh' | 'ring' | 'line' | 'star' | 'grid' | 'force' | 'tree' | 'hash-ring' | 'layers';
  columns: number;
  vertices: Vertex[];
  edges: Edge[];
  /** Nodes or subtrees that are not drawn. */
  omitted: number;
  /** Text for the middle of the picture: "preference list" and "2, 3, 4"; "hint on" and "5". */
  notes: { label: string; text: string; status: Status }[];
  legend: { style: Edge['style']; label: string }[];
  /** Byte counts to draw as bars on one scale: a full exchange, and this Merkle exchange so far. */
  bars: { label: string; parts: { label: string; bytes: number; status: Status }[] }[];
}

export interface Vertex {
  id: string;
  /** A node's disc, a hash in a Merkle tree, a version's card, or a key's place on the ring. */
  shape: 'disc' | 'chip' | 'card' | 'point';
  /** Literal. */
  label: string;
  /** The node that it is, that owns the tree, or that wrote the version; else 0. */
  node: number;
  truth: Truth;
  /**
   * Disc: `current` or `new` if it has the update or key, else `stale` or `missing`.
   * Chip: `current` if the hashes matched; `new` (later side) or `stale` if they differed; `missing` if not compared.
   */
  status: Status;
  parent: string | null;
  /** Clockwise from the top, 0 to 1. */
  position: number | null;
  layer: number | null;
  /** A replica's copy, a version, or the entries of a Merkle leaf. Those that differ have the leaf's status. */
  card: Card | null;
  /** Text to put under the vertex or its subtree: "same hash: skipped". */
  note: string;
}

export interface Edge {
  from: string;
  to: string;
  /** `lit`: just changed, or on the path that differs. `broken`: an end is crashed. `compare`: joins two trees. */
  style: 'solid' | 'dotted' | 'lit' | 'broken' | 'compare' | 'message';
  directed: boolean;
  /** "IHAVE", "roots differ", "node 2 adds “salad”". May be empty. */
  label: string;
  /** Whether a crowded picture can do without it: a lazy link that nothing depends on. */
  minor: boolean;
}

/**
 * The shapes that cross from the engine (`src/bindings.rs`) to the page; the page reads what is listed here.
 * Nodes are numbered from 1; 0 means none. Times are microseconds of simulated time.
 */
import type { CallApi, CallQuery } from '../tools/program/calls.js';
import type { CodeApi, CodeJob } from '../views/listings.js';
import type { ReportApi } from '../views/reports.js';
import type { TraceApi, Tracing } from '../views/trace.js';

/** Everything that makes a run: a run is a pure function of this. */
export interface Setup {
  protocol: string;
  /** As somebody wrote it: the engine judges. */
  nodes: number | string;
  seed: number | string;
  topology: string;
  /** Only those that differ from their default, in the knob grammar: "3", "20ms", "30%", "push-pull". */
  knobs: Record<string, string>;
  /** Timed commands in the scenario grammar: "10s kill 3". */
  commands: string[];
  /** Futures that were left; none if missing. */
  branches?: { parted: string; seen: string; commands: string[] }[];
  /** The text of a program, for the protocol that runs one. */
  program?: string;
}

/** Why a set-up or a command was refused: a sentence that names the allowed range. */
export interface Problem {
  /** My cluster: the products to choose from, and whether gossip is turned off. */
  candidates?: string[];
  off?: boolean;
  /** My cluster: the warnings that the message ends with. */
  remarks?: string[];
  field: string;
  message: string;
}

export interface Choice {
  name: string;
  label: string;
  help: string;
}

export interface Knob extends Choice {
  source: string;
  default: string;
  kind: 'choice' | 'int' | 'number' | 'share' | 'duration' | 'latency' | 'switch';
  /** The words of a choice; else empty. */
  choices: string[];
  /** Least and most: whole numbers, shares, or microseconds. */
  range: [number, number] | null;
  /** The allowed values in words. */
  allowed: string;
  /** May be changed while the run goes on, by the command `set NAME VALUE`. */
  live: boolean;
  group: string;
}

/** How a kind of message is drawn; shape comes before colour. */
export type MessageShape = 'push' | 'request' | 'reply' | 'exchange' | 'probe' | 'repair';

export interface MessageKind {
  name: string;
  label: string;
  shape: MessageShape;
}

/** A command of a protocol's own. */
export interface Deed extends Choice {
  /** All that may be written: "force-leave NODES [at NODE] [prune]". */
  usage: string;
  /** Whom it is for: running nodes, those that are down, or any that may come. */
  needs: 'running' | 'down' | 'newcomers';
}

/** All places that a key can have, counted from 0: hash slots, tokens. */
export interface Ring {
  /** What they are called. */
  label: string;
  places: number;
}

/** A sentence that is true of a protocol while its settings have these values. */
export interface Caption {
  phase: 'opening' | 'spreading';
  when: [name: string, value: string][];
  text: string;
}

export interface Protocol extends Choice {
  /** Not in the catalog. The first that holds is shown. */
  captions?: Caption[];
  knobs: Knob[];
  /** In the catalog only: a cluster size that is large enough to show the protocol's mechanism. */
  default_nodes?: number;
  main_settings: string[];
  /** Indexed by `Frame.kind`. */
  messages: MessageKind[];
  /** Its own commands, given as `NAME NODES`. */
  deeds: Deed[];
  /** The groups that its nodes fall into by role or place; none if all are alike. Indexed by `Frame.group`. */
  groups: { name: string; label: string }[];
  /** The ring of keys that its nodes share; null where there is none, and in the catalog. */
  ring: Ring | null;
  /** What it calls a node that it takes for crashed: "dead", "failed". */
  crashed: string;
  /** Whether who takes a node for crashed tells the others. */
  tells_crashes: boolean;
}

export interface Metric extends Choice {
  /** What it is counted in: "count", "share", "rounds or seconds" … */
  unit: string;
}

export interface Catalog {
  limits: { nodes: [number, number]; nodes_on_page: [number, number]; seed: [number, number] };
  topologies: Choice[];
  protocols: Protocol[];
  /** `label` is the usage. */
  commands: Choice[];
  /** What the lab measures; a run's row has them in this order. */
  metrics: Metric[];
}

/** The counters of a run at one instant. */
export interface Status {
  now: number;
  /** `now` in rounds. */
  round: number;
  /** Length of a round. */
  interval: number;
  /** How far this future has been seen. */
  seen: number;
  nodes: number;
  up: number;
  /** Living nodes that know the watched update. */
  knows: number;
  /** Pairs of node and update where the node is spreading the update. */
  spreading: number;
  updates: number;
  /** What the watched update is about: see `Known.origin`. */
  watched_origin: number;
  /** 0 = there is none. */
  watched_version: number;
  /** The words of the watched update, if it was injected with any. */
  watched_says: string | null;
  events: number;
  sent: number;
  delivered: number;
  lost: number;
  undeliverable: number;
  /** Messages that told something needed, and those that told only what was known. */
  useful: number;
  redundant: number;
  bytes: number;
  in_flight: number;
  /** Null where the protocol has none. */
  anti_entropy: boolean | null;
  /** Whether a road is closed. */
  cut: boolean;
  /** Messages that wait at the node where most do. */
  deepest_inbox: number;
  /** The most messages that ever waited at one node. */
  deepest_ever: number;
  /** The longest that a message took through one node's link so far, in microseconds. */
  slowest_link: number;
  /** Whether the protocol tells the living from the dead; else the columns of beliefs are empty. */
  believes: boolean;
  /** Running nodes that refuse their clients. */
  refusing: number;
  /** How often a running node came to suspect a running one, and to take one for dead. */
  false_suspicions: number;
  false_positives: number;
  /** How many running nodes were ever taken for dead. */
  falsely_accused: number;
}

/** One instant of a run, as columns: one entry per node, then one per message. */
export interface Frame extends Status {
  /** See `NODE` in frame.js. */
  state: Uint8Array;
  /** Round of first hearing plus one; 0 = never. */
  heard_round: Uint16Array;
  /** When it first heard the watched update; NaN = never. */
  heard_at: Float64Array;
  times_heard: Uint16Array;
  /** Written by the page while two runs stand side by side: the latest round of both. */
  latest?: number;
  /** Who told it first; 0 = nobody. */
  parent: Uint32Array;
  /** Its place in `Protocol.groups`. */
  group: Uint8Array;
  /** How many messages wait at it. */
  inbox: Uint16Array;
  /** How many other running nodes believe this of each node. */
  alive: Uint16Array;
  suspect: Uint16Array;
  dead: Uint16Array;
  left: Uint16Array;
  /** Suspicions that run out: of whom, whose, when, and how long such a one lasts at most. All of them up to a dozen nodes, else the earliest of each suspect; none beyond 120. */
  suspected: Uint32Array;
  suspecting: Uint32Array;
  suspicion_ends: Float64Array;
  suspicion_longest: Float64Array;
  /** When each node takes its next turn (0 = it takes none), and how far apart its turns are. Of a dozen nodes at most; else empty. */
  turn_at: Float64Array;
  turn_every: Float64Array;
  /** Parts of the protocol's ring: who has each, its first and last place (it may go past the end), and 1 if that node answers for it, not only keeps a copy. Empty beyond 120 nodes. */
  range_node: Uint32Array;
  range_first: Float64Array;
  range_last: Float64Array;
  range_answers: Uint8Array;
  /** Who passes news on, to whom, and 1 if at once, not only if asked: where nodes grow trees for that, and there have been news. */
  link_from: Uint32Array;
  link_to: Uint32Array;
  link_eager: Uint8Array;
  /** Through whose eyes we look (0 = nobody's), and what it believes of each: see `BELIEF` in frame.js. */
  eyes: number;
  sight: Uint8Array;
  /** About whom we ask (0 = nobody), and what each believes of it. */
  subject: number;
  held: Uint8Array;
  /** The reports that the stage has asked for. */
  attached?: import('./attached.js').Attached;
  /** The followed message; null while none is, or as long as this run knows of no such message. */
  tracked: Message | null;
  /** How many messages there are; the columns below may hold fewer. */
  flights_total: number;
  from: Uint32Array;
  to: Uint32Array;
  kind: Uint8Array;
  /** See `FATE` in frame.js. */
  fate: Uint8Array;
  sent_at: Float64Array;
  arrives_at: Float64Array;
  /** 1 = tells the watched update. */
  carries: Uint8Array;
  tells: Uint32Array;
  told: NamedUpdate[];
  news: Uint8Array;
  watched_name: string | null;
  estimates: Float64Array;
  true_value: number | null;
  error: number | null;
}

/** What tells a message from all others, in every future where it is sent. */
export interface MessageName {
  from: number;
  to: number;
  /** Position in `Protocol.messages`. */
  kind: number;
  sent_at: number;
}

/** One message and what came of it. */
export interface Message extends MessageName {
  arrives_at: number;
  /** See `FATE` in frame.js. */
  fate: number;
  carries: boolean;
  /** Size on the wire. */
  bytes: number;
  /** When its target was done with it, or it failed; null while it is on its way or waits. */
  ended_at: number | null;
  /** What changed at its target because of it, as far as the log goes back. */
  caused: LogLine[];
}

export interface NamedUpdate { origin: number; version: number; name: string }
export interface Fact { id: string; label: string; text: string; key: string | null; node: number; numbers: number[]; nodes: number[]; texts: string[] }

export interface Known {
  name: string;
  /** The node that alone writes this; 0 = news with words, which are about one matter that all share. */
  origin: number;
  version: number;
  /** What it says in words; null for a bare version. */
  says: string | null;
  /** Whether the node is spreading it. */
  hot: boolean;
  /** How many more times it will tell it, or may tell it in vain, before it stops; null where nothing counts that. */
  left: number | null;
}

/** One node from the inside. */
export interface NodeView {
  node: number;
  up: boolean;
  /** How often it has crashed. */
  life: number;
  zone: number;
  known: Known[];
  /** The newest version of each writer, of the first hundred and twenty. */
  truth: [writer: number, version: number][];
  facts: [label: string, value: string][];
  details: Fact[];
  holds: string[];
  deleted: boolean;
  /** Why it crashed by itself, if it did and has not started again. */
  fault: string | null;
  neighbours: number[];
  degree: number;
  /** Who told it the watched update first; 0 if it does not know, or wrote it. */
  parent: number;
  /** How often messages have told it the watched update. */
  times_heard: number;
  heard_at: number | null;
}

/** A case against a node. Times are microseconds. */
export interface Case {
  node: number;
  /** Who was the first to find it silent, and when. */
  accuser: number;
  at: number;
  verdict: 'suspect' | 'dead';
  /** Whether the accused was running then. */
  falsely: boolean;
  /** Who first took it for dead by its own finding; 0 = nobody. */
  condemned_by: number;
  condemned_at: number | null;
  /** When the first took it for alive again. */
  closed: number | null;
}

/** Counts are of those who know nothing, alive, suspect, dead, left. */
type Counts = [number, number, number, number, number];

/** What a node has in mind. */
export interface Mind {
  timer_ids: string[];
  frozen: boolean;
  inbox: number;
  /** What it will do next by itself, and whether only if something has not come by then: timers are never called off. */
  timers: [what: string, at: number, awaits: boolean][];
  /** Null where the protocol does not tell the living from the dead. */
  beliefs: {
    of_others: Counts;
    /** How many of these are wrong, and the first few of them. */
    wrong: number;
    mistakes: [node: number, belief: 'unknown' | 'alive' | 'suspect' | 'dead' | 'left'][];
    /** What the other running nodes believe of it. */
    of_it: Counts;
    suspicions: [node: number, until: number][];
    case: Case | null;
  } | null;
}

/** One crash, and after how long it was found out; null while it was not. */
export interface Crash {
  node: number;
  at: number;
  first: number | null;
  median: number | null;
  all: number | null;
  lasts: boolean;
}

export interface Detection {
  /** All crashes, and the last few. */
  crashed: number;
  crashes: Crash[];
  false_suspicions: number;
  false_positives: number;
  /** Nodes that were ever taken for dead while they ran. */
  accused: number;
  /** The newest first. */
  cases: Case[];
  shards: Shards | null;
}

/** Where a copy must take over: how many parts of the ring there are, for how many nobody answers, and of how many of those no copy lives. */
export interface Shards {
  all: number;
  orphaned: number;
  lost: number;
}

/** Columns of equal length, one row per sample. */
export interface Series {
  /** Messages sent so far. */
  sent: Float64Array;
  /** Seconds. */
  at: Float64Array;
  /** Which update was the latest. */
  update: Float64Array;
  /** Share of the living that know it. */
  knows: Float64Array;
  /** Nodes that are up. */
  up: Float64Array;
  /** Messages so far that told an update and arrived, per node. */
  times_heard: Float64Array;
  /** Messages that the busiest node heard per round since the sample before. */
  busiest: Float64Array;
  /** The most that waited at one node since the sample before. */
  deepest_inbox: Float64Array;
  /** Bytes that a node sent per round since the sample before: on average, at most of nineteen in twenty, and at the busiest. */
  bytes_out_mean: Float64Array;
  bytes_out_p95: Float64Array;
  bytes_out_max: Float64Array;
  /** The same of the messages that it heard. */
  bytes_in_mean: Float64Array;
  bytes_in_p95: Float64Array;
  bytes_in_max: Float64Array;
  /** Share of pairs of a running and a crashed node where the first takes the second for dead. */
  noticed: Float64Array;
  false_suspicions: Float64Array;
  false_positives: Float64Array;
}

export interface LogLine {
  id: string;
  belief: 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | null;
  source: number;
  update: NamedUpdate | null;
  index: number;
  at_us: number;
  kind: 'command' | 'belief' | 'accused' | 'learned' | 'repaired' | 'wrote' | 'down' | 'up' | 'forgot' | 'asked' | 'said' | 'serves' | 'takeover' | 'useful' | 'redundant' | 'lost' | 'refused' | 'message';
  node: number;
  peer: number;
  text: string;
  /** The part of the ring that it is about, first and last place. */
  range: [number, number] | null;
  /** By how many votes of how many it was decided. */
  votes: [number, number] | null;
}

/** A future that was left by acting in its past. */
export interface Branch {
  parted: number;
  seen: number;
  /** What was done there after it parted: "10s kill 3". */
  commands: string[];
}

/** The closed roads. */
export interface Cuts {
  /** Of each node in a partition: different sides do not talk. Empty without a partition. */
  sides: number[];
  /** Nothing goes from any of the first to any of the second. */
  one_way: [from: number[], to: number[]][];
}

/** What was done to a run, and what else became of it. */
export interface History {
  /** Of this future, past and planned: "10s kill 3". */
  commands: string[];
  branches: Branch[];
}

/** What theory predicts for a set-up, in rounds from the writing of the update; empty where no theory applies. */
export interface Forecast {
  at: readonly number[];
  mean: readonly number[];
  /** One run in twenty has less; one has more. */
  low: readonly number[];
  high: readonly number[];
  /** What the curve is, or why there is none. */
  sentence: string;
}

/** One combination of the values of a sweep. */
export interface Cell {
  setup: Setup;
  /** Name and value on each axis. */
  chosen: [name: string, value: string][];
}

/** How a metric spreads over runs in which it had a value. */
export interface Summary {
  count: number;
  mean: number;
  sd: number | null;
  p5: number;
  p50: number;
  p95: number;
  min: number;
  max: number;
}

/** What a metric comes to by theory. */
export interface Expected {
  value: number | null;
  /** The leading terms of the published formula, where there is one. */
  leading: number | null;
  /** Where the value comes from, or why there is none. */
  sentence: string;
}

/** The equations of a disease for a set-up, over time in intervals; empty where they do not apply. */
export interface Epidemic {
  at: number[];
  informed: number[];
  infective: number[];
  residue: number | null;
  sentence: string;
}

/** A run as it can be shared. */
export interface Shared {
  /** What was corrected in the protocol's model since earlier releases. */
  correction?: string;
  /** The text form of settings, seed and commands. */
  scenario: string;
  /** Where the run stands, and its sixteen hexadecimal digits there. */
  at: number;
  digest: string;
}

/** What the worker answers whenever the run has moved. */
export interface Snapshot {
  frame: Frame;
  /** Given when it may have changed. */
  history?: History;
  /** Of each node, from 1. Given with a new run. */
  zones?: Uint16Array<ArrayBuffer>;
  /** The run's own description. Given with a new run. */
  protocol?: Protocol;
  /** One view per node while there are few enough to print them all; else of those that were asked for. */
  tables: NodeView[];
  /** Whether time ran out before all had happened that belongs to the instant. */
  amid?: boolean;
}

/** The class that wasm-bindgen exports. */
export interface Workshop extends CallApi, Tracing, ReportApi {
  code(node: number): CodeJob;
  advance(untilUs: number, mostEvents: number): number;
  step(): boolean;
  now(): number;
  command(text: string): void;
  /** More of a scenario that is still being written: its commands and program. */
  append(more: Setup): void;
  seek(us: number): void;
  branches(): Branch[];
  /** Changes to the future at this place in `branches()`, at the moment where it parted. */
  enter(branch: number): void;
  /** Messages that ended before `sinceUs` are left out. */
  frame(sinceUs: number): Frame;
  message(from: number, to: number, kind: number, sentUs: number): Message | null;
  inspect(node: number): NodeView;
  mind(node: number): Mind;
  /** Observer by observer. */
  beliefs(observers: Uint32Array, subjects: Uint32Array): Uint8Array;
  detection(): Detection;
  tables(): NodeView[];
  zones(): Uint16Array<ArrayBuffer>;
  /** The run's own: names may differ from the catalog's, where a program or the settings make them. */
  protocol(): Protocol;
  cuts(): Cuts;
  series(): Series;
  log(from: number, most: number): LogLine[];
  setup(): Setup;
  digest(): string;
  correction(): string | undefined;
  free(): void;
}

/** A key of somebody's configuration, and what became of it. */
export interface ClusterLine {
  key: string;
  /** Null where it does not count: nothing else is shown. */
  value: string | null;
  fate: 'used' | 'ignored' | 'unknown';
  /** Why it is ignored. */
  why?: string;
  /** The nearest key that there is. */
  near?: string | null;
}

/** What a variant's runs came to so far, by what happened in them: `ClusterStep.measures` of each run. */
export type ClusterFound = Record<'crash' | 'trial' | 'calm' | 'pause', number[][]>;

/** What a configuration comes to. */
export interface ClusterAnswer {
  crashes: number;
  /** Seconds from a primary's crash until a replica has taken over, or why none does. */
  takeover: Summary | null;
  no_takeover: string | null;
  /** Whether the failover rests on a replica that the input does not show. */
  assumes_replica: boolean;
  /** When a hash ring marks a crashed instance unhealthy, in seconds. */
  ring: { component: string; key: string; earliest: number; heartbeat_timeout: number } | null;
  /** Seconds from a crash until all know. */
  detect_all: Summary | null;
  bytes_rate: Summary | null;
  false_verdicts: Summary | null;
  /** The share of pauses in which somebody took the member for dead; null = not known yet. */
  buried: number | null;
  /** Seconds until the last member has an update. */
  delay_last: Summary | null;
}

/** One key with another value, and what that would bring. */
export interface ClusterAdvice extends ClusterAnswer {
  key: string;
  /** The other value, as the product's file has it. */
  written: string;
  /** Its place among the variants. */
  variant: number;
  /** Whether it is for those who only pause, rather than for finding the dead sooner. */
  spares: boolean;
}

/** Runs to make, the same for each of several variants. */
export interface ClusterStage {
  event: keyof ClusterFound;
  variants: number[];
  setups: Setup[];
  until: string;
  first: number;
  runs: number;
}

/** A configuration, read, and what its runs have shown so far. */
export interface ClusterStep {
  product: string;
  label: string;
  /** See `Basis` in `src/advise/config.rs`. */
  basis: { version: string; validation: string; depends_on: ClusterDependency[]; tool: string | null } & Record<
    'evidence' | 'notes' | 'alternatives' | 'settings',
    string[]
  >;
  lines: ClusterLine[];
  /** How many other things the text sets. */
  others: number;
  remarks: string[];
  /** What the product sets by itself, by the lab's names. */
  own: Record<string, string>;
  /** Its crash, to be watched. */
  run: Setup;
  /** `fixed`: what would help where no setting does, if the product's code did not fix it. */
  told: { answer: ClusterAnswer; advice: ClusterAdvice | null; fixed: ClusterAdvice | null };
  /** What to run next; null when all is said. */
  next: ClusterStage | null;
  measures: string[];
}

/** A setting that an answer depends on. */
export interface ClusterDependency {
  setting: string;
  value: string;
  source: 'file' | 'assumed';
  why: string | null;
  /** Whether the headline rests mainly on it. */
  decisive: boolean;
}

/** See `src/advise/`. */
interface ClusterGlue {
  advisable(): { products: { name: string; label: string }[]; places: string[] };
  advise(asked: { text: string; product: string; nodes: number; place: string; pause: string }, found: ClusterFound[]): ClusterStep;
}

/** The generated glue, `pkg/gossip_workshop_bg.js`. */
export interface Glue extends ClusterGlue {
  __wbg_set_wasm(exports: WebAssembly.Exports): void;
  catalog(): Catalog;
  fresh_seed(): number;
  parse_scenario(text: string): Setup;
  commentedStatement(text: string): number | undefined;
  /** Throws the problems of a scenario with their lines. Returns a warning if its program will not run. */
  checkScenario(text: string): string | undefined;
  scenario_text(setup: Setup): string;
  check(setup: Setup): Problem[];
  forecast(setup: Setup): Forecast;
  cells(setup: Setup, axes: { name: string; values: string }[]): Cell[];
  /** A row per seed: every metric, NaN where it has no meaning, then 1 if the run waited in vain. */
  trials(setup: Setup, until: string, first: number, count: number): Float64Array<ArrayBuffer>;
  /** Null if no value is a number. */
  summary(values: Float64Array): Summary | null;
  expected(setup: Setup, until: string, metric: string): Expected;
  epidemic(setup: Setup): Epidemic;
  /** What there is to do for a program that somebody writes. */
  challenges(): Challenge[];
  /** Runs a program so many times through one row of a challenge; throws problems where it can't run. */
  grade(program: string, challenge: string, row: string, runs: number, seed?: number, file?: string): Verdict;
  parseChallenge(file: string): Challenge;
  /** Returns a warning for each test that an empty program passes. */
  challengeWarnings(file: string): string[];
  Workshop: new (setup: Setup) => Workshop;
  Phone: new (setup: Setup, number: number, door: number, wallUs: number, steadyUs: number) => Phone;
}

/** One real node: a phone in class. It hears lines from a relay, and says some. */
export interface Phone {
  /** An empty line only lets it look at the time. */
  hear(line: string, wallUs: number, steadyUs: number): void;
  said(): string;
  /** When it wants to look at the time again, by the steady clock. */
  due(): number;
  news(): number;
  free(): void;
}

/** What a phone's node says now, in how many milliseconds it wants to look at the time, and how much news it has. */
export interface Told {
  said: string;
  due: number;
  news: number;
}

/** One test of a challenge. Its rules are English sentences. */
export interface ChallengeTest {
  name: string;
  label: string;
  nodes: number;
  smallest: number;
  points: number;
  conditions: string[];
  requirements: string[];
  budgets: string[];
}

/** A task for a program. */
export interface Challenge {
  name: string;
  /** What to do, in one sentence. */
  label: string;
  task: string;
  /** The program that it begins with. */
  starter: string;
  /** Kinds of trouble, the least first. */
  rows: ChallengeTest[];
  /** The graded variables and the rules of every test, in English. */
  rules: string[];
  /** The text of the challenge file, unless the challenge is built in. */
  file?: string;
}

/** How a program did in one kind of trouble; what follows `runs` is there only where it failed. */
export interface Verdict {
  name: string;
  label: string;
  passed: number;
  of: number;
  /** How many runs, the last ones, were not made because one exceeded a budget. */
  skipped: number;
  score: number;
  max_score: number;
  /** When a message storm began, in microseconds. */
  onset: number | null;
  /** Finds the handler call to blame in the run that failed. */
  call: CallQuery | null;
  /** Run by run, whether it passed. */
  runs: boolean[];
  /** Of the smallest run that failed. */
  seed: number | null;
  nodes?: number;
  /** What was missing, and how that came. */
  says?: string;
  /** The moment to look at, in microseconds, and the node; 0 = all. */
  at?: number;
  node?: number;
  /** The run in its text form. */
  scenario?: string;
}

/** What the page may ask of the worker; each call is answered exactly once. */
export interface WorkerApi extends CallApi, TraceApi, CodeApi, ClusterGlue, ReportApi {
  open(wasm: BufferSource | null): Promise<Catalog>;
  freshSeed(): number;
  check(setup: Setup): Problem[];
  forecast(setup: Setup): Forecast;
  /** See `Glue`: the lab's part. */
  cells(setup: Setup, axes: { name: string; values: string }[]): Cell[];
  trials(setup: Setup, until: string, first: number, count: number): Float64Array<ArrayBuffer>;
  /** One for each list of values. */
  summaries(columns: Float64Array[]): (Summary | null)[];
  expected(setup: Setup, until: string, metric: string): Expected;
  /** A run apart from that on screen, look by look until it has spread. */
  coverage(setup: Setup): import('../tools/lab/types.js').Coverage;
  create(setup: Setup): Snapshot;
  /** `tailUs`: how long messages stay in the frame after their end. */
  advance(untilUs: number, tailUs: number): Snapshot;
  step(tailUs: number): Snapshot;
  command(text: string, tailUs: number): Snapshot;
  /** See `Workshop`; what was done by then, if any of it is new. */
  append(more: Setup): History | null;
  seek(us: number, tailUs: number): Snapshot;
  enter(branch: number, tailUs: number): Snapshot;
  inspect(node: number): NodeView;
  mind(node: number): Mind;
  beliefs(observers: Uint32Array, subjects: Uint32Array): Uint8Array;
  detection(): Detection;
  /** Through whose eyes, and about whom, the frames from now on tell beliefs; 0 = nobody. */
  regard(eyes: number, subject: number, tailUs: number, query?: import('./attached.js').AttachedQuery | null): Snapshot;
  /** The message of which the frames from now on tell; null = none. */
  track(name: MessageName | null, tailUs: number): Snapshot;
  cuts(): Cuts;
  /** Whose tables to send from now on, when there are too many nodes for all; answers with them. */
  look(nodes: number[]): NodeView[];
  series(): Series;
  log(from: number, most: number): LogLine[];
  /** See `Glue`. */
  challenges(): Challenge[];
  grade(program: string, challenge: string, row: string, runs: number, seed?: number, file?: string): Verdict;
  parseChallenge(file: string): Challenge;
  /** Returns a warning for each test that an empty program passes. */
  challengeWarnings(file: string): string[];
  /** Reads the text form of a run; throws a problem. */
  parse(text: string): Setup;
  commentedStatement(text: string): number | undefined;
  /** Throws the problems of a scenario with their lines. Returns a warning if its program will not run. */
  checkScenario(text: string): string | undefined;
  /** Runs a lesson's script apart from the run on screen. */
  rehearse(script: import('../lessons/types.js').Script): import('../lessons/types.js').Moment[];
  share(): Shared;
  /** The run so far, with its commands and branches. */
  setup(): Setup;
  /** Starts the node of a phone; it knows `door`. */
  bear(setup: Setup, number: number, door: number): Told;
  hear(lines: string[]): Told;
}

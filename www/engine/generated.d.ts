// Generated from the Rust types by src/typescript.rs. Nodes count from 1, and 0 means none.

/** What a belief is about. */
export type About = { "node": NodeId } | { "value": NodeId } | { "state": string };

/** Both runs of a change, with an [`Offer`] applied. */
export type AcceptedOffer = {
  /** The run with the old value. */
  before: Setup,
  /** The run with the new value. */
  after: Setup,
  /** When the schedule begins, in microseconds. */
  start: number,
  /** The user's commands that the schedule replaces. */
  dropped: Array<string>, };

/** A question that an action raised, and how far the cluster has got with it. */
export type ActionQuestion = {
  /** The index of the command that last brought it up, or -1 if it stood from the start. Less for a real write. */
  id: number,
  /** What is asked. */
  kind: QuestionKind,
  /** What raised it. */
  action: QuestionAction,
  /** The text of that command. */
  command: string,
  /** The nodes that it, or its `series`, acted on. One that a later command has restarted or killed may be left out. */
  subjects: Array<NodeId>,
  /** When it acted. */
  start: number,
  /**
   * When the answer came, or came back after a relapse that began by `aftermath_end`. Set exactly if `state` is
   * `answered`.
   */
  end: number | null,
  /** The protocol's detection time after the action. */
  aftermath_end: number,
  /** The latest relapses that did not move `end`, because they began later or with another command. */
  relapses: Array<Relapse>,
  /** What happened instead, if there is nothing to time. */
  outcome: QuestionOutcome | null,
  /** How many times a node has changed its answer in the question's [`AnswerRecord`](super::AnswerRecord). */
  revision: number,
  /** The subjects that no live node watches. */
  unwatched: Array<NodeId>,
  /** Whether waiting helps. */
  state: QuestionState,
  /** Why no answer will come. Unless the question is answered, either this or `waiting` is set. */
  reason: Reason | null,
  /** What the cluster is waiting for. */
  waiting: Waiting | null,
  /** Each node's answer. */
  answers: Uint8Array,
  /** How many nodes say yes; for `service`, how many shards they serve. */
  yes: number,
  /** `yes`, without the nodes that have not heard of this very crash, leave or return. */
  informed: number,
  /** For each node, what it has heard of that event if its answer alone would mislead. Empty if none would. */
  awareness: Array<Awareness | null>,
  /**
   * For `members`, how many running nodes each node takes for alive, and how many it should. Both include itself.
   * Empty above 60 nodes.
   */
  sees: Array<[number, number]>,
  /** If `reason` is `no-majority` and there are several datacenters, those that cannot elect a leader, from 1. */
  leaderless: Array<number>,
  /** How many nodes are in doubt. */
  doubt: number,
  /** How many could say yes. */
  total: number,
  /** What is counted, in the plural. */
  noun: string,
  /** Each node's index in `sides`. Empty while the network is whole. */
  side_of: Uint16Array,
  /** The groups of nodes that cannot reach each other, ordered by their lowest node. Empty while there is one. */
  sides: Array<QuestionSide>,
  /** The name of the update, the item that was written or removed, or the number that a node was given. */
  value: string | null,
  /** Whether `value` is an item that was removed, so that a replica says yes if it has the removal. */
  is_removal: boolean,
  /** The true average. */
  average: number | null,
  /** The first event of each kind on the way to the answer, in order of time. */
  steps: Array<QuestionStep>,
  /** In a store, the data under the current key. */
  store: StoreView | null,
  /** If it is stuck because no path leads to the other nodes, why. That is more exact than `reason` or `waiting`. */
  gap: QuestionGap | null,
  /** The link that was cut or restored, if the command named just one. */
  link: QuestionLink | null,
  /** The node that was added. */
  newcomer: Newcomer | null,
  /**
   * If one word was written at several nodes at once, those writes compete, and this question is about the winner.
   * `rumor` then asks who has the word from any of them. Its `id` is not a command's index.
   */
  rumor: ActionQuestion | null,
  /** If kills, or restarts, followed one another before the answer, each of them in order. Otherwise empty. */
  series: Array<SeriesCommand>,
  /** Whether this kill came while the earlier question's update was still spreading, and caused no outage. */
  interrupts: boolean,
  /** If it follows several writes, each of them in order. `value` is then unset, and a replica needs those to its keys. */
  writes: Array<StoreWrite>,
  /** For `service` and `leader`, the earlier fault whose outage was still open at `start`. */
  outage_cause: OutageCause | null,
  /** Whether a node was told to write the update while it was paused, and has not done so. */
  is_unwritten: boolean, };

/** A change of one node's answer. */
export type AnswerChange = {
  /** When. */
  at: number,
  /** Whose. */
  node: NodeId,
  /** Its new answer. */
  answer: AnswerName,
  /** The member about which it changed its mind, or the leader that it now follows. */
  subject: NodeId | null,
  /** What it now believes about that member. */
  belief: Belief | null,
  /** Why. */
  trigger: AnswerTrigger, };

/** A question's count from some moment on. */
export type AnswerCount = { at: number, yes: number, doubt: number, total: number, };

/** One node's answer. */
export type AnswerName = "unasked" | "no" | "doubt" | "yes" | "down";

/** The past of a question's answers. An action that asks about the same update or write continues its record. */
export type AnswerRecord = {
  /** When the record begins. */
  start: number,
  /** The protocol's gossip interval, if updates spread in rounds. */
  round: number | null,
  /** How many earlier changes are left out, because they were not requested or are no longer kept. */
  skipped: number,
  /** Each node's answer before `changes`. Empty above 250 nodes. */
  initial: Array<AnswerName>,
  /** In the order in which they happened. Empty above 250 nodes. */
  changes: Array<AnswerChange>,
  /** The question's count over time. Of counts that follow each other closely, only the last is kept. */
  counts: Array<AnswerCount>, };

/** What changed an answer. */
export type AnswerTrigger = { "type": "message", from: NodeId, kind: number, sent: number, } | { "type": "timer", id: string, } | { "type": "disconnect", peer: NodeId, } | { "type": "command", index: number, } | { "type": "elsewhere" };

/** Why a message matters, from the most important reason to the least. */
export type ArrowRole = "counted" | "cause" | "lead-up";

/** One measure of a [`Question`]. */
export type Asked = {
  /** What is measured. */
  id: Measure,
  /** Its side of the trade-off. */
  role: MeasureRole,
  /** The unit of its values. */
  unit: MeasureUnit,
  /** The direction that the protocol declares for this change, if any. */
  expected: ExpectedDirection | null,
  /** The explanation, should it turn out about the same. */
  reason: Reason | null,
  /** Whether nodes are cut off or paused, so that it counts only the largest connected group. */
  is_largest_group: boolean, };

/** What a node has heard of the event in question, where its answer alone would mislead. */
export type Awareness = "unaware" | "presumes" | "partial" | "verifying";

/** A stacked bar of byte counts. */
export type Bar = { label: string, parts: Array<BarPart>, };

/** One segment of a [`Bar`]. */
export type BarPart = { label: string, bytes: number, status: RowStatus, };

/** What an answer rests on. */
export type Basis = {
  /** The version that is modeled. */
  version: string,
  /** What identified the product. Empty if only the user did. */
  evidence: Array<string>,
  /** Whether this model was compared with a real cluster of the product. */
  validated: boolean,
  /** The same as a sentence. */
  validation: string,
  /** What the answer assumes or leaves out, a sentence each. */
  notes: Array<string>,
  /** Other products that the same input can be read as. */
  alternatives: Array<string>,
  /** Assignments that give the same answer when read as this product. They hold no names, addresses or secrets. */
  settings: Array<string>,
  /** Every setting that the answer depends on: those from the input, then the assumed ones. */
  depends_on: Array<Dependency>,
  /** The deployment tool that the input is written for. With one, the input is not the final configuration. */
  tool: Tool | null, };

/** What one node believes of another. */
export type Belief = "unknown" | "alive" | "suspect" | "dead" | "left";

/** What a node believes of the others, and they of it. Counts are of `[unknown, alive, suspect, dead, left]`. */
export type BeliefsView = {
  /** How many others it believes what of. */
  of_others: [number, number, number, number, number],
  /** How many of these beliefs are wrong. */
  wrong: number,
  /** Those, the first few: of whom, and what. */
  mistakes: Array<[NodeId, Belief]>,
  /** How many other running nodes believe what of it. */
  of_it: [number, number, number, number, number],
  /** Whom it suspects, and until when in microseconds. */
  suspicions: Array<[NodeId, number]>,
  /** The latest case against it. */
  case: CaseView | null, };

/** A future that was left. */
export type BranchView = {
  /** When it parts from the present future, in microseconds. */
  parted: number,
  /** How far it had been seen, in microseconds. */
  seen: number,
  /** What was done there from then on. */
  commands: Array<string>, };

/** One handler call. */
export type Call = {
  /** The node that ran it. */
  node: NodeId,
  /** When it ran. */
  at: number,
  /** How many calls that node had already run at the same time. */
  index: number,
  /** The handler's name; `None` for the program's top level, which runs when the node starts. */
  handler: string | null,
  /** The handler's arguments, as Python text. */
  arguments: Array<string>,
  /** The program. */
  source: string,
  /** The line of every step. The last step, at line 0, is the end of the call. */
  lines: Array<number>,
  /** The step to open the call at. */
  step: number,
  /** Some consecutive steps that include `step`. */
  steps: Array<Step>,
  /** The number of the first of `steps`. */
  first_step: number,
  /** Why the node crashed in this call, if it did. */
  error: string | null,
  /** The step that raised the error. */
  error_step: number | null, };

/** Selects a handler call. */
export type CallQuery = {
  /** The node that runs it; 0 for any. */
  node: NodeId,
  /** The time to search from. */
  at: number,
  /** The [`Call::index`] to search from. Without it, the search starts after all calls at that time. */
  index: number | null,
  /** Which way to search. */
  direction: Direction,
  /** The kind of call. If there is none of this kind, any call will do. */
  focus: Focus,
  /** The step to open the call at. By default, that of its error, or else the one that `focus` selects. */
  step: number | null, };

/** One English sentence of at most 64 characters. Of those whose conditions hold, the page shows the first. */
export type Caption = {
  /** When it is shown. */
  phase: Phase,
  /** The settings for which it is true, as pairs of name and value. */
  when: Array<[string, string]>,
  /** The sentence. */
  text: string, };

/** The contents of a node or a message. */
export type Card = {
  /** A one-line summary; may be empty. */
  title: string,
  /** The contents. */
  rows: Array<Row>,
  /** How many rows the engine left out. */
  omitted: number, };

/** A case against a node; times are in microseconds. */
export type CaseView = {
  /** Against whom. */
  node: NodeId,
  /** Who began. */
  accuser: NodeId,
  /** When. */
  at: number,
  /** Of being silent, or dead at once. */
  verdict: Belief,
  /** Whether the accused was running then. */
  falsely: boolean,
  /** Who first took it for dead by its own finding. */
  condemned_by: NodeId,
  /** When. */
  condemned_at: number | null,
  /** When the first took it for alive again. */
  closed: number | null, };

/** What there is. */
export type Catalog = {
  /** The least and the most of what is no knob. */
  limits: Limits,
  /** Shapes of neighbour lists. */
  topologies: Array<Named>,
  /** Protocols, each with all its knobs. */
  protocols: Array<ProtocolEntry>,
  /** What may be done to a run. */
  commands: Array<Named>,
  /** What is measured of a run without a screen. */
  metrics: Array<MetricEntry>, };

/** One combination of the values of a sweep. */
export type Cell = { setup: Setup,
  /** The name and value on each axis. */
  chosen: Array<[string, string]>, };

/** A challenge with all of its rules. Serializes to a superset of [`Assignment`]. */
export type Challenge = {
  /** See [`Assignment::name`]. */
  name: string,
  /** See [`Assignment::label`]. */
  label: string,
  /** See [`Assignment::task`]. */
  task: string,
  /** See [`Assignment::starter`]. */
  starter: string,
  /** The graded variables, and the rules that apply to every test. */
  rules: Array<string>,
  /** The tests. */
  rows: Array<TestDescription>, };

/** One thing that a node believes. */
export type Claim = {
  /** Who believes it. */
  node: NodeId,
  /** What it is about. */
  about: About,
  /** The verdict, if it is about a node. */
  belief: Belief | null,
  /** The row's label, if it is about a row. */
  label: string,
  /** The row's value, or the name of the update that the node holds or, if it is stale, lacks. */
  value: string,
  /** Whether the node lacks the newest update, or its verdict contradicts the truth. */
  stale: boolean, };

/** How a client's request went. */
export type ClientVerdict = "waiting" | "acknowledged" | "fresh" | "stale" | "failed";

/** A change, and what it would bring. */
export type ClusterAdvice = {
  /** Its place among the variants. */
  variant: number,
  /** Whether it is for those who only pause, rather than for finding the dead sooner. */
  spares: boolean,
  /** As the configuration writes it, else as the product does. */
  key: string,
  /** The lab's name. */
  knob: string,
  /** The other value, as the lab reads it. */
  value: string,
  /** The same as the product's file has it. */
  written: string,
  /** Whether its users can't set it: the product's code does. */
  fixed: boolean,
  /** Another knob that has to follow, and its value. */
  also: [string, string] | null,
  /** Seconds from a crash until all know. */
  detect_all: Summary | null,
  /** While nothing happens. */
  bytes_rate: Summary | null,
  /** Of the member that pauses. */
  false_verdicts: Summary | null,
  /** The share of pauses in which somebody took it for dead. */
  buried: number | null,
  /** Seconds until the last member has an update: before each crash one is sent, which travels as a goodbye does. */
  delay_last: Summary | null, };

/** What a configuration comes to, by the lab's names. */
export type ClusterAnswer = {
  /** Seconds from a crash until all know. */
  detect_all: Summary | null,
  /** While nothing happens. */
  bytes_rate: Summary | null,
  /** Of the member that pauses. */
  false_verdicts: Summary | null,
  /** The share of pauses in which somebody took it for dead. */
  buried: number | null,
  /** Seconds until the last member has an update: before each crash one is sent, which travels as a goodbye does. */
  delay_last: Summary | null, };

/** What happens in a run. */
export type ClusterEvent = "crash" | "trial" | "calm" | "pause";

/** A key, and what became of it. */
export type ClusterLine = {
  /** As it was written. */
  key: string,
  /** Its value, where it counts: nothing else is shown. */
  value: string | null, } & ({ "fate": "used",
  /**
   * The lab's name, or `heartbeat-timeout` or `heartbeat-period` of a ring, which is not simulated.
   * `gossip` if the key turns gossip on.
   */
  knob: string, } | { "fate": "ignored",
  /** Why. */
  why: string, } | { "fate": "unknown",
  /** The nearest that there is. */
  near: string | null, });

/** When the hash ring of Mimir, Loki or Tempo marks a crashed instance unhealthy. Times are in seconds. */
export type ClusterRing = {
  /** What the ring's members are called. */
  component: string,
  /** The key that sets the timeout. */
  key: string,
  /** The longest time from a crash until the instance is unhealthy. */
  heartbeat_timeout: number,
  /** The time between two heartbeats. */
  heartbeat_period: number,
  /** The shortest time: the timeout runs from the last heartbeat, up to one period before the crash. */
  earliest: number, };

/** Runs to make: the same for each variant, with as many seeds. */
export type ClusterStage = {
  /** What happens in them. */
  event: ClusterEvent,
  /** Of what: 0 is the configuration as it is, others are its changes, counted from 1. */
  variants: Array<number>,
  /** The set-up of each variant. */
  setups: Array<Setup>,
  /** When they end, in the grammar of [`Until`](crate::lab::Until). */
  until: string,
  /** The first seed. */
  first: number,
  /** How many seeds. */
  runs: number, };

/** What a command does, and to which nodes. Durations and amounts are only in its text. */
export type CommandView = { "kind": "inject", nodes: SelectionView, word: string | null, } | { "kind": "remove", nodes: SelectionView, } | { "kind": "kill", nodes: SelectionView, } | { "kind": "restart", nodes: SelectionView, empty: boolean, } | { "kind": "set", knob: string, value: string, } | { "kind": "partition", groups: Array<SelectionView>, } | { "kind": "cut", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "restore", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "block-udp", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "isolate", nodes: SelectionView, } | { "kind": "heal" } | { "kind": "delay", from: SelectionView, to: SelectionView, } | { "kind": "drop", from: NodeId, to: NodeId, } | { "kind": "add-node", via: NodeId | null, } | { "kind": "freeze", nodes: SelectionView, } | { "kind": "thaw", nodes: SelectionView, } | { "kind": "slow", nodes: SelectionView, } | { "kind": "clock", nodes: SelectionView, } | { "kind": "drift", nodes: SelectionView, } | { "kind": "corrupt", nodes: SelectionView, } | { "kind": "rolling", nodes: SelectionView, } | { "kind": "own", name: string, nodes: SelectionView, words: Array<string>, };

/** How one measure differs between two sets of runs with the same seeds. */
export type Comparison = {
  /** The second set against the first. */
  verdict: ComparisonVerdict,
  /** The median of the first set. */
  before: Measured,
  /** The median of the second set. */
  after: Measured,
  /** The number of seeds with a result on both sides. */
  pairs: number,
  /** The two-sided p-value of the test of finished runs if that decided, and otherwise of the signed-rank test. */
  p: number,
  /** Whether the results differ, but these seeds are too few to rule out chance. */
  needs_more: boolean,
  /** Why all results are zero or never came, or why there is nothing to compare. */
  reason: Reason | null,
  /** The figures that show a difference. */
  basis: ComparisonBasis,
  /** In how many of the pairs the outcome did not come, before and after. */
  unfinished: [number, number],
  /** The means of the runs that finished, before and after; zero if none did. */
  means: [number, number],
  /** Whether the verdict is `Same` only because the runs vary too much: the two sets are far apart. */
  is_unclear: boolean, };

/** The figures on which a verdict rests. */
export type ComparisonBasis = "median" | "mean" | "finished";

/** What the runs support. */
export type ComparisonVerdict = "more" | "less" | "same" | "unknown";

/** Answers that a node has counted, against the number that it needs. */
export type Count = {
  /** What is counted, in kebab case. */
  id: string,
  /** Its name. */
  label: string,
  /** The node that it is about, or 0. */
  subject: NodeId,
  /** The nodes that were counted. */
  nodes: Array<NodeId>,
  /** How many are needed. */
  needed: number, };

/** One entry of a vector clock. */
export type Counter = {
  /** The node that coordinated the writes. */
  node: NodeId,
  /** How many there were. */
  counter: number,
  /** Whether it has just advanced. */
  changed: boolean, };

/** A shrunk run that breaks a promise. */
export type Counterexample = {
  /** The run. */
  setup: Setup,
  /** What each of its commands does. */
  steps: Array<FailureStep>,
  /** How it breaks the promise. */
  violation: Violation,
  /** The schedule that it was shrunk from. */
  schedule: FailingSchedule,
  /** The limits of the simulator that have changed the run. */
  limits: Array<Limit>, };

/** One crash; delays are in microseconds, and missing while they last. */
export type CrashView = {
  /** Who crashed. */
  node: NodeId,
  /** When. */
  at: number,
  /** After how long the first took it for dead. */
  first: number | null,
  /** After how long half of the running nodes did. */
  median: number | null,
  /** After how long all did. */
  all: number | null,
  /** Whether it is still down. */
  lasts: boolean, };

/** Which roads are closed. */
export type Cuts = {
  /** Each node's side of a partition; different sides do not talk. Empty without a partition. */
  sides: Array<number>,
  /** Closed one-way roads: from any node of the first list to any of the second. Both are sorted. */
  one_way: Array<[Array<NodeId>, Array<NodeId>]>, };

/** A command of the protocol's own. It is given as `NAME NODES`, and may go on as its usage says. */
export type Deed = {
  /** The word that it begins with. */
  name: string,
  /** A button's. */
  label: string,
  /**
   * How all of it is written: `force-leave NODES [at NODE] [prune]`. After `at` or `via` stands the other node; without, it is the
   * first that runs. Other words in capitals stand for what the protocol reads by itself, those in small letters for themselves.
   */
  usage: string,
  /** What it does. */
  help: string,
  /** Which nodes it is for. */
  needs: Needs, };

/** What became of a message. */
export type Delivery = "pending" | "delivered" | "lost" | "down" | "cut" | "full" | "dropped" | "closed";

/** A setting that the answer depends on. */
export type Dependency = {
  /** Its name in the product's own configuration. */
  setting: string,
  /** The value that the answer is for. Never a name, address or secret. */
  value: string,
  /** Where that value comes from. */
  source: Source,
  /** More about its origin. `None` if it is written just so, or is the product's default. */
  why: string | null,
  /** Whether the leading figure rests mainly on it. */
  decisive: boolean, };

/** How crashes were found out, and who was wrongly suspected. */
export type DetectionView = {
  /** All crashes. */
  crashed: number,
  /** The last few, in order of time. */
  crashes: Array<CrashView>,
  /** How often a running node came to suspect a running one. */
  false_suspicions: number,
  /** How often a running node came to take a running one for dead. */
  false_positives: number,
  /** Nodes that were ever taken for dead while they ran. */
  accused: number,
  /** The latest cases, the newest first. */
  cases: Array<CaseView>,
  /** What the crashes have left of the shards, where there are any. */
  shards: Shards | null, };

/** Where a call lies relative to the query's time and index. */
export type Direction = "latest" | "previous" | "next";

/** A link between two vertices. */
export type Edge = {
  /** The ID of its first vertex. */
  from: string,
  /** The ID of its second vertex. */
  to: string,
  /** How to draw it. */
  style: EdgeStyle,
  /** Whether it is an arrow. */
  directed: boolean,
  /** Its text; may be empty. */
  label: string,
  /** Whether a crowded picture can do without it. */
  minor: boolean, };

/** How to draw an edge. */
export type EdgeStyle = "solid" | "dotted" | "lit" | "broken" | "compare" | "message";

/** The equations of a disease for a set-up, as columns over time in intervals. */
export type Epidemic = {
  /** Empty where the equations do not apply. */
  at: Array<number>,
  /** Share that knows. */
  informed: Array<number>,
  /** Share that spreads. */
  infective: Array<number>,
  /** Share that never hears. */
  residue: number | null,
  /** What the curve is, or why there is none. */
  sentence: string, };

/** Every node's estimate of the average. It is empty unless the protocol computes one. */
export type Estimates = {
  /** The average of all nodes' inputs, including those of crashed nodes. */
  true_value: number | null,
  /** The largest error of a running node, as a percentage of the true value. */
  error: number | null, };

/** What a log line reports. */
export type EventId = "command" | "killed" | "failed" | "left" | "joined" | "restarted" | "wiped" | "purged" | "replied" | "accepting" | "rejecting" | "takeover" | "asked" | "forgot" | "marked-alive" | "suspected" | "declared-dead" | "marked-left" | "wrote" | "learned" | "repaired" | "useful" | "redundant" | "arrived" | "lost" | "receiver-down" | "partitioned" | "rejected" | "command-waits" | "command-lost" | "message-waits" | "connection-closed" | "failover-timed-out" | "command-refused";

/** What a measure comes to, or a sentence in its place. */
export type Expected = {
  /** The mean over many runs, in the measure's own unit. */
  value: number | null,
  /** The leading terms of the published formula, where there is one. */
  leading: number | null,
  /** Where it comes from, or why there is none. */
  sentence: string, };

/** The direction of a change. */
export type ExpectedDirection = "more" | "less";

/** The answer to a [`Why`]. */
export type Explanation = {
  /** The belief that is explained. */
  claim: Claim,
  /** The chain, in order. Empty if the node has believed this since the run began. */
  events: Array<TraceEvent>,
  /** For a stale belief, how many messages could have corrected it and did not. Only the first few are listed. */
  attempts: number,
  /** Whether the chain's beginning is missing because the trace was too long to keep. */
  truncated: boolean, };

/** One line of the inspector. Programs select it by `id` and read the typed fields; `label` and `text` may be reworded. */
export type Fact = {
  /** What kind of fact it is, in kebab case. Several facts of a node may share it. */
  id: import('./ids.js').FactId,
  /** Its English name. */
  label: string,
  /** Its value in English. */
  text: string,
  /** The stored key or the variable that it is about. */
  key: string | null,
  /** The node that it is about; 0 for none. */
  node: NodeId,
  /** The numbers in `text`, unrounded. */
  numbers: Array<number>,
  /** The nodes that `text` lists. */
  nodes: Array<NodeId>,
  /** The stored values that `text` lists, one for each sibling. */
  texts: Array<string>, };

/** A schedule that fails. The least of several is the one to shrink. */
export type FailingSchedule = {
  /** Whether it fails under its own seed, but not under all the next ones. */
  is_rare: boolean,
  /** Its number. */
  number: number, };

/** The smallest run that failed. */
export type Failure = {
  /** How many nodes it has. */
  nodes: number,
  /** What is missing, and how that came. */
  says: string,
  /** The moment to look at, in microseconds. */
  at: number,
  /** The node to look at; 0 if it is about all. */
  node: number,
  /** The whole run, as a scenario. */
  scenario: string, };

/** The result of trying a range of schedules. */
export type FailureScan = { failing: FailingSchedule | null,
  /** The limits of the simulator that have changed any of the runs. */
  limits: Array<Limit>, };

/** What to search for. */
export type FailureSearch = {
  /** The promise to break. */
  promise: PromiseId,
  /** The kinds of fault to try. Their order does not matter. */
  faults: Array<FaultKind>, };

/** One command of a counterexample. */
export type FailureStep = {
  /** Its time, in microseconds. No two steps have the same. */
  at: number,
  /** What it does. */
  action: StepAction,
  /** The fault that begins or ends. */
  fault: FaultKind | null,
  /** The nodes that it acts on. */
  nodes: Array<number>,
  /** The percentage of packets lost, or the seconds that a clock jumps. */
  amount: number | null,
  /** The value that is written, if the store names its values. */
  value: string | null, };

/** A kind of fault that a search may use. */
export type FaultKind = "crash" | "partition" | "loss" | "pause" | "clock";

/** An [`Answer`] or [`Advice`], with what follows from detection. */
export type Figures<T> = {
  /** The number of simulated crashes. */
  crashes: number,
  /** Seconds from a primary's crash until a replica has taken over, in the runs where one did. */
  takeover: Summary | null,
  /** Why no replica takes over, for a product with replicas. */
  no_takeover: string | null,
  /** Whether the failover rests on a replica that the input does not show. */
  assumes_replica: boolean,
  /** When the ring marks a crashed instance unhealthy. */
  ring: ClusterRing | null, } & T;

/** What the runs so far show. */
export type Findings = {
  /** For the configuration as it is. */
  answer: Figures<ClusterAnswer>,
  /** For the one setting worth changing. */
  advice: Figures<ClusterAdvice> | null,
  /** For a constant in the product's code that would help if it could be set. Not a recommendation. */
  fixed: Figures<ClusterAdvice> | null, };

/** A run with the commands of another. */
export type Fitted = {
  /** The run. */
  setup: Setup,
  /** The commands that are invalid in it, and were left out. */
  skipped: Array<string>, };

/** Which kind of call to look for, and at which step to open it. */
export type Focus = { "kind": "any" } | { "kind": "handler",
  /** The handler's name, such as `on_write`. */
  name: string, } | { "kind": "send",
  /** The receiver; 0 for any. */
  to: NodeId, } | { "kind": "change",
  /** The variable's name. */
  variable: string,
  /** If the variable is a dict, the key of the entry that must change. */
  key: string | null, } | { "kind": "condition",
  /** Prefers the first condition that fails while a local variable holds this key of `known`. */
  key: string | null, };

/** A curve, or a sentence in its place. */
export type Forecast = {
  /** In rounds, from the writing of the update; empty where no theory applies. */
  at: Array<number>,
  /** Share of nodes that know, on average over many runs. */
  mean: Array<number>,
  /** One run in twenty has less. */
  low: Array<number>,
  /** One run in twenty has more. */
  high: Array<number>,
  /** What the curve is, or why there is none. */
  sentence: string, };

/**
 * Columns: one entry per node, and one per message on its way or just ended. Nodes are numbers from 1, 0 is nobody; times
 * are in microseconds.
 */
export type FrameColumns = {
  /** [`bits`] per node. */
  state: Uint8Array,
  /** Round of first hearing of the watched update, plus 1; 0 for never. */
  heard_round: Uint16Array,
  /** When it first heard the watched update; not a number for never. */
  heard_at: Float64Array,
  /** How often the watched update was told to it. */
  times_heard: Uint16Array,
  /** Who told it first. */
  parent: Uint32Array,
  /** Which of its protocol's groups it belongs to. */
  group: Uint8Array,
  /** How many messages wait at it. */
  inbox: Uint16Array,
  /**
   * How many other running nodes take each for running; empty, like the next three, if the protocol does not tell the
   * living from the dead.
   */
  alive: Uint16Array,
  /** How many wait for a sign of life. */
  suspect: Uint16Array,
  /** How many take it for crashed. */
  dead: Uint16Array,
  /** How many know that it left. */
  left: Uint16Array,
  /** Who is suspected, of each suspicion that runs out: every one in a small cluster, else the earliest of each suspect. */
  suspected: Uint32Array,
  /** By whom. */
  suspecting: Uint32Array,
  /** When the suspect is given up. */
  suspicion_ends: Float64Array,
  /** How long such a suspicion lasts at most, in microseconds. */
  suspicion_longest: Float64Array,
  /** When each takes its next turn: 0 for who takes none. Empty, like the next, in all but a small cluster. */
  turn_at: Float64Array,
  /** How far apart its turns are. */
  turn_every: Float64Array,
  /**
   * The parts of the protocol's ring: who has each, its first and its last place, and 1 if that node answers for it, not only keeps
   * a copy. Empty beyond 120 nodes.
   */
  range_node: Uint32Array, range_first: Float64Array, range_last: Float64Array, range_answers: Uint8Array,
  /** Who passes news on, to whom, and 1 if that is at once, not only if asked. Empty beyond 120 nodes. */
  link_from: Uint32Array, link_to: Uint32Array, link_eager: Uint8Array,
  /** Sender of each message. */
  from: Uint32Array,
  /** Target of each message. */
  to: Uint32Array,
  /** Position in the protocol's list of message kinds. */
  kind: Uint8Array,
  /** [`Fate`](super::Fate), with [`ended`] once it has arrived. */
  fate: Uint8Array,
  /** 1 if it tells the watched update. */
  carries: Uint8Array,
  /** When it was sent. */
  sent_at: Float64Array,
  /** When it arrives, or would have. */
  arrives_at: Float64Array,
  /** How many messages there are to draw, drawn or not. */
  flights_total: number, };

/** The updates that the messages of a frame carry. Each column has one entry for each message. */
export type FrameUpdates = {
  /** The name of the watched update. */
  watched_name: string | null,
  /** The updates that `tells` refers to. */
  told: Array<NamedUpdate>,
  /**
   * The TCP connections whose messages a partition or a cut has held up, until a resend gets through or the
   * connection closes. At most 256 are listed.
   */
  waiting: Array<WaitingMessages>,
  /** The limits of the simulator that have changed the run so far. */
  limits: Array<Limit>, };

/** A quantity over time. */
export type Gauge = {
  /** Its name in the catalog. */
  name: string,
  /** What it measures. */
  title: string,
  /** The unit of its values. */
  unit: string,
  /** The node whose detector it shows, or 0. */
  observer: NodeId,
  /** The monitored node, or 0. */
  subject: NodeId,
  /** The start of the period. */
  since: number,
  /** The present. */
  until: number,
  /** The times of the samples. A jump is two samples at the same time. */
  at: Array<number>,
  /** The samples; `None` where there is no reading. */
  values: Array<number | null>,
  /** Whether each value holds until the next sample. */
  stepped: boolean,
  /** The level that the values are judged against. */
  threshold: Threshold | null,
  /** When new heartbeats arrived. */
  ticks: Array<number>,
  /** What the subject was really doing. */
  truth: Array<Period>,
  /** Verdicts and other events. */
  marks: Array<Mark>, };

/** A structure to draw. */
export type Graph = {
  /** Its name in the catalog. */
  name: string,
  /** What it shows. */
  title: string,
  /** How to arrange the vertices. */
  layout: Layout,
  /** The width of a grid. */
  columns: number,
  /** The vertices, in drawing order. */
  vertices: Array<Vertex>,
  /** The edges between them. */
  edges: Array<Edge>,
  /** How many nodes, versions or subtrees are left out. */
  omitted: number,
  /** Text for the middle of the picture. */
  notes: Array<Note>,
  /** What the edge styles mean. */
  legend: Array<LegendEntry>,
  /** Byte counts to compare. */
  bars: Array<Bar>, };

/** Nodes of one role, shard or place. */
export type Group = {
  /** One word. */
  name: string,
  /** What they are, in a few words. */
  label: string, };

/** One chip in a row. */
export type Item = {
  /** What it shows. */
  text: string,
  /** Its value, if it is a number. */
  number: number | null,
  /** Whether it is a tombstone. */
  deleted: boolean,
  /** Whether the text is the user's, which is not translated. */
  literal: boolean,
  /** How it compares with other nodes and with the past. */
  status: RowStatus, };

/** One knob. */
export type KnobEntry = {
  /** Its name in scenarios. */
  name: string,
  /** Its name on the page. */
  label: string,
  /** What it does. */
  help: string,
  /** Where its default comes from. */
  source: string,
  /** Its default, as it is written. */
  default: string,
  /** `choice`, `int`, `number`, `share`, `duration`, `latency` or `switch`. */
  kind: 'choice' | 'int' | 'number' | 'share' | 'duration' | 'latency' | 'switch',
  /** The words of a choice. */
  choices: Array<string>,
  /** Least and most: whole numbers, shares, or microseconds. */
  range: [number, number] | null,
  /** The allowed values in words. */
  allowed: string,
  /** Whether it may be turned while a run goes on. */
  live: boolean,
  /** The heading under which it is shown. */
  group: string, };

/** One row of a node's state table. */
export type Known = {
  /** What it is about: see [`Update::subject`]. */
  origin: NodeId,
  /** The newest version that the node has. */
  version: number,
  /** Whether the node is spreading it. */
  hot: boolean,
  /** What it says, if anybody can read that. Where the protocol leaves it out, the run fills in the words that were injected. */
  says: string | null,
  /** How many more times the node will tell it, where the protocol counts that. */
  left: number | null, };

/** How to arrange a graph. */
export type Layout = "mesh" | "ring" | "line" | "star" | "grid" | "force" | "tree" | "hash-ring" | "layers";

/** The meaning of an edge style. */
export type LegendEntry = { style: EdgeStyle, label: string, };

/** A limit that the real system does not have. */
export type Limit = "tcp-queue" | "join-contacts" | "lost-peers" | "incarnation" | "suspicion-timeout" | "clock";

/** The least and the most of what is no knob. */
export type Limits = {
  /** Of nodes. */
  nodes: [number, number],
  /** Of nodes, on the page. */
  nodes_on_page: [number, number],
  /** Of seeds. */
  seed: [number, number], };

/** The value beside a line, for the caller to put into words. */
export type LineValue = {
  /**
   * What it means:
   *
   * | kind | `nodes` | `texts` | `numbers` |
   * | --- | --- | --- | --- |
   * | `from`, `to` | the sender or receivers | the latest update carried, if any | |
   * | `nodes` | any | | |
   * | `newer`, `stored` | | the new update, then the one that it replaces, if any | their versions |
   * | `known` | | the update that is not newer, if identified | if marked, its version and the one held |
   * | `belief` | its subjects | the belief | |
   * | `change` | the subjects, if any | | the first variable's old value if it changed, and its new value |
   * | `share` | the subject, if any | | the part and the whole |
   * | `numbers`, `durations` | the subjects, if any | the operator, such as `>=` | its two sides; times in microseconds |
   * | `flag` | | `True` or `False` | |
   * | `elapsed` | | | microseconds |
   * | `timer` | the subject, if any | | its start and end, in microseconds |
   */
  kind: string,
  /** Node numbers. */
  nodes: Array<NodeId>,
  /** Names. Those of updates are users' text. */
  texts: Array<string>,
  /** Numbers. */
  numbers: Array<number>, };

/** One line of a [`ListingView`]. */
export type LineView = {
  /** Its position in [`Listing::lines`]. */
  index: number,
  /** The id of its block; empty if the listing names none. */
  block: string,
  /** Its text, with the values of settings inserted. */
  text: string,
  /** Whether the node's latest call in this listing ran it. The last such line is the current one. */
  lit: boolean,
  /** The outcome of its condition in that call, if the handler marked it. */
  holds: boolean | null,
  /** Its value in that call or earlier in the same pass through its block, or the timer that it waits for. */
  value: LineValue | null,
  /** The label and value of the setting that turns it off. */
  off: [string, string] | null, };

/** A listing under the present settings, and one node's position in it. */
export type ListingView = {
  /** See [`Listing::id`]. */
  id: string,
  /** See [`Listing::title`]. */
  title: string,
  /** The lines that are not hidden. */
  lines: Array<LineView>,
  /** When the lit lines ran, in microseconds. */
  at: number | null,
  /** The source of a Python node that follows the same rule; empty if there is none. */
  program: string, };

/** The typed half of a [`LogLine`]. */
export type LogDetails = {
  /** What happened. */
  id: EventId,
  /** The node's new verdict on the peer. */
  belief: Belief | null,
  /** The node that reported the verdict, or that a new node joins through; otherwise 0. */
  source: NodeId,
  /** The update that was written, received or purged. */
  update: NamedUpdate | null,
  /** The index of a message's kind among the protocol's messages. */
  message_kind: number | null, };

/** A line of the log. */
export type LogLine = {
  /** Its number, from 0. */
  index: number,
  /** When, in microseconds. */
  at_us: number,
  /** `command`, `waiting`, `belief`, `accused`, `learned`, `repaired`, `wrote`, `down`, `up`, `forgot`, `asked`, `said`, `serves`, `takeover`, `useful`, `redundant`, `lost`, `refused` or `message`. */
  kind: 'command' | 'waiting' | 'belief' | 'accused' | 'learned' | 'repaired' | 'wrote' | 'down' | 'up' | 'forgot' | 'asked' | 'said' | 'serves' | 'takeover' | 'useful' | 'redundant' | 'lost' | 'refused' | 'message',
  /** To whom; 0 for nobody. */
  node: NodeId,
  /** By whom; 0 for nobody. */
  peer: NodeId,
  /** In words. */
  text: string,
  /** Which part of the ring it is about, from its first place to its last, if any. */
  range: [number, number] | null,
  /** By how many votes of how many it was decided, if it was. */
  votes: [number, number] | null, };

/** Why one value won over another. */
export type LossCause = "version" | "timestamp" | "tie";

/** An event on a gauge. */
export type Mark = {
  /** When it happened. */
  at: number,
  /** The gauge's value then. */
  value: number,
  /** What happened. */
  kind: MarkKind,
  /** The same in words. */
  label: string,
  /** The node that it is about. */
  node: NodeId, };

/** The kinds of [`Mark`]. */
export type MarkKind = "suspect" | "dead" | "alive" | "false-positive" | "peak";

/** A quantity that “What if” compares. Less is better in all of them. */
export type Measure = "spread-time" | "last-delivery" | "missed" | "estimate-time" | "estimate-error" | "detection-time" | "false-alarms" | "believed-dead" | "outage-time" | "standby-nodes" | "stale-reads" | "failed-requests" | "request-latency" | "messages" | "bytes" | "out-of-date-time";

/** The side of a trade-off that a measure is on. */
export type MeasureRole = "gain" | "cost";

/** The unit of a [`Measure`]. */
export type MeasureUnit = "seconds" | "share" | "nodes" | "per-second" | "bytes-per-second" | "per-minute";

/** One measure's result in one run. */
export type Measured = {
  /** Whether there is a value. */
  kind: MeasuredKind,
  /** The value, in the measure's unit. */
  value: number | null,
  /** Why there is no value, or why it is zero. */
  reason: Reason | null,
  /** When measuring began, in microseconds. */
  from: number,
  /** When the result was known, in microseconds. */
  at: number, };

/** What must have happened in a run for a [`Measure`] to have a value. */
export type MeasuredAction = "inject" | "crash" | "requests" | "average";

/** The kind of a result. */
export type MeasuredKind = "value" | "not-within" | "never" | "none";

/** What one message carries. */
export type MessageCard = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** The index of its kind. */
  kind: number,
  /** When it was sent. */
  sent_at: number,
  /** Its size on the wire. */
  bytes: number,
  /** What has become of it so far. */
  outcome: Outcome,
  /** A one-line summary; may be empty. */
  title: string,
  /** The contents. */
  rows: Array<Row>,
  /** How many rows the engine left out. */
  omitted: number, };

/** How many messages were sent, and how many of them brought news. */
export type MessageCount = { sent: number, news: number, };

/** One kind of message. */
export type MessageKind = {
  /** One word. What is called `ping` has a rate of its own in the lab. */
  name: string,
  /** What it says, in a few words. */
  label: string,
  /** How it is drawn. */
  shape: Shape, };

/** A message; times are in microseconds. */
export type MessageView = {
  /** Who sent it. */
  from: number,
  /** To whom. */
  to: number,
  /** Position in the protocol's list of message kinds. */
  kind: number,
  /** As in [`Frame::fate`](crate::observe::frame::Frame::fate). */
  fate: number,
  /** Whether it tells the watched update. */
  carries: boolean,
  /** Size on the wire. */
  bytes: number,
  /** When it was sent. */
  sent_at: number,
  /** When it arrives, or would have. */
  arrives_at: number,
  /** When its target was done with it, or it failed; nothing while it is on its way or waits. */
  ended_at: number | null,
  /** What changed at its target because of it, in the words of the log. Only of small clusters is so much remembered. */
  caused: Array<LogLine>, };

/** Something that is measured. */
export type MetricEntry = {
  /** Its name in JSON and in tables. */
  name: string,
  /** In a few words, for a menu or an axis. */
  label: string,
  /** What it says. */
  help: string,
  /** What it is counted in. */
  unit: string, };

/** The typed half of a [`MindView`]. */
export type MindDetails = {
  /** The id of each of the view's `timers`. */
  timer_ids: import('./ids.js').TimerId[], };

/** What a node has in mind. */
export type MindView = {
  /** Whether its process is frozen. */
  frozen: boolean,
  /** How many messages wait at it. */
  inbox: number,
  /** What it will do next by itself: what, when in microseconds, and whether only if something has not come by then. The first few. */
  timers: Array<[string, number, boolean]>,
  /** What it believes and what is believed of it; `None` if the protocol does not tell the living from the dead. */
  beliefs: BeliefsView | null, };

/** Something with a name and a help text. */
export type Named = {
  /** What is written. */
  name: string,
  /** What is read: a label or a usage. */
  label: string,
  /** What it means. */
  help: string, };

/** A row of a node's state table, with the name of its update. */
export type NamedKnown = {
  /** See [`NamedUpdate::name`]. */
  name: string,
  /** What it is about: see [`Update::subject`]. */
  origin: NodeId,
  /** The newest version that the node has. */
  version: number,
  /** Whether the node is spreading it. */
  hot: boolean,
  /** What it says, if anybody can read that. Where the protocol leaves it out, the run fills in the words that were injected. */
  says: string | null,
  /** How many more times the node will tell it, where the protocol counts that. */
  left: number | null, };

/** An update and its name. */
export type NamedUpdate = {
  /** Its writer, or 0 for the value that all nodes share. */
  origin: NodeId,
  /** Its version. */
  version: number,
  /** Its injected text, or else A, B, C … in the order of writing. */
  name: string, };

/** How a question came to its answer. Each part has its times, so it can also be drawn at any earlier moment. */
export type Narrative = {
  /** At most six, in order of time. The first is the action. */
  steps: Array<NarrativeStep>,
  /** In order of arrival. Empty above 60 nodes. */
  arrows: Array<NarrativeArrow>,
  /** What nodes found out for themselves. Empty above 60 nodes. */
  findings: Array<OwnFinding>,
  /** The timers that the answer waits for. Empty above 24 nodes. */
  timers: Array<NarrativeTimer>,
  /** What the steps count. Empty above 24 nodes. */
  tallies: Array<NarrativeTally>,
  /** The length of a round, if an update or an average spreads in rounds. */
  round: number | null,
  /** The messages from the start of the record to the latest node's yes. */
  messages: MessageCount,
  /** The largest error of an estimate, at the action and after each round. */
  errors: Array<number>,
  /** The question's `informed` and `total` at the moment when it was answered. */
  final_count: [number, number] | null,
  /** The last node to lack the answer, if it ended the question by crashing or leaving. */
  dropout: NodeId | null,
  /** When a majority of the voting servers had the update, or the action if that came later. */
  majority_at: number | null, };

/** A message that matters to the answer. */
export type NarrativeArrow = { from: NodeId, to: NodeId, kind: number, sent: number,
  /** When it is handled, or would have arrived. */
  arrives: number,
  /** A [`Fate`](crate::observe::Fate). */
  fate: number, role: ArrowRole,
  /** The answer that it brings, or counts toward. */
  answer: AnswerName | null,
  /** The node that its news or hint is about. */
  subject: NodeId | null,
  /** What its receiver then believes about that node. */
  belief: Belief | null,
  /** What the message itself says of that node. Known only where `belief` is suspect or dead. */
  claim: Belief | null,
  /** Whose confirmations of a suspicion it brings. */
  accusers: Array<NodeId>,
  /** Whether its receiver is the first node to believe what the question asks. */
  is_first: boolean,
  /** Whether it belongs to a write that is still under way during the question's read. */
  is_of_earlier_write: boolean,
  /** The kind of step that it completes or counts in. */
  step: NarrativeStepId | null,
  /** When it stops mattering. */
  until: number | null, };

/** A stage on the way to the answer. */
export type NarrativeStep = { id: NarrativeStepId,
  /** When its first message leaves. */
  since: number,
  /** When it is complete. */
  at: number,
  /** Where it happens. */
  node: NodeId,
  /** The node that it is about, or 0. */
  peer: NodeId,
  /** The sender of the message that completes it, or 0. */
  from: NodeId,
  /** That message's kind. */
  kind: number | null,
  /** What `node` then believes about `peer`. */
  belief: Belief | null,
  /** The others that take part, such as helpers or voters. */
  nodes: Array<NodeId>,
  /** How many events it stands for. */
  count: number,
  /** How many its tally needs. */
  needed: number,
  /** The label of the sender's timer that began it, or that ran out. */
  timer: string | null,
  /** The length of the timeout that it is about. */
  timeout: number | null,
  /** If `node` pulled an update from `from`, the kind of its request. Unset above 24 nodes. */
  request: number | null, };

/** What happens in a [`NarrativeStep`]. */
export type NarrativeStepId = "action" | "first-told" | "noticed" | "probe-failed" | "unanswered" | "silence" | "phi" | "connection-closed" | "connection-refused" | "suspicion-spread" | "confirmed" | "suspicion-expired" | "reported" | "verdict-spread" | "stepped-down" | "demoted" | "rejoined" | "election-timeout" | "vote-refused" | "elected" | "first-message" | "crossed" | "resent" | "refuted" | "verified" | "answered" | "followed" | "forwarded" | "read-first" | "asked" | "hinted" | "quorum" | "replied" | "handed-off" | "read-repaired" | "repaired" | "settled" | "blocked" | "helpers-asked" | "ack-relayed" | "tolerated" | "admitted" | "introduced" | "committed" | "took-ranges";

/** A node's tally, for as long as it stays the same. */
export type NarrativeTally = { node: NodeId, since: number, until: number | null, tally: Count, };

/** A node's timer, for as long as its end stays the same. */
export type NarrativeTimer = { node: NodeId, since: number, until: number | null, timer: RunningTimer, };

/** Which nodes a command is for. */
export type Needs = "running" | "down" | "newcomers";

/** A node that `add-node` has added. */
export type Newcomer = {
  /** The new node. */
  node: NodeId,
  /** The member through which it joins. */
  contact: NodeId,
  /** The fraction of the cluster's ring that it serves, in its own view. `None` if the protocol has no ring. */
  ring_share: number | null,
  /** When it first served a part of a store's ring, in microseconds. */
  ring_since: number | null,
  /** When it last replied to the operator before that. Where a join is staged, that reply reports the commit. */
  replied_at: number | null,
  /** Whether it is running, and still waits for its part. */
  awaits_ring: boolean,
  /** A member that must agree to the new ring, but is down, paused or cut off. */
  blocker: NodeId | null, };

/** What one node holds. */
export type NodeCard = {
  /** The node. */
  node: NodeId,
  /** Whether it is running. */
  truth: Truth,
  /** Its rows at the query's `since`. */
  before: Array<Row>,
  /** A one-line summary; may be empty. */
  title: string,
  /** The contents. */
  rows: Array<Row>,
  /** How many rows the engine left out. */
  omitted: number, };

/** The typed half of a [`NodeView`]. */
export type NodeDetails = {
  /** The state table. */
  known: Array<NamedKnown>,
  /** One entry for each of the view's `facts`. */
  details: Array<Fact>,
  /** The items of the node's value under a merge rule; empty without one. */
  holds: Array<string>,
  /** Whether that value includes a tombstone. */
  deleted: boolean, };

/** A node's number. Nodes count from 1; 0 is nobody. */
export type NodeId = number;

/** What a node is waiting for. A crashed node waits for nothing. */
export type NodeProgress = {
  /** Its running timers, in the order in which they expire. */
  timers: Array<RunningTimer>,
  /** What it counts. */
  tallies: Array<Count>,
  /** The incarnation number with which it refutes suspicions, if its protocol has one. */
  incarnation?: number,
  /** Its present φ for each node that it monitors, by node index, if it has an accrual detector. */
  phi?: Array<number | null>,
  /** The φ above which it marks a node dead. */
  phi_threshold?: number, };

/** What sets a node apart from the others. */
export type NodeRole = "leader" | "master" | "hub";

/** Some nodes. */
export type NodeSet = {
  /** How many. */
  count: number,
  /** Ascending ranges that include both ends. Empty if it would take more than eight. */
  ranges: Array<[NodeId, NodeId]>, };

/** One node, for the inspector. */
export type NodeView = {
  /** Its number. */
  node: NodeId,
  /** Whether it is up. */
  up: boolean,
  /** How often it has crashed. */
  life: number,
  /** Its zone. */
  zone: number,
  /** The state table `{writer: version}`. */
  known: Array<Known>,
  /** The truth to hold it against: the newest version of each writer, the first hundred and twenty. */
  truth: Array<[NodeId, number]>,
  /** Label and value of anything else worth reading. */
  facts: Array<[string, string]>,
  /** Why it crashed by itself, if it did and has not started again. */
  fault: string | null,
  /** Its neighbours, the first 300. */
  neighbours: Array<NodeId>,
  /** How many neighbours it has. */
  degree: number,
  /** Who told it the watched update first; nobody if it does not know, or wrote it. */
  parent: NodeId,
  /** How often messages have told it the watched update. */
  times_heard: number,
  /** When it heard the watched update, in microseconds. */
  heard_at: number | null, };

/** A labeled value that sums up a graph. */
export type Note = { label: string, text: string, status: RowStatus, };

/** An experiment for a change. */
export type Offer = {
  /** The action that it performs. */
  id: MeasuredAction,
  /** Its commands for the runs as they are, without `settings`. */
  commands: Array<OfferedCommand>,
  /** What it does. */
  schedule: Schedule,
  /** How many nodes it crashes, pauses or cuts off in one step, or in a series. */
  victims: number,
  /** The share of packets that it loses. */
  loss: number | null,
  /** The length of its pause, in microseconds. */
  pause: number | null,
  /** The other settings that it changes for both values. One may be `nodes`. */
  settings: Array<OfferedSetting>,
  /** The measure that it is meant to move. */
  shows: Measure,
  /** Whether the run has too few crashes to test the setting, whatever its results are. */
  lacks_fault: boolean, };

/** One command of an [`Offer`]. */
export type OfferedCommand = {
  /** Its time from the start of the action, in microseconds. */
  after: number,
  /** The command without a time. */
  text: string, };

/** A setting that an [`Offer`] changes. */
export type OfferedSetting = {
  /** The name of a knob, or `nodes`. */
  name: string,
  /** Its new value. */
  value: string, };

/** The action that left a shard without a master, or a server without a leader. */
export type OutageCause = {
  /** What it was. */
  action: QuestionAction,
  /** The nodes that it, or its `series`, acted on. */
  subjects: Array<NodeId>,
  /** When it acted, in microseconds. */
  start: number,
  /** The kills in a row of which it was the last, if there were several. */
  series: Array<SeriesCommand>, };

/** What has become of a message. */
export type Outcome = "in-flight" | "delivered" | "lost" | "unknown";

/** A write that wins over a later one because of its timestamp. */
export type Overwrite = {
  /** The position of its step. */
  step: number,
  /** Its timestamp, in microseconds. */
  timestamp: number,
  /** The timestamp of the write that was missed. */
  missed_timestamp: number, };

/** A change that no message brought. */
export type OwnFinding = { node: NodeId, at: number,
  /** When the node changes again. */
  until: number | null, kind: 'timer' | 'disconnect',
  /** Its new answer, if that changed. */
  answer: AnswerName | null,
  /** Whether no node found this out earlier. */
  is_first: boolean, };

/** A period in which a node's true state did not change. */
export type Period = { since: number, until: number, state: Truth, };

/** The part of a run that a [`Caption`] describes. */
export type Phase = "opening" | "spreading" | "neighbors";

/** What is wrong with an input, for the field that holds it. */
export type Problem = {
  /** The field: `nodes`, `seed`, `protocol`, `topology`, a knob's name, `command` or `scenario`. */
  field: string,
  /** A sentence that says what is wrong and what is allowed. */
  message: string, };

/** What a protocol should never violate. */
export type PromiseId = "fresh-reads" | "no-false-death" | "delivery";

/** What a protocol is for. The page's menu groups protocols by it. */
export type ProtocolCategory = "spread" | "detect" | "failover" | "store" | "other";

/** What JavaScript's catalog adds to a [`ProtocolEntry`], where a new field would break Rust callers. */
export type ProtocolDetails = {
  /** A cluster size that is large enough to show the protocol's mechanism. */
  default_nodes: number,
  /** The names of its own commands. */
  commands: Array<string>,
  /** The settings that “What if…” offers: names of knobs, `nodes` and `topology`. */
  main_settings: Array<string>,
  /** Its group in the menu. */
  category: ProtocolCategory,
  /** What it does with a topology other than the mesh. */
  topology: "used" | "ignored" | "refused",
  /** Whether it accepts `add-node`. */
  can_add_nodes: boolean,
  /** The values that its commands accept for `ITEM`; empty if none takes one. */
  items: Array<string>, };

/** One protocol. */
export type ProtocolEntry = {
  /** Its name in scenarios. */
  name: string,
  /** Its name on the page. */
  label: string,
  /** What it is. */
  help: string,
  /** All its knobs. */
  knobs: Array<KnobEntry>,
  /** What it calls a node that it takes for crashed. */
  crashed: string,
  /** Whether who takes a node for crashed tells the others. */
  tells_crashes: boolean,
  /** Its kinds of message; a message's kind is a position here. */
  messages: Array<MessageKind>,
  /** Its own commands. */
  deeds: Array<Deed>,
  /** The groups that its nodes fall into; a node's group is a position here. */
  groups: Array<Group>,
  /** The ring that its nodes share, where there is one; unknown before it runs. */
  ring: Ring | null, };

/** What to measure for a change. */
export type Question = {
  /** Two or three measures. The first is what the setting is about. */
  measures: Array<Asked>,
  /** The same measures, with the window and horizon for both sides. */
  scope: Scope,
  /** The action to add first, if the run lacks the one that the measures need. */
  offer: Offer | null,
  /**
   * The experiment that the setting exists for, if the run can be measured but is another one. It is worth showing
   * if [`Offer::is_needed`] says so.
   */
  suggestion: Offer | null, };

/** What raised a question. */
export type QuestionAction = "start" | "inject" | "remove" | "write" | "read" | "kill" | "restart" | "pause" | "resume" | "partition" | "isolate" | "cut" | "heal" | "join" | "leave" | "rolling" | "failover" | "repair" | "set";

/** Why no path leads to the remaining nodes. */
export type QuestionGap = {
  /** What is in the way. */
  kind: QuestionGapKind,
  /** The dead node that every path goes through, if there is just one. */
  node: NodeId | null, };

/** What is in the way at a [`Gap`]. */
export type QuestionGapKind = "no-link" | "one-way" | "dead-node" | "cut-link";

/** What a question asks each node. */
export type QuestionKind = "update" | "average" | "dead" | "left" | "back" | "split" | "members" | "service" | "leader" | "replicas";

/** A link that was cut or restored, as it stood at that moment. */
export type QuestionLink = {
  /** Its two nodes. */
  ends: [NodeId, NodeId],
  /** Whether only the direction from the first to the second is affected. */
  is_one_way: boolean,
  /** Why it would deliver nothing even without a cut. */
  unused: UnusedLink | null,
  /** The mean time between two direct probes across it, in microseconds, if each node probes one member per round. */
  probe_period: number | null, };

/** Why an action left nothing to time. */
export type QuestionOutcome = "refused" | "unnoticed" | "timed-out" | "unaffected";

/** One side of a partition. */
export type QuestionSide = {
  /** Its nodes, as ranges that include both ends. */
  nodes: Array<[NodeId, NodeId]>,
  /** The question's count on this side. */
  yes: number,
  /** See `yes`. */
  total: number,
  /** Why it cannot serve, or elect a leader. */
  reason: Reason | null,
  /** In a store, whether a read of the current key succeeds at its running nodes. Unset if that depends on the node. */
  can_read: boolean | null,
  /** The same for a write. */
  can_write: boolean | null,
  /** Whether requests may hang, and then fail, until its nodes have noticed whom they cannot reach. */
  may_hang: boolean, };

/** Whether a question has its answer. */
export type QuestionState = "open" | "answered" | "stuck";

/** An event on the way to an answer. */
export type QuestionStep = {
  /** What happened. */
  id: QuestionStepId,
  /** When. */
  at: number,
  /** Who did it. */
  node: NodeId,
  /** Whom it is about, or whom the node replaced. */
  peer: NodeId,
  /** The votes that it won, and the number of voters. */
  votes: [number, number] | null, };

/** What happened in a [`QuestionStep`]. */
export type QuestionStepId = "suspected" | "declared-dead" | "seen-leaving" | "seen-alive" | "refused" | "took-over" | "elected";

/** The questions that the latest actions raised. */
export type Questions = {
  /** At most two, the newest first. */
  questions: Array<ActionQuestion>,
  /** What nodes said to the latest command, if that is one of the protocol's own and not a store's request. */
  replies: Array<Reply>,
  /** The running nodes that take themselves for the leader. */
  leaders: Array<NodeId>,
  /** Each running node that takes another for the leader, and that other node. */
  followers: Array<[NodeId, NodeId]>, };

/** Why a measure has no value, is zero, or does not depend on a setting. */
export type Reason = "no-update" | "no-crash" | "no-requests" | "no-answers" | "restarted" | "no-live-nodes" | "unsupported" | "too-large" | "spread-stopped" | "update-lost" | "no-replica" | "no-majority" | "too-few-masters" | "mass-lost" | "no-loss" | "loss-tolerated" | "only-suspected" | "nothing-lost" | "keeps-trying" | "repeated" | "no-outage" | "quorums-overlap" | "enough-replicas" | "timers-dominate" | "same-schedule" | "same-exchanges" | "capped" | "stand-ins" | "direct" | "fault-ended" | "sloppy-quorum" | "disk-not-modeled" | "cpu-not-modeled" | "unwatched" | "master-replaced" | "not-staged" | "overwritten" | "already-overlap" | "replica-too-old" | "failover-disabled";

/** Why there is no answer. */
export type Refusal = {
  /** The products that the user can choose from to get an answer. */
  candidates: Array<string>,
  /** Whether gossip is turned off, so that the candidate's answer would be hypothetical. */
  off: boolean,
  /** The warnings that the explanation ends with. */
  remarks: Array<string>,
  /** The field: `nodes`, `seed`, `protocol`, `topology`, a knob's name, `command` or `scenario`. */
  field: string,
  /** A sentence that says what is wrong and what is allowed. */
  message: string, };

/** A period in which an answer no longer held. */
export type Relapse = { start: number,
  /** `None` while it lasts. */
  end: number | null, };

/** What a node said to a command. */
export type Reply = { at: number, node: NodeId, text: string, };

/** The gauges and graphs of a run, the most specific first. */
export type ReportCatalog = {
  /** What [`Reports::gauge`] accepts. */
  gauges: Array<ReportInfo>,
  /** What [`Reports::graph`] accepts. */
  graphs: Array<ReportInfo>,
  /** The Code view's listings. */
  listings: Array<ReportInfo>,
  /** Some of the stored keys. */
  keys: Array<string>, };

/** An entry of the [`Catalog`]. */
export type ReportInfo = {
  /** Its name in a query. */
  name: string,
  /** Its name in a menu. */
  title: string,
  /** The query fields that it reads. */
  parameters: ('observer' | 'subject' | 'nodes' | 'key')[], };

/** The ring of all keys, which a protocol shares out among its nodes: hash slots, tokens. */
export type Ring = {
  /** What its places are called, several of them: “slots”. */
  label: string,
  /** How many there are, counted from 0. */
  places: number,
  /** Whether one node answers for each part, and those with a copy only once they have taken over. */
  has_shards: boolean, };

/** One value on a card. */
export type Row = {
  /** What kind of row it is, in kebab case: `update`, `member`, `key`, `hint`, or the protocol's own. */
  id: import('./ids.js').RowId,
  /** The node that it is about: a member, an update's writer or a hint's owner; otherwise 0. */
  node: NodeId,
  /** The verdict on that node, in a row about a member. */
  belief: Belief | null,
  /** Identifies the row across nodes, messages and time. Siblings share a key. */
  key: string,
  /** The part of the card that it belongs to. */
  section: Section,
  /** Its name; may be empty. */
  label: string,
  /** Whether the label is the user's text, which is not translated. */
  literal: boolean,
  /** Its value. */
  items: Array<Item>,
  /** Its version, if it has one. */
  version: number | null,
  /** Its vector clock; empty if it has none. */
  clock: Array<Counter>,
  /** How it compares with other nodes and with the past. */
  status: RowStatus,
  /** Whether it is a fact of this node or message alone, such as a role, rather than a copy of replicated data. */
  local: boolean, };

/** How a value compares with other nodes and with the past. */
export type RowStatus = "current" | "new" | "stale" | "missing" | "hint";

/** A timer that has not expired, or whose expiry the node has yet to notice. */
export type RunningTimer = {
  /** What kind of timer it is, in kebab case. */
  id: string,
  /** Its name. */
  label: string,
  /** The node that it is about, or 0. */
  subject: NodeId,
  /** Its full length in microseconds, if that is known. */
  length: number | null,
  /** When it expires. */
  end: number, };

/** The results of one run. */
export type Sample = {
  /** The run's seed. */
  seed: number,
  /** The work that the run took, in events. */
  events: number,
  /** The messages sent between the start of the first measure and its result. */
  messages: number,
  /** One result for each measure of the scope. */
  results: Array<Measured>,
  /** The limits of the simulator that have changed the run. */
  limits: Array<Limit>, };

/** An experiment that “What if” can offer. `docs/what-if.md` describes each. */
export type Schedule = "update" | "loss-update" | "crash" | "crash-master" | "crash-servers" | "crash-series" | "loss-crash" | "pause-crash" | "requests" | "write-crash-read" | "isolate-write-heal-read" | "partition-write-read" | "crash-write-restart" | "crash-write-restart-read" | "brief-partition";

/** What to measure, and for how long. Use the same scope for both sides of a comparison. */
export type Scope = {
  /** The measures, in the order of their results. */
  measures: Array<Measure>,
  /** The length of time that rates and shares of time cover, in microseconds. */
  window: number,
  /** How long to wait for an outcome after the last command, in microseconds. */
  horizon: number, };

/** The cluster that is searched for a setup, and what it can be searched for. */
export type SearchPlan = {
  /** The setup on the current models, with its final settings, without commands, and perhaps with fewer nodes. */
  setup: Setup,
  /** Each promise with the kinds of fault that matter to it. The first is the protocol's main promise. */
  searches: Array<FailureSearch>, };

/** The parts of a card, in order. */
export type Section = "data" | "members" | "details";

/** The nodes that a command names. */
export type SelectionView = { "kind": "all" } | { "kind": "random" } | { "kind": "percent", percent: number, } | { "kind": "zone", zone: number, } | { "kind": "numbers", ranges: Array<[number, number]>, };

/** One of the commands that a question is about. */
export type SeriesCommand = {
  /** When it acted, in microseconds. */
  at: number,
  /** The nodes that it acted on. */
  nodes: Array<NodeId>, };

/** Both runs of a change of one setting. */
export type SettingChange = {
  /** The original run, on the current models. */
  before: Setup,
  /** The run with the new value. */
  after: Setup,
  /** The commands that `after` lacks because they set the setting. */
  overridden: Array<string>,
  /** The commands that `after` lacks because they are invalid now, as when their node is gone. */
  skipped: Array<string>,
  /** Whether the original run used the models of an earlier release. */
  is_updated: boolean,
  /** What is wrong with the new value. */
  problems: Array<Problem>, };

/** A run as somebody wrote it down; nothing in it has been checked. */
export type Setup = {
  /** Name of a registered protocol. */
  protocol: string,
  /** Number of nodes. */
  nodes: string,
  /** The run's seed. */
  seed: string,
  /** The neighbour lists, as [`Shape::parse`] reads them; empty is `mesh`. */
  topology: string,
  /** Knobs that differ from their defaults. */
  knobs: { [key in string]: string },
  /** Timed commands, such as `10s kill 3`. */
  commands: Array<string>,
  /** Other futures, which were left by acting in their past. */
  branches: Array<SetupBranch>,
  /** The text of a program, for the protocol that runs one. */
  program: string, };

/** Another future as somebody wrote it down: up to where it parts, it has the commands of the run itself. */
export type SetupBranch = {
  /** When it parts from the run, such as `8s`. */
  parted: string,
  /** How far it was seen. */
  seen: string,
  /** Its timed commands from there on. */
  commands: Array<string>, };

/** How a message is drawn, so that kinds differ by shape before colour. */
export type Shape = "push" | "request" | "reply" | "exchange" | "probe" | "repair";

/** How the parts of the ring stand, each counted with the node that answers for it or did so last. */
export type Shards = {
  /** How many there are. */
  all: number,
  /** For how many no running node answers. */
  orphaned: number,
  /** Of how many of these none has a copy, either. */
  lost: number, };

/** Where the value of a setting comes from. */
export type Source = "file" | "assumed";

/** The counters of a run. */
export type Status = {
  /** In microseconds. */
  now: number,
  /** `now` in rounds. */
  round: number,
  /** Length of a round, in microseconds. */
  interval: number,
  /** How far this future has been seen, in microseconds. */
  seen: number,
  /** All nodes. */
  nodes: number,
  /** Those that are up. */
  up: number,
  /** Those that are up and know the watched update. */
  knows: number,
  /** Pairs of node and update where the node is spreading the update. */
  spreading: number,
  /** Updates so far. */
  updates: number,
  /** What the watched update is about: a writer, or 0 for what all share and if there is none. */
  watched_origin: number,
  /** Version of the watched update; 0 if there is none. */
  watched_version: number,
  /** Its words, if it has any and is the one value that all nodes share: not under a merge rule. */
  watched_says: string | null,
  /** Timers and arrivals so far. */
  events: number,
  /** Messages sent so far. */
  sent: number,
  /** Messages that reached a running node. */
  delivered: number,
  /** Messages lost on the way. */
  lost: number,
  /** Messages that found the target down or no road open. */
  undeliverable: number,
  /** Messages that told something needed. */
  useful: number,
  /** Messages that told only what was known. */
  redundant: number,
  /** Bytes sent so far. */
  bytes: number,
  /** Messages on their way. */
  in_flight: number,
  /** Whether anti-entropy is on, where the protocol has it. */
  anti_entropy: boolean | null,
  /** Whether a road is closed. */
  cut: boolean,
  /** Messages that wait at the node where most do. */
  deepest_inbox: number,
  /** The most that ever waited at one. */
  deepest_ever: number,
  /** The longest that a message took through one node's link so far, in microseconds. */
  slowest_link: number,
  /** Whether the protocol tells the living from the dead. */
  believes: boolean,
  /** Running nodes that refuse their clients. */
  refusing: number,
  /** How often a running node came to suspect a running one. */
  false_suspicions: number,
  /** How often a running node came to take a running one for dead. */
  false_positives: number,
  /** How many nodes were ever taken for dead like that. */
  falsely_accused: number, };

/** A line that is about to run. The fields are those of [`small_python::Step`], with messages as text. */
export type Step = { function: string, locals: Array<[string, string]>, globals: Array<[string, string]>, returned: [string, string] | null, condition: boolean | null, comparison: string | null,
  /** The variable, path, old value and new value of each [change](small_python::Change). */
  changes: Array<[string, string, string | null, string | null]>, sent: Array<[NodeId, string]>, printed: Array<string>, };

/** What a step does. */
export type StepAction = "begin" | "end" | "inject" | "write" | "read";

/** A client's request, and what came of it. */
export type StoreClient = {
  /** The node that it was sent to. */
  node: NodeId,
  /** When it was sent. */
  at: number,
  /** Whether it is a write or a removal. */
  is_write: boolean,
  /** How it went. */
  verdict: ClientVerdict,
  /** If it failed because its node reaches too few replicas: how many it reaches, and how many it needs. */
  shortfall: [number, number] | null,
  /** When it succeeded or failed. */
  answered_at: number | null,
  /** The items that a read returned, or that a write adds. */
  values: Array<string>,
  /** The items that a stale read lacks. */
  missing: Array<string>,
  /** The items that a stale read holds, although they were removed. */
  removed: Array<string>,
  /** The writes to its key that were under way during a read. A fresh read may or may not return them. */
  overlapping: Array<StoreWrite>,
  /** Whether the read found their removal, but they came back when siblings were merged. */
  is_resurrected: boolean, };

/** What one node holds under a key. */
export type StoreCopy = {
  /** The node. */
  node: NodeId,
  /** The items in all of its versions. */
  values: Array<string>,
  /** How many versions it has. More than one are siblings. */
  versions: number,
  /** What it keeps for others. */
  hints: Array<StoreHint>, };

/** Items that a node keeps for a replica that it could not reach. */
export type StoreHint = { owner: NodeId, values: Array<string>, };

/** What a store holds under one key. */
export type StoreView = {
  /** The key. */
  key: string,
  /** The nodes that are meant to store it. */
  replicas: Array<NodeId>,
  /** Each replica, and every other node that holds a copy or a hint. */
  copies: Array<StoreCopy>,
  /** The request that brought the question up, or that was still waiting then. */
  client: StoreClient | null,
  /** Whether the key's latest write is a removal, whose item came back when siblings were merged. */
  is_resurrected: boolean, };

/** What a client has written. */
export type StoreWrite = {
  /** The key. */
  key: string,
  /** The item, once that is known. */
  value: string | null,
  /** Whether the item was removed. */
  is_removal: boolean, };

/** What was done to a run, in order, and what came of it. */
export type Story = {
  /** In order of time. */
  lines: Array<StoryLine>,
  /** Set while a result or a late update is on its way: the time after which it is no longer worth waiting for. */
  open_until: number | null, };

/** What was done. */
export type StoryAction = {
  /** The indices of its commands among the run's commands. */
  commands: Array<number>,
  /** The text of the last of them. */
  command: string,
  /** `None` for a command that only its text describes, or that affected no node. */
  action: QuestionAction | null,
  /** The id of the question that it brought up. */
  question: number | null,
  /** The nodes that it acted on. */
  nodes: NodeSet,
  /** What all of them were just before a kill or a pause. */
  role: NodeRole | null,
  /** The name of the update, the item, or the number that was written or removed. */
  value: string | null,
  /** For `set`, the name of the setting and its new value. */
  setting: [string, string] | null,
  /** The link that was cut or restored, if the command named just one. */
  link: QuestionLink | null,
  /** After a change of the network that leaves it split, its sides. */
  sides: Array<NodeSet>,
  /** How far an update had spread just before, if an earlier line is waiting for it. */
  during: StoryCount | null, };

/** A question's count at one moment. */
export type StoryCount = {
  /** What was asked. */
  kind: QuestionKind,
  /** How it ended. */
  ending: StoryEnding,
  /** When the line's action came. */
  since: number,
  /** When the answer came, when a stuck count last changed, or when a command interrupted it. */
  at: number,
  /** For an update that spreads in rounds, the round of `at`, counted from `since`. */
  rounds: number | null,
  /** How many nodes said yes; for `service`, how many shards they served. */
  yes: number,
  /** How many could have. */
  total: number,
  /** What is counted, in the plural. */
  noun: string,
  /** For `dead`, `left` and `back`, the nodes that the count is about. A later command may have taken some out. */
  subjects: NodeSet,
  /** The update or item. `None` for several, and under a merge rule, where having an update is not showing it. */
  value: string | null,
  /** Whether `value` is an item that was removed. */
  is_removal: boolean,
  /** The writes, if it follows several. */
  writes: Array<StoreWrite>,
  /** If it is stuck, either why no answer will come, or `waiting`. */
  reason: Reason | null,
  /** If it is stuck, the action that would help. */
  waiting: Waiting | null,
  /** What happened instead, if there was nothing to time. */
  outcome: QuestionOutcome | null,
  /** Whether a majority of the servers that elect a leader have the update. */
  is_majority: boolean,
  /** The takeovers from nodes that the action stopped or cut off, or that followed its repair of a stuck outage. */
  takeovers: Array<Takeover>, };

/** How a question ended. */
export type StoryEnding = "answered" | "stuck" | "interrupted";

/** What a [`StoryLine`] tells. Every variant but the first is a consequence. */
export type StoryEvent = { "type": "action" } & StoryAction | { "type": "false-death", nodes: NodeSet, } | { "type": "takeover", takeovers: Array<Takeover>, count: number, } | { "type": "value-lost", value: string, winner: string, cause: LossCause, } | { "type": "late-update" } & StoryCount | { "type": "stopped", nodes: NodeSet, error: string | null, } | { "type": "join-stalled", node: NodeId, source: NodeId, };

/** An action with its result, or a consequence. It claims order, never cause. */
export type StoryLine = {
  /** When its last command acted, or when the consequence first occurred. */
  at: number,
  /** What happened. */
  event: StoryEvent,
  /** What came of an action. Many actions have none. */
  result: StoryResult | null,
  /** Whether a result is on its way. */
  is_open: boolean,
  /** Whether `result` can no longer change. One that is stuck, or may relapse, is final at the next command. */
  is_final: boolean, };

/** What came of an action. */
export type StoryResult = { "type": "count" } & StoryCount | { "type": "requests", clients: Array<StoreClient>, } | { "type": "reply", at: number, node: NodeId, text: string, };

/** Statistics of the runs in which a metric had a value. */
export type Summary = {
  /** How many runs had a value. */
  count: number,
  /** Their mean. */
  mean: number,
  /** The sample standard deviation (divisor n − 1); nothing for a single run. */
  sd: number | null,
  /** The 5th percentile. Percentiles lie on the line between the two nearest values (Hyndman and Fan 1996, type 7). */
  p5: number,
  /** The median. */
  p50: number,
  /** The 95th percentile. */
  p95: number,
  /** The least. */
  min: number,
  /** The most. */
  max: number, };

/** A node has become leader or master. */
export type Takeover = {
  /** When. */
  at: number,
  /** Who. */
  node: NodeId,
  /** Its predecessor, if it knew one. That is the node itself if it was re-elected. */
  replaced: NodeId | null,
  /** What it has become. */
  role: NodeRole, };

/** A test with its rules. */
export type TestDescription = {
  /** The cluster, the network, the writes and the faults. */
  conditions: Array<string>,
  /** What must hold, and when. */
  requirements: Array<string>,
  /** What a node may use. */
  budgets: Array<string>,
  /** The identifier in reports. */
  name: string,
  /** What happens, in a few words. */
  label: string,
  /** What a program earns by passing every run. */
  points: number, nodes: number, smallest: number, };

/** How a program did in one test. Serializes to a superset of [`Verdict`](super::Verdict). */
export type TestResult = {
  /** The test's name. */
  name: string,
  /** The test's label. */
  label: string,
  /** How many runs passed. */
  passed: number,
  /** How many runs were requested. */
  of: number,
  /** How many runs, the last ones, were not made. A test stops at the first run that exceeds a budget. */
  skipped: number,
  /** Whether each run passed. */
  runs: Array<boolean>,
  /** The points earned: all or none. */
  score: number,
  /** The points available. */
  max_score: number,
  /** The seed of the run in `failure`. */
  seed: number | null,
  /** When that run's traffic began to grow, in microseconds, if it exceeded the message budget. */
  onset: number | null,
  /** The last lines that the failing node printed. */
  printed: Array<string>,
  /** Finds the handler call to blame in the run in `failure`; see [`find_call`](crate::stepper::find_call). */
  call: CallQuery | null,
  /** The line of the error that crashed a node in that run. */
  error_line: number | null, };

/** The level that a gauge is judged against. */
export type Threshold = {
  /** Its name. */
  label: string,
  /** Its latest value. */
  value: number,
  /** Its value at each sample; empty if it is constant. */
  values: Array<number | null>,
  /** The name of the area above it; may be empty. */
  excess: string, };

/** A deployment tool. An earlier one may drive a later one, as Terraform drives Helm. */
export type Tool = "terraform" | "ansible" | "helm" | "kustomize" | "operator";

/** One attempt of TCP to get a message across. Times are in microseconds. */
export type TraceAttempt = {
  /** When it left. */
  sent: number,
  /** When it arrives, or would have. */
  due: number,
  /** Whether the receiver still lacks a segment afterward. */
  lost: boolean,
  /** Whether a partition or a cut stopped it. TCP's further attempts at the same obstacle are not listed. */
  blocked: boolean, };

/** An event as callers see it. Times are in microseconds. */
export type TraceEvent = {
  /** When it happened. */
  at: number,
  /** Where it happened; 0 for a command. */
  node: NodeId,
  /**
   * `command`, `order`, `timer`, `timeout`, `send`, `receive`, `disconnect`, `verdict`, `counter`, `write`, `learn`,
   * `state`, `takeover`, `crash`, `leave`, `join`, `restart`, `wipe`, `pause` or `resume`.
   */
  kind: 'command' | 'order' | 'timer' | 'timeout' | 'send' | 'receive' | 'disconnect' | 'verdict' | 'counter' | 'write' | 'learn' | 'state' | 'takeover' | 'crash' | 'leave' | 'join' | 'restart' | 'wipe' | 'pause' | 'resume',
  /** The command's text, the name of the timer, message or update, or the new value of a state row. */
  name: string,
  /** The other end of a message or connection, or the subject of a verdict or counter; otherwise 0. */
  peer: NodeId,
  /** The index of the event that triggered this one, if it is listed. */
  cause: number | null,
  /** In an explanation, the index of the earlier event that this one passes on or builds on. */
  basis: number | null,
  /** The new verdict. */
  belief: Belief | null,
  /** The name and value of the subject's incarnation number or heartbeat count. */
  counter: [string, number] | null,
  /** Whether a verdict was adopted from another node, rather than the node's own finding. */
  adopted: boolean,
  /** φ and its threshold, for a verdict of an accrual failure detector. */
  phi: [number, number] | null,
  /** The message that a `send` sends. */
  message: TraceMessage | null, };

/** A traced message. */
export type TraceMessage = {
  /** Position in the protocol's list of message kinds. */
  kind: number,
  /** How it is drawn. */
  shape: Shape,
  /** What has become of it. */
  delivery: Delivery,
  /** When it arrives, or would have, in microseconds. */
  due: number,
  /** Whether it holds the latest update, or the one being explained. */
  carries: boolean,
  /** TCP's attempts to get it across. Empty if it left at once and nothing could be lost, or if none was made yet. */
  attempts: Array<TraceAttempt>, };

/** What a node is really doing, whatever others believe. */
export type Truth = "running" | "paused" | "crashed";

/** A configuration that has been read, and what its runs have shown so far. */
export type Understood = { product: string, label: string, basis: Basis, lines: Array<ClusterLine>,
  /** How many other things the input sets. */
  others: number, remarks: Array<string>,
  /** The settings that the product hard-codes, by the lab's names. */
  own: { [key in string]: string },
  /** A crash to watch. */
  run: Setup, told: Findings,
  /** The runs to make next, if any. */
  next: ClusterStage | null,
  /** The metrics to read from each run. */
  measures: [string, string, string, string, string], };

/** Why cutting a link changes nothing. */
export type UnusedLink = "not-neighbors" | "not-hub" | "node-down" | "partitioned";

/** A node, a hash, a version or a key. */
export type Vertex = {
  /** Unique in the graph, and stable over time. */
  id: string,
  /** How to draw it. */
  shape: VertexShape,
  /** Its text, which is not translated. */
  label: string,
  /** The node that it is or belongs to, or 0. */
  node: NodeId,
  /** Whether that node is running. */
  truth: Truth,
  /** Whether it is up to date. */
  status: RowStatus,
  /** The vertex above it in a tree. */
  parent: string | null,
  /** Its position on a hash ring, clockwise from 0 to 1. */
  position: number | null,
  /** Its layer, from the top. */
  layer: number | null,
  /** What it holds. */
  card: Card | null,
  /** A remark; may be empty. */
  note: string, };

/** How to draw a vertex. */
export type VertexShape = "disc" | "chip" | "card" | "point";

/** The moment at which a promise is broken. */
export type Violation = {
  /** Its time, in microseconds. */
  at: number,
  /** The nodes that lack the update, the node that is declared dead, or the node that answers the stale read. */
  nodes: Array<number>,
  /** A node that believes the false death. */
  accuser: number | null,
  /** The position of the step whose write the read missed. */
  missed_write: number | null,
  /** Whether the search stopped waiting for an update that the nodes may still deliver. */
  is_timeout: boolean,
  /** The earlier write that the read returned instead, if it has the later timestamp. */
  overwrite: Overwrite | null, };

/** What a cluster is waiting for. The first six are actions, so the question is stuck. */
export type Waiting = "heal" | "resume" | "restart" | "join" | "commit" | "loss" | "gossip" | "detection" | "suspicion" | "reconnect" | "election" | "failover" | "rejoin" | "step-down" | "client" | "handoff" | "repair" | "departure" | "rolling" | "false-alarm" | "detour";

/**
 * The messages that wait on one connection. All but `count` describe the oldest that carries the watched update, or
 * else the oldest.
 */
export type WaitingMessages = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** How many wait. */
  count: number,
  /** The index of its kind among the protocol's messages. */
  kind: number,
  /** When the protocol sent it, in microseconds. */
  since: number,
  /** Whether it carries the watched update. */
  carries: boolean,
  /** The newest update that it carries. */
  update: NamedUpdate | null, };

export type SeriesColumn =
  | "at"
  | "update"
  | "knows"
  | "residue"
  | "delay_mean"
  | "delay_last"
  | "up"
  | "sent"
  | "lost"
  | "useful"
  | "redundant"
  | "times_heard"
  | "bytes"
  | "bytes_out_mean"
  | "bytes_out_p95"
  | "bytes_out_max"
  | "bytes_in_mean"
  | "bytes_in_p95"
  | "bytes_in_max"
  | "busiest"
  | "deepest_inbox"
  | "staleness"
  | "noticed"
  | "false_suspicions"
  | "false_positives"
  | `sent_${string}`;

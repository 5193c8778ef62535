// Generated from the Rust types by src/bindings/typescript.rs. Nodes count from 1, and 0 means none.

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

/** A condition that is tracked after an action, such as "who has the update?", and the cluster's progress toward it. */
export type ActionQuestion = {
  /**
   * The index of the command that last raised the question. It is -1 for a question that exists from the start, and
   * lower for a write in a recording of real nodes.
   */
  id: number,
  /** The condition that is checked at each node. `left` turns into `leader` if the leave costs the quorum. */
  kind: QuestionKind,
  /** The kind of action that raised the question. */
  action: QuestionAction,
  /** The text of the command that raised the question. */
  command: string,
  /**
   * The nodes that the action affected, including those of the commands in `series`. A node that was later restarted
   * or killed may be left out.
   */
  subjects: Array<NodeId>,
  /** The time of the action. */
  start: number,
  /**
   * When the cluster converged. If convergence was lost by `aftermath_end`, this is when it was regained. Set if and
   * only if `state` is `answered`.
   */
  end: number | null,
  /**
   * The time of the action plus the protocol's failure detection time. Until then, a timeout can still undo
   * convergence.
   */
  aftermath_end: number,
  /**
   * The latest periods in which convergence was lost again, but which did not move `end`, because they began after
   * `aftermath_end` or with another command.
   */
  relapses: Array<Relapse>,
  /** The outcome of an action that has no duration to measure, such as a refused write. */
  outcome: QuestionOutcome | null,
  /** The number of per-node changes so far in the question's history, the [`AnswerRecord`]. */
  revision: number,
  /**
   * The arrows, findings and tallies from before this time belong to a finished picture: a later command found the
   * question answered or stuck. It is 0 if no command has.
   */
  cleared_before: number,
  /** The nodes in `subjects` that no live node monitors. */
  unwatched: Array<NodeId>,
  /** Whether the cluster is still converging, has converged, or is stuck. */
  state: QuestionState,
  /** Why the cluster will never converge. Until it has converged, either this or `waiting` is set. */
  reason: Reason | null,
  /** What the cluster is waiting for. */
  waiting: Waiting | null,
  /** For each node, whether the tracked condition holds there. */
  answers: Uint8Array,
  /**
   * The number of nodes at which the tracked condition holds, such as those that have the update. If `kind` is
   * `service`, the number of shards that are served.
   */
  yes: number,
  /** The count in `yes`, minus the nodes that have not learned of this particular crash, leave or return. */
  informed: number,
  /**
   * What each node knows of the crash, leave or return. Set only for nodes whose entry in `answers` would mislead on
   * its own, and empty if there are none.
   */
  awareness: Array<Awareness | null>,
  /**
   * If `kind` is `members`, two counts per node: the running nodes that it considers alive, and those that it
   * should. Both counts include the node itself. Empty above 60 nodes.
   */
  sees: Array<[number, number]>,
  /** If `kind` is `split`, the nodes on other sides that each node considers dead. Empty above 60 nodes. */
  considered_dead: Array<Array<NodeId>>,
  /** After a heal, join, restart or resume, what each node still believes wrongly. Empty above 60 nodes. */
  mistakes: Array<Mistakes>,
  /**
   * If `reason` is `no-majority` and there are several datacenters, those that cannot elect a leader, numbered from
   * 1.
   */
  leaderless: Array<number>,
  /** The number of nodes that are only partway there, for example with a suspicion. See [`NodeAnswer::Doubt`]. */
  doubt: number,
  /** The value that the count `yes` must reach, such as the number of nodes that should get the update. */
  total: number,
  /** The plural noun for what is counted, such as "nodes" or "shards". */
  noun: string,
  /** Each node's index in `sides`. Empty unless the network is partitioned. */
  side_of: Uint16Array,
  /** The sides of the partition, ordered by their lowest node. Empty unless the network is partitioned. */
  sides: Array<QuestionSide>,
  /** The name of the update, the item that was written or removed, or the number that a node was given. */
  value: string | null,
  /** Whether the action removed `value`, so that `yes` counts the nodes that have applied the removal. */
  is_removal: boolean,
  /** In an averaging protocol, the true average of the nodes' inputs. */
  average: number | null,
  /** The milestones on the way to convergence: the first event of each kind, in order of time. */
  steps: Array<QuestionStep>,
  /** In a store, the data under the current key. */
  store: StoreView | null,
  /**
   * The gap in the topology that keeps the update from the remaining nodes, if any. More specific than `reason` or
   * `waiting`.
   */
  gap: QuestionGap | null,
  /** The link that was cut or restored, if the command named just one. */
  link: QuestionLink | null,
  /** The node that was added. */
  newcomer: Newcomer | null,
  /**
   * The members that gave up ranges to `newcomer`, once it has joined, except those that were down. Empty beyond 60
   * nodes, and if the members disagreed on the ring when the join began.
   */
  donors: Array<Donor>,
  /**
   * If the same value was written at several nodes at once, the spread of that value from any of the writers. The
   * outer question then tracks only the winning write. The nested `id` is not a command's index.
   */
  rumor: ActionQuestion | null,
  /** If the question covers several consecutive kills or restarts, each of them in order. Otherwise empty. */
  series: Array<SeriesCommand>,
  /**
   * Whether the action is a kill that caused no outage, and came while the previous action's update was still
   * spreading.
   */
  interrupts: boolean,
  /**
   * If the question tracks several writes, each of them in order. `value` is then unset, and a replica needs only
   * the writes to its own keys.
   */
  writes: Array<StoreWrite>,
  /** Under a merge rule, the writes that the question tracks. `None` for a deletion. */
  merge: MergedWrites | null,
  /** Once a rolling restart is over, the total length of its outages, if a leader or master was lost. */
  downtime?: number,
  /**
   * If `kind` is `service` or `leader`, the earlier fault whose outage was still going on at `start`. A partition
   * stops being the cause at a heal, another partition, or the loss of a master or leader on the majority side.
   * However, the cause is never later than the action from which a pending takeover is timed, which can be a repair.
   */
  outage_cause: OutageCause | null,
  /** Whether the outage, or the first takeover in `steps`, has another cause than this action. */
  has_other_cause: boolean,
  /** Whether a node was told to write the update while it was paused, and has not done so. */
  is_unwritten: boolean,
  /** The update's version, if it is a single write of the value that all nodes share. */
  version: number | null, };

/** A change in one node's [`NodeAnswer`], as when it receives the tracked update or notices a crash. */
export type AnswerChange = {
  /** The time of the change. */
  at: number,
  /** The node that changed. */
  node: NodeId,
  /** The node's new state, such as `Yes` once it has the tracked update or belief. */
  answer: AnswerName,
  /** The member whose status changed in the node's view, or the leader that the node now follows. */
  subject: NodeId | null,
  /** The status that the node now holds for that member. */
  belief: Belief | null,
  /** The cause of the change. */
  trigger: AnswerTrigger, };

/**
 * How many nodes have the tracked update or belief (`yes`), are partway there (`doubt`), and are asked (`total`), from
 * time `at` on.
 */
export type AnswerCount = { at: number, yes: number, doubt: number, total: number, };

/** Whether the tracked condition, such as having an update, holds at one node. */
export type AnswerName = "unasked" | "no" | "doubt" | "yes" | "down";

/**
 * The history of each node's [`NodeAnswer`], such as whether it has an update, after an action. A later action that
 * concerns the same update or write continues the record.
 */
export type AnswerRecord = {
  /** When the record begins. */
  start: number,
  /** The protocol's gossip interval, if updates spread in rounds. */
  round: number | null,
  /** How many earlier changes are left out, because they were not requested or are no longer kept. */
  skipped: number,
  /** Each node's state before the first of `changes`. Empty above 250 nodes. */
  initial: Array<AnswerName>,
  /** The changes, in the order in which they happened. Empty above 250 nodes. */
  changes: Array<AnswerChange>,
  /** The number of informed nodes over time. Of samples that follow each other closely, only the last is kept. */
  counts: Array<AnswerCount>, };

/** The cause of an [`AnswerChange`], such as a message or a timer. */
export type AnswerTrigger = { "type": "message", from: NodeId, kind: number, sent: number, } | { "type": "timer", id: string, } | { "type": "disconnect", peer: NodeId, } | { "type": "command", index: number, } | { "type": "elsewhere" };

/** Why a message matters, from the most important reason to the least. */
export type ArrowRole = "counted" | "cause" | "lead-up";

/** One measure of a [`Question`]. */
export type Asked = {
  /** What is measured. */
  id: Measure,
  /** Whether the measure is a gain or a cost in the setting's trade-off. */
  role: MeasureRole,
  /** The unit of the measure's values. */
  unit: MeasureUnit,
  /** The direction that the protocol declares for this change, if any. */
  expected: ExpectedDirection | null,
  /** The explanation to show if the measure turns out about the same. */
  reason: Reason | null,
  /** Whether nodes are cut off or paused, so that only the largest connected group is measured. */
  is_largest_group: boolean,
  /** Whether the measure counts something that goes wrong. An answer must not leave out that it got worse. */
  is_harm: boolean,
  /** Whether the measure is a harm that the protocol declares only for other settings. It matters only if it changes. */
  is_extra: boolean,
  /** Whether an answer leaves the measure out, because it would mislead about this change. */
  is_hidden: boolean, };

/** What a node knows about a crash, leave or return, in cases where its [`NodeAnswer`] alone would be misleading. */
export type Awareness = "unaware" | "presumes" | "partial" | "verifying";

/** A stacked bar of byte counts. */
export type Bar = { label: string, parts: Array<BarPart>, };

/** One segment of a [`Bar`]. */
export type BarPart = { label: string, bytes: number, status: RowStatus, };

/** The evidence and assumptions behind a prediction for a cluster. */
export type Basis = {
  /** The version that is modeled. */
  version: string,
  /** The evidence in the input that identified the product. Empty if there is none and the user chose the product. */
  evidence: Array<string>,
  /** Whether this model was compared with a real cluster of the product. */
  validated: boolean,
  /** A sentence for the user that says whether and how the model was validated. */
  validation: string,
  /** Notes on the answer's assumptions and omissions, one sentence each. */
  notes: Array<string>,
  /** Other products that the same input can be read as. */
  alternatives: Array<string>,
  /** `key=value` lines that reproduce this answer for this product. They hold no names, addresses or secrets. */
  settings: Array<string>,
  /** Every setting that the answer depends on: those from the input, then the assumed ones. */
  depends_on: Array<Dependency>,
  /** The deployment tool that the input is written for. With one, the input is not the final configuration. */
  tool: Tool | null, };

/** A member's status, as seen by one observing node. */
export type Belief = "unknown" | "alive" | "suspect" | "dead" | "left";

/**
 * A node's view of the other nodes, and their view of it. Counts are indexed as `[unknown, alive, suspect, dead,
 * left]`.
 */
export type BeliefsView = {
  /** How many other nodes have each status in this node's view. */
  of_others: [number, number, number, number, number],
  /** How many other nodes have a wrong status in this node's view. */
  wrong: number,
  /** The first few wrong statuses, each with the node that it is about. */
  mistakes: Array<[NodeId, Belief]>,
  /** How many other running nodes hold each status for this node. */
  of_it: [number, number, number, number, number],
  /** The nodes that this node suspects, each with the deadline of the suspicion in microseconds. */
  suspicions: Array<[NodeId, number]>,
  /** The latest episode in which this node was suspected or declared dead. */
  case: CaseView | null, };

/** An inactive branch of a run, as the page shows it. */
export type BranchView = {
  /** The time at which the branch forks from the current one, in microseconds. */
  parted: number,
  /** The furthest time that was reached on the branch, in microseconds. */
  seen: number,
  /** The branch's commands from the fork onward. */
  commands: Array<string>, };

/** One handler call. */
export type Call = {
  /** The node that ran the handler. */
  node: NodeId,
  /** When the handler ran, in microseconds. */
  at: number,
  /** The number of handler calls that the node had already run in the same microsecond. */
  index: number,
  /** The handler's name; `None` for the program's top level, which runs when the node starts. */
  handler: string | null,
  /** The handler's arguments, as Python text. */
  arguments: Array<string>,
  /** The program's source code. */
  source: string,
  /** The source line number of each execution step. The last step has line 0, and marks the end of the call. */
  lines: Array<number>,
  /** The index of the step to show first. */
  step: number,
  /** The details of a window of consecutive steps, which includes the step at index `step`. */
  steps: Array<Step>,
  /** The index of `steps[0]` among all steps of the call. */
  first_step: number,
  /** Why the node crashed in this call, if it did. */
  error: string | null,
  /** The step that raised the error. */
  error_step: number | null, };

/** Selects a handler call. */
export type CallQuery = {
  /** The node that runs the call, or 0 for any node. */
  node: NodeId,
  /** The time to search from. */
  at: number,
  /** The [`Call::index`] to search from. Without it, the search starts after all calls at that time. */
  index: number | null,
  /** Which way to search. */
  direction: Direction,
  /** The kind of call to find. If there is none of this kind, the search accepts any call. */
  focus: Focus,
  /** The step to show first. Defaults to the step that raised an error, or else the one that `focus` selects. */
  step: number | null, };

/** A caption of one English sentence, up to 64 characters. The page shows the first caption whose conditions hold. */
export type Caption = {
  /** The phase of the run in which the caption is shown. */
  phase: Phase,
  /** The settings that the caption requires, as pairs of name and value. */
  when: Array<[string, string]>,
  /** The sentence. */
  text: string, };

/** A node's state or a message's contents, as a titled list of rows for display. */
export type Card = {
  /** A one-line summary; may be empty. */
  title: string,
  /** The rows of labeled values. */
  rows: Array<Row>,
  /** The number of rows that the engine left out of `rows`. */
  omitted: number,
  /** How many of those rows are about members that are rightly considered alive. */
  omitted_alive: number, };

/** An episode in which a node was suspected or declared dead. Times are in microseconds. */
export type CaseView = {
  /** The accused node. */
  node: NodeId,
  /** The first node to accuse `node` on the evidence of its own failure detector, rather than on hearsay. */
  accuser: NodeId,
  /** The time of the first accusation. */
  at: number,
  /** The status that the accuser assigned: `Suspect`, or `Dead` if it skipped suspicion. */
  verdict: Belief,
  /** Whether the accused node was running at the time of the first accusation. */
  falsely: boolean,
  /** The first node whose own failure detector declared the accused node dead, or 0 if none has. */
  condemned_by: NodeId,
  /** When the accused node was first declared dead. */
  condemned_at: number | null,
  /** When a node first marked the accused node alive again. */
  closed: number | null, };

/** The metadata of all protocols, topologies, commands and metrics. */
export type Catalog = {
  /** The allowed ranges of the cluster size and the seed. */
  limits: Limits,
  /** The available topologies. */
  topologies: Array<Named>,
  /** The protocols, each with all of its settings. */
  protocols: Array<ProtocolEntry>,
  /** The commands that a run accepts. */
  commands: Array<Named>,
  /** The metrics that headless runs report. */
  metrics: Array<MetricEntry>, };

/** One combination of values in the grid. */
export type Cell = {
  /** The base setup with this combination applied. */
  setup: Setup,
  /** The name of each axis, and its value in this combination. */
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
  /** The node that holds the belief. */
  node: NodeId,
  /** The subject of the belief. */
  about: About,
  /** The member status, if the claim is about a node. */
  belief: Belief | null,
  /** The row's label, if the claim is about a state row. */
  label: string,
  /** The row's value, or the name of the update that the node holds (or lacks, if `stale` is set). */
  value: string,
  /** Whether the node lacks the newest update, or holds the wrong status for a member. */
  stale: boolean, };

/** A recommended change and its predicted results. */
export type ClusterAdvice = {
  /** The change's variant number, as in [`Stage::variants`]. */
  variant: number,
  /** Whether the change aims to reduce false positives during pauses, rather than to detect crashes sooner. */
  spares: boolean,
  /** The key as the input spells it, or else as the product does. */
  key: string,
  /** The simulator setting that the key maps to. */
  knob: string,
  /** The new value, in the simulator's syntax. */
  value: string,
  /** The new value, in the syntax of the product's configuration. */
  written: string,
  /** Whether the product hard-codes this value, so that users cannot change it. */
  fixed: boolean,
  /** A second setting that must change along with this one, and its value. */
  also: [string, string] | null,
  /** Seconds from a crash until all members have detected it. */
  detect_all: Summary | null,
  /** Bytes sent per node per second, in idle runs. */
  bytes_rate: Summary | null,
  /** The number of false failure verdicts in runs where a member pauses. */
  false_verdicts: Summary | null,
  /** The false positive rate: the share of pause runs in which a live member was declared dead. */
  buried: number | null,
  /** Seconds until an update reaches the last member. Each crash run sends one, as a proxy for a leave message. */
  delay_last: Summary | null, };

/** Summary statistics for one configuration, named after the lab's metrics. */
export type ClusterAnswer = {
  /** Seconds from a crash until all members have detected it. */
  detect_all: Summary | null,
  /** Bytes sent per node per second, in idle runs. */
  bytes_rate: Summary | null,
  /** The number of false failure verdicts in runs where a member pauses. */
  false_verdicts: Summary | null,
  /** The false positive rate: the share of pause runs in which a live member was declared dead. */
  buried: number | null,
  /** Seconds until an update reaches the last member. Each crash run sends one, as a proxy for a leave message. */
  delay_last: Summary | null, };

/** The scenario that a run simulates. */
export type ClusterEvent = "crash" | "trial" | "calm" | "pause";

/** A key in the input, and how it was handled. */
export type ClusterLine = {
  /** The key as the input spells it, shortened if it might hold a secret. */
  key: string,
  /** The key's value, or `None` if it is irrelevant or might be a secret. */
  value: string | null, } & ({ "fate": "used",
  /**
   * The name of the simulator setting. For a ring, which is not simulated, this is `heartbeat-timeout` or
   * `heartbeat-period`. It is `gossip` if the key turns gossip on.
   */
  knob: string, } | { "fate": "ignored",
  /** The reason, for the user. */
  why: string, } | { "fate": "unknown",
  /** The most similar known key, if any. */
  near: string | null, });

/** When the hash ring of Mimir, Loki or Tempo marks a crashed instance unhealthy. Times are in seconds. */
export type ClusterRing = {
  /** The component that forms the ring, such as `ingester`. */
  component: string,
  /** The key that sets the timeout. */
  key: string,
  /** The longest time from a crash until the instance is unhealthy. */
  heartbeat_timeout: number,
  /** The time between two heartbeats. */
  heartbeat_period: number,
  /**
   * The shortest time from a crash until the instance is unhealthy. The timeout runs from the last heartbeat, which
   * may be up to one period before the crash.
   */
  earliest: number, };

/** A batch of runs, with the same scenario and seeds for each variant. */
export type ClusterStage = {
  /** The scenario to simulate. */
  event: ClusterEvent,
  /** The variants to run. 0 is the unchanged configuration, and the changes are numbered from 1. */
  variants: Array<number>,
  /** The setup of each variant. */
  setups: Array<Setup>,
  /** When each run ends, in the syntax of [`Until`](crate::sim::query::Until). */
  until: string,
  /** The first seed. */
  first: number,
  /** The number of runs per variant, with consecutive seeds. */
  runs: number, };

/** A command's kind and target nodes. Durations and amounts are available only in the command's text. */
export type CommandView = { "kind": "inject", nodes: SelectionView, word: string | null, } | { "kind": "remove", nodes: SelectionView, } | { "kind": "kill", nodes: SelectionView, } | { "kind": "restart", nodes: SelectionView, empty: boolean, } | { "kind": "set", knob: string, value: string, } | { "kind": "partition", groups: Array<SelectionView>, } | { "kind": "cut", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "restore", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "block-udp", from: SelectionView, to: SelectionView, one_way: boolean, } | { "kind": "isolate", nodes: SelectionView, } | { "kind": "heal" } | { "kind": "delay", from: SelectionView, to: SelectionView, } | { "kind": "drop", from: NodeId, to: NodeId, } | { "kind": "add-node", via: NodeId | null, } | { "kind": "freeze", nodes: SelectionView, } | { "kind": "thaw", nodes: SelectionView, } | { "kind": "slow", nodes: SelectionView, } | { "kind": "clock", nodes: SelectionView, } | { "kind": "drift", nodes: SelectionView, } | { "kind": "corrupt", nodes: SelectionView, } | { "kind": "rolling", nodes: SelectionView, } | { "kind": "own", name: string, nodes: SelectionView, words: Array<string>, };

/** How one measure differs between two sets of runs with the same seeds. */
export type Comparison = {
  /** How the second set compares with the first. */
  verdict: ComparisonVerdict,
  /** The median of the first set. */
  before: Measured,
  /** The median of the second set. */
  after: Measured,
  /** The number of seeds that have a result in both sets of runs. */
  pairs: number,
  /** The two-sided p-value of the test of finished runs if that decided, and otherwise of the signed-rank test. */
  p: number,
  /** Whether the results differ, but these seeds are too few to rule out chance. */
  needs_more: boolean,
  /** Why all results are zero or unfinished, or why there is nothing to compare. */
  reason: Reason | null,
  /** The statistic on which the verdict rests. */
  basis: ComparisonBasis,
  /** The number of runs in which the measured outcome did not occur, before and after. */
  unfinished: [number, number],
  /** The means of the runs that finished, before and after; zero if none did. */
  means: [number, number],
  /** Whether the two sets are far apart, and the verdict is `Same` only because the runs vary too much. */
  is_unclear: boolean,
  /** Whether the change is a gain or a cost in this measure, if it is either. */
  effect: MeasureRole | null,
  /** The measure whose change explains this verdict, which must then not be claimed. Only `judge` sets this. */
  follows_from: Measure | null, };

/** The statistic on which a verdict rests. */
export type ComparisonBasis = "median" | "mean" | "finished";

/** How the sender's state relates to the receiver's. */
export type ComparisonResult = "same" | "sender-newer" | "receiver-newer" | "merges" | "differs";

/** The conclusion of a comparison. */
export type ComparisonVerdict = "more" | "less" | "same" | "unknown";

/** The replies or votes that a node has collected, and the number that it needs. */
export type Count = {
  /** The ID of what is counted, in kebab case, such as `acks`. */
  id: string,
  /** The display name. */
  label: string,
  /** The node that the count is about, or 0 for none. */
  subject: NodeId,
  /** The nodes whose replies or votes have been received. */
  nodes: Array<NodeId>,
  /** The number of replies or votes required. */
  needed: number, };

/** One entry of a vector clock. */
export type Counter = {
  /** The node that coordinated the writes. */
  node: NodeId,
  /** The number of writes that the node has coordinated. */
  counter: number,
  /** Whether the counter has just advanced. */
  changed: boolean, };

/** A shrunk run that breaks a promise. */
export type Counterexample = {
  /** The setup that reproduces the violation. */
  setup: Setup,
  /** A description of each of the setup's commands. */
  steps: Array<FailureStep>,
  /** How the run breaks the promise. */
  violation: Violation,
  /** The original schedule, before shrinking. */
  schedule: FailingSchedule,
  /** The limits of the simulator that have changed the run. */
  limits: Array<Limit>, };

/** One crash and its detection delays. Delays are in microseconds, and `None` until that stage is reached. */
export type CrashView = {
  /** The node that crashed. */
  node: NodeId,
  /** The time of the crash. */
  at: number,
  /** The delay until the first peer declared the crashed node dead. */
  first: number | null,
  /** The delay until half of the running nodes had declared the crashed node dead. */
  median: number | null,
  /** The delay until all running nodes had declared the crashed node dead. */
  all: number | null,
  /** Whether the node is still down. */
  lasts: boolean, };

/** The blocked links of a network: a partition, and any number of one-way cuts. */
export type Cuts = {
  /** Each node's side of the partition, or empty if there is none. Traffic between different sides is blocked. */
  sides: Array<number>,
  /** One-way cuts. Each blocks traffic from any node in its first list to any in its second. Both lists are sorted. */
  one_way: Array<[Array<NodeId>, Array<NodeId>]>, };

/** A rule of the protocol that holds under the run's settings, and explains what the cluster is doing now. */
export type DecidingRule = { "id": "pull", fanout: number, spreaders: number, value: string, } | { "id": "push-pull", fanout: number, } | { "id": "last-writer" } | { "id": "confirmations", limit: number, } | { "id": "skip-dead" } | { "id": "refutation" } | { "id": "relearning", limit: number, } | { "id": "late-acks" } | { "id": "ring-agreement", claimant: NodeId, node: NodeId, required: number, confirmed: number, } | { "id": "uncovered" } | { "id": "minority" } | { "id": "uncovered-or-minority" } | { "id": "gossip-to-dead", duration: number, } | { "id": "catalog", leader: NodeId, passing: Array<NodeId>, critical: Array<NodeId>, };

/** The declaration of a protocol-specific command, such as `leave`. Users write it as `NAME NODES [ARGUMENTS]`. */
export type Deed = {
  /** The command's first word. */
  name: string,
  /** The text of the command's button. */
  label: string,
  /**
   * The command's syntax, such as `force-leave NODES [at NODE] [prune]`.
   *
   * `at` or `via` names a second node, which defaults to the first running one. Other uppercase words are
   * placeholders that the protocol parses, and lowercase words are keywords.
   */
  usage: string,
  /** The command's help text. */
  help: string,
  /** The kind of node that the command applies to. */
  needs: Needs, };

/** The delivery status of a traced message. */
export type Delivery = "pending" | "delivered" | "lost" | "down" | "cut" | "full" | "dropped" | "closed";

/** A setting that the answer depends on. */
export type Dependency = {
  /** The setting's name in the product's own configuration. */
  setting: string,
  /** The value that the answer is for. Never a name, address or secret. */
  value: string,
  /** Where that value comes from. */
  source: Source,
  /** A note on the value's origin. `None` if the input sets it directly, or if it is the product's default. */
  why: string | null,
  /** Whether the answer's main figure depends mostly on this setting. */
  decisive: boolean, };

/** Statistics on failure detection: how quickly crashes were detected, and which nodes were wrongly accused. */
export type DetectionView = {
  /** The total number of crashes. */
  crashed: number,
  /** The last few crashes, in order of time. */
  crashes: Array<CrashView>,
  /** How many times a running node began to suspect another running node. */
  false_suspicions: number,
  /** How many times a running node declared another running node dead. */
  false_positives: number,
  /** The number of nodes that were ever declared dead while running. */
  accused: number,
  /** The latest episodes in which a node was suspected or declared dead, the newest first. */
  cases: Array<CaseView>,
  /** The state of the shards after the crashes, if the protocol has shards. */
  shards: Shards | null, };

/** The direction in which to search for a call, starting from the query's position (its time and index). */
export type Direction = "latest" | "previous" | "next";

/** A member that has given a part of the ring to a new node. */
export type Donor = {
  /** The member. */
  node: NodeId,
  /** The fraction of the whole ring that it served when the join began, and that the new node serves now. */
  share: number, };

/** A link between two vertices. */
export type Edge = {
  /** The id of the first vertex. */
  from: string,
  /** The id of the second vertex. */
  to: string,
  /** The line style. */
  style: EdgeStyle,
  /** Whether to draw the edge as an arrow. */
  directed: boolean,
  /** The text to show; may be empty. */
  label: string,
  /** Whether the edge may be omitted from a crowded picture. */
  minor: boolean, };

/** How to draw an edge. */
export type EdgeStyle = "solid" | "dotted" | "lit" | "broken" | "compare" | "message";

/** Every node's estimate of the average. It is empty unless the protocol computes one. */
export type Estimates = {
  /** The average of all nodes' inputs, including those of crashed nodes. */
  true_value: number | null,
  /** The largest error of a running node, as a percentage of the true value. */
  error: number | null, };

/** What a log line reports. */
export type EventId = "command" | "killed" | "failed" | "left" | "joined" | "restarted" | "wiped" | "purged" | "replied" | "accepting" | "rejecting" | "takeover" | "asked" | "forgot" | "marked-alive" | "suspected" | "declared-dead" | "marked-left" | "wrote" | "learned" | "repaired" | "useful" | "redundant" | "arrived" | "lost" | "receiver-down" | "partitioned" | "rejected" | "command-waits" | "command-lost" | "message-waits" | "connection-closed" | "failover-timed-out" | "command-refused";

/** What a message of an exchange carries. */
export type ExchangeContent = "state" | "request" | "versions" | "hashes" | "updates";

/** One message of an exchange. */
export type ExchangeMessage = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** The index of the message's kind among the protocol's messages. */
  kind: number,
  /** When the message was sent. */
  sent_at: number,
  /** When the message arrives, or would have arrived. */
  arrives_at: number,
  /** The delivery outcome so far: a [`Fate`] as a number. */
  fate: number,
  /** When the receiver handled the message, or when a failed message would have arrived; `None` until then. */
  ended_at: number | null,
  /** What the message carries. */
  content: ExchangeContent,
  /** The name of the latest update whose value the message carries. */
  update: string | null,
  /** Whether that update deletes something. */
  is_removal: boolean,
  /** What the receiver found, if it compared the message with its own state. */
  comparison: StateComparison | null,
  /** Whether the message brought the receiver a newer entry. */
  repairs: boolean,
  /**
   * Whether the message repaired the node that had the older side of the latest comparison. With several
   * differences, the other node may take something too.
   */
  brings_newer: boolean, };

/** The result of an anti-entropy exchange. */
export type ExchangeOutcome = "pending" | "repaired" | "same" | "nothing-new" | "lost";

/** One anti-entropy exchange between two nodes. Times are in microseconds. */
export type ExchangeView = {
  /** The node that started the exchange. */
  caller: NodeId,
  /** The node that `caller` chose to compare state with. */
  peer: NodeId,
  /** The messages sent so far, in order. */
  messages: Array<ExchangeMessage>,
  /** The result of the exchange so far. */
  outcome: ExchangeOutcome,
  /** When the exchange's last message arrived or failed; `None` while a message is undelivered. */
  ended_at: number | null,
  /** How many of the exchanges that began at the same instant, as in a synchronous round, have reached their peer. */
  round_comparisons: number, };

/** The predicted value of a metric, or the reason why there is no prediction. */
export type Expected = {
  /** The mean over many runs, in the metric's unit. */
  value: number | null,
  /** The value of only the leading terms of the published formula, if the metric has such a formula. */
  leading: number | null,
  /** The source of the prediction, or the reason why there is none. */
  sentence: string, };

/** The direction of a change. */
export type ExpectedDirection = "more" | "less";

/** The answer to a [`Why`]. */
export type Explanation = {
  /** The belief that is explained. */
  claim: Claim,
  /** The chain of events, in order. Empty if the node has believed this since the run began. */
  events: Array<TraceEvent>,
  /** For a stale belief, how many messages could have corrected it and did not. Only the first few are listed. */
  attempts: number,
  /** Whether the chain's beginning is missing because the trace was too long to keep. */
  truncated: boolean, };

/**
 * One labeled line of a node's state in the inspector panel. Code should select a line by `id` and read its typed
 * fields, because `label` and `text` may be reworded.
 */
export type Fact = {
  /** A stable ID for this kind of line, in kebab case. Several lines of one node may have the same ID. */
  id: import('./ids.js').FactId,
  /** The line's English label. */
  label: string,
  /** The line's value, as English text. */
  text: string,
  /** The stored key or variable that this line describes, if any. */
  key: string | null,
  /** The node that this line describes, or 0 for none. */
  node: NodeId,
  /** The numbers in `text`, unrounded. */
  numbers: Array<number>,
  /** The nodes that `text` lists. */
  nodes: Array<NodeId>,
  /** The stored values that `text` lists, one for each sibling. */
  texts: Array<string>, };

/**
 * A schedule of faults that violates the property being checked.
 *
 * The search shrinks the least one by `Ord`: it prefers a schedule that is not rare, and then the lowest number.
 */
export type FailingSchedule = {
  /** Whether the schedule fails under its own seed, but not under all of the confirming seeds. */
  is_rare: boolean,
  /** The schedule's number. */
  number: number, };

/** A failing run, shrunk to the smallest cluster that was found to fail in the same way. */
export type Failure = {
  /** The number of nodes in the run. */
  nodes: number,
  /** The explanation of the failure and its cause. */
  says: string,
  /** The simulated time to show in the replay, in microseconds. */
  at: number,
  /** The node to show in the replay, or 0 if the failure concerns the whole cluster. */
  node: number,
  /** The text of a scenario that reproduces the run. */
  scenario: string, };

/** The result of trying a range of schedules. */
export type FailureScan = { failing: FailingSchedule | null,
  /** The limits of the simulator that have changed any of the runs. */
  limits: Array<Limit>, };

/** What to search for. */
export type FailureSearch = {
  /** The property to violate. */
  promise: PromiseId,
  /** The kinds of fault to try. Their order does not matter. */
  faults: Array<FaultKind>, };

/** One command of a counterexample. */
export type FailureStep = {
  /** The time of the step, in microseconds. No two steps have the same time. */
  at: number,
  /** What the step does. */
  action: StepAction,
  /** The fault that begins or ends. */
  fault: FaultKind | null,
  /** The nodes that the step affects. */
  nodes: Array<number>,
  /** The percentage of packets lost, or the seconds that a clock jumps. */
  amount: number | null,
  /** The value that is written, if the store names its values. */
  value: string | null, };

/** A kind of fault that a search may use. */
export type FaultKind = "crash" | "partition" | "loss" | "pause" | "clock";

/** An [`Answer`] or [`Advice`], extended with failover and ring figures. */
export type Figures<T> = {
  /** The number of simulated crashes. */
  crashes: number,
  /** Seconds from a primary's crash until a replica has taken over. `None` if none did in any run. */
  takeover: Summary | null,
  /** Why no replica takes over, for a product with replicas. */
  no_takeover: string | null,
  /** Whether the failover time assumes a replica that the input does not show. */
  assumes_replica: boolean,
  /** When the ring marks a crashed instance unhealthy. */
  ring: ClusterRing | null, } & T;

/** The results of a [`Study`] so far. */
export type Findings = {
  /** The figures for the unchanged configuration. */
  answer: Figures<ClusterAnswer>,
  /** The figures with the one setting worth changing. */
  advice: Figures<ClusterAdvice> | null,
  /** The figures with a change that would help, but whose value the product hard-codes. Not a recommendation. */
  fixed: Figures<ClusterAdvice> | null,
  /** A warning if one crash costs a ring of this size its quorum. */
  no_quorum: string | null, };

/** A setup that has taken over the commands of another run, as far as they are valid in it. */
export type Fitted = {
  /** The resulting setup. */
  setup: Setup,
  /** The commands that were left out because they are invalid in `setup`. */
  skipped: Array<string>, };

/** Selects which handler call the debugger looks for, and at which step it opens the call. */
export type Focus = { "kind": "any" } | { "kind": "handler",
  /** The handler's name, such as `on_write`. */
  name: string, } | { "kind": "send",
  /** The receiver; 0 for any. */
  to: NodeId, } | { "kind": "change",
  /** The variable's name. */
  variable: string,
  /** If the variable is a dict, the key of the entry that must change. */
  key: string | null, } | { "kind": "condition",
  /**
   * A key of `known`. If set, the debugger prefers the first condition that fails while a local variable holds
   * this key.
   */
  key: string | null, };

/** The predicted spread of an update over time, or the reason why there is no prediction. */
export type Forecast = {
  /** The time of each point, in rounds since the update was written. Empty if no theory applies. */
  at: Array<number>,
  /** The fraction of nodes that have the update, averaged over runs. */
  mean: Array<number>,
  /** For each time in `at`, the 5th percentile of the fraction of nodes that have the update. */
  low: Array<number>,
  /** For each time in `at`, the 95th percentile of the fraction of nodes that have the update. */
  high: Array<number>,
  /** A description of the curve, or the reason why there is none. */
  sentence: string, };

/**
 * A snapshot of a run as parallel arrays, most with one entry per node or per recent message.
 *
 * Nodes are numbered from 1, and 0 means no node. Times are in microseconds.
 */
export type FrameColumns = {
  /** Each node's state, as a set of [`bits`]. */
  state: Uint8Array,
  /**
   * The round in which each node first learned the displayed (watched) update, plus 1. It is 0 if the node has not
   * learned the update.
   */
  heard_round: Uint16Array,
  /** When each node first learned the displayed (watched) update, or NaN if it has not. */
  heard_at: Float64Array,
  /** How many times each node has received the displayed (watched) update. */
  times_heard: Uint16Array,
  /** The node from which each node first learned the displayed (watched) update. */
  parent: Uint32Array,
  /** The protocol-defined group of each node. */
  group: Uint8Array,
  /** The number of messages waiting at each node. */
  inbox: Uint16Array,
  /**
   * For each node, how many other running nodes consider it alive. Like `suspect`, `dead` and `left`, this is empty
   * if the protocol does not track membership.
   */
  alive: Uint16Array,
  /** For each node, how many other running nodes suspect it. */
  suspect: Uint16Array,
  /** For each node, how many other running nodes consider it dead. */
  dead: Uint16Array,
  /** For each node, how many other running nodes know that it left. */
  left: Uint16Array,
  /**
   * The suspected node of each pending suspicion timeout. Lists all timeouts up to 12 nodes, only each suspect's
   * earliest up to 120 nodes, and none beyond that.
   */
  suspected: Uint32Array,
  /** The node that holds each suspicion. */
  suspecting: Uint32Array,
  /** When each suspicion times out and the suspect is declared dead. */
  suspicion_ends: Float64Array,
  /** The maximum duration of each suspicion, in microseconds. */
  suspicion_longest: Float64Array,
  /**
   * When each node takes its next gossip turn, or 0 if it has none. Like `turn_every`, this is empty beyond 12
   * nodes.
   */
  turn_at: Float64Array,
  /** The interval between each node's gossip turns. */
  turn_every: Float64Array,
  /**
   * The node that holds each range of the key ring. Empty beyond 120 nodes.
   *
   * `range_first` and `range_last` are the range's first and last positions. `range_answers` is 1 if the node serves
   * the range, and 0 if it only keeps a replica.
   */
  range_node: Uint32Array, range_first: Float64Array, range_last: Float64Array, range_answers: Uint8Array,
  /**
   * The sender on each link of a broadcast tree. Empty beyond 120 nodes.
   *
   * `link_to` is the receiver. `link_eager` is 1 if updates are pushed at once, and 0 if they are sent only on
   * request.
   */
  link_from: Uint32Array, link_to: Uint32Array, link_eager: Uint8Array,
  /** The sender of each message. */
  from: Uint32Array,
  /** The receiver of each message. */
  to: Uint32Array,
  /** Each message's index in the protocol's list of message kinds. */
  kind: Uint8Array,
  /** Each message's [`Fate`](crate::observe::Fate), combined with the [`ended`] flags once it has been handled. */
  fate: Uint8Array,
  /** For each message, 1 if it carries the displayed (watched) update, and otherwise 0. */
  carries: Uint8Array,
  /** When each message was sent. */
  sent_at: Float64Array,
  /** When each message arrives, or would have arrived. */
  arrives_at: Float64Array,
  /** The total number of messages, including those omitted because the frame is full. */
  flights_total: number, };

/** The updates that the messages of a frame carry. Each column has one entry for each message. */
export type FrameUpdates = {
  /** The name of the update that the page is highlighting. */
  watched_name: string | null,
  /** The distinct updates that `tells` indexes into. */
  told: Array<NamedUpdate>,
  /**
   * The TCP connections whose messages a partition or a cut has held up, until a resend gets through or the
   * connection closes. At most 256 are listed.
   */
  waiting: Array<WaitingMessages>,
  /** The limits of the simulator that have changed the run so far. */
  limits: Array<Limit>, };

/** A chart of one quantity over time. Times are in microseconds. */
export type Gauge = {
  /** The gauge's name in the catalog. */
  name: string,
  /** A description of what the gauge measures. */
  title: string,
  /** The unit of the values. */
  unit: string,
  /** The node whose failure detector is shown, or 0. */
  observer: NodeId,
  /** The monitored node, or 0. */
  subject: NodeId,
  /** The start of the period. */
  since: number,
  /** The end of the period, which is the current time. */
  until: number,
  /** The times of the samples. A jump is two samples at the same time. */
  at: Array<number>,
  /** The samples; `None` where there is no reading. */
  values: Array<number | null>,
  /** Whether each value holds until the next sample. */
  stepped: boolean,
  /** The threshold that the values are compared with. */
  threshold: Threshold | null,
  /** When new heartbeats arrived. */
  ticks: Array<number>,
  /** The periods in which the monitored node was actually running, paused or crashed. */
  truth: Array<Period>,
  /** Status changes and other events to mark on the chart. */
  marks: Array<Mark>, };

/** A gossip packet in flight, and the membership updates in it. */
export type GossipPacket = { from: NodeId, to: NodeId, kind: number, sent: number, arrives: number,
  /** The most common status among the updates. */
  claim: Belief,
  /** The first member that has this status. */
  subject: NodeId,
  /** The number of other updates, of any status. */
  more: number, };

/** A graph to draw, with layout hints and annotations. */
export type Graph = {
  /** The graph's name in the catalog. */
  name: string,
  /** A description of what the graph shows. */
  title: string,
  /** How to arrange the vertices. */
  layout: Layout,
  /** The number of columns in a grid layout. */
  columns: number,
  /** The vertices, in drawing order. */
  vertices: Array<Vertex>,
  /** The edges between the vertices. */
  edges: Array<Edge>,
  /** How many nodes, versions or subtrees are left out. */
  omitted: number,
  /** Text for the middle of the picture. */
  notes: Array<Note>,
  /** What the edge styles mean. */
  legend: Array<LegendEntry>,
  /** Byte counts to compare. */
  bars: Array<Bar>, };

/** A set of nodes with the same role, shard or location. */
export type Group = {
  /** A one-word identifier. */
  name: string,
  /** A short description for display. */
  label: string, };

/** What one of the two nodes in a comparison holds. */
export type Held = { "type": "nothing" } | { "type": "value", "text": string } | { "type": "version", "text": number } | { "type": "hash", "text": string };

/** The load on a central server. */
export type HubLoad = {
  /** The server. */
  node: NodeId,
  /**
   * The rate of the requests that were sent to it during the last interval and not lost. It is 0 while the server is
   * down, and `None` if the record of messages does not reach back that far.
   */
  requests_per_second: number | null, };

/** One value in a row, drawn as a small label (a chip). */
export type Item = {
  /** The text to display. */
  text: string,
  /** The numeric value, if the text is a number. */
  number: number | null,
  /** Whether the item is a tombstone, which marks a deleted value. */
  deleted: boolean,
  /** Whether `text` is user input, which must not be translated. */
  literal: boolean,
  /** Whether the item is current, new, stale, missing or a hint. */
  status: RowStatus, };

/** The claimant's reply to a successful commit. Times are in microseconds. */
export type JoinCommit = { claimant: NodeId, kind: number, sent: number, arrives: number,
  /** The fraction of the ring that the claimant has assigned to the new node. */
  share: number, };

/** The description of a setting. */
export type KnobEntry = {
  /** The name in scenarios. */
  name: string,
  /** The display name. */
  label: string,
  /** The help text. */
  help: string,
  /** The source of the default value, such as a paper or a product. */
  source: string,
  /** The default value, as written in a scenario. */
  default: string,
  /** `choice`, `int`, `number`, `share`, `duration`, `latency` or `switch`. */
  kind: 'choice' | 'int' | 'number' | 'share' | 'duration' | 'latency' | 'switch',
  /** The allowed values, if `kind` is `choice`. */
  choices: Array<string>,
  /** The minimum and maximum of a numeric setting. Durations are in microseconds. */
  range: [number, number] | null,
  /** An English description of the allowed values. */
  allowed: string,
  /** Whether the setting can be changed during a run. */
  live: boolean,
  /** The heading under which the page shows the setting. */
  group: string,
  /** The value that replaces the default when the user chooses the protocol on the page. */
  preset?: string, };

/** The latest version that a node has of one key, for display. */
export type Known = {
  /** The update's subject: the node that wrote it, or 0 for the cluster-wide value. */
  origin: NodeId,
  /** The newest version that the node has. */
  version: number,
  /** Whether the node is spreading the update. */
  hot: boolean,
  /** The update's value as text. If the protocol omits it, the engine fills in the text of the `inject` command. */
  says: string | null,
  /** The number of remaining retransmissions, if the protocol counts them. */
  left: number | null, };

/** The first command that falls within a measured time. */
export type LaterCommand = {
  /** The command's time, in microseconds. */
  at: number,
  /** The command as the setup has it. */
  command: string,
  /** The number of runs in which any command falls within the measured time. */
  runs: number, };

/** How to arrange a graph. */
export type Layout = "mesh" | "ring" | "line" | "star" | "grid" | "force" | "tree" | "hash-ring" | "layers";

/** The meaning of an edge style. */
export type LegendEntry = { style: EdgeStyle, label: string, };

/** A limit that the real system does not have. */
export type Limit = "tcp-queue" | "join-contacts" | "lost-peers" | "incarnation" | "suspicion-timeout" | "clock";

/** The allowed ranges of the cluster size and the seed, each as minimum and maximum. */
export type Limits = {
  /** The range of the cluster size. */
  nodes: [number, number],
  /** The range of the cluster size in the browser. */
  nodes_on_page: [number, number],
  /** The range of the seed. */
  seed: [number, number], };

/** The run-time value shown beside a line of a pseudocode listing. The caller formats it as text. */
export type LineValue = {
  /**
   * The type of the value, which determines what the other fields hold:
   *
   * | kind | `nodes` | `texts` | `numbers` |
   * | --- | --- | --- | --- |
   * | `from`, `to` | the sender or receivers | the latest update carried, if any | |
   * | `nodes` | any | | |
   * | `newer`, `stored` | | the new update, then the one that it replaces, if any | their versions |
   * | `known` | the subjects, if any | the update that is not newer | its version and the one held |
   * | `belief` | its subjects | the belief | |
   * | `change` | the subjects, if any | | the old value if it changed, and the new value |
   * | `share` | the subjects, if any | | the part and the whole |
   * | `numbers`, `durations` | the subjects, if any | the operator, such as `>=` | its two sides; times in microseconds |
   * | `flag` | | `True` or `False` | |
   * | `elapsed` | | | microseconds |
   * | `timer` | the subject, if any | | its start and end, in microseconds |
   */
  kind: string,
  /** The nodes that the value refers to. */
  nodes: Array<NodeId>,
  /** Update names and other text. Update names can be user input. */
  texts: Array<string>,
  /** The numeric parts of the value, as listed under `kind`. */
  numbers: Array<number>, };

/** One line of a [`ListingView`]. */
export type LineView = {
  /** The line's index in [`Listing::lines`]. */
  index: number,
  /** The id of the line's block; empty if the listing names none. */
  block: string,
  /** The line's text, with the values of settings inserted. */
  text: string,
  /**
   * Whether the line is highlighted, because the node's latest call in this listing ran it. The last such line is
   * the current one.
   */
  lit: boolean,
  /** The outcome of the line's condition in the latest call, if the handler recorded it. */
  holds: boolean | null,
  /**
   * The line's value in the latest call or earlier in the same pass through its block, or the timer that it waits
   * for.
   */
  value: LineValue | null,
  /** The label and value of the setting that disables the line, if any. */
  off: [string, string] | null, };

/** How long messages have to wait for the nodes' links. */
export type LinkQueues = {
  /** For each node, the wait in the longer of its send and receive queues. Empty above 120 nodes. */
  waits: Array<number>,
  /** The longest wait at any node. */
  longest: number,
  /** How long a healthy node waits for the ack of a probe, if nodes probe. */
  probe_deadline: number | null,
  /** A large gossip packet that takes longer than that deadline. `None` above 120 nodes. */
  sample: GossipPacket | null, };

/** A pseudocode listing under the current settings, and one node's position in it. */
export type ListingView = {
  /** See [`Listing::id`]. */
  id: string,
  /** See [`Listing::title`]. */
  title: string,
  /** The lines that are not hidden. */
  lines: Array<LineView>,
  /** When the highlighted lines ran, in microseconds. */
  at: number | null,
  /** The source of a Python node that follows the same rule; empty if there is none. */
  program: string, };

/** Where a cluster's traffic piles up at this moment. */
export type Load = {
  /** The central server, if the protocol has one. */
  hub: HubLoad | null,
  /** The links' queues, if their capacity is limited. */
  queues: LinkQueues | null, };

/** The typed values that accompany a [`LogLine`]. */
export type LogDetails = {
  /** What happened. */
  id: EventId,
  /** The status that the node now holds for the peer. */
  belief: Belief | null,
  /** The node that reported the status, or that a new node joins through; otherwise 0. */
  source: NodeId,
  /** The update that was written, received or purged. */
  update: NamedUpdate | null,
  /** The index of a message's kind among the protocol's messages. */
  message_kind: number | null, };

/** A line of the log. */
export type LogLine = {
  /** The line's index in the log, from 0. */
  index: number,
  /** The time of the event, in microseconds. */
  at_us: number,
  /**
   * The category of the line: `command`, `waiting`, `belief`, `accused`, `learned`, `repaired`, `wrote`, `down`,
   * `up`, `forgot`, `asked`, `said`, `serves`, `takeover`, `useful`, `redundant`, `lost`, `refused` or `message`.
   */
  kind: 'command' | 'waiting' | 'belief' | 'accused' | 'learned' | 'repaired' | 'wrote' | 'down' | 'up' | 'forgot' | 'asked' | 'said' | 'serves' | 'takeover' | 'useful' | 'redundant' | 'lost' | 'refused' | 'message',
  /** The node at which the event happened, or 0 if there is none. */
  node: NodeId,
  /** The other node involved, such as a message's sender or the subject of a status change, or 0 if there is none. */
  peer: NodeId,
  /** The event as an English sentence. */
  text: string,
  /** The first and last position of the ring range that the event is about, if any. */
  range: [number, number] | null,
  /** For a takeover, the number of votes won and the number of voters. */
  votes: [number, number] | null, };

/** One node's service lookup. */
export type Lookup = {
  /** The node that asks. */
  node: NodeId,
  /** The number of the service. If the command names none, it is unset until a server has answered. */
  service: number | null,
  /** The requests and replies so far, in order of departure. Only a recorded run has them, while they are recent. */
  messages: Array<LookupMessage>,
  /** The server's answer, from the moment when it is sent. */
  result: LookupResult | null,
  /** When the result reached the node. */
  end: number | null, };

/** A request or a reply of a [`Lookup`]. */
export type LookupMessage = { from: NodeId, to: NodeId, kind: number, sent: number, arrives: number,
  /** The delivery outcome: a [`Fate`](crate::observe::Fate) as a number. */
  fate: number, is_reply: boolean, };

/** A server's catalog rows for one service, as they were when it answered a lookup. */
export type LookupResult = {
  /** The node that asked. */
  asker: NodeId,
  /** The number of the service. */
  service: number,
  /** The server that answered, or 0 if none did. */
  server: NodeId,
  /** The server at which the lookup timed out. */
  silent_server?: NodeId,
  /** The nodes that the reply lists. */
  passing: Array<NodeId>,
  /** The nodes that the reply leaves out, because their health check has failed. */
  critical: Array<NodeId>,
  /** Those of `passing` that were down when the reply arrived, or are down while it travels. Set by the engine. */
  down: Array<NodeId>, };

/** Why one value won over another. */
export type LossCause = "version" | "timestamp" | "tie";

/** An event on a gauge. */
export type Mark = {
  /** The time of the event. */
  at: number,
  /** The gauge's value at that time. */
  value: number,
  /** The kind of event. */
  kind: MarkKind,
  /** A short description of the event. */
  label: string,
  /** The node that the event is about. */
  node: NodeId, };

/** The kinds of [`Mark`]. */
export type MarkKind = "suspect" | "dead" | "alive" | "false-positive" | "peak";

/** A quantity that “What if” compares. Less is better in all of them. */
export type Measure = "spread-time" | "last-delivery" | "missed" | "estimate-time" | "estimate-error" | "detection-time" | "false-alarms" | "believed-dead" | "outage-time" | "standby-nodes" | "stale-reads" | "failed-requests" | "request-latency" | "messages" | "bytes" | "out-of-date-time" | "lost-writes" | "false-deaths" | "messages-per-node" | "total-messages" | "busiest-node" | "bytes-per-node" | "resurrected-values";

/** Whether a measure is a setting's benefit or its cost. */
export type MeasureRole = "gain" | "cost";

/** The unit of a [`Measure`]. */
export type MeasureUnit = "seconds" | "share" | "nodes" | "per-second" | "bytes-per-second" | "per-minute" | "messages" | "values";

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
export type MeasuredAction = "inject" | "crash" | "requests" | "average" | "concurrent-writes" | "rolling-restart" | "deletion";

/** The kind of a result. */
export type MeasuredKind = "value" | "not-within" | "never" | "none";

/** One write under a merge rule. */
export type MergedWrite = {
  /** The time of the write, in microseconds. */
  at: number,
  /** The writer. */
  node: NodeId,
  /** The write's text or letter, or "+1" for a counter. */
  name: string, };

/** The writes that a node must have under a merge rule in order to be counted. */
export type MergedWrites = {
  /** The number of writes, including removals. */
  count: number,
  /** How many of them are lost, because a writer restarted without its data and reused their versions. */
  lost: number,
  /** The writes in order. Empty if there are more than four, or if one is a removal. */
  writes: Array<MergedWrite>,
  /** Whether the value keeps all of these writes. Otherwise one of them may replace another. */
  keeps_all: boolean,
  /** Whether the value is a counter. */
  is_counter: boolean,
  /** The counter's value, once all live nodes have the same writes. */
  total: number | null, };

/** One message and its contents. */
export type MessageCard = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** The index of the message's kind among the protocol's messages. */
  kind: number,
  /** When the message was sent, in microseconds. */
  sent_at: number,
  /** The size on the wire, in bytes. */
  bytes: number,
  /** The delivery status so far. */
  outcome: Outcome,
  /** A one-line summary; may be empty. */
  title: string,
  /** The rows of labeled values. */
  rows: Array<Row>,
  /** The number of rows that the engine left out of `rows`. */
  omitted: number,
  /** How many of those rows are about members that are rightly considered alive. */
  omitted_alive: number, };

/** How many messages were sent, and how many times a node gained the tracked update or belief. */
export type MessageCount = {
  /** The messages that were sent until the latest of those gains. */
  sent: number,
  /** The number of gains. */
  news: number,
  /** The messages that were sent until the latest gain or, if that is later, until a node last stopped spreading. */
  sent_until_stop: number, };

/** One kind of message. */
export type MessageKind = {
  /** A one-word identifier. Messages named `ping` are also counted in a metric of their own. */
  name: string,
  /** A short description for display. */
  label: string,
  /** The style of the message's arrow. */
  shape: Shape, };

/** A message and its outcome so far. Times are in microseconds. */
export type MessageView = {
  /** The sender's node number. */
  from: number,
  /** The receiver's node number. */
  to: number,
  /** Position in the protocol's list of message kinds. */
  kind: number,
  /** The delivery outcome, encoded as in [`Frame::fate`](crate::engine::frame::Frame::fate). */
  fate: number,
  /** Whether the message carries the update that the page is highlighting. */
  carries: boolean,
  /** The size on the wire, in bytes. */
  bytes: number,
  /** When the message was sent. */
  sent_at: number,
  /** When the message arrives, or would have arrived. */
  arrives_at: number,
  /** When the receiver finished handling the message, or delivery failed. `None` while it is in flight or queued. */
  ended_at: number | null,
  /** The log lines for the changes that the message caused at its receiver. Recorded only in small clusters. */
  caused: Array<LogLine>, };

/** The description of a metric. */
export type MetricEntry = {
  /** The metric's name in JSON and in tables. */
  name: string,
  /** A short label for a menu or an axis. */
  label: string,
  /** The help text. */
  help: string,
  /** The unit of the metric's values. */
  unit: string, };

/** The typed values that accompany a [`MindView`]. */
export type MindDetails = {
  /** The id of each of the view's `timers`. */
  timer_ids: import('./ids.js').TimerId[], };

/** The inspector's view of a node: its inbox, timers and membership view. */
export type MindView = {
  /** Whether the node's process is paused. */
  frozen: boolean,
  /** The number of messages in the node's inbox. */
  inbox: number,
  /** The node's next few timers, as `(label, deadline in microseconds, whether it is a timeout)`. */
  timers: Array<[string, number, boolean]>,
  /** The node's view of the others, and their view of it. `None` if the protocol has no failure detector. */
  beliefs: BeliefsView | null, };

/** An entry of `known` that did not reach a node. */
export type MissingUpdate = {
  /** The key, such as `x3`. */
  key: string,
  /** The node that writes the key. */
  origin: number,
  /** The value that was written. */
  version: number, };

/** The running peers that one node wrongly suspects or considers dead. */
export type Mistakes = {
  /** Those that it considers dead. */
  dead: Array<NodeId>,
  /** Those that it suspects. */
  suspected: Array<NodeId>, };

/** A topology or a command, with its help text. */
export type Named = {
  /** The name in scenarios. */
  name: string,
  /** A topology's display name, or a command's syntax. */
  label: string,
  /** The help text. */
  help: string, };

/** A row of a node's state table, with the name of its update. */
export type NamedKnown = {
  /** See [`NamedUpdate::name`]. */
  name: string,
  /** The update's subject: the node that wrote it, or 0 for the cluster-wide value. */
  origin: NodeId,
  /** The newest version that the node has. */
  version: number,
  /** Whether the node is spreading the update. */
  hot: boolean,
  /** The update's value as text. If the protocol omits it, the engine fills in the text of the `inject` command. */
  says: string | null,
  /** The number of remaining retransmissions, if the protocol counts them. */
  left: number | null, };

/** An update and its name. */
export type NamedUpdate = {
  /** The node that wrote the update, or 0 for the value that all nodes share. */
  origin: NodeId,
  /** The update's version. */
  version: number,
  /** The update's injected text, or else A, B, C … in the order of writing. */
  name: string,
  /** Whether the update deletes something. */
  is_removal: boolean, };

/**
 * A step-by-step explanation of how the cluster reacted to an action.
 *
 * Every part is timestamped, so the narrative can also be drawn as of any earlier moment.
 */
export type Narrative = {
  /** At most six steps, in order of time. The first is the action. */
  steps: Array<NarrativeStep>,
  /** The relevant messages, in order of arrival. Empty above 60 nodes. */
  arrows: Array<NarrativeArrow>,
  /**
   * The messages that first told each node of a join or a restart, where the causes in `arrows` are only the
   * replies to the checks that followed.
   */
  introductions: Array<NarrativeArrow>,
  /** The heartbeats that restarted one of the `timers`. Empty above 12 nodes. */
  heartbeats: Array<NarrativeArrow>,
  /** The changes that nodes made because of their own timers or lost connections. Empty above 60 nodes. */
  findings: Array<OwnFinding>,
  /** The timers that the cluster's reaction has to wait for. Empty above 24 nodes. */
  timers: Array<NarrativeTimer>,
  /** The nodes' counts of votes, acks and the like. Empty above 24 nodes. */
  tallies: Array<NarrativeTally>,
  /** The length of a round, if an update or an average spreads in rounds. */
  round: number | null,
  /** The message counts from the start of tracking until the last time that a node was informed. */
  messages: MessageCount,
  /** The largest error of an estimate, at the action and after each round. */
  errors: Array<number>,
  /** How many nodes were informed, and how many were asked, at the moment when the cluster finished reacting. */
  final_count: [number, number] | null,
  /** The last uninformed node, if the wait for all nodes ended because that node crashed or left. */
  dropout: NodeId | null,
  /** When a majority of the voting servers had the update, or the time of the action if that is later. */
  majority_at: number | null,
  /** The nodes that serve a client's request in place of a replica, and since when. Empty above 24 nodes. */
  stand_ins: Array<[NodeId, number]>, };

/** A message that a [`Narrative`] draws as an arrow. */
export type NarrativeArrow = { from: NodeId, to: NodeId, kind: number, sent: number,
  /** When the message is handled, or would have arrived. */
  arrives: number,
  /** The delivery outcome: a [`Fate`](crate::observe::Fate) as a number. */
  fate: number, role: ArrowRole,
  /** The state that the message moves its receiver to or toward, such as `Yes` for having the tracked update. */
  answer: AnswerName | null,
  /** The node that the message's membership update or hint is about. */
  subject: NodeId | null,
  /** What the receiver then believes about `subject`. */
  belief: Belief | null,
  /**
   * The status that the message itself gives for `subject`. Known only if `belief` is suspect or dead, or
   * if the receiver refutes it.
   */
  claim: Belief | null,
  /** The nodes whose confirmations of a suspicion the message carries. */
  accusers: Array<NodeId>,
  /** The heartbeat counter that the message carries for `subject`. Set only in [`Narrative::heartbeats`]. */
  counter: number | null,
  /** Under a merge rule, the items that the receiver lacked, or the change of its counter, such as "+2". */
  news: Array<string>,
  /** Whether the receiver is the first node to learn of the tracked event, such as a crash. */
  is_first: boolean,
  /** Whether the message belongs to an earlier write that is still in progress during the read being explained. */
  is_of_earlier_write: boolean,
  /** The kind of step that the message completes or counts toward. */
  step: NarrativeStepId | null,
  /** When to stop showing the message. */
  until: number | null, };

/** One step of a [`Narrative`]. */
export type NarrativeStep = { id: NarrativeStepId,
  /** When the step's first message is sent. */
  since: number,
  /** When the step is complete. */
  at: number,
  /** The node at which the step happens. */
  node: NodeId,
  /** The node that the step is about, or 0. */
  peer: NodeId,
  /** The sender of the message that completes the step, or 0. */
  from: NodeId,
  /** The kind of the message that completes the step. */
  kind: number | null,
  /** What `node` then believes about `peer`. */
  belief: Belief | null,
  /** The other nodes that take part, such as helpers or voters. */
  nodes: Array<NodeId>,
  /** How many events the step summarizes. */
  count: number,
  /** The count that the step's tally must reach, such as a quorum. */
  needed: number,
  /** The label of the timer that expired, or that made the sender begin the step. */
  timer: string | null,
  /** The length of the timeout that the step is about. */
  timeout: number | null,
  /** If `node` pulled an update from `from`, the kind of its request. Unset in a cluster too large to trace. */
  request: number | null, };

/** What happens in a [`NarrativeStep`]. */
export type NarrativeStepId = "action" | "first-told" | "noticed" | "probe-failed" | "unanswered" | "silence" | "phi" | "connection-closed" | "connection-refused" | "suspicion-spread" | "confirmed" | "suspicion-expired" | "reported" | "verdict-spread" | "stepped-down" | "demoted" | "rejoined" | "election-timeout" | "vote-refused" | "elected" | "first-message" | "crossed" | "resent" | "refuted" | "verified" | "answered" | "followed" | "forwarded" | "read-first" | "asked" | "hinted" | "quorum" | "replied" | "handed-off" | "read-repaired" | "repaired" | "settled" | "blocked" | "helpers-asked" | "ack-relayed" | "tolerated" | "admitted" | "introduced" | "committed" | "took-ranges" | "announced" | "own-verdict";

/** A node's tally, such as its votes or acks, during a period in which it does not change. */
export type NarrativeTally = { node: NodeId, since: number, until: number | null, tally: Count, };

/** A node's timer, during a period in which its deadline does not change. */
export type NarrativeTimer = { node: NodeId, since: number, until: number | null, timer: RunningTimer,
  /** If the timer waits for a numbered heartbeat, the highest number that `node` has received, or 0. */
  heartbeat: number | null, };

/** The kind of node that a command applies to, which decides where the command is delivered. */
export type Needs = "running" | "down" | "newcomers";

/** A node that `add-node` has added. */
export type Newcomer = {
  /** The new node. */
  node: NodeId,
  /** The member through which the new node joins. */
  contact: NodeId,
  /** The fraction of the ring that the new node serves, in its own view. `None` if the protocol has no ring. */
  ring_share: number | null,
  /** When the new node first served a part of a store's ring, in microseconds. */
  ring_since: number | null,
  /**
   * When the new node last replied to the operator before `ring_since`. In a staged join, that reply reports the
   * commit.
   */
  replied_at: number | null,
  /** Whether the new node is running and still waiting for its part of the ring. */
  awaits_ring: boolean,
  /** Whether the new node is running and has its part of the ring, but a peer still lists it as joining. */
  awaits_peers: boolean,
  /**
   * When the last peer stopped listing the new node as joining, in microseconds. Peers that are down, paused or
   * across a partition do not count.
   */
  joined_at: number | null,
  /** A member that must agree to the new ring, but is down, paused or cut off. */
  blocker: NodeId | null,
  /** Whether `contact` is none of the cluster's seed nodes, but serves as the new node's own. */
  has_own_seed: boolean,
  /** The reply with which the claimant assigned the new node a share. `None` if earlier transfers delayed that. */
  commit: JoinCommit | null, };

/** A table of one node's state. */
export type NodeCard = {
  /** The node. */
  node: NodeId,
  /** Whether the node is running, paused or crashed. */
  truth: Truth,
  /** The node's rows at the query's `since` time. */
  before: Array<Row>,
  /**
   * The listed peers whose heartbeats the node monitors, each with the microseconds since its latest new heartbeat.
   * Until the first one arrives, they count from the start of the timeout.
   */
  heartbeat_ages?: Array<[NodeId, number]>,
  /** A one-line summary; may be empty. */
  title: string,
  /** The rows of labeled values. */
  rows: Array<Row>,
  /** The number of rows that the engine left out of `rows`. */
  omitted: number,
  /** How many of those rows are about members that are rightly considered alive. */
  omitted_alive: number, };

/** The typed values that accompany a [`NodeView`]. */
export type NodeDetails = {
  /** The state table. */
  known: Array<NamedKnown>,
  /** The typed form of each entry in [`NodeView::facts`]. */
  details: Array<Fact>,
  /** The items of the node's value under a merge rule; empty without one. */
  holds: Array<string>,
  /** Whether the value in `holds` includes a tombstone, or is a set that a removal has emptied. */
  deleted: boolean, };

/** A node's number. Nodes are numbered from 1, and 0 means no node. */
export type NodeId = number;

/** What a node is waiting for. A crashed node waits for nothing. */
export type NodeProgress = {
  /** The node's running timers, in the order in which they expire. */
  timers: Array<RunningTimer>,
  /** The node's counts of votes, acks and the like. */
  tallies: Array<Count>,
  /** The incarnation number with which the node refutes suspicions, if its protocol has one. */
  incarnation?: number,
  /** The current φ for each monitored peer, by node index, if the node has an accrual failure detector. */
  phi?: Array<number | null>,
  /** The φ above which the node marks a peer dead. */
  phi_threshold?: number, };

/** A node's special role in the cluster. */
export type NodeRole = "leader" | "master" | "hub";

/** A compact description of a set of nodes. */
export type NodeSet = {
  /** The number of nodes. */
  count: number,
  /** The nodes as ascending, inclusive ranges. Empty if that would take more than eight ranges. */
  ranges: Array<[NodeId, NodeId]>, };

/** One node's state, for the inspector. */
export type NodeView = {
  /** The node's number. */
  node: NodeId,
  /** Whether the node's process is running. */
  up: boolean,
  /** The number of times that the node's process has stopped. */
  life: number,
  /** The node's zone, counted from 1. */
  zone: number,
  /** The latest version that the node has from each writer. */
  known: Array<Known>,
  /** The latest version that each writer has written, to compare with `known`. Limited to 120 writers. */
  truth: Array<[NodeId, number]>,
  /** Other details to display, as pairs of label and value. */
  facts: Array<[string, string]>,
  /** The error with which the node crashed itself, until it restarts. */
  fault: string | null,
  /** The node's first 300 neighbors. */
  neighbours: Array<NodeId>,
  /** The total number of neighbors. */
  degree: number,
  /**
   * The node from which this node first received the [watched](Engine::watch) update. 0 if this node wrote the
   * update or lacks it.
   */
  parent: NodeId,
  /** How many times the node has received the [watched](Engine::watch) update. */
  times_heard: number,
  /** When the node first got the [watched](Engine::watch) update, in microseconds. */
  heard_at: number | null, };

/** A labeled value that sums up a graph. */
export type Note = { label: string, text: string, status: RowStatus, };

/** An experiment that is offered to the user to show the effect of a change. */
export type Offer = {
  /** The action that the experiment performs. */
  id: MeasuredAction,
  /** The experiment's commands, generated for the runs without the changes in `settings`. */
  commands: Array<OfferedCommand>,
  /** The schedule that the commands are generated from. */
  schedule: Schedule,
  /** How many nodes the experiment crashes, pauses or cuts off, at once or in a series. Restarts do not count. */
  victims: number,
  /** The fraction of packets that the experiment drops, if any. */
  loss: number | null,
  /** The length of the experiment's pause, or the time from its deletion to the restart, in microseconds. */
  pause: number | null,
  /**
   * The other settings that the experiment changes in both runs. One of them may be `nodes`, to which the
   * run with the new value can add: see [`Registry::change`](crate::registry::Registry::change).
   */
  settings: Array<OfferedSetting>,
  /** The measure that the experiment is meant to affect. */
  shows: Measure,
  /** Whether the run has too few crashes to test the setting, whatever its results are. */
  lacks_fault: boolean, };

/** One command of an [`Offer`]. */
export type OfferedCommand = {
  /** The command's time from the start of the experiment, in microseconds. */
  after: number,
  /** The command without a time. */
  text: string, };

/** A setting that an [`Offer`] changes. */
export type OfferedSetting = {
  /** The name of a setting, or `nodes`. */
  name: string,
  /** The setting's new value. */
  value: string, };

/** The action that left a shard without a master, or a server without a leader. */
export type OutageCause = {
  /** The kind of action. */
  action: QuestionAction,
  /** The index of the action's command among the run's commands. */
  command: number,
  /** The nodes that the action, or its `series`, affected. */
  subjects: Array<NodeId>,
  /** The time of the action, in microseconds. */
  start: number,
  /** The consecutive kills that ended with this one, if there were several. */
  series: Array<SeriesCommand>, };

/** The delivery status of a message. */
export type Outcome = "in-flight" | "delivered" | "lost" | "unknown";

/** A write that wins over a later one because of its timestamp. */
export type Overwrite = {
  /** The index of the winning write's step. */
  step: number,
  /** The winning write's timestamp, in microseconds. */
  timestamp: number,
  /** The timestamp of the write that was missed. */
  missed_timestamp: number, };

/** Both runs of a change, with the setting's own experiment as their only commands. */
export type OwnExperiment = {
  /** The run with the old value. */
  before: Setup,
  /** The run with the new value. */
  after: Setup,
  /** The experiment, with every setting that it has changed. `None` if the measures need no command. */
  offer: Offer | null, };

/** A change at a node that was caused by its own timer or a lost connection, rather than by a message. */
export type OwnFinding = { node: NodeId, at: number,
  /** When a later change at the node replaces this one. */
  until: number | null, kind: 'timer' | 'disconnect',
  /** The node's new state with respect to the tracked event, such as `Doubt` for a suspicion, if that state changed. */
  answer: AnswerName | null,
  /** Whether this node was the first to detect the fault. */
  is_first: boolean, };

/** The period over which one measure is taken. */
export type OwnWindow = {
  /** What is measured. */
  measure: Measure,
  /** The period's length, in microseconds. */
  window: number, };

/** A period in which a node's true state did not change. */
export type Period = { since: number, until: number, state: Truth, };

/** The part of a run that a [`Caption`] describes. */
export type Phase = "opening" | "spreading" | "neighbors" | "delivered";

/** The value of one setting in the classroom preset. */
export type PresetRule = {
  /** The setting's name. */
  setting: string,
  /** Whether the rule applies only in a full mesh. */
  mesh_only: boolean,
  /** Cluster sizes in ascending order, each with the value from that size on. `None` keeps the default. */
  from_size: Array<[number, string | null]>, };

/** A validation error, with the input field that it concerns. */
export type Problem = {
  /** The field: `nodes`, `seed`, `protocol`, `topology`, a knob's name, `command` or `scenario`. */
  field: string,
  /** A sentence that says what is wrong and what is allowed. */
  message: string, };

/** A correctness property that the search tries to violate. */
export type PromiseId = "fresh-reads" | "no-false-death" | "delivery";

/** A protocol's main purpose, by which the page's menu groups protocols. */
export type ProtocolCategory = "spread" | "detect" | "failover" | "store" | "other";

/** The description of a protocol. */
export type ProtocolEntry = {
  /** The name in scenarios. */
  name: string,
  /** The display name. */
  label: string,
  /** A short description of the protocol. */
  help: string,
  /** All of the protocol's settings, including the shared ones. */
  knobs: Array<KnobEntry>,
  /** The protocol's term for a crashed node, such as “dead” or “failed”. */
  crashed: string,
  /** Whether a node that detects a crash notifies the others. */
  tells_crashes: boolean,
  /** A cluster size that is large enough to show the protocol's mechanism. */
  default_nodes: number,
  /** The names of the commands that only this protocol defines, such as `leave`. */
  commands: Array<string>,
  /** The names of the settings that the “What if…” dialog offers to change. They can include `nodes` and `topology`. */
  main_settings: Array<string>,
  /** The protocol's group in the menu. */
  category: ProtocolCategory,
  /** How the protocol treats a topology other than the full mesh. */
  topology: "used" | "refused",
  /** Whether the protocol supports `add-node`. */
  can_add_nodes: boolean,
  /**
   * The item names, such as `pizza`, that can replace the `ITEM` placeholder in the protocol's commands. Empty if no
   * command has that placeholder.
   */
  items: Array<string>,
  /** The rolling restart that the page offers, if any. */
  rolling_restart: RollingRestart | null,
  /** The settings of the classroom preset that depend on the cluster's size or shape. */
  classroom: Array<PresetRule>,
  /**
   * The settings in which zero is not taken literally: under the default size and settings in the catalog, and under
   * the initial ones in a run's description.
   */
  zeros: Array<ZeroEntry>,
  /** The message kinds. A message's `kind` is an index into this list. */
  messages: Array<MessageKind>,
  /** The protocol-specific commands. */
  deeds: Array<Deed>,
  /** The node groups. A node's `group` is an index into this list. */
  groups: Array<Group>,
  /** The hash ring, if the protocol has one. Known only for a run, not in the static catalog. */
  ring: Ring | null,
  /** The settings for which the protocol declares a [trade-off](crate::report::TradeOff). Known only for a run. */
  trade_offs: Array<string>, };

/** What to measure for a change. */
export type Question = {
  /** The measures. The first is the setting's main effect. */
  measures: Array<Asked>,
  /** The ids of `measures`, with the measurement periods to use for both the old and the new value. */
  scope: Scope,
  /** The action to add first, if the run lacks the one that the measures need. */
  offer: Offer | null,
  /**
   * An experiment that shows the setting's purpose, if the run is measurable but tests something else. It is worth
   * showing if [`Offer::is_needed`] returns `true`.
   */
  suggestion: Offer | null,
  /** The setting's cap, if the old or the new value is above it. */
  cap: ValueCap | null,
  /** What else differs between the two runs: the size, and each automatic value. */
  side_effects?: Array<SideEffect>, };

/** The kind of action whose effect is tracked. */
export type QuestionAction = "start" | "inject" | "remove" | "write" | "read" | "kill" | "restart" | "pause" | "resume" | "partition" | "isolate" | "cut" | "heal" | "join" | "leave" | "rolling" | "failover" | "repair" | "slow" | "speed-up" | "set";

/** A gap in the topology that keeps an update from reaching the remaining nodes. */
export type QuestionGap = {
  /** The cause of the gap. */
  kind: QuestionGapKind,
  /** The dead node that every path goes through, if there is just one. */
  node: NodeId | null, };

/** The cause of a [`Gap`] in the topology. */
export type QuestionGapKind = "no-link" | "one-way" | "dead-node" | "cut-link";

/** The condition that is checked at each node after an action. The *subjects* are the nodes that the action affected. */
export type QuestionKind = "update" | "average" | "dead" | "left" | "back" | "split" | "members" | "service" | "leader" | "replicas";

/** A link that was cut or restored, as it stood at that moment. */
export type QuestionLink = {
  /** The nodes at the two ends of the link. */
  ends: [NodeId, NodeId],
  /** Whether only the direction from the first to the second is affected. */
  is_one_way: boolean,
  /** Why the link would deliver nothing even without a cut, if that is the case. */
  unused: UnusedLink | null,
  /** The mean time between direct probes across the link, in microseconds, if each node probes one member per round. */
  probe_period: number | null, };

/** The outcome of an action that has no duration to measure. */
export type QuestionOutcome = "refused" | "unnoticed" | "timed-out" | "unaffected";

/** One side of a partition. */
export type QuestionSide = {
  /** The side's nodes, as inclusive ranges. */
  nodes: Array<[NodeId, NodeId]>,
  /**
   * The number of nodes on this side of the partition that have the tracked update or belief, or the number of
   * shards that they serve.
   */
  yes: number,
  /** The value that the count `yes` must reach on this side of the partition. */
  total: number,
  /** Why the side cannot serve clients or elect a leader. */
  reason: Reason | null,
  /** In a store, whether a read of the current key succeeds on this side. Unset if that depends on the node. */
  can_read: boolean | null,
  /** In a store, whether a write to the current key succeeds on this side. Unset if that depends on the node. */
  can_write: boolean | null,
  /** Whether requests may hang, and then fail, until the side's nodes have noticed which peers are unreachable. */
  may_hang: boolean, };

/** Whether the cluster has converged after an action. */
export type QuestionState = "open" | "answered" | "stuck";

/** A milestone on the cluster's way to convergence, such as the first suspicion. */
export type QuestionStep = {
  /** The kind of event. */
  id: QuestionStepId,
  /** The time of the event. */
  at: number,
  /** The node at which the event happened. */
  node: NodeId,
  /** The node that the event is about, or that `node` replaced. */
  peer: NodeId,
  /** The number of votes that `node` won, and the number of voters. */
  votes: [number, number] | null, };

/** What happened in a [`QuestionStep`]. */
export type QuestionStepId = "suspected" | "declared-dead" | "seen-leaving" | "seen-alive" | "refused" | "took-over" | "elected";

/** The cluster's progress after the latest actions. See the [module documentation](super) for the terms. */
export type Questions = {
  /** The progress after each of at most two actions, the newest first. */
  questions: Array<ActionQuestion>,
  /** The nodes' replies to the latest command, if it is protocol-specific and not a request to a store. */
  replies: Array<Reply>,
  /** The running nodes that consider themselves leader. */
  leaders: Array<NodeId>,
  /** A `[follower, leader]` pair for each running node that considers another node the leader. */
  followers: Array<[NodeId, NodeId]>,
  /** The distinct reasons for which running nodes refuse clients. */
  unavailability: Array<"uncovered" | "minority">,
  /** The services that the nodes run, if the protocol has any. */
  services: Services | null,
  /** The latest command's progress, if it is a service lookup at one node. */
  lookup: Lookup | null,
  /** The latest command's progress, if it is a rolling restart of probing nodes, with no partition or pause. */
  rolling: RollingProgress | null,
  /** The nodes that take longer to handle a message than the rest. `None` if that raises no question in this protocol. */
  slow_nodes: Array<NodeId> | null,
  /** The hash ring, in a store with at most 15 nodes. */
  ring: StoreRing | null,
  /** The rule that explains the reaction to the latest action, or why nodes refuse clients. */
  rule: DecidingRule | null,
  /** Whether any action can set `rule` under the current settings. */
  has_rules: boolean, };

/**
 * Why a measure has no value, is zero, or does not depend on a setting.
 *
 * "Never" below means that the awaited event, such as full delivery or the end of an outage, does not happen.
 */
export type Reason = "no-update" | "no-crash" | "no-requests" | "no-answers" | "restarted" | "no-live-nodes" | "unsupported" | "too-large" | "spread-stopped" | "update-lost" | "no-replica" | "no-majority" | "too-few-masters" | "mass-lost" | "no-loss" | "loss-tolerated" | "only-suspected" | "nothing-lost" | "keeps-trying" | "repeated" | "no-outage" | "quorums-overlap" | "enough-replicas" | "timers-dominate" | "same-schedule" | "same-exchanges" | "capped" | "stand-ins" | "direct" | "fault-ended" | "sloppy-quorum" | "disk-not-modeled" | "cpu-not-modeled" | "unwatched" | "master-replaced" | "not-staged" | "overwritten" | "already-overlap" | "replica-too-old" | "failover-disabled" | "tombstones-expired" | "price-not-modeled" | "replica-not-synced" | "no-deletion";

/** An error that explains why the input cannot be analyzed. */
export type Refusal = {
  /** The products that the user can choose from to get an answer. */
  candidates: Array<string>,
  /** Whether the input turns gossip off, so that choosing the candidate gives only a hypothetical answer. */
  off: boolean,
  /** The warnings that the explanation ends with. */
  remarks: Array<string>,
  /** The field: `nodes`, `seed`, `protocol`, `topology`, a knob's name, `command` or `scenario`. */
  field: string,
  /** A sentence that says what is wrong and what is allowed. */
  message: string, };

/** Why a command could not act. */
export type RefusalCause = "no-node" | "down" | "paused" | "not-paused" | "not-down" | "no-contact" | "no-message";

/** A period in which the cluster, having converged, lost that state again. */
export type Relapse = { start: number,
  /** When the cluster converged again. `None` while the relapse lasts. */
  end: number | null, };

/** A node's reply to a command. */
export type Reply = { at: number, node: NodeId, text: string, };

/** The gauges and graphs that are available for a run, the most protocol-specific first. */
export type ReportCatalog = {
  /** The gauges that [`Reports::gauge`] accepts. */
  gauges: Array<ReportInfo>,
  /** The graphs that [`Reports::graph`] accepts. */
  graphs: Array<ReportInfo>,
  /** The Code view's listings. */
  listings: Array<ReportInfo>,
  /** Some of the stored keys. */
  keys: Array<string>, };

/** An entry of the [`Catalog`]. */
export type ReportInfo = {
  /** The name to use in a query. */
  name: string,
  /** The title to show in a menu. */
  title: string,
  /** The query fields that the report reads. */
  parameters: ('observer' | 'subject' | 'nodes' | 'key')[], };

/** The status of a client's request. */
export type RequestStatus = "waiting" | "acknowledged" | "fresh" | "stale" | "failed";

/** The key space that a protocol divides among its nodes, such as Redis's hash slots or Cassandra's tokens. */
export type Ring = {
  /** The plural noun for positions on the ring, such as “slots”. */
  label: string,
  /** The number of positions on the ring. They are numbered from 0. */
  places: number,
  /** Whether a single primary serves each range, and its replicas do so only after a failover. */
  has_shards: boolean, };

/** What a rolling restart has done so far. */
export type RollingProgress = {
  /** When the first node was stopped. */
  start: number,
  /** When the last node starts again. */
  end: number,
  /** The time from one batch to the next. */
  gap: number,
  /** How many nodes are to be restarted. */
  total: number,
  /** How many of them have had their turn. */
  restarted: number,
  /** The latest of those. */
  latest: NodeId,
  /** The nodes that were marked dead while they were up, by the rule of the metric `false_positives`. */
  victims: Array<NodeId>,
  /** Whether the restarts are over and had victims, all of which every running node now considers alive. */
  has_recovered: boolean, };

/** The two paces at which the page offers to restart the nodes, one at a time. All times are in microseconds. */
export type RollingRestart = {
  /** The time between two restarts at the fast pace. */
  fast_gap: number,
  /** The time between two restarts at the slow pace. */
  slow_gap: number,
  /** How long each node stays down. */
  downtime: number,
  /** How many nodes, counting from node 1, the preset leaves running. They are the contacts and servers. */
  spared: number,
  /** The preset in which the fast pace gets many running nodes declared dead, and the slow pace far fewer. */
  storm: StormPreset, };

/** A message that carries the watched update. */
export type RoundMessage = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** An index into the protocol's list of message kinds. */
  kind: number,
  /** When the message was sent. */
  sent_at: number,
  /** When the message arrives, or would have arrived. */
  arrives_at: number,
  /** The delivery outcome: a [`Fate`] as a number. */
  fate: number,
  /** Whether it was the first to tell its receiver or, while it is in flight, whether its receiver lacks the update. */
  is_news: boolean, };

/** One labeled row of a [`Card`], such as a stored value or a member's status. */
export type Row = {
  /** The row's type, in kebab case: `update`, `member`, `key`, `hint`, or a protocol-specific one. */
  id: import('./ids.js').RowId,
  /** The node that the row is about: a member, an update's writer or a hint's owner. 0 for none. */
  node: NodeId,
  /** The membership status of `node`, if the row describes a member. */
  belief: Belief | null,
  /**
   * An identifier that matches this row with its counterparts on other nodes, in messages and at other times.
   * Concurrent versions (siblings) have the same key.
   */
  key: string,
  /** The section of the card that the row belongs to. */
  section: Section,
  /** The row's name. May be empty. */
  label: string,
  /** Whether the label is the user's text, which is not translated. */
  literal: boolean,
  /** The row's value, as a list of items. Each is drawn as a small label. */
  items: Array<Item>,
  /** The value's version, if it has one. */
  version: number | null,
  /** The value's vector clock. Empty if it has none. */
  clock: Array<Counter>,
  /** Whether the row is current, new, stale, missing or a hint. */
  status: RowStatus,
  /** Whether the row describes only this node or message, such as its role, rather than replicated data. */
  local: boolean, };

/** How a displayed value compares with the copies on other nodes, and with its own earlier state. */
export type RowStatus = "current" | "new" | "stale" | "missing" | "hint";

/** A timer that has not expired, or whose expiry the node has yet to notice. */
export type RunningTimer = {
  /** The kind of timer, in kebab case. */
  id: string,
  /** The timer's display name. */
  label: string,
  /** The node that the timer is about, or 0. */
  subject: NodeId,
  /** The timer's full length in microseconds, if that is known. */
  length: number | null,
  /** When the timer expires, in microseconds. */
  end: number, };

/** The results of one run. */
export type Sample = {
  /** The run's seed. */
  seed: number,
  /** The number of events that the run processed, without those that only `total-messages` waited for. */
  events: number,
  /** The messages sent between the start of the first measure and its result. */
  messages: number,
  /** One result for each measure of the scope. */
  results: Array<Measured>,
  /** The limits of the simulator that have changed the run. */
  limits: Array<Limit>, };

/** An experiment that “What if” can offer. */
export type Schedule = "update" | "loss-update" | "crash" | "crash-master" | "crash-servers" | "crash-series" | "loss-crash" | "pause-crash" | "requests" | "write-crash-read" | "isolate-write-heal-read" | "partition-write-read" | "crash-write-restart" | "crash-write-restart-read" | "brief-partition" | "concurrent-writes" | "rolling-restart" | "pause-crash-master" | "crash-update-restart" | "crash-remove-restart";

/** What to measure, and for how long. Use the same scope for both setups of a comparison. */
export type Scope = {
  /** The measures, in the order of their results. */
  measures: Array<Measure>,
  /** The period over which rates and fractions of time are measured, in microseconds. */
  window: number,
  /** How long to wait for an outcome after the last command, in microseconds. */
  horizon: number,
  /** The measures that do not share `window`. Each is taken as if it were the only one, and affects no other. */
  own_windows?: Array<OwnWindow>, };

/** The cluster that a search would use for a setup, and the searches that are possible on it. */
export type SearchPlan = {
  /**
   * The setup to search: it uses the current protocol models and the final settings, has no commands, and may have
   * fewer nodes.
   */
  setup: Setup,
  /** Each promise with the kinds of fault that matter to it. The first is the protocol's main promise. */
  searches: Array<FailureSearch>, };

/** The parts of a card, in order. */
export type Section = "data" | "members" | "details";

/** The nodes that a command names. */
export type SelectionView = { "kind": "all" } | { "kind": "random" } | { "kind": "percent", percent: number, } | { "kind": "zone", zone: number, } | { "kind": "numbers", ranges: Array<[number, number]>, };

/** One of several consecutive kills or restarts that are tracked as one action. */
export type SeriesCommand = {
  /** When the command ran, in microseconds. */
  at: number,
  /** The nodes that the command affected. */
  nodes: Array<NodeId>, };

/** Describes a protocol's services. Node n runs service (n - 1) mod `count` + 1, and `inject` renews its registration. */
export type Services = {
  /** The number of services. */
  count: number,
  /** The command that looks up a service. Its first argument, if it has any, is the service's number. */
  command: string,
  /** The name of the message kind that carries a lookup. */
  request: string,
  /** The name of the message kind that carries its result. */
  reply: string, };

/** The two setups to compare for a change of one setting. */
export type SettingChange = {
  /** The original setup, updated to the current protocol models. */
  before: Setup,
  /** The setup with the new value. */
  after: Setup,
  /** The commands that were dropped from `after` because they would override the setting. */
  overridden: Array<string>,
  /** The commands that were dropped from `after` because they are now invalid, as when their node no longer exists. */
  skipped: Array<string>,
  /** The validation errors for the new value. */
  problems: Array<Problem>, };

/** The unvalidated description of a run, with every value as text. */
export type Setup = {
  /** Name of a registered protocol. */
  protocol: string,
  /** Number of nodes. */
  nodes: string,
  /** The run's seed. */
  seed: string,
  /** The topology, in the syntax of [`Shape::parse`]. Empty means `mesh`. */
  topology: string,
  /** The settings that override their defaults, by name. */
  knobs: { [key in string]: string },
  /** Timed commands, such as `10s kill 3`. */
  commands: Array<string>,
  /** The run's other branches. A command given in the past starts a new branch. */
  branches: Array<SetupBranch>,
  /** The Python source for the `program` protocol, or the text of a recording. */
  program: string, };

/** A saved branch of a run. Before it forks, it has the same commands as the run itself. */
export type SetupBranch = {
  /** When the branch forks from the run, such as `8s`. */
  parted: string,
  /** The latest time that the branch has reached. */
  seen: string,
  /** The branch's timed commands from the fork onward. */
  commands: Array<string>, };

/** The style of a message's arrow, so that message kinds can be told apart without color. */
export type Shape = "push" | "request" | "reply" | "exchange" | "probe" | "repair";

/** Shard availability. A shard is the part of the ring that one node serves, or served last. */
export type Shards = {
  /** The total number of shards. */
  all: number,
  /** The number of shards that no running node serves. */
  orphaned: number,
  /** The number of shards that no running node serves, and that include keys of which no running node has a replica. */
  lost: number, };

/** A value that a change of another setting has changed. */
export type SideEffect = {
  /** The name of a setting, or `nodes`. */
  setting: string,
  /** The value that takes effect in the old run, as written in a scenario. */
  before: string,
  /** The value that takes effect in the new run. */
  after: string, };

/** Where the value of a setting comes from. */
export type Source = "file" | "assumed";

/** The spread of the watched update, which is usually the latest. The lists name only nodes that are up. */
export type Spreading = {
  /** How many times each node sends an update, if the stop rule counts sends. */
  send_limit: number | null,
  /** How often each node starts an anti-entropy exchange, while anti-entropy is on. */
  repair_interval: number | null,
  /**
   * How many more times each node will send what it holds, even an older update; 0 while it is down. Empty without a
   * `send_limit`, and above 120 nodes.
   */
  sends_left: Array<number>,
  /** The number of nodes that are up and still spreading the update. A paused one continues when it resumes. */
  spreaders: number,
  /** Whether any node is spreading the update, or one of their messages is in flight. */
  is_active: boolean,
  /** The nodes that have restarted since the write, and lack the update. */
  restarted: Array<NodeId>,
  /** Those of `restarted` that came back only after the rumor had died down. */
  restarted_late: Array<NodeId>,
  /** The nodes that restarted without the update and then heard the rumor, each with the time at which it did. */
  caught_up: Array<[NodeId, number]>,
  /** The nodes that kept the update through a crash, but lost their remaining sends. */
  silenced: Array<NodeId>,
  /** When anti-entropy last brought the update to a node, if the rumor had died down by then. */
  late_repair_at: number | null, };

/** What a node found when it compared a message with its own state. */
export type StateComparison = {
  /**
   * The sender's state, as far as the message shows it. With synchronous rounds, this is the state at the start of
   * the round.
   */
  sender: Held,
  /** The receiver's state for the part that `sender` shows, before the message was merged. */
  receiver: Held,
  /** How the sender's state relates to the receiver's. */
  result: ComparisonResult,
  /** The number of differences besides the one shown in `sender` and `receiver`. */
  more: number,
  /** For a counter, each writer with its count at the sender and at the receiver. */
  counts: Array<[NodeId, [number, number]]>,
  /** The two versions, if the nodes compared the one value that all nodes share. A node without it has 0. */
  versions: [number, number] | null,
  /** If the last writer wins, the write that the sender holds, and the one that the receiver holds. */
  stamps: [WriteStamp | null, WriteStamp | null],
  /** The index in `stamps` of the write that wins. `None` if they are equal. */
  winner: number | null,
  /** Whether each node has a sibling that the other has not seen, so that the merge keeps both. */
  is_conflict: boolean, };

/** The counters of a run. */
export type Status = {
  /** The current simulated time, in microseconds. */
  now: number,
  /** The current simulated time, in rounds. */
  round: number,
  /** Length of a round, in microseconds. */
  interval: number,
  /** The furthest time that was reached on the current branch, in microseconds. */
  seen: number,
  /** The number of nodes. */
  nodes: number,
  /** The number of nodes that are up. */
  up: number,
  /** The number of nodes that are up and have the watched update, which is the one that the page highlights. */
  knows: number,
  /** The number of `(node, update)` pairs in which the node is spreading the update. */
  spreading: number,
  /** The number of updates written so far. */
  updates: number,
  /**
   * The node that wrote the highlighted update. It is 0 for the value that all nodes share, and if no update is
   * highlighted.
   */
  watched_origin: number,
  /** The version of the highlighted update; 0 if there is none. */
  watched_version: number,
  /**
   * The injected text of the highlighted update, if it has any and is the value that all nodes share (no merge
   * rule).
   */
  watched_says: string | null,
  /** The number of timer firings and message arrivals so far. */
  events: number,
  /** Messages sent so far. */
  sent: number,
  /** Messages that reached a running node. */
  delivered: number,
  /** Messages lost in transit. */
  lost: number,
  /** Messages whose receiver was down or unreachable. */
  undeliverable: number,
  /** Messages that carried an update that the receiver lacked. */
  useful: number,
  /** Messages that carried only updates that the receiver already had. NaN if the simulator cannot tell. */
  redundant: number,
  /** Bytes sent so far. */
  bytes: number,
  /** Messages currently in flight. */
  in_flight: number,
  /** Whether anti-entropy is on. `None` if the protocol has no such setting. */
  anti_entropy: boolean | null,
  /** Whether any link is blocked by a partition or a cut. */
  cut: boolean,
  /** The current length of the longest inbox. */
  deepest_inbox: number,
  /** The greatest length that any inbox has reached so far. */
  deepest_ever: number,
  /** The longest that a message took through one node's link so far, in microseconds. */
  slowest_link: number,
  /** Whether the protocol has a failure detector. */
  believes: boolean,
  /** The number of running nodes that reject client requests. */
  refusing: number,
  /** How many times a running node began to suspect another running node. */
  false_suspicions: number,
  /** How many times a running node declared another running node dead. */
  false_positives: number,
  /** The number of nodes that were ever declared dead while running. */
  falsely_accused: number, };

/** A line that is about to run. The fields are those of [`small_python::Step`], with messages as text. */
export type Step = { function: string, locals: Array<[string, string]>, globals: Array<[string, string]>, returned: [string, string] | null, condition: boolean | null, comparison: string | null,
  /** The variable, path, old value and new value of each [change](small_python::Change). */
  changes: Array<[string, string, string | null, string | null]>, sent: Array<[NodeId, string]>, printed: Array<string>, };

/** What a step does. */
export type StepAction = "begin" | "end" | "inject" | "write" | "read";

/** A client's request and its result. */
export type StoreClient = {
  /** The node that the request was sent to. */
  node: NodeId,
  /** When the request was sent. */
  at: number,
  /** Whether the request is a write or a removal, rather than a read. */
  is_write: boolean,
  /** The status of the request. */
  verdict: RequestStatus,
  /** The `[reachable, needed]` replica counts, if the request failed because its node reaches too few replicas. */
  shortfall: [number, number] | null,
  /** When the request succeeded or failed. */
  answered_at: number | null,
  /** The items that a read returned, or that a write adds. */
  values: Array<string>,
  /** The items that a stale read should have returned, but did not. */
  missing: Array<string>,
  /** The items that a stale read holds, although they were removed. */
  removed: Array<string>,
  /** For a read, the writes to the same key that overlapped it. A fresh read may or may not return them. */
  overlapping: Array<StoreWrite>,
  /** Whether the read saw the removal of the `removed` items, but they came back when siblings were merged. */
  is_resurrected: boolean, };

/** What one node holds under a key. */
export type StoreCopy = {
  /** The node. */
  node: NodeId,
  /** The items, such as a cart's contents, that occur in any of the node's versions of the key. */
  values: Array<string>,
  /** How many versions the node has. If there are several, they are siblings. */
  versions: number,
  /** The hints that the node holds for other replicas. */
  hints: Array<StoreHint>, };

/** Items that a node keeps for a replica that it could not reach. */
export type StoreHint = { owner: NodeId, values: Array<string>, };

/** The hash ring of a small store. A member has many tokens, but is listed once. */
export type StoreRing = {
  /**
   * The members, in the order in which a clockwise walk from the default key meets them. A new node is not listed
   * until it has its tokens.
   */
  nodes: Array<NodeId>,
  /**
   * The current key's replicas, and then the nodes up to the last fallback that holds a hint for it. Empty if a walk
   * from that key meets the members in another order than `nodes`, read as a circle.
   */
  walk: Array<NodeId>, };

/** What a store holds under one key. */
export type StoreView = {
  /** The key. */
  key: string,
  /** The nodes that are meant to store the key. */
  replicas: Array<NodeId>,
  /** Each replica, and every other node that holds a copy or a hint. */
  copies: Array<StoreCopy>,
  /** The client request that is being tracked, or one that was still pending when tracking began. */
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

/** The cluster in which a fast [`RollingRestart`] overloads the links. All times are in microseconds. */
export type StormPreset = {
  /** The size of the cluster. */
  nodes: number,
  /** The names and values of the settings that differ from their defaults. */
  settings: Record<string, string>,
  /** When the first node restarts. */
  start: number, };

/** A summary of a run: its actions in order, with their results and consequences. */
export type Story = {
  /** The actions and consequences, in order of time. */
  lines: Array<StoryLine>,
  /** The time at which to stop waiting for pending results and late updates. `None` if nothing is pending. */
  open_until: number | null,
  /** When the next tombstones will expire. `None` if no live node has one, or if a node's clock is wrong. */
  tombstones_expire_at: number | null, };

/** An action in the story: one command, or several consecutive kills or restarts. */
export type StoryAction = {
  /** The indices of the action's commands among the run's commands. Empty for a real node's write. */
  commands: Array<number>,
  /** The text of the last of those commands. */
  command: string,
  /** The last command in parsed form. */
  decoded: CommandView | null,
  /** The label of a protocol-specific command. */
  label: string | null,
  /** The kind of action. `None` if the command has no matching kind, or affected no node. */
  action: QuestionAction | null,
  /**
   * The id of the [`ActionQuestion`](crate::explain::ActionQuestion) that tracks the action's
   * effect.
   */
  question: number | null,
  /** The nodes that the action affected, or else those that it named. */
  nodes: NodeSet,
  /**
   * For a command about links or a message, the nodes at the other end. For a command such as `forget 6 at 1`, the
   * nodes that ran it.
   */
  peers: NodeSet,
  /** The nodes that the command names, but that do not exist because they could not be added. */
  missing: NodeSet,
  /** For a restart or a rolling restart, whether the nodes lose their disks. */
  is_empty: boolean,
  /** For a kill or a pause, the role that all affected nodes had just before. */
  role: NodeRole | null,
  /**
   * The update, item or number that was written or removed; the amount of a `delay`, `slow`, `clock` or `drift`; or
   * the name of a dropped message.
   */
  value: string | null,
  /** For `set`, the name of the setting and its new value. */
  setting: [string, string] | null,
  /** The link that was cut or restored, if the command named just one. */
  link: QuestionLink | null,
  /** The sides of the partition, if the action changed the network and left it partitioned. */
  sides: Array<NodeSet>,
  /** How far an update had spread just before the action, if an earlier line is waiting for that update. */
  during: StoryCount | null, };

/** The cluster's progress after an action, at one moment, such as "3 of 4 nodes have the update". */
export type StoryCount = {
  /** The condition that was checked at each node. */
  kind: QuestionKind,
  /** Whether the cluster converged, got stuck or was interrupted. */
  ending: StoryEnding,
  /** The time of the line's action. */
  since: number,
  /** When the cluster converged, when a stuck count last changed, or when another command interrupted the tracking. */
  at: number,
  /** For an update that spreads in rounds, the round of `at`, counted from `since`. */
  rounds: number | null,
  /**
   * The number of nodes at which the tracked condition held. If `kind` is `service`, the number of shards that were
   * served.
   */
  yes: number,
  /** The value that the count `yes` must reach, such as the number of nodes that should get the update. */
  total: number,
  /** The plural noun for what is counted, such as "nodes" or "shards". */
  noun: string,
  /**
   * If `kind` is `dead`, `left` or `back`, the nodes that died, left or came back. A later command may have removed
   * some from this set. It omits the `unwatched` ones, unless that leaves none.
   */
  subjects: NodeSet,
  /** The crashed or paused nodes that no live node monitors, and that the count says nothing about. */
  unwatched: NodeSet,
  /**
   * The update or item. `None` if there are several, and under a merge rule, where a node that has an update may
   * still show another value.
   */
  value: string | null,
  /** Whether the count is of the nodes that have removed `value`. */
  is_removal: boolean,
  /** The writes, if several are tracked together. */
  writes: Array<StoreWrite>,
  /** Under a merge rule, the writes that were tracked. */
  merge: MergedWrites | null,
  /** Why the cluster will never converge. If `ending` is `stuck`, either this or `waiting` is set. */
  reason: Reason | null,
  /** The action that a stuck cluster needs in order to converge. */
  waiting: Waiting | null,
  /**
   * The gap in the topology that keeps the update from the remaining nodes, if any. More specific than `reason` or
   * `waiting`.
   */
  gap: QuestionGap | null,
  /** If there is a gap, the nodes that lack the update. */
  lacking: NodeSet,
  /** If a store's write is stuck only because replicas are down, those replicas. */
  down: NodeSet,
  /** If a store's write is stuck, the replicas that the action brought back and that have the write now. */
  repaired: NodeSet,
  /**
   * Whether the other nodes learned that a killed or paused node had left, and none detected a failure. Only set if
   * `kind` is `left`.
   */
  has_left: boolean,
  /** Whether the count is of the nodes whose ring includes a joining node, which they may not have marked alive yet. */
  counts_rings?: boolean,
  /** The outcome of an action that has no duration to measure, such as a refused write. */
  outcome: QuestionOutcome | null,
  /** Whether a majority of the servers that elect a leader have the update. */
  is_majority: boolean,
  /** The takeovers from nodes that the action stopped or cut off, or that followed when it unblocked a stuck outage. */
  takeovers: Array<Takeover>,
  /** Once a rolling restart is over, the total length of its outages, if a leader or master was lost. */
  downtime?: number, };

/** How the tracking of an action's effect ended. */
export type StoryEnding = "answered" | "stuck" | "interrupted";

/** The content of a [`StoryLine`]. Every variant but the first is a consequence. */
export type StoryEvent = { "type": "action" } & StoryAction | { "type": "false-death", nodes: NodeSet, } | { "type": "takeover", takeovers: Array<Takeover>, count: number, } | { "type": "value-lost", value: string, winner: string, cause: LossCause, } | { "type": "late-update" } & StoryCount | { "type": "stopped", nodes: NodeSet, error: string | null, } | { "type": "join-stalled", node: NodeId, source: NodeId, } | { "type": "ring-blocked", member: NodeId, } | { "type": "joined", nodes: NodeSet, } | { "type": "tombstones-expired", nodes: NodeSet, } | { "type": "value-returned", value: string, } | { "type": "marked-critical", leader: NodeId, nodes: NodeSet, };

/** An action with its result, or a consequence. The order of lines does not imply that one caused the next. */
export type StoryLine = {
  /** When the line's last command ran, or when the consequence first occurred. */
  at: number,
  /** What happened. */
  event: StoryEvent,
  /**
   * The result of an action, unless its answer already held or can never come. If a later action raises the same
   * question again, counting continues on that line.
   */
  result: StoryResult | null,
  /** Whether a result is on its way. */
  is_open: boolean,
  /**
   * Whether `result` can no longer change. A result that is stuck, or may relapse, becomes final at the next
   * command.
   */
  is_final: boolean,
  /** Whether the line is a consequence other than good news. */
  is_warning: boolean, };

/** The result of an action. */
export type StoryResult = { "type": "count" } & StoryCount | { "type": "requests", clients: Array<StoreClient>, } | { "type": "reply", at: number, node: NodeId, text: string, is_refusal: boolean, is_redirected: boolean,
  /** Whether the reply redirects the client to a node that its request did not reach. */
  is_dead_end: boolean,
  /** What the reply says, if the command is a service lookup. */
  lookup: LookupResult | null, } | { "type": "refused", cause: RefusalCause, } | { "type": "no-false-death", duration: number, has_false_suspicion: boolean, } | { "type": "clock-stopped", moved: number, } | { "type": "eviction", since: number, at: number, removed: number, added_back: number, total: number, is_running: boolean, };

/**
 * Statistics of the runs to which a metric applies.
 *
 * A run that did not finish counts as the slowest. A statistic that depends on such a run is infinite, and JSON has
 * `null` for it.
 */
export type Summary = {
  /** How many runs had a value. */
  count: number,
  /** How many runs had no value because their outcome was due and did not come. */
  unfinished: number,
  /** The arithmetic mean. */
  mean: number,
  /** The sample standard deviation (divisor n − 1), or `None` for a single run, or if any run is unfinished. */
  sd: number | null,
  /**
   * The 5th percentile. Percentiles interpolate linearly between the two nearest values (Hyndman and Fan 1996, type
   * 7).
   */
  p5: number,
  /** The median. */
  p50: number,
  /** The 95th percentile. */
  p95: number,
  /** The minimum. */
  min: number,
  /** The maximum. */
  max: number, };

/** A node has become leader or master. */
export type Takeover = {
  /**
   * When the wait for it began: the loss of the predecessor, a manual failover, or the repair that made an election
   * possible. `None` if the cause is unknown, as under packet loss or a partial cut.
   */
  since: number | null,
  /** The time of the takeover. */
  at: number,
  /** The new leader or master. */
  node: NodeId,
  /** The node's predecessor, if it knew one. That is the node itself if it was re-elected. */
  replaced: NodeId | null,
  /** The node's new role. */
  role: NodeRole, };

/** A test with its rules. */
export type TestDescription = {
  /** The cluster, the network, the writes and the faults. */
  conditions: Array<string>,
  /** The conditions that a run must meet, and their deadlines. */
  requirements: Array<string>,
  /** The limits on each node's messages, bytes, steps and memory. */
  budgets: Array<string>,
  /** The identifier in reports. */
  name: string,
  /** A short description of the scenario. */
  label: string,
  /** The points that a program earns by passing every run. */
  points: number, nodes: number, smallest: number, };

/** A program's result in one test. */
export type TestResult = {
  /** The test's name. */
  name: string,
  /** The test's label. */
  label: string,
  /** How many runs passed. */
  passed: number,
  /** How many runs were requested. */
  of: number,
  /** How many of the requested runs were skipped. A test stops at the first run that exceeds a budget. */
  skipped: number,
  /** Whether each run passed. */
  runs: Array<boolean>,
  /** The points earned: all or none. */
  score: number,
  /** The points available. */
  max_score: number,
  /** The seed of the run in `failure`. */
  seed: number | null,
  /** When the failing run's traffic began to grow, in microseconds, if it exceeded a traffic budget. */
  onset: number | null,
  /** The last lines that the failing node printed. */
  printed: Array<string>,
  /** A query for the handler call to show in the failing run; see [`find_call`](crate::grade::stepper::find_call). */
  call: CallQuery | null,
  /** Whether `call` opens at the line that did the damage. Otherwise it is only a place to start looking. */
  blames_line: boolean,
  /** The line of the Python error that crashed a node in the failing run, or of the program's own `send`. */
  error_line: number | null,
  /** The update that a node lacks in the failing run, if that is the failure. */
  missing: MissingUpdate | null, };

/** The threshold that a gauge's values are compared with. */
export type Threshold = {
  /** The threshold's name. */
  label: string,
  /** The threshold's latest value. */
  value: number,
  /** The threshold's value at each sample; empty if it is constant. */
  values: Array<number | null>,
  /** The label for the area above the threshold; may be empty. */
  excess: string, };

/** A deployment tool. An earlier variant may invoke a later one, as Terraform invokes Helm. */
export type Tool = "terraform" | "ansible" | "helm" | "kustomize" | "operator";

/** One attempt by TCP to transmit a message. Times are in microseconds. */
export type TraceAttempt = {
  /** When the attempt left the sender. */
  sent: number,
  /** When the attempt arrives, or would have arrived. */
  due: number,
  /** Whether the attempt failed: the receiver still lacks at least one segment of the message afterward. */
  lost: boolean,
  /** Whether a partition or a cut link blocked the attempt. Further retries on the blocked link are not listed. */
  blocked: boolean, };

/** An event as callers see it. Times are in microseconds. */
export type TraceEvent = {
  /** The time of the event. */
  at: number,
  /** The node at which the event happened; 0 for a command. */
  node: NodeId,
  /**
   * The kind of event: `command`, `order`, `timer`, `timeout`, `send`, `receive`, `disconnect`, `verdict`,
   * `counter`, `write`, `learn`, `state`, `takeover`, `crash`, `leave`, `join`, `restart`, `wipe`, `pause` or
   * `resume`.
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
  /** For a `verdict` event, the status that the node now holds for `peer`. */
  belief: Belief | null,
  /** The name and value of the subject's incarnation number or heartbeat count. */
  counter: [string, number] | null,
  /** Whether a status was adopted from another node, rather than detected by this node. */
  adopted: boolean,
  /** φ and its threshold, if an accrual failure detector changed the status. */
  phi: [number, number] | null,
  /** The message that a `send` sends. */
  message: TraceMessage | null, };

/** A traced message. */
export type TraceMessage = {
  /** Position in the protocol's list of message kinds. */
  kind: number,
  /** The shape in which the message is drawn. */
  shape: Shape,
  /** The delivery status. */
  delivery: Delivery,
  /** When the message arrives, or would have arrived, in microseconds. */
  due: number,
  /** Whether the message carries the latest update, or the one being explained. */
  carries: boolean,
  /**
   * TCP's transmission attempts. Empty if the message was sent at once and could not be lost, or if none was made
   * yet.
   */
  attempts: Array<TraceAttempt>, };

/** A node's actual process state, regardless of what other nodes believe. */
export type Truth = "running" | "paused" | "crashed";

/** A parsed product configuration, with the findings of its simulations so far. */
export type Understood = { product: string, label: string, basis: Basis, lines: Array<ClusterLine>,
  /** The number of other settings in the configuration, which are not listed in `lines`. */
  others: number, remarks: Array<string>,
  /** The settings that the product hard-codes, keyed by their names in the simulator. */
  own: { [key in string]: string },
  /** A run with a crash, for the user to watch. */
  run: Setup, told: Findings,
  /** The simulations to run next, if any. */
  next: ClusterStage | null,
  /** The metrics to read from each run. */
  measures: [string, string, string, string, string], };

/** Why cutting a link changes nothing. */
export type UnusedLink = "not-neighbors" | "not-hub" | "node-down" | "partitioned";

/** The highest value of a setting that takes effect. */
export type ValueCap = {
  /** The most that the cluster can use. */
  limit: number,
  /** The name of the setting that imposes the limit, which can also be `nodes`. */
  by: string, };

/** A vertex of a graph, which represents a node, a hash, a version or a key. */
export type Vertex = {
  /** An identifier that is unique in the graph, and stable over time. */
  id: string,
  /** The shape to draw. */
  shape: VertexShape,
  /** The text to show, which is not translated. */
  label: string,
  /** The node that the vertex represents or belongs to, or 0. */
  node: NodeId,
  /** Whether the vertex's node is running, paused or crashed. */
  truth: Truth,
  /** Whether the vertex's data is up to date. */
  status: RowStatus,
  /** The id of the parent vertex in a tree. */
  parent: string | null,
  /** The position on a hash ring, clockwise from 0 to 1. */
  position: number | null,
  /** The layer in a layered layout, counted from the top. */
  layer: number | null,
  /** The data to show with the vertex. */
  card: Card | null,
  /** A remark; may be empty. */
  note: string, };

/** How to draw a vertex. */
export type VertexShape = "disc" | "chip" | "card" | "point";

/** The moment at which a promise is broken. */
export type Violation = {
  /** The time of the violation, in microseconds. */
  at: number,
  /** The nodes that lack the update, the node that is declared dead, or the node that answers the stale read. */
  nodes: Array<number>,
  /** A node that wrongly considers the node in `nodes` dead. */
  accuser: number | null,
  /** The index of the step whose write the read missed. */
  missed_write: number | null,
  /** Whether the search stopped waiting for an update that the nodes may still deliver. */
  is_timeout: boolean,
  /** The earlier write that the read returned instead, if it has the later timestamp. */
  overwrite: Overwrite | null, };

/** What a cluster is waiting for. The first six variants need an action from the user, so the question is stuck. */
export type Waiting = "heal" | "resume" | "restart" | "join" | "commit" | "loss" | "gossip" | "detection" | "suspicion" | "reconnect" | "election" | "failover" | "rejoin" | "step-down" | "client" | "handoff" | "repair" | "departure" | "rolling" | "false-alarm" | "detour";

/**
 * The messages that are held up on one TCP connection. All fields but `count` describe a single message: the oldest
 * that carries the highlighted update, or else the oldest overall.
 */
export type WaitingMessages = {
  /** The sender. */
  from: NodeId,
  /** The receiver. */
  to: NodeId,
  /** The number of waiting messages. */
  count: number,
  /** The index of the message's kind among the protocol's messages. */
  kind: number,
  /** When the protocol sent the message, in microseconds. */
  since: number,
  /** Whether the message carries the update that the page is highlighting. */
  carries: boolean,
  /** The newest update that the message carries. */
  update: NamedUpdate | null, };

/** What orders the writes to a last-writer-wins register, from the first criterion to the last. */
export type WriteStamp = {
  /** The time on the writer's clock, in microseconds. */
  at: number,
  /** The writer. */
  node: NodeId,
  /** The number of the write among the writer's own. */
  version: number, };

/** What zero stands for in one setting, given the other settings. */
export type ZeroEntry = {
  /** The setting's name. */
  setting: string,
  /** The zero as written in a scenario: `0`, or `0ms` for a duration. */
  zero: string,
  /** `profile`, `automatic` (it follows from other settings or from the operating system) or `no-limit`. */
  kind: 'profile' | 'automatic' | 'no-limit',
  /** The value that takes effect, as written in a scenario, such as `3` or `500ms`. Absent if there is no limit. */
  value: string | null,
  /** The name of the switch that turns the feature off, which a user may expect zero to do. */
  switch: string | null, };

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

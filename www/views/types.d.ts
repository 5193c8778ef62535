/**
 * The contract between views and their hosts. See docs/extending.md.
 *
 *     spec ──load(source, spec)──▶ data ──draw(data, spec, canvas)──▶ drawing ──figure()──▶ <svg>
 *
 * Specs and data are plain values. Times are microseconds of simulated time, and nodes count from 1.
 */
import type { EngineClient } from '../engine/client.js';
import type { MessageName } from '../engine/types.js';
import type { Run } from '../session/run.js';
import type { Graph, Row } from './reports.js';

/** A run and the engine that plays it. `app` and `app.beside` are sources. */
export interface Source {
  client: Pick<EngineClient, 'ask'>;
  run: Pick<Run, 'shown' | 'clock' | 'version' | 'protocol' | 'acts' | 'playing'> &
    Partial<Pick<Run, 'cuts' | 'generation' | 'names'>>;
  journal?: Pick<import('../engine/journal.js').Journal, 'lines'>;
}

export interface BaseSpec {
  /** A key of `VIEW_KINDS` (kinds.js), or of the host's own `kinds`. */
  kind: string;
  /** Replaces the view's own title. An empty string hides it, for use under a headline. */
  title?: string;
  /** The nodes to show. By default the view picks the few that matter. */
  nodes?: number[];
  /** Start of the time window. What changed since then is marked. */
  since?: number;
  /** In State and Topology: moves `since` up to the latest such command, so that a task follows the user. */
  sinceLast?: 'action' | 'partition';
  /** End of the time axis, so that it holds still while the run plays. */
  until?: number;
  /** Width relative to the other views of a host. Default: 1. */
  weight?: number;
  /** A key of the host's `sources`. Default: the host's main source. */
  source?: string;
}

/** What nodes hold and what messages carry. */
export interface StateSpec extends BaseSpec {
  kind: 'state';
  /** Says how many of the nodes are shown, unless all are. */
  countsNodes?: boolean;
  /** Keeps only rows of these sections. */
  sections?: Row['section'][];
  /** Keeps only rows with these keys. */
  keys?: string[];
  /** With two nodes: how many of the latest messages between them to draw. Default: 3. */
  messages?: number;
  /** `false` hides a message until it arrives, so that a lesson can add one per step. */
  inFlight?: boolean;
  /** Shows this one message between its sender and its receiver. */
  message?: MessageName;
  /**
   * With two nodes: shows the row `value` as "had", "received" and the result, which gets this label. `keys` can
   * select the writers' `update:` rows in its place.
   */
  merge?: string;
  /** Does not mark values as up to date or stale, which might answer an open question. */
  neutral?: boolean;
  /** `false` leaves out the cards' titles. */
  cardTitles?: boolean;
}

/** The row `value` of each node over time, from the start of the run, with crashes and partitions. */
export interface HistorySpec extends BaseSpec {
  kind: 'history';
  nodes: number[];
  /** With two nodes: draws the clock of each, and its readings along the lane. */
  clocks?: boolean;
  /** Draws the first value that this node sent after `since`, and the first other value that it received. */
  exchangeOf?: number;
  /** Draws the first new value that each node received after `since`. */
  copies?: boolean;
}

/** A gauge over time. Charts of one gauge in one host share their y axis. */
export interface ChartSpec extends BaseSpec {
  kind: 'chart';
  /** Default: the run's most specific gauge. */
  gauge?: string;
  observer?: number;
  subject?: number;
  /** `false` leaves out the subject's true state and its heartbeats above the curve. */
  lanes?: boolean;
  /** Whether the x axis says that it counts from the start of the run, unlike the stopwatch. */
  labelsTime?: boolean;
  /** The y axis reaches at least this far. */
  max?: number;
}

/** Lines from data that the caller already has, such as a sweep. */
export interface PlotSpec extends BaseSpec {
  kind: 'plot';
  /** A function gets the moment on screen, so that the lines can grow. */
  plot: Plot | ((now: number) => Plot);
}

export interface TopologySpec extends BaseSpec {
  kind: 'topology';
  /** Default: `neighbors`. */
  graph?: string;
  key?: string;
  /** Lets the user add and remove links, by the action `toggleLink`. */
  editable?: boolean;
  /** Takes the positions from this graph of the same nodes, so that they hold still while links are edited. */
  layoutLike?: Graph;
  /** Leaves out the graph's notes and does not mark values as up to date or stale. */
  neutral?: boolean;
  /** `false` leaves out vector clocks. A list of nodes shows their counters, even those that are still zero. */
  clocks?: boolean | number[];
  /** In the graph `merkle`: writes each root as the hash of its children, if the trees are side by side. */
  formula?: boolean;
  /** `false` leaves out the bars that compare byte counts. */
  bars?: boolean;
}

/** Other kinds declare their fields beside their code. */
export type ViewSpec = StateSpec | ChartSpec | PlotSpec | TopologySpec | (BaseSpec & Record<string, unknown>);

export interface Axis {
  /** Replaces the y axis's label where that does not fit. */
  shortLabel?: string;
  label: string;
  /** Follows each tick's number: " s", "%". */
  suffix?: string;
  /** Replaces the number and the suffix. */
  format?: (value: number) => string;
  /** Where ticks go, as far as they fit. Default: at round numbers. */
  ticks?: number[];
  min?: number;
  max?: number;
  log?: boolean;
}

export interface PlotLine {
  /** Shown in the legend, unless it is empty. */
  label: string;
  x: number[];
  /** null leaves a gap. */
  y: (number | null)[];
  /** A value of `COLOR` (shapes.js). Default: by position. */
  color?: string;
  dashed?: boolean;
  /** An SVG dash pattern, for lines that must share one. */
  dash?: string;
  stepped?: boolean;
  /** Fills the area under the line. */
  area?: boolean;
  /** Draws the line over the others, which could hide it. Otherwise the first line is on top. */
  onTop?: boolean;
  /** Marks each sample. */
  dots?: boolean;
  /** The index of the dots' shape, so that lines differ by more than color. Default: a circle. */
  symbol?: number;
  /** Moves the label from the legend into a wide plot, with its top left corner at these values. */
  labelAt?: { x: number; y: number };
}

export interface Plot {
  title: string;
  x: Axis;
  y: Axis;
  lines: PlotLine[];
  /** `values` follows the first line's `x` if the threshold moves. `excess` names and fills the area above it. */
  threshold?: { label: string; value: number; values?: (number | null)[]; excess?: string } | null;
  /** A `note` circles a sample, and `beyond` points past the top of the plot. Both repeat their labels. */
  marks?: { x: number; y: number; label: string; shape: 'dot' | 'ring' | 'suspect' | 'dead' | 'note' | 'beyond' }[];
  /** Shaded ranges, such as a prediction interval. */
  bands?: { x: number[]; low: number[]; high: number[]; color?: string }[];
}

/**
 * The space to draw in, in design units: one unit is a pixel at 1366 × 768, and no text is smaller than 20.
 * The host scales units to the screen and the user's text size. A phone is about 450 units wide.
 */
export interface Canvas {
  width: number;
  height: number;
  /** Pixels per unit. */
  scale?: number;
  /** The moment on screen. */
  clock: number;
  /** Runs an action of the page. Absent in exported figures. */
  press?: (action: import('../actions/names.js').ActionName, ...args: unknown[]) => unknown;
  /** The data of every view of this kind in the host, for shared scales. */
  peers?: unknown[];
}

export interface Drawing {
  /** The accessible name. The view draws its visible title itself, with `heading` (shapes.js). */
  title: string;
  /** The text alternative: what the picture shows, in sentences. */
  description: string;
  /** lit-html `svg` templates, styled by attributes alone so that they survive export. */
  body: unknown;
  /** Replaces the SVG, for text that must stay HTML, such as a slide with links. It is sized in pixels. */
  html?: HTMLElement;
  /** The height needed. If it exceeds the canvas, the view scrolls. */
  height?: number;
  /** A view that scrolls keeps this y in sight whenever it changes. A group of class `pinned` does not scroll. */
  reveal?: number;
  /** Whether the host may draw it smaller, so that it need not scroll. */
  shrinks?: boolean;
  /** Whether the body contains controls. */
  interactive?: boolean;
}

export interface ViewKind<Spec = BaseSpec, Data = unknown> {
  /** Called when the run has moved, one call at a time. The host displays a refusal in place of the view. */
  load(source: Source, spec: Spec): Promise<Data>;
  /** A pure function that needs no DOM. */
  draw(data: Data, spec: Spec, canvas: Canvas): Drawing;
  /** Redraws whenever the clock moves, rather than only with new data. */
  animated?: boolean;
  /** Gives the view a tab in the workbench, and a figure under Share → Export. */
  tab?: ViewTab<Spec>;
  /** Lets a Markdown lesson show the view by the name of its kind, as in `view chart`. */
  markdown?: MarkdownView<Spec>;
}

/** A field above a tab's view. A menu of gauges or graphs is followed by the fields that the chosen one takes. */
export type ViewOption = 'nodes' | 'node' | 'listing' | 'gauge' | 'graph';

/** What the user has chosen in a tab's fields and on the stage. */
export interface TabChoices {
  /** The nodes typed into the field `nodes`. */
  nodes?: number[];
  /** The nodes selected on the stage. */
  selected?: number[];
  /** The message that the user follows. */
  message?: MessageName;
  node?: number;
  observer?: number;
  subject?: number;
  listing?: string;
  gauge?: string;
  graph?: string;
  key?: string;
}

export interface ViewTab<Spec = BaseSpec> {
  label(): string;
  options: ViewOption[];
  /** Default: the typed `nodes`, or else the selected ones. */
  spec?(choices: TabChoices): Omit<Spec, 'kind'>;
  /** Hides the view's title, where the tab and its fields say the same. */
  isUntitled?: boolean;
  /** Offers the view for export only while it is on screen. */
  exportsOnlyWhenShown?: boolean;
}

/** What a step of a Markdown lesson says about a view. */
export interface StepChoices {
  /** From `focus`. */
  nodes?: number[];
  /** The word after the view's name. */
  report?: string;
  /** The name of the latest step in which time passed. */
  period?: string;
}

export interface MarkdownView<Spec = BaseSpec> {
  /** The list of the engine's catalog from which the word after the view's name comes. Without it, none may follow. */
  reports?: 'listings' | 'gauges' | 'graphs';
  /** Default: `nodes`, with `period` as `since` and `until`. */
  spec?(choices: StepChoices): Omit<Spec, 'kind' | 'since' | 'until'> & { since?: string; until?: string };
}

export interface HostOptions {
  /** Other runs that specs can name. */
  sources?: Record<string, Source>;
  /** Kinds beyond the built-in ones. */
  kinds?: Record<string, ViewKind>;
}

/** What `StageViews` (stage-views.js) puts in the stage's place. */
export interface Composition extends HostOptions {
  views: ViewSpec[];
  /** The share of the width that the cluster stage keeps, on the left. Default: 0. Phones drop the stage. */
  stage?: number;
  /** The id of the tab whose panel the views are. */
  tab?: string;
}

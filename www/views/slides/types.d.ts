/** A slide is a title above panels, drawn off screen at 1920 × 1080 for an image, a video or print. */
import type { EngineClient } from '../../engine/client.js';
import type { Run } from '../../session/run.js';

export interface SlideSource {
  client: EngineClient;
  run: Run;
}

/** A panel's place on a slide. */
export interface Slot {
  /** In pixels. */
  box: { x: number; y: number; width: number; height: number };
  /** An off-screen element of that size, with the slide's colors. */
  element: HTMLElement;
  source: SlideSource;
  /** The kind and latest data of each view on the slide, for shared scales. */
  loaded: Map<object, { kind: unknown; data: unknown }>;
  isVideo: boolean;
  /** Aborts when the slide is finished. */
  signal: AbortSignal;
}

export type Paint = (canvas: CanvasRenderingContext2D) => Promise<void>;

export interface Panel {
  /** Width relative to the other panels. */
  weight: number;
  mount(slot: Slot): Paint | Promise<Paint>;
  /** Exports this panel alone. */
  svg?(source: SlideSource, title: string): Promise<Blob>;
}

/** `from` and `to` are simulated microseconds; `seconds` is the real time that they take to play. */
export interface Clip {
  from: number;
  to: number;
  seconds?: number;
}

/** Something that Share can export. */
export interface SlideFigure {
  /** For the file name. */
  name: string;
  /** The changed settings, for the file name. */
  settings?(source: SlideSource): string[];
  label: string;
  title(source: SlideSource): string;
  panels: Panel[];
  /** What a video shows by default. */
  clip?: Clip;
}

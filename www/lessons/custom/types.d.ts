/** The content of a Markdown lesson, as plain data. No part of it is ever read as HTML. */

/** A run of text in one style, or an image with its description as `text`. */
export interface Span {
  text: string;
  styles?: ('strong' | 'em' | 'code' | 'del' | 'mark' | 'u')[];
  /** A web or mail address. */
  href?: string;
  /** An id in the image store, or a data URL. Empty if the image is missing. */
  image?: string;
  /** Each run of such spans appears with a press of its own. */
  isFragment?: boolean;
}

interface ItemBase {
  /** Without any styles. */
  text: string;
  /** Waits for a press of its own. */
  isFragment?: boolean;
  /** Is a fragment only in a deck: short lessons with such lists were released without fragments. */
  isMarpFragment?: boolean;
  /** Belongs to a frame, which gives way to the next fragment or to whatever follows the frame. */
  isTransient?: boolean;
  /** Still lacks some of the fragments within it. */
  isPartial?: boolean;
  isQuote?: boolean;
}

/** A list item has a `marker`, which is empty for its later paragraphs. `depth` counts the lists around its own. */
export interface TextItem extends ItemBase {
  type: 'text' | 'heading' | 'title';
  spans: Span[];
  marker?: string;
  depth?: number;
  /** The number of `#` marks of a heading. */
  level?: number;
}

export interface CodeItem extends ItemBase {
  type: 'code';
}

/** One row of images. */
export interface ImageItem extends ItemBase {
  type: 'images';
  spans: Span[];
}

/** The first row has the headings. */
export interface TableItem extends ItemBase {
  type: 'table';
  rows: Span[][][];
  align: (string | null)[];
}

export type Item = TextItem | CodeItem | ImageItem | TableItem;

/** An item with the line on which it starts. */
export type SourceItem = Item & { line: number };

/** `continues` is set if the step shows more of the previous step's slide, and no other frame of it. */
export type OwnStep = import('../types.js').Step & { continues?: boolean };

/** What students get of a lesson. This is a stored format: see students-copy.js. */
export interface StudentsCopy {
  minutes: number;
  /** The first has the lesson's title and its setup. */
  slides: CopiedSlide[];
}

/** Plain text, or runs of text in one style each. */
export type CopiedText = string | (string | CopiedRun)[];

export interface CopiedRun {
  text: string;
  styles?: ('strong' | 'em' | 'code' | 'del' | 'mark' | 'u')[];
  href?: string;
  image?: string;
  waits?: boolean;
}

interface CopiedTiming {
  /** Appears with a press of its own. */
  waits?: boolean;
  /** Gives way to the next frame. */
  leaves?: boolean;
}

export type CopiedItem = CopiedTiming & { quoted?: boolean } & (
    | { text: CopiedText; marker?: string; indent?: number; level?: number }
    | { code: string }
    | { images: CopiedText }
    | { table: CopiedText[][]; align: (string | null)[] }
  );

export interface CopiedSlide extends CopiedTiming {
  title?: CopiedText;
  /** The title's number of `#` marks, or 0 if it came from the front matter. Default: 2. */
  level?: number;
  /** What stands above it. */
  break?: 'slide' | 'pause';
  /** Whether it never joins the slide above it. */
  alone?: boolean;
  show?: CopiedItem[];
  /** The lines of its `gossip` blocks. */
  run?: string;
  answers?: string[];
  /** An index into `answers`. */
  correct?: number;
  /** What appears once it has played. */
  showAfter?: CopiedItem[];
}

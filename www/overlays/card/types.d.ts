import type { EngineClient } from '../../engine/client.js';
import type { Run } from '../../session/run.js';
import type { Stage } from '../../stage/stage.js';

/** The run that a card reads. In This run, each stage has its own. */
export interface Source {
  run: Run;
  client: EngineClient;
  stage: Stage;
}

export interface Button {
  label: string;
  /** Called once the card has closed. */
  act(): unknown;
  look?: string;
}

/** A field with a button: a list if it has `choices`, and otherwise free text. */
export interface Form {
  fieldLabel: string;
  label: string;
  value: string;
  /** `value` and `act` go by a choice's name. */
  choices?: readonly { name: string; label: string }[];
  /** Whether the field takes only digits. */
  isNumeric?: boolean;
  /** Returns why a value cannot be used, or ''. */
  validate?(value: string): string;
  act(value: string): unknown;
  /** A second button that takes the same value. */
  alternative?: Pick<Form, 'label' | 'act'>;
}

export type Fact = [label: string, value: string];

/** What a card shows, from the top down. A button that does not apply is `false`. */
export interface Content {
  title: string;
  /** A node's name from an edge list. */
  name?: string;
  summary?: string;
  /** The nodes of a large selection. A long list scrolls, so that the buttons stay in view. */
  nodeList?: string;
  facts?: Fact[];
  /** Ways to look closer, which change nothing. */
  links?: (Button | false)[];
  /** Why actions are missing. */
  note?: string;
  form?: Form | false;
  buttons: (Button | false)[];
  /** By key, in lowercase. A card that has any leaves the focus outside its field. */
  shortcuts?: Record<string, () => unknown>;
}

/** In viewport coordinates. */
export interface Circle {
  x: number;
  y: number;
  radius: number;
}

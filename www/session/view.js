/** How the cluster is looked at: plain values, so that a link can carry them and a second stage shows the same. */
export class View {
  /** Names of what the colors show and of how the nodes stand. */
  color = 'knows';
  arrange = 'usual';
  /** The moment that an arrangement by hearing shows, in microseconds; null = now. @type {number | null} */
  at = null;
  /** Through whose eyes we look, 0 = nobody's. */
  eyes = 0;
  /** Whose news is followed back to where it came from, 0 = nobody's. */
  followed = 0;
  /** The node that was selected last, 0 = none. */
  selected = 0;
  /** Several that were chosen together. @type {readonly number[]} */
  #group = [];
  /** What a drag draws, and whether fingers draw, too. @type {'choose' | 'cut' | 'oneway'} */
  tool = 'choose';
  armed = false;
  /** Nodes that the sentence proposes to click. @type {readonly number[]} */
  proposed = [];
  /** Whether the number stands on the stage. */
  number = true;
  /** Whether a number would say anything: a lesson about deleting has none. */
  counts = true;
  /** The nodes to highlight. @type {readonly number[]} */
  focus = [];
  /** Draws only the messages to or from these nodes, from these senders, and of these kinds (by name); null draws all. @type {{ nodes?: readonly number[], senders?: readonly number[], kinds?: readonly string[] } | null} */
  traffic = null;
  /** A timer to draw as a ring: its node, its name in the workbench's node panel, and its full length. @type {{ node: number, name: string, seconds: number } | null} */
  timer = null;
  /** Whether suspected nodes show their suspicion timeout as a ring. */
  countdowns = true;
  /** Whether a lesson asks for the event list beside the stage. */
  events = false;
  /** Whether an arrow shows where and in which round each node got the latest update. */
  paths = false;
  /** Whether nodes that have stopped spreading say so. */
  stopped = false;

  /** All that Kill, Restart and Inject act on: a group, else the selected node. @returns {readonly number[]} */
  get chosen() {
    return this.#group.length > 0 ? this.#group : [this.selected].filter(Boolean);
  }

  /** Looking at one node leaves a group as it is. @param {number} node  0 = none, and no group. */
  select(node) {
    this.selected = node;
    if (!node) this.#group = [];
  }

  /** @param {readonly number[]} nodes */
  choose(nodes) {
    this.#group = nodes.length > 1 ? nodes : [];
    this.selected = nodes.length === 1 ? nodes[0] : 0;
  }

  /** Adds a node to the group, or takes it out. @param {number} node */
  mark(node) {
    this.#group = this.#group.includes(node) ? this.#group.filter((one) => one !== node) : [...this.#group, node];
  }

  /** Another run: nobody in it is selected or followed yet; colors and places stay. */
  forget() {
    this.select(0);
    this.eyes = this.followed = 0;
    this.proposed = [];
    this.at = this.traffic = this.timer = null;
    this.countdowns = true;
    this.focus = [];
    this.events = this.paths = this.stopped = false;
  }
}

// Acts on a run at random, through the requests that the page sends to its worker.
import { readAct } from '../../../www/engine/acts.js';
import { runApi } from '../../../www/engine/serve.js';
import { randomCommand, randomNode } from './inputs.js';

/** How long ended messages stay in a frame, in microseconds. */
const TAIL = 1e6;
const MAX_ROUND = 2e6;
const MAX_JOB_SLICES = 400;
const JOB_SLICE_EVENTS = 512;

/** Returns the result, or undefined if the engine refuses. A refusal is a plain object, and a panic is an `Error`. */
export function unlessRefused(request) {
  try {
    return request();
  } catch (error) {
    if (error instanceof Error) throw error;
  }
}

export class Player {
  /** The requests that changed the run, to show when a test fails. */
  trace = [];
  #random;
  #protocol;
  #frame;
  #history;
  #round;
  #done = [];
  #undone = [];

  constructor(random, glue, protocol, setup) {
    this.#random = random;
    this.#protocol = protocol;
    const player = this;
    // The first engine is the run on stage. A second one plays ahead of it.
    class Workshop extends glue.Workshop {
      constructor(...args) {
        super(...args);
        player.engine ??= this;
      }
    }
    this.api = runApi(() => ({ ...glue, Workshop }));
    this.#request('create', setup);
    this.#round = Math.min(this.#frame.interval || MAX_ROUND, MAX_ROUND);
  }

  /** Makes some moves, and ends after the last command. */
  play(moves) {
    const weighted = [
      [12, () => this.#command(randomCommand(this.#random, this.#protocol, this.#frame.nodes))],
      [1, () => this.#dropMessage()],
      [3, () => this.#wait([1, 5, 20, 70])],
      [2, () => this.#rewind()],
      [1, () => this.#request('step', TAIL)],
      [2, () => this.#swapHistory(this.#done, this.#undone)],
      [1, () => this.#swapHistory(this.#undone, this.#done)],
      [1, () => this.#enterBranch()],
      [3, () => this.#readReports()],
    ];
    const choices = weighted.flatMap(([weight, move]) => Array(weight).fill(move));
    for (let left = moves; left > 0; left--) this.#random.pick(choices)();
    this.#seek(Math.max(this.#frame.seen, ...this.#commandTimes()) + 3 * this.#round);
    this.#readReports();
  }

  #request(name, ...args) {
    this.trace.push(JSON.stringify([name, ...args]));
    const answer = this.api[name](...args);
    this.#frame = answer.frame ?? this.#frame;
    this.#history = answer.history ?? this.#history;
    return answer;
  }

  #seek(time) {
    this.#request('seek', Math.max(0, time), TAIL);
  }

  #commandTimes() {
    return this.#history.commands.map((command) => readAct(command).at);
  }

  /** Waits for up to one of these numbers of rounds. */
  #wait(rounds) {
    this.#seek(this.#frame.now + this.#random.below(Math.ceil(this.#round * this.#random.pick(rounds))));
  }

  /** Jumps to any time that was played, or to within a microsecond of a command. */
  #rewind() {
    const [random, times] = [this.#random, this.#commandTimes()];
    const isAtCommand = times.length > 0 && random.chance(40);
    this.#seek(isAtCommand ? random.pick(times) + random.between(-1, 1) : random.between(0, this.#frame.seen));
  }

  /** Makes a request that can be undone. */
  #change(...request) {
    const gesture = { other: this.#history, at: this.#frame.now, seen: this.#frame.seen };
    if (!unlessRefused(() => this.#request(...request, TAIL))) return;
    this.#done.push(gesture);
    this.#undone.length = 0;
  }

  #command(text) {
    this.#change('command', text);
    if (this.#random.chance(60)) this.#wait([0.01, 0.3, 1, 3, 10]);
  }

  #dropMessage() {
    const frame = this.#frame;
    if (frame.from.length === 0) return;
    const i = this.#random.below(frame.from.length);
    const { name } = this.engine.protocol().messages[frame.kind[i]];
    this.#seek(Math.min(frame.sent_at[i], frame.arrives_at[i] - 1));
    this.#command(`drop ${frame.from[i]} > ${frame.to[i]} ${name} ${frame.arrives_at[i]}us`);
  }

  #enterBranch() {
    const { length } = this.#history.branches;
    if (length > 0) this.#change('enter', this.#random.below(length));
  }

  /** Undoes or redoes: restores the latest gesture of one stack, and puts what it replaces on the other. */
  #swapHistory(from, to) {
    const gesture = from.pop();
    if (!gesture) return;
    to.push({ ...gesture, other: this.#history });
    this.#request('restore', gesture.other, gesture.at, gesture.seen, TAIL);
  }

  /** Reads what the stage and a card show, and one of the views. */
  #readReports() {
    const { api, engine } = this;
    const { nodes, now } = this.#frame;
    const [node, other] = [randomNode(this.#random, nodes), randomNode(this.#random, nodes)];
    const finish = (job, advance) => {
      let slices = 0;
      while (slices < MAX_JOB_SLICES && !advance(job)) slices += 1;
      job.free();
    };
    const { gauges, graphs } = api.reports();
    const always = [
      ...engine.questions().questions.map((question) => () => engine.narrative(question.id)),
      () => api.cards({ nodes: [node, other], since: this.#random.between(0, now) }),
      () => api.inspect(node),
      () => api.mind(node),
      () => api.cuts(),
      () => engine.claims(node),
      () => engine.progress(node),
    ];
    const views = [
      () => gauges.map(({ name }) => api.gauge({ name, observer: node, subject: other, nodes: [node] })),
      () => graphs.map(({ name }) => api.graph({ name, nodes: [node, other] })),
      () => api.contents({ nodes: [node], since: 0 }),
      () => finish(engine.why(node), (job) => job.advance(engine, JOB_SLICE_EVENTS)),
      () => finish(engine.code(node), (job) => job.advance(engine, JOB_SLICE_EVENTS)),
      () => finish(engine.trace(0, Uint32Array.of(node), 200), (job) => job.advance(now, JOB_SLICE_EVENTS) >= 1),
      () => [api.series(), api.log(0, 200), api.detection(), engine.ending('all')],
      () => this.#request('regard', node, other, TAIL),
      () => this.#request('narrate', true, true, this.#random.chance(50)),
    ];
    for (const read of [...always, this.#random.pick(views)]) unlessRefused(read);
  }
}

/**
 * Every sentence of the page, in English; a lesson's own stand in the lesson's file. American spelling, sentence case, no
 * exclamation marks. A translation is one file like this one, with the same names.
 */
import course from './en/course.js';
import mine from './en/cluster.js';
import glossary from './en/glossary.js';
import { program } from './en/program.js';
import views from './en/views.js';
import workbench from './en/workbench.js';
import { sequence, traceActions, why } from './en/trace.js';
import { numbersIn } from './numbers.js';
import { badges, eventList, nodeMenu } from './en/stage.js';
import localEngine from './en/local-engine.js';

const { count, decimal, list, plural, seconds } = numbersIn('en-US');

const SPELLED = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const SECOND_US = 1_000_000;
/** In a sentence small numbers are words. @param {number} number */
const spelled = (number) => SPELLED[number] ?? count(number);
/** @param {number} number */
const nodes = (number) => plural(number, { one: '# node', other: '# nodes' });
/** “node 3”, “nodes 2 and 3”, “5 nodes”. @param {readonly number[]} ids */
const named = (ids) => (ids.length > 2 ? nodes(ids.length) : `${ids.length === 1 ? 'node' : 'nodes'} ${list([...ids])}`);
/** At the head of a sentence. @param {string} text */
const upper = (text) => text.charAt(0).toUpperCase() + text.slice(1);
/** By whether it is one or several. @param {readonly unknown[]} these @param {string} one @param {string} several */
const by = (these, one, several) => (these.length === 1 ? one : several);

export default {
  name: 'English',
  locale: 'en-US',

  glossary,
  sequence,
  why,
  views,
  ...workbench,

  nodes,
  named,
  node: (/** @type {number} */ id) => `Node ${id}`,
  rounds: (/** @type {number} */ number) => `${decimal(number, 1, 0)} ${number === 1 ? 'round' : 'rounds'}`,

  /** What is told in the opening exercise, and how it is asked for. The first is injected first. */
  news: ['pizza', 'sushi', 'curry', 'soup', 'tacos', 'salad'],

  /** What nodes say in lessons: `{pizza}` in a lesson's words and commands. One word or two, and short. */
  values: {
    pizza: 'pizza', sushi: 'sushi', oak: 'Oak St', elm: 'Elm St', lake: 'Lake Rd',
    pasta: 'pasta', tacos: 'tacos', curry: 'curry', ramen: 'ramen', paella: 'paella',
  },

  /** What the engine calls its settings, protocols and messages, by its own English words: those need no other. */
  engine: /** @type {Record<string, string>} */ ({}),

  /** The lessons' words in other languages, by their ids; English ones stand in the lessons' own files. */
  lessons: /** @type {Record<string, import('../parts/lessons/types.js').Words>} */ ({}),

  ...course,

  /** The top line. */
  top: {
    title: 'Gossip Workshop',
    lessons: 'Lessons',
    present: 'Present',
    share: 'Share',
    more: 'More',
    workbench: 'Workbench',
    language: 'Language',
  },

  /** What a visitor can do: the button's name, and the line in the help. */
  actions: {
    ...traceActions,
    glossary: ['Glossary', 'Look up the standard terms'],
    play: ['Play', 'play or pause'],
    pause: ['Pause', 'play or pause'],
    step: ['Step', 'one event forward; one round, if there are many nodes'],
    back: ['Back', 'one event back'],
    start: ['To the start', 'to the start of the run'],
    end: ['To the end', 'as far as the run has been seen'],
    inject: ['Inject', 'tell the selected node something new, or the first living one'],
    nodeMenu: ['Node menu', 'Open the selected node’s menu; a right-click or long press opens it too'],
    pauseNode: ['Pause node', 'Pause the selected node, as a long garbage collection would'],
    resumeNode: ['Resume node', 'Resume a paused node'],
    kill: ['Kill', 'kill the selected nodes, or a random one'],
    sort: ['Sort by who heard first', 'who heard first in the middle, who heard last at the rim; again: back to the grid'],
    live: ['Back to now', 'return to the live view of the cluster'],
    gather: ['Class code', 'show the QR code and who has joined'],
    simulateClass: ['Simulate a class', 'thirty nodes without phones'],
    killTenth: ['Crash 10%', 'kill a tenth of the nodes, picked at random'],
    restart: ['Restart', 'restart the selected nodes, or a random one'],
    leave: ['Leave', 'the selected nodes say goodbye and stop'],
    join: ['Join', 'the selected nodes join through a living one'],
    partition: ['Partition', 'split the selected nodes from the others, or half from half; again: heal'],
    oneWay: ['One way', 'the others no longer hear the selected nodes'],
    antiEntropy: ['Anti-entropy', 'random pairs compare notes, again and again'],
    color: ['Color by', 'what the colors show'],
    arrange: ['Arrange by', 'how the nodes are arranged'],
    eyes: ['Eyes', 'see the cluster as the selected node believes it to be'],
    follow: ['Follow', 'follow the news to the selected node'],
    message: ['Message', 'follow a message; again: the next one'],
    select: ['Select many', 'drag a rectangle around them'],
    cut: ['Cut', 'drag a line: nodes on its two sides stop talking'],
    oneWayCut: ['Cut one way', 'drag from a node or zone to another'],
    mark: ['Select', 'add the focused node to the selection'],
    closer: ['Zoom in', 'zoom in'],
    farther: ['Zoom out', 'zoom out'],
    overview: ['All nodes', 'show all nodes'],
    newRun: ['New run', 'start again from the settings'],
    theme: ['Theme', 'light or dark'],
    presenter: ['Presenter', 'large text for a projector'],
    speaker: ['Speaker’s view', 'notes and answers in a second window'],
    workbench: ['Workbench', 'all settings, costs, and the log'],
    program: ['Write a node', 'write the node yourself, in twenty lines of Python'],
    lessons: ['Lessons', 'all lessons'],
    letGo: ['Let it go', 'follow no message'],
    compare: ['Compare', 'two runs side by side'],
    cluster: ['My cluster', 'paste your settings, get the answer'],
    lab: ['Lab', 'many runs at once: what changes with a setting?'],
    share: ['Share', 'a link, a QR code, files'],
    larger: ['Larger text', 'larger text'],
    smaller: ['Smaller text', 'smaller text'],
    playOn: ['Play on', 'go on with this run'],
    repairLesson: ['Why it works', 'a lesson about it'],
    fifty: ['50 nodes', 'the same news among fifty'],
    thousands: ['10,000 nodes', 'the same news among ten thousand'],
    help: ['Help', 'keys and explanations'],
    cancel: ['Cancel', 'select nothing'],
    forward: ['Next', 'a presenter’s remote: on through the story or a lesson, or play and pause'],
    backward: ['Previous', 'a presenter’s remote: back'],
  },

  /** The sentence over the stage, for every state of the run. Ids are those of the nodes that the sentence is about. */
  story: {
    allDead: (/** @type {number} */ all) => `All ${spelled(all)} are dead. Click one to restart it.`,
    nothingYet: () => 'One node hears about lunch. How do the others find out?',
    lostWith: (/** @type {readonly number[]} */ dead, /** @type {string} */ value) =>
      dead.length === 1 ? `Only ${named(dead)} had heard, and it is dead.` : `Nobody alive says ${value} anymore.`,
    onItsWay: () => 'The news is on its way.',
    spreading: () => 'Whoever has heard tells another node, picked at random.',
    willItHear: (/** @type {readonly number[]} */ dead, /** @type {number} */ missed) =>
      `${upper(named(dead))} ${by(dead, 'is', 'are')} dead. Will node ${missed} still hear?`,
    willItHearTheNews: (/** @type {readonly number[]} */ dead, /** @type {number} */ missed) =>
      `Lunch has changed, and ${named(dead)} ${by(dead, 'is', 'are')} dead. Will node ${missed} hear?`,
    whoSaysTheOld: (/** @type {string} */ old) => `Lunch has changed. Who still says ${old}?`,
    changeIt: (/** @type {readonly number[]} */ dead) => `${upper(named(dead))} ${by(dead, 'is', 'are')} dead. Now change what’s for lunch.`,
    alone: (/** @type {number} */ node) => `Only node ${node} is alive. Click another one to restart it.`,
    onlyTheDead: (/** @type {readonly number[]} */ dead) => `Only ${named(dead)} ${by(dead, 'hasn’t', 'haven’t')} heard.`,
    restartIt: (/** @type {number} */ node) => `The gossip has died down. Now click node ${node} to restart it.`,
    willCompare: (/** @type {readonly number[]} */ missed) => `${upper(named(missed))} ${by(missed, 'hasn’t', 'haven’t')} heard yet, but will soon compare notes.`,
    neverHeard: (/** @type {readonly number[]} */ missed) => `${upper(named(missed))} never heard, and nobody is telling ${by(missed, 'it', 'them')}.`,
    saysTheOld: (/** @type {readonly number[]} */ missed, /** @type {string} */ old) =>
      `${upper(named(missed))} still ${by(missed, 'says', 'say')} ${old}, and nobody corrects ${by(missed, 'it', 'them')}.`,
    killIt: (/** @type {number} */ all, /** @type {string} */ value, /** @type {number} */ node) =>
      `All ${spelled(all)} say ${value}. Now click node ${node} to kill it.`,
    allSay: (/** @type {number} */ all, /** @type {string} */ value) => `All ${spelled(all)} say ${value}.`,
    // Just happened:
    newer: (/** @type {string} */ value, /** @type {string} */ old) => `${upper(value)} is newer than ${old}, so it wins.`,
    backAmongTellers: (/** @type {number} */ node) => `Node ${node} is back, and the others are still talking.`,
    toldAfterAll: (/** @type {number} */ node) => `Node ${node} was told after all.`,
    repaired: (/** @type {number} */ node, /** @type {number} */ other) => `Repaired: node ${node} compared notes with node ${other}.`,
    noDifference: (/** @type {number} */ node, /** @type {number} */ other) => `Nodes ${node} and ${other} compared notes: no difference.`,
  },

  /** What the run has to say where nobody told it a word: of any size and protocol. */
  cluster: {
    allDead: 'All nodes are dead. Restart one.',
    /** Where the news is no word, by protocols. */
    first: { 'push-sum': 'Each node has read a number. How do all find the average?' },
    inject: 'Press Inject: one node learns something new. How long until all know?',
    heard: (/** @type {number} */ node, /** @type {number} */ from) => `Node ${node} heard it from node ${from}.`,
    splitInject: 'The cluster is split. Press Inject: how far does the news get?',
    splitDoubt: 'The cluster is split. Whom will each side take for dead?',
    killOne: 'Click a node to kill it. Who notices first, and when?',
    tryOrKill: (/** @type {string} */ deed) => `Press “${deed}”, or click a node to kill it.`,
    allKnow: (/** @type {number} */ all) => `All ${spelled(all)} know. Click a node to kill it, then inject again.`,
    allThereKnow: (/** @type {number} */ all) => `All ${spelled(all)} that are there know. Let one more join: how does it learn?`,
    livingKnow: (/** @type {number} */ all) => (all === 1 ? 'The only living node knows. Restart a node: how does it catch up?' : `All ${spelled(all)} living nodes know. Restart a node: how does it catch up?`),
    allSay: (/** @type {number} */ all, /** @type {string} */ value) => `All ${spelled(all)} say ${value}.`,
    livingSay: (/** @type {number} */ all, /** @type {string} */ value) => (all === 1 ? `The only living node says ${value}.` : `All ${spelled(all)} living nodes say ${value}.`),
    neverHeard: (/** @type {number} */ number) => `${plural(number, { one: '# node', other: '# nodes' })} never heard, and nobody is telling ${number === 1 ? 'it' : 'them'}.`,
    zoneCutOff: (/** @type {string} */ zone) => `${zone} is cut off, and nobody in it has heard.`,
    rule: (/** @type {number} */ all, /** @type {number} */ fanout) => `${nodes(all)}, the same rule: tell ${fanout === 1 ? 'one other' : `${spelled(fanout)} others`}, at random.`,
    began: (/** @type {number} */ all, /** @type {number} */ us) => `${nodes(all)}. It began with one, ${us < 10 * SECOND_US ? decimal(us / SECOND_US, 1) : count(us / SECOND_US)} seconds ago.`,
    stopped: (/** @type {number} */ unaware) => `The gossip has died down, and ${plural(unaware, { one: '# node', other: '# nodes' })} never heard. Anti-entropy would repair that.`,
    spreading: (/** @type {number} */ telling, /** @type {number} */ unaware) =>
      telling === 0 ? `${plural(unaware, { one: '# node has', other: '# nodes have' })} not heard yet.`
        : `${plural(telling, { one: '# node is', other: '# nodes are' })} telling it, ${plural(unaware, { one: '# has', other: '# have' })} not heard yet.`,
  },

  /** Nodes that watch each other: how a crash is found out. */
  watching: {
    whoNotices: (/** @type {number} */ node) => `Node ${node} is dead. Who notices first?`,
    suspects: (/** @type {number} */ who, /** @type {number} */ node) => `Node ${who} gets no answer from node ${node}, and suspects it.`,
    tellsOthers: (/** @type {number} */ who, /** @type {number} */ node) => `Node ${who} declares node ${node} dead, and tells the others.`,
    givesUp: (/** @type {number} */ who, /** @type {number} */ node) => `Node ${who} takes node ${node} for dead. The others will find out by themselves.`,
    allKnow: (/** @type {number} */ all, /** @type {number} */ node, /** @type {number} */ us) => `All ${spelled(all)} know that node ${node} is dead, ${seconds(us)} after the crash.`,
    wrongly: (/** @type {number} */ who, /** @type {number} */ node) => `Node ${who} suspects node ${node}, and is wrong.`,
  },

  /** Nodes that share a ring of keys; `part` names its places: “slots 0–5460”. */
  ring: {
    killOne: (/** @type {number} */ owners) => `${upper(spelled(owners))} nodes answer for all keys. Kill one: who takes over?`,
    takesOver: (/** @type {number} */ node, /** @type {number} */ from, /** @type {string} */ part, /** @type {number} */ votes, /** @type {number} */ of) => `Node ${node} takes over ${part && `${part} `}from node ${from}, by ${votes} ${votes === 1 ? 'vote' : 'votes'} of ${of}.`,
    answers: (/** @type {number} */ node) => `Node ${node} has the key, and answers the client.`,
    sendsOn: (/** @type {number} */ node, /** @type {number} */ owner) => `Node ${node} sends the client to node ${owner}, which has the key.`,
    orphaned: (/** @type {number} */ parts, /** @type {number} */ all, /** @type {number} */ lost) => `${count(parts)} of ${count(all)} shards ${parts > 1 ? 'have' : 'has'} no master${lost > 0 ? `, and ${count(lost)} of them no replica either.` : '. When do replicas take over?'}`,
    lost: (/** @type {number} */ parts, /** @type {number} */ all) => `${count(parts)} of ${count(all)} shards ${parts > 1 ? 'stay' : 'stays'} down: master and replicas are all dead.`,
    tooFew: (/** @type {number} */ left, /** @type {number} */ of) => `${upper(spelled(left))} ${left > 1 ? 'masters' : 'master'} of ${spelled(of)} ${left > 1 ? 'are' : 'is'} left, and nobody can take over.`,
    refuse: (/** @type {string} */ part, /** @type {number} */ parts) => `All refuse their clients: nobody answers for ${part}${parts > 1 ? ' and others' : ''}.`,
  },

  /** Beside the stage, after the times at which it happened. */
  badges,
  eventList,
  nodeMenu,

  /** What somebody has just done. */
  did: {
    injected: (/** @type {number[]} */ ids, /** @type {string} */ word) => `You told ${named(ids)} ${word ? `about ${word}` : 'something new'}.`,
    killed: (/** @type {number[]} */ ids) => `You killed ${named(ids)}.`,
    killedTenth: 'You killed a tenth of the nodes.',
    restarted: (/** @type {number[]} */ ids) => `You restarted ${named(ids)}.`,
    wiped: (/** @type {number[]} */ ids) => `You restarted ${named(ids)} with an empty disk.`,
    left: (/** @type {number[]} */ ids) => `You let ${named(ids)} leave.`,
    joined: (/** @type {number[]} */ ids, /** @type {number} */ seed) => `${upper(named(ids))} joined, and ${by(ids, 'knows', 'know')} only node ${seed}.`,
    deed: (/** @type {string} */ label, /** @type {number[]} */ ids) => `You asked ${named(ids)}: “${label}”.`,
    split: (/** @type {number} */ one, /** @type {number} */ other) => `You split the cluster: ${count(one)} and ${nodes(other)}.`,
    closed: (/** @type {number[]} */ from, /** @type {number[]} */ to) => `Nothing gets from ${named(from)} to ${named(to)} anymore.`,
    healed: 'The network is whole again.',
    antiEntropy: (/** @type {boolean} */ on) => (on ? 'Anti-entropy is on: random pairs compare notes.' : 'Anti-entropy is off.'),
    set: (/** @type {string} */ label, /** @type {string} */ value) => `${label} is now ${value}.`,
    branched: 'The other future stays on the timeline.',
  },

  /** Why something cannot be done. */
  refused: {
    locked: (/** @type {string} */ setting) => `${setting} is locked in this link.`,
    nobodyToJoin: 'Nobody is alive to join through. Restart a node first.',
    oneSided: 'All nodes lie on one side of that line. Drag it between them.',
    oneEnd: 'That is one group. Select only some of the nodes.',
    nothingToFollow: 'Nobody has heard anything yet that could be followed. Inject first.',
    noMessage: 'No message is under way right now. Press Step, or play on.',
  },

  /** Why an action would do nothing now. */
  idle: {
    any: 'Nothing here can do that right now.',
    restart: 'Nobody is dead.',
    antiEntropy: 'Under this protocol nodes never compare notes.',
    leave: 'Under this protocol nobody says goodbye. Nodes only crash.',
    eyes: 'This protocol does not tell the living from the dead. SWIM does.',
  },

  /** What one sees. */
  picture: {
    colored: (/** @type {string} */ what) => `Colors now show ${what}.`,
    arranged: (/** @type {string} */ how) => `Arranged ${how}.`,
    following: (/** @type {number} */ node) => `How the news came to node ${node}, and whom that told.`,
    asItIs: 'The cluster as it is.',
    tools: {
      choose: 'Drag a rectangle: Kill, Restart, and Inject act on all nodes in it.',
      cut: 'Drag a line: nodes on its two sides stop talking.',
      oneway: 'Drag from one node or zone to another: nothing gets that way anymore.',
    },
    selected: (/** @type {number} */ number) => `${upper(nodes(number))} selected: Kill, Restart, Inject, and Partition act on them.`,
  },

  /** The help, beside the lines about actions. */
  help: {
    title: 'How to use the workshop',
    paragraphs: [
      'Each circle is a node that runs the real protocol. Press Inject: one node hears something new, and gossip carries it on. Click a node to kill it, click again to restart it. Shift-click or press and hold to look inside. Click an arrow to follow that message to its end.',
      'Drag a rectangle to select many nodes: Kill, Restart, Inject, and Partition then act on them. With the keyboard, Tab goes to the nodes, and arrow keys walk. The wheel or two fingers zoom; drag with Shift or the second button to move the map.',
      'A message is drawn where it is at that instant, and what it says arrives when it arrives.',
    ],
    keys: 'Keys',
    address: 'In the address',
    inAddress: (/** @type {readonly string[]} */ hideable) =>
      `?theme=light or dark, ?text=1.5 for larger text, ?present for presenter mode, ?embed inside another page, ?hide=… for less on screen: ${list([...hideable])}. Join several with &.`,
    simplified: 'What is simplified',
    ofTruth: 'Time is simulated: nodes take their turns independently of one another, messages take a random time from the latency range, and processing takes none. Peers are picked at random among the neighbors. The same settings and seed give the same run on every machine.',
  },

  /** My cluster: a configuration, and what it comes to. */
  mine,

  /** A run that travels. */
  share: {
    title: 'Share this run',
    about: (/** @type {number} */ actions, /** @type {number} */ futures, /** @type {string} */ time) =>
      `Settings, seed, ${plural(actions, { one: '# action', other: '# actions' })}${futures > 0 ? ` and ${plural(futures, { one: '# other future', other: '# other futures' })}` : ''}, up to ${time}. Whoever opens it gets the same run, event by event.`,
    digest: 'Digest',
    thisRun: (/** @type {string} */ digest) => `this run: ${digest}`,
    code: 'The link as a QR code',
    address: 'Address of the page on the web',
    link: 'Link',
    copyLink: 'Copy link',
    copied: 'Copied',
    fromDisk: 'This page was opened from disk, so the link works only on this machine. Is the page on the web, too? Write its address above.',
    tooMuch: 'This run has too many actions to be shared.',
    tooLong: 'This run has too many actions for a link. Save it as a file: dropped on this page, it opens as the same run.',
    noCode: 'The link is too long for a code that a phone could read.',
    longFile: (/** @type {string} */ name) => `“${name}” is too long to be a run of ours.`,
    shape: 'What the link shows',
    show: 'Page',
    shown: { page: 'all of it', present: 'as for a wall', embed: 'to put into a page of your own' },
    buttons: 'Buttons',
    locked: (/** @type {number} */ number) => (number === 0 ? 'Lock settings' : `Lock settings (${number})`),
    everySetting: 'Every setting',
    frame: 'For your page',
    copyFrame: 'Copy the lines',
    saveRun: 'Save the run as a file',
    savePage: 'Save this page with this run',
    openFile: 'Open a file',
    takeHome: 'Take home',
    replaying: (/** @type {string} */ share) => `Replaying the shared run: ${share}.`,
    same: 'The shared run, the same to the last digit. Press Play to go on.',
    corrected: 'This run’s result has changed since it was saved.',
    differs: (/** @type {string} */ here, /** @type {string} */ there) =>
      `This run came out differently here (${here}) than where it was shared (${there}): the two pages are of different versions.`,
    stage: 'Stage as a picture',
    curve: 'Curve as a picture',
    table: 'Curve as a table',
    log: 'Log as text',
  },

  /** Over the page, until it is closed. */
  notice: {
    encoding: 'This file is not UTF-8 or UTF-16 text. Save it as UTF-8.',
    close: 'Close',
    fresh: 'Start a fresh run',
    untouched: 'The run on screen is untouched.',
    back: 'Go back to where it stood',
    broken: 'This run keeps breaking the engine. The address or the file that it came from tells what led there.',
    busy: 'The engine has been busy with this run for some seconds. It may be too much for this machine: wait, or go back.',
    revived: 'The engine had to be started again. Your run stands where it was, and nothing is lost.',
  },

  /** The number in the middle, and what it counts. */
  number: {
    of: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} of ${count(all)}`,
    say: (/** @type {number} */ part, /** @type {string} */ value) => `${part === 1 ? 'says' : 'say'} ${value}`,
    know: (/** @type {number} */ part) => (part === 1 ? 'knows' : 'know'),
    up: () => 'up',
  },

  program,
  /** After the opening exercise: where to go from there. */
  onward: {
    why: ['Why it works', 'lesson, 4 min'],
    fifty: ['50 nodes', 'the same news'],
    thousands: ['10,000 nodes', 'on one screen'],
    playOn: 'Play on',
  },

  /** The opening's buttons with a second line. */
  opening: {
    inject: (/** @type {string} */ value) => `Inject “${value}”`,
    antiEntropy: 'random pairs compare notes',
  },

  /** The live region: one true sentence about the run. */
  status: {
    round: (/** @type {number} */ round, /** @type {string[]} */ parts) => `round ${count(round)}: ${parts.join(', ')}`,
    know: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} of ${count(all)} know`,
    up: (/** @type {number} */ part, /** @type {number} */ all) => `${count(part)} of ${count(all)} up`,
    nothing: 'nothing injected yet',
    down: (/** @type {number} */ number) => `${count(number)} down`,
    absent: (/** @type {number} */ number) => `${count(number)} not there yet`,
    found: (/** @type {number} */ found, /** @type {number} */ down) => `${count(found)} of ${count(down)} down known to all`,
    suspected: (/** @type {number} */ number) => `${count(number)} living suspected`,
    buried: (/** @type {number} */ number, /** @type {string} */ word) => `${count(number)} living taken for ${word}`,
  },

  /** What the stage writes, and what its colors and places are called. */
  stage: {
    deleted: 'deleted',
    value: (/** @type {number} */ place) => (place === 1 ? 'value' : `value ${place}`),
    colors: /** @type {Record<string, string>} */ ({ knows: 'who knows', heard: 'round heard', times: 'times heard', inbox: 'messages waiting', group: 'role', part: 'part of the ring', share: 'share of the ring', others: 'running or down', about: 'beliefs about the selected node', eyes: 'one node’s eyes' }),
    arrangements: /** @type {Record<string, string>} */ ({ usual: 'as usual', rounds: 'by round heard', tree: 'who told whom', heard: 'who heard first' }),
    cluster: 'Cluster',
    zones: 'Names of zones',
    empty: 'has not heard',
    fresh: 'has just heard',
    knows: 'has the newest value',
    repaired: 'repaired by comparing notes',
    never: 'never',
    none: 'none',
    untold: 'not told yet',
    later: 'later',
    round: (/** @type {number} */ round) => `round ${count(round)}`,
    roundsFrom: (/** @type {number} */ first, /** @type {number} */ last) => `rounds ${count(first)} to ${count(last)}`,
    hop: (/** @type {number} */ hops) => plural(hops, { one: '# hop', other: '# hops' }),
    range: (/** @type {number} */ least, /** @type {number} */ most) => `${count(least)} to ${count(most)}`,
    orMore: (/** @type {number} */ least) => `${count(least)} or more`,
    client: 'a client',
    heir: 'has just taken over',
    part: (/** @type {string} */ places, /** @type {number} */ first, /** @type {number} */ last) => `${places} ${first}–${last}`,
    upTo: (/** @type {string} */ share) => `up to ${share}`,
    zone: (/** @type {string} */ name) => `Zone ${name}`,
    zoneShare: (/** @type {string} */ zone, /** @type {string} */ share) => `${zone}: ${share}`,
    zoneCount: (/** @type {number} */ part, /** @type {number} */ all, /** @type {number} */ dead) => `${count(part)} of ${count(all)}${dead > 0 ? `, ${count(dead)} dead` : ''}`,
    selectZone: (/** @type {string} */ zone, /** @type {number} */ number) => `Select ${zone}, ${nodes(number)}`,
    hovered: (/** @type {number} */ node, /** @type {string} */ state) => (state ? `node ${node} · ${state}` : `node ${node}`),
    forSome: (/** @type {string} */ belief) => `${belief}, for some`,
    aboutNode: (/** @type {number} */ node, /** @type {string} */ belief) => `says that node ${node} is ${belief}`,
    // What came of the followed message.
    lost: 'lost',
    nobody: 'nobody there',
    split: 'split off',
    refused: 'turned away',
    new: 'told something new',
    old: 'knew it already',
    arrived: 'arrived',
  },

  /** Thousands of nodes, sorted by who heard first. */
  sorted: {
    name: 'Who heard first',
    sentence: 'Who heard first is in the middle, who heard last at the rim.',
    back: 'Back to the grid',
    moment: 'Moment',
    after: (/** @type {number} */ all, /** @type {string | null} */ value, /** @type {string} */ seconds) =>
      `of ${count(all)} ${value ? `said ${value}` : 'knew'} after ${seconds} s`,
    through: (/** @type {number} */ node, /** @type {number} */ others) =>
      `Node ${count(node)} heard it ${others === 0 ? 'from the first' : `through ${plural(others, { one: '# other', other: '# others' })}`}`,
    notYet: 'not yet',
    lately: 'in the last round',
    before: 'before that',
  },

  /** The lab: many runs of one question. */
  lab: {
    title: 'Lab: the same run many times over',
    ready: { size: 'More nodes: how much longer?', loss: 'A bad network: who is left out?', latency: 'A slow network: how much longer?', price: 'Telling more nodes: what does it cost?' },
    points: 'All points',
    done: 'Runs done',
    cancel: 'Cancel the sweep',
    broken: (/** @type {string} */ why) => `The sweep broke off: ${why}.`,
    soFar: (/** @type {number} */ done, /** @type {number} */ all) => `${count(done)} of ${count(all)} runs`,
    cancelled: (/** @type {number} */ done, /** @type {number} */ all) => `Cancelled after ${count(done)} of ${count(all)} runs; what came so far is shown.`,
    finished: (/** @type {number} */ runs, /** @type {number} */ points, /** @type {number} */ vain) => `${count(runs)} runs done, ${plural(points, { one: '# point', other: '# points' })}.${vain > 0 ? ` In ${count(vain)} of them what they waited for had not come after 10,000 rounds.` : ''}`,
    copy: 'Copy the command',
    byHand: 'Select it and press Ctrl and C',
    saveTable: 'Save the table (CSV)',
    savePicture: 'Save the picture (PNG)',
    shell: 'The same numbers from the command line: ',
    axes: { logarithmic: 'logarithmic', linear: 'linear' },
    theirs: 'Take the commands of this run',
    startsFrom: (/** @type {string} */ about) => `Starts from the run on screen: ${about}.`,
    onlySize: 'nothing but the size',
    seedsFrom: (/** @type {number} */ seed) => `seeds from ${seed}`,
    more: 'Commands and end',
    commands: ['Commands, one per line', 'Each after its time, such as “10s kill 1”. Without one that injects, node 1 writes an update at 0 s.'],
    until: ['Runs end', 'At a time such as 60s, at all (every living node knows) or at quiet (nobody tells). Empty: quiet if there is a stop rule, else all.'],
    vary: 'Vary',
    values: 'Values',
    sizes: ['Cluster sizes', 'One, or several such as 10, 100, 1000.'],
    runs: 'Seeds per point',
    measure: 'Measure',
    axis: 'Horizontal axis',
    run: 'Run the sweep',
    crash: 'It takes a crash among the commands, such as “10s kill 1”, and an end such as 40s.',
    each: (/** @type {string} */ allowed) => `Each ${allowed}.`,
    refused: {
      runs: (/** @type {number} */ least, /** @type {number} */ most, /** @type {string} */ given) => `Seeds per point must be a whole number from ${least} to ${count(most)}, not “${given}”. The command line takes more.`,
      seeds: (/** @type {number} */ seed) => `From seed ${seed} on there are not so many seeds.`,
      points: (/** @type {number} */ wanted, /** @type {number} */ most) => `That would be ${count(wanted)} points; a plot takes ${most}.`,
      lines: (/** @type {number} */ wanted, /** @type {number} */ most) => `That would be ${wanted} lines; more than ${most} cannot be told apart.`,
      work: (/** @type {number} */ wanted, /** @type {number} */ most) => `That is ${count(wanted)} nodes to run, over all points and seeds; the page takes ${count(most)}. Take fewer seeds or smaller clusters, or the command line.`,
    },
    heads: ['Median', '5% below', '5% above', 'Mean', 'Runs', 'Theory'],
    leading: 'Leading terms',
    plot: {
      empty: (/** @type {string} */ line) => `${line || 'nothing'}: no value yet`,
      line: (/** @type {string} */ line, /** @type {string} */ from, /** @type {string} */ to) => `${line ? `${line}: ` : ''}median from ${from} to ${to}`,
      whole: (/** @type {string} */ y, /** @type {string} */ x, /** @type {string} */ lines) => `${y} over ${x.toLowerCase()}. ${lines}. The table has all numbers.`,
    },
    theory: { dashed: 'Dashed, theory:', dotted: 'Dotted, the leading terms of the published formula, without its constant; for push at fanout k, log(k+1) n + (ln n)/k.', elsewhere: 'Elsewhere no theory:', none: 'No theory is drawn:' },
    band: (/** @type {number} */ runs) => `Each point is the median of ${plural(runs, { one: '# run', other: '# runs' })}, with the band of nine in ten.`,
    open: 'Open in the lab',
  },

  /** Why a link cannot be opened. */
  link: {
    noRun: 'This link holds no run that this page can read: it does not begin with a version.',
    newer: (/** @type {number} */ version, /** @type {number} */ ours) => `This link is of version ${version}; this page reads version ${ours}. Open it with a newer page.`,
    noSuch: (/** @type {number} */ version) => `This link is of version ${version}, which never was.`,
    tooLarge: (/** @type {number} */ most) => `This link unpacks to more than ${most} bytes; it cannot be one of ours.`,
    changed: 'This link is damaged: part of it is missing or was changed. Copy the whole link again.',
    signs: 'This link is damaged: it has signs that no link of ours has. Copy it again.',
    cutOff: 'This link is damaged: it ends too early. Copy the whole link again.',
  },

  /** One node in a word, as in its disc or to a screen reader. */
  state: {
    absent: 'absent',
    down: 'down',
    frozen: 'frozen',
    spreading: 'telling',
    repaired: 'repaired',
    knows: 'knows',
    waiting: 'has not heard',
    up: 'up',
    notThere: 'not there yet',
  },

  /** What a node is for who believes this of it. Protocols may have a word of their own for the dead. */
  beliefs: ['unknown', 'alive', 'suspect', 'dead', 'left'],

  /** The cluster through one node’s eyes. */
  eyes: {
    blind: (/** @type {number} */ node, /** @type {string} */ state) => `Through node ${node}’s eyes: it is ${state} and believes nothing.`,
    sees: (/** @type {number} */ node, /** @type {string[]} */ parts, /** @type {number} */ wrong) =>
      `Through node ${node}’s eyes: ${parts.join(', ')}. ${wrong === 0 ? 'None of it is wrong.' : `${plural(wrong, { one: '# of these beliefs is', other: '# of these beliefs are' })} wrong.`}`,
    says: (/** @type {string} */ belief, /** @type {number} */ node) => `${belief}, says node ${node}`,
  },

  /** What a screen reader says of a node, after its name. */
  about: {
    unknowing: 'does not know',
    telling: 'knows and tells',
    repaired: 'knows by anti-entropy',
    knows: 'knows',
    says: (/** @type {string} */ value) => `says ${value}`,
    suspectedBy: (/** @type {number} */ number) => `suspected by ${count(number)}`,
    beliefOf: (/** @type {string} */ belief, /** @type {number} */ number) => `${belief} for ${count(number)}`,
    table: (/** @type {string} */ table) => `table ${table}`,
  },

  /** The shown time beside the simulated one. */
  pace: {
    real: 'real speed',
    faster: (/** @type {string} */ times) => `${times} times faster than real`,
    slower: (/** @type {string} */ times) => `${times} times slower than real`,
    limit: 'as fast as this machine can',
  },

  /** Real nodes, which the page watches. */
  real: {
    live: 'Live',
    write: (/** @type {string} */ port) => `These nodes are real. Press Inject, or run: curl -X POST http://localhost:${port}/update`,
    stop: (/** @type {number} */ all, /** @type {number} */ node) => `All ${spelled(all)} nodes have the update. Stop node ${node} with Ctrl+C, then press Inject.`,
    kill: (/** @type {number} */ node) => `Node ${node} is a real process. Stop it with Ctrl+C, or enter ${node} in the “gossip-node up” terminal.`,
    restart: (/** @type {number} */ node, /** @type {string} */ port) => `Enter ${node} in the “gossip-node up” terminal, or rerun: gossip-node --port ${port} --id ${node} …`,
    silent: (/** @type {string} */ address) => `No node is responding at ${address}. Start one there, then reload.`,
    deaf: (/** @type {number} */ node) => `Node ${node} is a separate program. Control it from its own terminal.`,
    otherVersion: (/** @type {string} */ address) => `The node at ${address} and this page have different versions. Rebuild both, then reload.`,
  },

  /** Phones as nodes: what the projector says. */
  classroom: {
    scan: 'Scan the QR code to turn your phone into a node.',
    code: 'QR code for joining the cluster',
    nobody: 'Phones can’t connect? Many campus networks block traffic between devices. Use a phone’s hotspot or a spare router. No internet is needed.',
    noNetwork: 'This computer is not on a network. Connect to a hotspot or router, then restart “gossip-node class”.',
    unname: (/** @type {string} */ name) => `Remove the name “${name}”`,
    cannot: 'This works only in a simulation. To add a node, scan the QR code.',
  },

  /** The same on a phone. */
  phone: {
    name: 'Your name',
    die: 'Crash',
    live: 'Restart',
    waits: 'Connecting…',
    lost: 'Connection lost. Is this phone still on the class’s network?',
    full: 'The cluster is full. You can join when someone leaves.',
    holds: (/** @type {number} */ news) => (news === 0 ? 'You’re a node. No updates have arrived yet.' : `You’re a node. You have ${plural(news, { one: '# update', other: '# updates' })}.`),
    dead: 'You crashed and lost your data.',
    failed: (/** @type {string} */ why) => `Your program crashed: ${why}`,
    known: (/** @type {number} */ others) => (others === 0 ? 'You’re a node. No other node knows about you yet.' : `You’re a node. ${plural(others, { one: '# other node knows', other: '# other nodes know' })} that you’re alive.`),
    suspected: (/** @type {number} */ others) => `${plural(others, { one: '# node suspects', other: '# nodes suspect' })} that you’re dead.`,
    buried: (/** @type {number} */ others) => `${plural(others, { one: '# node has', other: '# nodes have' })} declared you dead.`,
    unnoticed: 'You crashed. No node has noticed yet.',
    noticed: (/** @type {number} */ suspect, /** @type {number} */ sure, /** @type {number} */ unaware) =>
      (suspect + unaware === 0 ? 'You crashed, and every node has declared you dead.' : `You crashed. How the others see you: ${count(unaware)} alive, ${count(suspect)} suspect, ${count(sure)} dead.`),
  },

  localEngine,
};

/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('de-DE');

export const how = {
  round: 'Runde',
  bars: 'Knoten, die das Update nach jeder Runde haben',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Runde ${count(round)}: ${count(nodes)} Knoten`,
  errors: 'größter Fehler nach jeder Runde',
  /** @type {(round: number, error: string) => string} */
  errorBar: (round, error) => `Runde ${count(round)}: größter Fehler ${error}`,
  /** By command. */
  marks: /** @type {Record<string, string>} */ ({
    kill: 'Absturz',
    restart: 'Neustart',
    freeze: 'Pause',
    thaw: 'weiter',
    partition: 'Partition',
    isolate: 'Partition',
    cut: 'Sperre',
    heal: 'Heilung',
    'add-node': 'neuer Knoten',
    drop: 'verworfen',
    set: 'Einstellung',
    'anti-entropy': 'Anti-Entropie',
  }),
  /** @type {(sent: number, news: number) => string} */
  messages: (sent, news) =>
    `${count(sent)} ${sent === 1 ? 'Nachricht' : 'Nachrichten'} beim Verbreiten, ${count(news)} mit Neuem`,
  /** @type {(news: number) => string} */
  told: (news) => `${count(news)} Knoten informiert`,
  /** @type {(sent: number) => string} */
  allMessages: (sent) => `${count(sent)} ${sent === 1 ? 'Nachricht' : 'Nachrichten'} beim Verbreiten`,
  /** @type {(news: number) => string} */
  newsSoFar: (news) => `bisher ${count(news)} ${news === 1 ? 'Nachricht' : 'Nachrichten'} mit Neuem`,
  /** @type {(nodes: string, rounds: string) => string} */
  previous: (nodes, rounds) => `Voriger Lauf: ${nodes}, ${rounds}`,
  diedDown: 'Der Gossip ist verstummt.',
  stillSpreading: 'Das Gerücht verbreitete sich noch.',
  steps: 'Bisherige Schritte',
};

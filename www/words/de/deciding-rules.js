/** The rules that the engine names. Each has its full wording first, and one that fits a phone last. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

const { count, decimal, plural } = numbersIn('de-DE');
const quote = quoteIn('de');

/** @param {number} number */
const peers = (number) => plural(number, { one: '# zufälligen Knoten', other: '# zufällige Knoten' });
/** @param {number} number */
const spread = (number) => `${count(number)} ${number === 1 ? 'verbreitet' : 'verbreiten'}`;

/** @type {import('../fallback.js').Translation<typeof import('../en/deciding-rules.js').decidingRules>} */
export const decidingRules = {
  pull: ({ fanout, spreaders, value }) => [
    `Pro Runde fragt jeder ${peers(fanout)}; nur ${spread(spreaders)} ${quote(value)} als Antwort`,
    `Jeder fragt ${peers(fanout)}; nur ${spread(spreaders)} das Update`,
    `Alle fragen; nur ${spread(spreaders)} es`,
  ],
  'push-pull': ({ fanout }) => [
    `Pro Runde kontaktiert jeder ${peers(fanout)}, und Neues fließt in beide Richtungen`,
    'Neues fließt in beide Richtungen',
  ],
  'last-writer': () => [
    'Der spätere Zeitstempel gewinnt, bei Gleichstand der Schreiber mit der höheren Nummer',
    'Der spätere Zeitstempel gewinnt, sonst der höhere Knoten',
    'Es zählt der Zeitstempel, dann die Nr.',
  ],
  confirmations: ({ limit }) => [
    `Jede Bestätigung eines Verdachts (höchstens ${limit}) verkürzt seine Frist (Lifeguard)`,
    'Bestätigungen verkürzen die Verdachtsfrist (Lifeguard)',
    'Bestätigungen verkürzen die Frist',
  ],
  'skip-dead': () => [
    'Pings und Anti-Entropie übergehen Totgesagte; höchstens Gossip erreicht sie noch kurz',
    'Pings übergehen Totgesagte; nur Gossip kann sie erreichen',
    'Nur Gossip kann „Tote“ erreichen',
  ],
  'gossip-to-dead': ({ duration }) => {
    const time = `${decimal(duration / 1e6, 3, 0)}\u00a0s`;
    return [
      `Gossip geht noch ${time} lang an einen Totgesagten, dann nicht mehr`,
      `Gossip geht noch ${time} an „Tote“`,
    ];
  },
  catalog: () => [
    'Der Leader trägt das Gossip-Urteil in den Katalog ein: tot ist critical, lebendig passing',
    'Der Leader trägt das Gossip-Urteil in den Katalog ein',
    'Der Leader ändert den Katalog',
  ],
  refutation: () => [
    'Wer hört, er sei verdächtig oder tot, verbreitet „lebt“ mit höherer Inkarnation',
    'Beschuldigte verbreiten „lebt“ mit höherer Inkarnation',
    'Beschuldigte senden ein neueres „lebt“',
  ],
  relearning: ({ limit }) => [
    `Wer neu startet, lernt alle Knoten neu und meldet jeden bis zu ${limit}-mal als Neuigkeit`,
    'Wer neu startet, meldet jeden Knoten als Neuigkeit',
    'Wer neu startet, meldet alle Knoten',
  ],
  'late-acks': () => [
    'Ein spätes Ack wirkt wie ein Absturz; jeder Vorwurf und jedes Dementi erzeugt Gossip',
    'Ein spätes Ack wirkt wie ein Absturz und erzeugt Gossip',
    'Ein spätes Ack wirkt wie ein Absturz',
  ],
  'ring-agreement': ({ claimant, node, required }) => [
    `Claimant ${claimant} gibt Knoten ${node} erst einen Anteil, wenn alle ${required} den neuen Ring bestätigt haben`,
    `Knoten ${node} erhält erst einen Anteil, wenn alle ${required} bestätigen`,
    `Kein Anteil, bis alle ${required} bestätigen`,
  ],
  uncovered: () => ['Gilt ein Shard als ausgefallen, ruht der Betrieb', 'Fehlt ein Shard, ruht der Betrieb'],
  minority: () => ['Ohne Mehrheit der Master ruht der Betrieb', 'Kein Betrieb ohne Master-Mehrheit'],
  'uncovered-or-minority': () => [
    'Der Betrieb ruht ohne Mehrheit der Master oder wenn ein Shard als ausgefallen gilt',
    'Der Betrieb braucht die Master-Mehrheit und alle Shards',
    'Nötig: Master-Mehrheit, alle Shards',
  ],
};

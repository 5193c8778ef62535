/** The rules that the engine names. Each has its full wording first, and one that fits a phone last. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

const { count, decimal, plural } = numbersIn('es-ES');
const quote = quoteIn('es');

/** @param {number} number */
const peers = (number) => plural(number, { one: '# nodo al azar', other: '# nodos al azar' });
/** @param {number} number */
const can = (number) => `${count(number)} ${number === 1 ? 'puede' : 'pueden'}`;

/** @type {import('../fallback.js').Translation<typeof import('../en/deciding-rules.js').decidingRules>} */
export const decidingRules = {
  pull: ({ fanout, spreaders, value }) => [
    `En cada ronda, todos preguntan a ${peers(fanout)}; solo ${can(spreaders)} responder con ${quote(value)}`,
    `Todos preguntan; solo ${can(spreaders)} responder con la novedad`,
    `Todos la piden; ${can(spreaders)} darla`,
  ],
  'push-pull': ({ fanout }) => [
    `En cada ronda, todos llaman a ${peers(fanout)}, y las novedades van en ambos sentidos`,
    'Las novedades van en ambos sentidos',
  ],
  'last-writer': () => [
    'Gana la marca de tiempo posterior; si empatan, la escritura del nodo de mayor número',
    'Gana la marca de tiempo posterior; si empatan, el nodo mayor',
    'Decide la hora; si no, el nodo mayor',
  ],
  confirmations: ({ limit }) => [
    `Cada confirmación de una sospecha, hasta ${limit}, acorta su plazo (Lifeguard)`,
    'Las confirmaciones acortan el plazo de sospecha (Lifeguard)',
    'Las confirmaciones acortan el plazo',
  ],
  'skip-dead': () => [
    'Pings y antientropía omiten a los «muertos»; a lo sumo les llega gossip un rato',
    'Los pings omiten a los «muertos»; solo puede llegarles gossip',
    'A los «muertos» solo llega gossip',
  ],
  'gossip-to-dead': ({ duration }) => {
    const time = `${decimal(duration / 1e6, 3, 0)}\u00a0s`;
    return [
      `El gossip llega a un nodo hasta ${time} después de darlo por muerto`,
      `Los «muertos» reciben gossip ${time}`,
    ];
  },
  catalog: () => [
    'El líder copia el veredicto del gossip al catálogo: muerto es critical; vivo, passing',
    'El líder copia el veredicto del gossip al catálogo',
    'El líder actualiza el catálogo',
  ],
  refutation: () => [
    'Quien oye que es sospechoso o está muerto difunde «vivo», con una encarnación mayor',
    'El acusado difunde «vivo», con una encarnación mayor',
    'El acusado envía un «vivo» más nuevo',
  ],
  relearning: ({ limit }) => [
    `Un nodo reiniciado redescubre a todos y anuncia a cada uno ${plural(limit, { one: 'una vez', other: 'hasta # veces' })}`,
    'Un nodo reiniciado anuncia a todos como novedad',
    'Un nodo reiniciado anuncia a todos',
  ],
  'late-acks': () => [
    'Un ack tardío parece una caída, y cada acusación y desmentido añade más gossip',
    'Un ack tardío parece una caída, lo que añade más gossip',
    'Un ack tardío parece una caída',
  ],
  'ring-agreement': ({ claimant, node, required }) => [
    `El claimant ${claimant} solo da una parte al nodo ${node} cuando sabe que los ${required} tienen el nuevo anillo`,
    `El nodo ${node} solo recibe una parte si los ${required} confirman el anillo`,
    `Sin parte hasta que confirmen los ${required}`,
  ],
  uncovered: () => ['Si un shard se da por caído, no hay servicio', 'Si falta un shard, no hay servicio'],
  minority: () => ['Sin mayoría de maestros, no hay servicio', 'Hace falta una mayoría de maestros'],
  'uncovered-or-minority': () => [
    'No hay servicio sin mayoría de maestros, ni mientras un shard se dé por caído',
    'El servicio exige mayoría de maestros y todos los shards',
    'Hacen falta mayoría y todos los shards',
  ],
};

/** What nodes reply to commands, by the engine's English text. */
export default {
  'service # in datacenter #: server # did not answer':
    'servicio # en el centro de datos #: el servidor # no respondió',
  'service # in datacenter #: no server reachable': 'servicio # en el centro de datos #: ningún servidor accesible',
  'service # in datacenter #: nowhere (from server #, #)':
    'servicio # en el centro de datos #: en ningún nodo (según el servidor #, #)',
  'service # in datacenter #: on nodes # (from server #, #)':
    'servicio # en el centro de datos #: en los nodos # (según el servidor #, #)',
  'the leader': 'el líder',
  'last leader contact # ago': 'último contacto con el líder hace #',
  'no leader contact yet': 'aún sin contacto con el líder',
  'Invalid arguments for “ask”. Usage: “#”.': 'Argumentos no válidos para «ask». Uso: «#».',
  'There is no service #; services are numbered 1 to #.': 'No existe el servicio #; los servicios van del 1 al #.',
  '“#” is stored on nodes #': '«#» se guarda en los nodos #',
  '# (this node)': '# (este nodo)',
  '# (this node), #': '# (este nodo), #',
  '# (up, last heartbeat # ago)': '# (activo, último latido hace #)',
  '# (up, last heartbeat # ago), #': '# (activo, último latido hace #), #',
  '# (down)': '# (caído)',
  '# (down), #': '# (caído), #',
  'This node has not started yet.': 'Este nodo aún no ha arrancado.',
  'This node is #, not NORMAL.': 'El estado de este nodo es #, no NORMAL.',
  'Unable to contact any seeds': 'No se puede contactar con ningún nodo semilla',
  'Unable to gossip with any peers': 'No se puede intercambiar gossip con ningún nodo',
  'Host ID not found: node # is not a known member.': 'ID de host no encontrado: el nodo # no es un miembro conocido.',
  'Node # is alive. Use decommission to remove it from the ring.':
    'El nodo # está vivo. Usa «decommission» para retirarlo del anillo.',
  'Node # is still alive: its generation changed during the removal.':
    'El nodo # sigue vivo: su generación cambió mientras se eliminaba.',
  'Expected a name after “key”, as in “getendpoints 2 key lunch”.':
    'Falta un nombre tras «key», como en «getendpoints 2 key lunch».',
  'Expected a name after “key”, as in “get 2 key lunch”.': 'Falta un nombre tras «key», como en «get 2 key lunch».',
  'ERR Invalid or out of range slot. Use slots from 0 to 16383, for example 0-99.':
    'ERR Invalid or out of range slot: usa slots de 0 a 16383, por ejemplo 0-99.',
  'Use either “force” or “takeover”, not both.': 'Usa «force» o «takeover», pero no ambos.',
  '(further output of this call omitted)': '(se omite el resto de la salida de esta llamada)',
  nothing: 'nada',
  'The cart “#” holds nothing': 'El carrito «#» está vacío',
  'The cart “#” holds nothing (merged from # versions)': 'El carrito «#» está vacío (fusión de # versiones)',
};

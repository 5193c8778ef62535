/** What nodes reply to commands, by the engine's English text. */
export default {
  'service # in datacenter #: server # did not answer': 'Dienst # in Rechenzentrum #: Server # hat nicht geantwortet',
  'service # in datacenter #: no server reachable': 'Dienst # in Rechenzentrum #: kein Server erreichbar',
  'service # in datacenter #: nowhere (from server #, #)': 'Dienst # in Rechenzentrum #: nirgends (laut Server #, #)',
  'service # in datacenter #: on nodes # (from server #, #)':
    'Dienst # in Rechenzentrum #: auf Knoten # (laut Server #, #)',
  'the leader': 'Leader',
  'last leader contact # ago': 'letzter Kontakt zum Leader vor #',
  'no leader contact yet': 'noch kein Kontakt zum Leader',
  'Invalid arguments for “ask”. Usage: “#”.': 'Ungültige Argumente für „ask“. Aufruf: „#“.',
  'There is no service #; services are numbered 1 to #.':
    'Es gibt keinen Dienst #; die Dienste haben die Nummern 1 bis #.',
  '“#” is stored on nodes #': '„#“ liegt auf den Knoten #',
  '# (this node)': '# (dieser Knoten)',
  '# (this node), #': '# (dieser Knoten), #',
  '# (up, last heartbeat # ago)': '# (läuft, letzter Heartbeat vor #)',
  '# (up, last heartbeat # ago), #': '# (läuft, letzter Heartbeat vor #), #',
  '# (down)': '# (ausgefallen)',
  '# (down), #': '# (ausgefallen), #',
  'This node has not started yet.': 'Dieser Knoten ist noch nicht gestartet.',
  'This node is #, not NORMAL.': 'Dieser Knoten ist #, nicht NORMAL.',
  'Unable to contact any seeds': 'Kein Seed-Knoten ist erreichbar',
  'Unable to gossip with any peers': 'Kein Knoten ist für Gossip erreichbar',
  'Host ID not found: node # is not a known member.': 'Host-ID nicht gefunden: Knoten # ist kein bekanntes Mitglied.',
  'Node # is alive. Use decommission to remove it from the ring.':
    'Knoten # lebt. Nimm ihn mit „decommission“ aus dem Ring.',
  'Node # is still alive: its generation changed during the removal.':
    'Knoten # lebt noch: Seine Generation hat sich während des Entfernens geändert.',
  'Expected a name after “key”, as in “getendpoints 2 key lunch”.':
    'Nach „key“ fehlt ein Name, wie in „getendpoints 2 key lunch“.',
  'Expected a name after “key”, as in “get 2 key lunch”.': 'Nach „key“ fehlt ein Name, wie in „get 2 key lunch“.',
  'ERR Invalid or out of range slot. Use slots from 0 to 16383, for example 0-99.':
    'ERR Invalid or out of range slot: Nimm Slots von 0 bis 16383, etwa 0-99.',
  'Use either “force” or “takeover”, not both.': 'Nimm entweder „force“ oder „takeover“, nicht beides.',
  '(further output of this call omitted)': '(weitere Ausgabe dieses Aufrufs ausgelassen)',
  nothing: 'nichts',
};

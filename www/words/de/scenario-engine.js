/** Errors and warnings about a scenario, by their English text. */
export default {
  'Line #: #': 'Zeile #: #',
  'Unknown setting “#”.': 'Die Einstellung „#“ gibt es nicht.',
  'Unknown setting “#”. Available settings: #.': 'Die Einstellung „#“ gibt es nicht. Verfügbar sind: #.',
  'Unknown protocol “#”. Available protocols: #.': 'Das Protokoll „#“ gibt es nicht. Verfügbar sind: #.',
  'There is no node #; nodes are numbered 1 to #.': 'Knoten # gibt es nicht; die Knoten haben die Nummern 1 bis #.',
  'There is no zone #; zones are numbered 1 to #.': 'Zone # gibt es nicht; die Zonen haben die Nummern 1 bis #.',
  'Invalid command “#”: nodes and zones are numbered from 1, as in “kill 1”.':
    'Ungültiger Befehl „#“: Knoten und Zonen werden ab 1 gezählt, wie in „kill 1“.',
  'Invalid arguments for “#”. Usage: “#”.': 'Ungültige Argumente für „#“. Syntax: „#“.',
  'Rolling restart delays must be at most #, not #.':
    'Die Wartezeiten eines Rolling Restarts dürfen höchstens # betragen, nicht #.',
  'A branch needs a start time, such as “8s”, not “#”.': 'Ein Zweig braucht eine Startzeit wie „8s“, nicht „#“.',
  'Expected a name after “key”, as in “#”.': 'Nach „key“ wird ein Name erwartet, wie in „#“.',
  'Expected a nonnegative integer, as in “#”.': 'Erwartet wird eine nichtnegative ganze Zahl, wie in „#“.',
  'The merge rule “#” does not support deletion; start a new run with counter, or-set or tombstones.':
    'Die Merge-Regel „#“ kennt kein Löschen; beginne einen neuen Lauf mit counter, or-set oder tombstones.',
  'This protocol does not support deletion.': 'Dieses Protokoll kennt kein Löschen.',
  'This protocol does not support the remove command.': 'Dieses Protokoll kennt den Befehl remove nicht.',
  'A published message cannot be deleted.': 'Eine veröffentlichte Nachricht lässt sich nicht löschen.',
  'Heartbeats cannot carry a value. Use inject without one.':
    'Heartbeats können keinen Wert tragen. Verwende inject ohne Wert.',
  'Consul updates are service registrations. Use inject without a value.':
    'Updates in Consul sind Dienstregistrierungen. Verwende inject ohne Wert.',
  'Push-sum averages numbers. Use read, or inject without a value.':
    'Push-Sum mittelt Zahlen. Verwende read, oder inject ohne Wert.',
  'Invalid line in the recording: “#”.': 'Ungültige Zeile in der Aufzeichnung: „#“.',
  'The program is ignored, because the protocol is “#”. To run it, use “protocol program”.':
    'Das Programm wird ignoriert, weil das Protokoll „#“ ist. Mit „protocol program“ läuft es.',
  'The program is ignored, because programs need “gossip 3” or later.':
    'Das Programm wird ignoriert, weil es Programme erst ab „gossip 3“ gibt.',
  'No program was given, so the nodes run the built-in starter.':
    'Es ist kein Programm angegeben, deshalb führen die Knoten das eingebaute Startprogramm aus.',
  'With seed #, the program crashed on node #: #': 'Mit Seed # ist das Programm auf Knoten # abgestürzt: #',
  'Nothing to delete. With tombstones, a node can delete only its own value.':
    'Nichts zu löschen. Mit Tombstones kann ein Knoten nur seinen eigenen Wert löschen.',
  'The model was corrected: the merge rule now also applies to updates with a word.':
    'Das Modell wurde korrigiert: Die Merge-Regel gilt jetzt auch für Updates mit einem Wort.',
};

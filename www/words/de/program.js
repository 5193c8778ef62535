/** The editor in which students write a node. */
export const program = {
  editor: 'Programm jedes Knotens',
  challenge: 'Aufgabe',
  saved: 'Gespeichert',
  copied: 'Link kopiert',
  inAddress: 'der Link steht in der Adresszeile',
  run: 'Tests starten',
  stop: 'Stopp',
  next: 'läuft',
  solved: 'Aufgabe gelöst: Alle Tests sind bestanden.',
  lacksKey: (/** @type {string} */ key) => `kein ${key}`,
  replay: 'Ansehen',
  shrunk: (/** @type {number} */ nodes, /** @type {number} */ tested) =>
    `Gezeigt mit ${nodes} statt ${tested} Knoten: Der kleinere Cluster scheitert genauso.`,
  wayOut: 'Esc, dann Tab, verlässt den Editor. Untersuche einen Knoten per Rechtsklick.',
  rules: { title: 'Regeln', conditions: 'Bedingungen', requirements: 'Verlangt', budgets: 'Budgets' },
  empty: 'Das Programm ist leer, deshalb führen die Knoten das Startprogramm aus.',
  functions: 'Funktionen',
  calls: {
    'send(peer, message)': 'schickt einem anderen Knoten irgendetwas',
    'random_peer()': 'ein anderer Knoten, zufällig gewählt',
    'random_peers(3)': 'drei andere Knoten, zufällig gewählt',
    me: 'die Nummer dieses Knotens',
    'random()': 'eine zufällige Zahl von 0 bis 1',
    'checksum(data)': 'eine kurze Zahl, die gleich ist, wo die Daten gleich sind',
    'import time; time.time()': 'die eigene Uhr des Knotens, in Sekunden',
    'print(data)': 'zeigt es unter den Knoten',
  },
  prints: (/** @type {number} */ node) => `Knoten ${node} schreibt`,
  share: 'Link',
  save: 'Herunterladen',
  open: 'Öffnen',
  again: 'Von vorn',
  classroom: 'Klasse prüfen',
  links: 'Pro Zeile ein Name und ein Link, oder ein Formular-Export. Jedes Programm wird hier neu geprüft.',
  check: 'Prüfen',
  notGraded: 'Nicht geprüft',
  unfinished: 'Unvollständig',
  interrupted: (/** @type {number} */ graded, /** @type {number} */ all) =>
    `Die Prüfung wurde abgebrochen und ist unvollständig: ${graded} von ${all} fertig. Mit Prüfen beginnt sie neu.`,
  noLink: 'In dieser Zeile oder ihrer Link-Spalte steht kein Link.',
  noStudents: 'Keine Zeile enthält einen Namen oder Link.',
  noProgram: 'Dieser Link enthält kein Programm. Bitte um den von „Link“ unter dem Editor.',
  severalLinks: (/** @type {number} */ links) =>
    `Diese Zeile hat ${links} Links. Behalte den, der zählt, oder setze jeden mit Namen in eine eigene Zeile.`,
  otherChallenge: (/** @type {string} */ label) => `Dieser Link gehört zu einer anderen Aufgabe: „${label}“`,
  line: (/** @type {number} */ line) => `Zeile ${line}`,
  nameAtLine: (/** @type {string} */ name, /** @type {number} */ line) => `${name} (Zeile ${line})`,
  graded: (/** @type {number} */ graded, /** @type {number} */ all) => `${graded} von ${all} geprüft.`,
  unread: (/** @type {number} */ lines) =>
    `${lines} ${lines === 1 ? 'Zeile ließ' : 'Zeilen ließen'} sich nicht prüfen: 0 Punkte.`,
  header: (/** @type {number} */ line) => `Zeile ${line} ist die Kopfzeile.`,
  challengeChanged: 'Die Aufgabe hat sich geändert. „Prüfen“ liefert die neuen Punkte.',
  outdatedScores:
    'Diese Punkte sind veraltet, weil sich die Links oder der Seed geändert haben. Wähle noch einmal „Prüfen“.',
  openExport: 'CSV-Datei öffnen',
  saveGrades: 'Punkte speichern (CSV)',
  sharesProgram: 'Das Programm im Editor. Der Link startet seine Tests.',
  sharesRun: 'Der gezeigte Lauf, mit seinem Programm und dem Namen seiner Aufgabe.',
  explanation: 'Erklärung',
  score: (/** @type {number} */ passed, /** @type {number} */ of) => `${passed} von ${of}`,
  verdict: (/** @type {string} */ label, /** @type {string} */ score, /** @type {string} */ says) =>
    `${label}: ${score}. ${says}`,
  notSaved: 'Nicht gespeichert: Der Browserspeicher ist nicht verfügbar. Lade dein Programm herunter.',
  mayExpire: 'Safari kann Gespeichertes nach einer Woche löschen. Lade eine Kopie herunter.',
  fromLink: 'Aus einem Link',
  versions: 'Versionen',
  ownProgram: 'Dein aktuelles Programm',
  inFlight: (/** @type {string} */ messages) => `${messages} unterwegs`,
  tests: 'Tests',
  seed: 'Seed (optional)',
  tooLarge: 'Diese Datei ist zu groß.',
  version: (/** @type {string} */ date, /** @type {number} */ lines) =>
    `${date} · ${lines} ${lines === 1 ? 'Zeile' : 'Zeilen'}`,
  points: (/** @type {number} */ points) => `${points} ${points === 1 ? 'Punkt' : 'Punkte'}`,
  total: (/** @type {number} */ score, /** @type {number} */ max) => `Punkte: ${score} von ${max}`,
  totalSoFar: (/** @type {number} */ score, /** @type {number} */ max) => `Punkte bisher: ${score} von ${max}`,
  needsFile: (/** @type {string} */ name) =>
    `Dieser Link gehört zur Aufgabe „${name}“. Öffne ihre Aufgabendatei oder ziehe sie auf die Seite.`,
};

/** The challenges and the grader's explanations, by their English text. */
export const grading = {
  'Make every node learn every update, whatever gets lost.':
    'Jeder Knoten soll alles erfahren, was auch verloren geht.',
  'Four nodes': 'Vier Knoten',
  'Nothing invented': 'Nichts erfunden',
  'Lost messages': 'Verlorene Nachrichten',
  'A node restarts': 'Ein Knoten startet neu',
  '200 nodes': '200 Knoten',
  'Byte budget': 'Wenige Bytes',
  '100 nodes': '100 Knoten',
  'Imperfect 3D grid': 'Unvollkommenes 3D-Gitter',
  'Two seconds': 'Zwei Sekunden',
  'Twenty messages': 'Zwanzig Nachrichten',
  '50 nodes': '50 Knoten',
  'Full network': 'Volles Netz',
  '3D grid': '3D-Gitter',
  'Random IDs': 'Zufällige IDs',
  'Gives each node a random ID that ends in its node number: on node 3, me might be 47003.':
    'Gibt jedem Knoten eine zufällige ID, die auf seine Nummer endet: Bei Knoten 3 ist me etwa 47003.',
  'These nodes push each update once, so a node that misses it never catches up. Add anti-entropy. Any node may crash, and writes may come at any time.':
    'Diese Knoten senden jedes Update nur einmal; ein verpasstes fehlt für immer. Ergänze Anti-Entropy. Jeder Knoten kann abstürzen, und Clients können jederzeit schreiben.',
  'Compute the average without collecting all the values.': 'Berechne den Mittelwert, ohne alle Werte zu sammeln.',
  'Each node starts with one random number: its ID, me. Make the variable average on every node come within 1% of the average of all IDs. Send only to neighbors, and at most 200 bytes per message.':
    'Jeder Knoten beginnt mit einer Zufallszahl: seiner ID, me. Die Variable average soll überall auf 1 % genau den Mittelwert aller IDs enthalten. Sende nur an Nachbarn und höchstens 200 Bytes pro Nachricht.',
  'Broadcast each write in two seconds with under 20 messages.':
    'Verteile jedes Update in zwei Sekunden mit unter 20 Nachrichten.',
  'Clients make ten writes per second across 25 nodes, and every message takes 100 ms. Deliver each write to every node within two seconds, using fewer than 20 messages per write.':
    'Clients schreiben zehn Updates pro Sekunde auf 25 Knoten, und jede Nachricht braucht 100 ms. Bringe jedes Update in zwei Sekunden zu allen Knoten, mit weniger als 20 Nachrichten pro Update.',
  'Keep an accurate list of the nodes that are alive.': 'Führe eine korrekte Liste der laufenden Knoten.',
  'Make each node list the live nodes, including itself, in its variable alive. Every list must be complete after 12 seconds and reflect a crash or a restart within 20 seconds. Never drop a live node.':
    'Jeder Knoten soll in seiner Variable alive die laufenden Knoten führen, auch sich selbst. Jede Liste muss nach 12 Sekunden vollständig sein und Abstürze und Neustarts binnen 20 Sekunden zeigen. Streiche nie einen laufenden Knoten.',
  'Spread every update by pull alone.': 'Verbreite jedes Update allein per Pull.',
  'A node may send updates only in reply to a request, one reply per request. A request must not contain entries from the known dict. Every node must still learn every update.':
    'Ein Knoten darf Updates nur als Antwort auf eine Anfrage senden, eine Antwort pro Anfrage. Eine Anfrage darf keine Einträge aus known enthalten. Trotzdem muss jeder Knoten jedes Update erhalten.',
  'Stop sending once every node has every update.': 'Höre auf zu senden, sobald jeder Knoten jedes Update hat.',
  'These nodes repair every loss but never stop sending. Make them go silent once every node has every update, and start again when a client writes.':
    'Diese Knoten gleichen jeden Verlust aus, senden aber ohne Ende. Lass sie verstummen, sobald jeder Knoten jedes Update hat, und wieder beginnen, wenn ein Client schreibt.',
  'Spread one rumor to every node, in any topology.': 'Bringe ein Gerücht zu jedem Knoten, in jeder Topologie.',
  'A node may send only to its neighbors. Once it has heard the rumor ten times, it must stop spreading it.':
    'Ein Knoten darf nur an seine Nachbarn senden. Hat er das Gerücht zehnmal gehört, darf er es nicht mehr verbreiten.',
  'Network partition': 'Netzwerkpartition',
  'Nodes stay dead': 'Knoten bleiben aus',
  'Write after restart': 'Update nach Neustart',
  'Many writes': 'Viele Updates',
  'Late writes': 'Späte Updates',
  'Random faults': 'Zufällige Störungen',
  'Blocked requests': 'Blockierte Anfragen',
  'Ten nodes join': 'Zehn Knoten treten bei',
  'One node crashes': 'Ein Knoten stürzt ab',
  'Half the nodes crash': 'Die Hälfte stürzt ab',
  'Node # crashed: #': 'Knoten # ist abgestürzt: #',
  'message storm: on_message() multiplies messages that contain nothing new':
    'Nachrichtensturm: on_message() vervielfacht Nachrichten, die nichts Neues enthalten',
  'this node sent # messages within a second; the limit is #':
    'Dieser Knoten hat in einer Sekunde # Nachrichten gesendet; erlaubt sind #',
  'At #, node # held # values; its memory budget is #.':
    'Bei # hatte Knoten # insgesamt # Werte; sein Speicherbudget beträgt #.',
  'Step budget exceeded: the nodes ran # steps between # and #.':
    'Schrittbudget überschritten: Die Knoten haben # Schritte zwischen # und # ausgeführt.',
  'The longest call took # steps, on node #.': 'Der längste Aufruf brauchte # Schritte, auf Knoten #.',
  'Message budget exceeded: the nodes sent # messages between # and #.':
    'Nachrichtenbudget überschritten: Die Knoten haben # Nachrichten zwischen # und # gesendet.',
  'Byte budget exceeded: the nodes sent # messages between # and #.':
    'Bytebudget überschritten: Die Knoten haben # Nachrichten zwischen # und # gesendet.',
  'Together they had # bytes.': 'Zusammen hatten sie # Bytes.',
  'Of these, # followed # or more on_message() calls in a row.':
    'Davon folgten # auf mindestens # Aufrufe von on_message() in Folge.',
  'That is # per node per second; the budget is #.': 'Das sind # pro Knoten und Sekunde; das Budget beträgt #.',
  'That is # per node in less than a second; the budget is # per second.':
    'Das sind # pro Knoten in weniger als einer Sekunde; das Budget beträgt # pro Sekunde.',
  'End these chains: send from on_tick(), or reply only when there is something new.':
    'Beende diese Ketten: Sende aus on_tick(), oder antworte nur, wenn es etwas Neues gibt.',
  'Node # had the update but removed it from known at #.':
    'Knoten # hatte das Update, hat es aber bei # aus known entfernt.',
  'Node # had the update but removed it from known at #, on a message from node #.':
    'Knoten # hatte das Update, hat es aber bei # aus known entfernt, nach einer Nachricht von Knoten #.',
  'Node # overwrote the update with a value that is not a version number at #.':
    'Knoten # hat das Update bei # mit einem Wert überschrieben, der keine Versionsnummer ist.',
  'Node # overwrote the update with a value that is not a version number at #, on a message from node #.':
    'Knoten # hat das Update bei # nach einer Nachricht von Knoten # mit einem Wert überschrieben, ' +
    'der keine Versionsnummer ist.',
  'Node # overwrote the update with the older # at #.':
    'Knoten # hat das Update mit dem älteren # überschrieben, bei #.',
  'Node # overwrote the update with the older # at #, on a message from node #.':
    'Knoten # hat das Update mit dem älteren # überschrieben, bei #, nach einer Nachricht von Knoten #.',
  'Node # overwrote # with the older # at #.': 'Knoten # hat # mit dem älteren # überschrieben, bei #.',
  'Node # overwrote # with the older # at #, on a message from node #.':
    'Knoten # hat # mit dem älteren # überschrieben, bei #, nach einer Nachricht von Knoten #.',
  'That was its own write.': 'Er hatte es selbst geschrieben.',
  'No running node has it any more.': 'Kein laufender Knoten hat es mehr.',
  'Node # received that value from node # at # but did not store it in known.':
    'Knoten # hat diesen Wert von Knoten # bei # erhalten, aber nicht in known gespeichert.',
  'Node # had the update but did not reply to node # at #.':
    'Knoten # hatte das Update, hat Knoten # aber bei # nicht geantwortet.',
  'Node # stored that value first, at #.': 'Knoten # hat diesen Wert zuerst gespeichert, bei #.',
  'Line # assigns to a local variable named #, not to the global one.':
    'Zeile # setzt eine lokale Variable namens #, nicht die globale.',
  'Add “global #” at the top of #().': 'Ergänze „global #“ am Anfang von #().',
  'No message has reached node # since it started.': 'Seit seinem Start hat keine Nachricht Knoten # erreicht.',
  'No message that node # received changed any of its variables.':
    'Keine Nachricht an Knoten # hat eine seiner Variablen geändert.',
  'Node # has not changed # since it started.': 'Knoten # hat # seit seinem Start nicht geändert.',
  'Node # removed node # from alive at #.': 'Knoten # hat Knoten # bei # aus alive entfernt.',
  'Node # added node # to alive at #, after that crash.':
    'Knoten # hat Knoten # bei # in alive aufgenommen, nach diesem Absturz.',
  'The reply from node # at # changed none of its variables.':
    'Die Antwort von Knoten # bei # hat keine seiner Variablen geändert.',
  'Message storm: the nodes sent # messages between # and #.':
    'Nachrichtensturm: Die Knoten haben # Nachrichten zwischen # und # gesendet.',
  'Your messages multiply: on_message() sent # of them.':
    'Deine Nachrichten vervielfachen sich: # davon kamen aus on_message().',
  'Forward or reply only when there is something new.': 'Leite nur weiter oder antworte nur, wenn es etwas Neues gibt.',
  'At #, node # is missing #, written at #.': 'Bei # fehlt Knoten # das Update #, geschrieben bei #.',
  'The call to on_write() did not store that value in known.':
    'Der Aufruf von on_write() hat diesen Wert nicht in known gespeichert.',
  'Node # had restarted at #.': 'Knoten # war bei # neu gestartet.',
  'It received that value from node # at # but did not store it in known.':
    'Er hat diesen Wert von Knoten # bei # erhalten, aber nicht in known gespeichert.',
  'No message reached node # after that.': 'Danach hat keine Nachricht Knoten # erreicht.',
  'Node # received one message after that but did not learn the update from it.':
    'Knoten # hat danach eine Nachricht erhalten, das Update daraus aber nicht erfahren.',
  'Node # received # messages after that but did not learn the update from them.':
    'Knoten # hat danach # Nachrichten erhalten, das Update daraus aber nicht erfahren.',
  'No node sent any message.': 'Kein Knoten hat eine Nachricht gesendet.',
  'The nodes stopped sending at #.': 'Die Knoten haben bei # aufgehört zu senden.',
  'It lost its memory when it crashed at #.': 'Beim Absturz bei # hat er seinen Speicher verloren.',
  'Node # sent it at #, but the message was lost.': 'Knoten # hat es bei # gesendet, aber die Nachricht ging verloren.',
  'Node # sent it at #, but a partition blocked the message.':
    'Knoten # hat es bei # gesendet, aber eine Partition hat die Nachricht blockiert.',
  'Node # sent it at #, but node # was down.': 'Knoten # hat es bei # gesendet, aber Knoten # war ausgefallen.',
  'Node # sent it at #, but a full queue dropped the message.':
    'Knoten # hat es bei # gesendet, aber eine volle Warteschlange hat die Nachricht verworfen.',
  'Node # sent it at #, too late to arrive in time.':
    'Knoten # hat es bei # gesendet, zu spät, um rechtzeitig anzukommen.',
  'Of the last # messages, # went to node #, which has been down since #.':
    'Von den letzten # Nachrichten gingen # an Knoten #, der bei # ausgefallen ist.',
  'Node # needs a global dict named known that maps keys to numbers.':
    'Knoten # braucht ein globales Dict namens known, das Schlüsseln Zahlen zuordnet.',
  'Node # has # = # in known, which no client wrote.': 'Knoten # hat # = # in known, was kein Client geschrieben hat.',
  'The update #, written at #, did not reach node # within # ms.':
    'Das Update #, geschrieben bei #, hat Knoten # nicht binnen # ms erreicht.',
  'Node # needs a global number named average.': 'Knoten # braucht eine globale Zahl namens average.',
  'At #, node # estimates #, but the average is #.': 'Bei # schätzt Knoten # den Wert #, aber der Mittelwert ist #.',
  "Line # defines send, which replaces the simulator's send(), so no node can send a message.":
    'Zeile # definiert send und ersetzt damit send() des Simulators, also kann kein Knoten eine Nachricht senden.',
  'Give yours another name.': 'Wähle einen anderen Namen.',
  'Node # lists the text # as alive, but IDs are numbers.': 'Knoten # führt den Text # in alive, aber IDs sind Zahlen.',
  "Convert it with int(); JSON, for example, turns a dict's keys into text.":
    'Wandle ihn mit int() um; JSON etwa macht aus den Schlüsseln eines Dicts Text.',
  'Node # lists # as alive, but an ID is an int.': 'Knoten # führt # in alive, aber eine ID ist ein int.',
  'The other nodes agree with it.': 'Die anderen Knoten stimmen mit ihm überein.',
  'Check that the sum is conserved: a node must give up what it sends.':
    'Prüfe, ob die Summe erhalten bleibt: Was ein Knoten sendet, muss er abgeben.',
  'on_write() never stores its value in known, where the simulator looks for it. Add known[key] = value.':
    'on_write() speichert seinen Wert nie in known, wo der Simulator ihn sucht. Ergänze known[key] = value.',
  'Node # needs a global list named alive.': 'Knoten # braucht eine globale Liste namens alive.',
  'Node # lists # as alive, but there is no such node.': 'Knoten # führt # in alive, aber diesen Knoten gibt es nicht.',
  'At #, node # does not list node #, which is alive.': 'Bei # fehlt in der Liste von Knoten # der laufende Knoten #.',
  'At #, node # does not list node #, which restarted at #.':
    'Bei # fehlt in der Liste von Knoten # der Knoten #, der bei # neu gestartet ist.',
  'At #, node # lists node #, which crashed at #.': 'Bei # führt Knoten # den Knoten #, der bei # abgestürzt ist.',
  'The average node had sent # bytes by #; the limit for the run is #.':
    'Im Mittel hatte jeder Knoten # Bytes bis # gesendet; im ganzen Lauf sind # erlaubt.',
  'Send less while nodes agree: comparing checksum(known) takes only a few bytes.':
    'Sende weniger, solange die Knoten übereinstimmen: checksum(known) zu vergleichen kostet nur wenige Bytes.',
  'The nodes sent # messages per write; they must send fewer than #.':
    'Die Knoten haben # Nachrichten pro Update gesendet; es müssen weniger als # sein.',
  'At #, node # sent a message of # bytes; the limit is #.':
    'Bei # hat Knoten # eine Nachricht mit # Bytes gesendet; erlaubt sind #.',
  'At #, node # sent a message to node #; the nodes must be silent from # on.':
    'Bei # hat Knoten # an Knoten # gesendet; ab # müssen die Knoten schweigen.',
  'At #, node # sent a message to node #, which is not its neighbor.':
    'Bei # hat Knoten # an Knoten # gesendet, der nicht sein Nachbar ist.',
  'At #, node # sent an update to node # without an open request from it.':
    'Bei # hat Knoten # ein Update an Knoten # gesendet, ohne offene Anfrage von ihm.',
  'At #, node # learned # before any of its requests had arrived.':
    'Bei # hat Knoten # das Update # erfahren, bevor eine Anfrage von ihm angekommen war.',
  'Node # had received # messages from informed nodes by # but was still sending at #.':
    'Knoten # hatte # Nachrichten informierter Knoten bis # erhalten, sendete aber noch bei #.',
  'Node # had heard the rumor # times by # but sent it again at #.':
    'Knoten # hatte das Gerücht #-mal bis # gehört, sendete es aber bei # erneut.',
};

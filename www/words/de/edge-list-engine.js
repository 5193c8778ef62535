/** Errors and notes about an edge list, by their English text. */
export default {
  'An edge list can have at most # MiB.': 'Eine Kantenliste darf höchstens # MiB groß sein.',
  'An edge list can have at most # rows.': 'Eine Kantenliste darf höchstens # Zeilen haben.',
  'An edge list can have at most # links and # nodes.':
    'Eine Kantenliste darf höchstens # Verbindungen und # Knoten haben.',
  'This file has no links. List one per line, as in “1 2”.':
    'Diese Datei enthält keine Verbindungen. Schreib eine pro Zeile, etwa „1 2“.',
  'This is #. Save it as an edge list, with one link per line.':
    'Das ist #. Speichere den Graphen als Kantenliste, mit einer Verbindung pro Zeile.',
  'a Matrix Market matrix': 'eine Matrix-Market-Matrix',
  'an LGL file': 'eine LGL-Datei',
  'a LEDA file': 'eine LEDA-Datei',
  'a DIMACS file': 'eine DIMACS-Datei',
  'a Pajek file': 'eine Pajek-Datei',
  'a GML or DOT file': 'eine GML- oder DOT-Datei',
  'A quotation mark is not closed.': 'Ein schließendes Anführungszeichen fehlt.',
  'This looks like a matrix. List one link per line instead, as in “1 2”.':
    'Das sieht nach einer Matrix aus. Schreib stattdessen eine Verbindung pro Zeile, etwa „1 2“.',
  'It is unclear which columns are the nodes. Name them “source” and “target”.':
    'Es ist unklar, welche Spalten die Knoten sind. Nenn sie „source“ und „target“.',
  'This row has more columns than the header. Name every column.':
    'Diese Zeile hat mehr Spalten als die Kopfzeile. Benenne jede Spalte.',
  'This could be a header or a link: “#” is also a node. Start the file with a header whose names no node has, such as “from” and “to”.':
    'Das kann eine Kopfzeile oder eine Verbindung sein: „#“ ist auch ein Knoten. Beginne die Datei mit Spaltennamen, die kein Knoten trägt, etwa „from“ und „to“.',
  '“#” and “#” could be a header or a link. Start a header with #; above a link, add a header with the columns “source” and “target”.':
    '„#“ und „#“ können eine Kopfzeile oder eine Verbindung sein. Beginne eine Kopfzeile mit #; ist es eine Verbindung, ergänze eine Kopfzeile mit den Spalten „source“ und „target“.',
  'It is unclear which words are the two nodes. Write only those, with a comma between them.':
    'Es ist unklar, welche Wörter die beiden Knoten sind. Schreib nur diese, mit einem Komma dazwischen.',
  'This row has # columns and line # has #, as in an adjacency list or with missing weights. List one link per line, under a header such as “source”, “target” and “weight”.':
    'Diese Zeile hat # Spalten und Zeile # hat #, wie in einer Adjazenzliste oder bei fehlenden Gewichten. Schreib eine Verbindung pro Zeile, unter einer Kopfzeile wie „source“, „target“ und „weight“.',
  'This has one node and its attributes, as in a multiline adjacency list. List one link per line.':
    'Hier steht ein Knoten mit Attributen, wie in einer mehrzeiligen Adjazenzliste. Schreib eine Verbindung pro Zeile.',
  'Columns # and 3 share their ids, so column # may be a time or a label. In a header, name the columns of nodes “source” and “target”.':
    'Die Spalten # und 3 haben gemeinsame IDs, also ist Spalte # vielleicht eine Zeit oder eine Beschriftung. Nenn die Knotenspalten in einer Kopfzeile „source“ und „target“.',
  'A node is missing, because its column is empty. Fill it in, or delete the row.':
    'Ein Knoten fehlt, denn seine Spalte ist leer. Trag ihn ein oder lösch die Zeile.',
  'A bracket is not closed. Close it, or put its field in double quotes.':
    'Eine schließende Klammer fehlt. Ergänze sie, oder setz das Feld in doppelte Anführungszeichen.',
  'Brackets enclose a separator, so the columns are unclear. Put each name in double quotes.':
    'Klammern umschließen ein Trennzeichen, daher sind die Spalten unklar. Setz jeden Namen in doppelte Anführungszeichen.',
  '“#” could be a name or several numbers. Put a name in double quotes.':
    '„#“ kann ein Name oder mehrere Zahlen sein. Setz einen Namen in doppelte Anführungszeichen.',
  'An edge list can have at most # columns.': 'Eine Kantenliste darf höchstens # Spalten haben.',
  'This line is longer than # MiB. List one link per line.':
    'Diese Zeile ist länger als # MiB. Schreib eine Verbindung pro Zeile.',
  'The topology has # names, but only # nodes.': 'Die Topologie hat # Namen, aber nur # Knoten.',
  'Invalid node name “#”. Use percent-encoding, as in “Ann%20Lee”.':
    'Ungültiger Knotenname „#“. Verwende Prozentkodierung, etwa „Ann%20Lee“.',
  'One column has names and the other numbers. If both are nodes, add a header with the columns “source” and “target”.':
    'Eine Spalte enthält Namen, die andere Zahlen. Wenn beides Knoten sind, ergänze eine Kopfzeile mit den Spalten „source“ und „target“.',
  'This could be a link, or the counts of nodes and links. Start counts with #; above a link, add a header with the columns “source” and “target”.':
    'Das kann eine Verbindung sein oder die Anzahl der Knoten und Verbindungen. Setz vor Anzahlen ein #; ist es eine Verbindung, ergänze eine Kopfzeile mit den Spalten „source“ und „target“.',
  'Expected two nodes, separated by a space, tab, comma or semicolon. Start other text with #.':
    'Erwartet werden zwei Knoten, getrennt durch Leerzeichen, Tab, Komma oder Semikolon. Beginne anderen Text mit #.',
  '“#” is not a node. Use a name, or a whole number without separators.':
    '„#“ ist kein Knoten. Nimm einen Namen oder eine ganze Zahl ohne Trennzeichen.',
  '“#” is not a number, but most other nodes are.': '„#“ ist keine Zahl, anders als die meisten Knoten.',

  // The summary is joined from parts, so a `#` at either end of a key may stand for the other parts.
  '# nodes and # two-way links. #': '# Knoten und # beidseitige Verbindungen. #',
  '# nodes and 1 two-way link. #': '# Knoten und 1 beidseitige Verbindung. #',
  '# nodes and # two-way links, from the columns “#” and “#”. #':
    '# Knoten und # beidseitige Verbindungen, aus den Spalten „#“ und „#“. #',
  '# nodes and 1 two-way link, from the columns “#” and “#”. #':
    '# Knoten und 1 beidseitige Verbindung, aus den Spalten „#“ und „#“. #',
  'Nodes keep their numbers.': 'Die Knoten behalten ihre Nummern.',
  'Ids # to # became nodes 1 to #': 'Aus den IDs # bis # wurden die Knoten 1 bis #',
  'The columns are two sets, which became nodes 1 to # and # to #':
    'Die Spalten sind zwei Mengen; daraus wurden die Knoten 1 bis # und # bis #',
  '# The names are too long to keep.': '# Die Namen sind zu lang und werden nicht übernommen.',
  'Nodes are numbered in order of appearance: #': 'Die Knoten sind der Reihe nach nummeriert: #',
  'Nodes are numbered in ascending order: #': 'Die Knoten sind aufsteigend nummeriert: #',
  '# is id #': '# ist ID #',
  '# is “#”#': '# ist „#“#',
  '# and so on.': '# und so weiter.',
  '# Ignored: #': '# Ignoriert: #',
  '# comment line#': '# Kommentarzeile#',
  '# comment lines#': '# Kommentarzeilen#',
  '# header line#': '# Kopfzeile#',
  '# header lines#': '# Kopfzeilen#',
  '# extra column#': '# weitere Spalte#',
  '# extra columns#': '# weitere Spalten#',
  '# repeated or reversed link#': '# doppelte oder umgekehrte Verbindung#',
  '# repeated or reversed links#': '# doppelte oder umgekehrte Verbindungen#',
  '# self-loop.': '# Schleife.',
  '# self-loops.': '# Schleifen.',
  '# Warning: “#” and “#” are different nodes.': '# Achtung: „#“ und „#“ sind verschiedene Knoten.',
  '# Warning: the first two columns share few nodes, if any. If one is a time or a label, name the columns of nodes “source” and “target”.':
    '# Achtung: Die ersten beiden Spalten haben kaum gemeinsame Knoten. Ist eine davon eine Zeit oder Beschriftung, nenn die Knotenspalten „source“ und „target“.',
  '# Warning: if the comments name nodes, this is an LGL file. Save it as an edge list instead.':
    '# Achtung: Falls die Kommentare Knoten nennen, ist das eine LGL-Datei. Speichere sie dann als Kantenliste.',
  "# Warning: each line's first two words were read as its nodes. Put names with spaces in quotes.":
    '# Achtung: Die ersten beiden Wörter jeder Zeile gelten als Knoten. Setz Namen mit Leerzeichen in Anführungszeichen.',
  '# Warning: accents are encoded in two ways, so “#” may appear as two nodes.':
    '# Achtung: Akzente sind auf zwei Arten kodiert, daher kann „#“ als zwei Knoten erscheinen.',
};

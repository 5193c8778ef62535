/** Errors and notes about an edge list, by their English text. */
export default {
  'An edge list can have at most # MiB.': 'Una lista de aristas puede ocupar como máximo # MiB.',
  'An edge list can have at most # rows.': 'Una lista de aristas puede tener como máximo # filas.',
  'An edge list can have at most # links and # nodes.':
    'Una lista de aristas puede tener como máximo # enlaces y # nodos.',
  'This file has no links. List one per line, as in “1 2”.':
    'Este archivo no tiene enlaces. Escribe uno por línea, como «1 2».',
  'This is #. Save it as an edge list, with one link per line.':
    'Esto es #. Guárdalo como lista de aristas, con un enlace por línea.',
  'a Matrix Market matrix': 'una matriz de Matrix Market',
  'an LGL file': 'un archivo LGL',
  'a LEDA file': 'un archivo LEDA',
  'a DIMACS file': 'un archivo DIMACS',
  'a Pajek file': 'un archivo de Pajek',
  'a GML or DOT file': 'un archivo GML o DOT',
  'A quotation mark is not closed.': 'Hay unas comillas sin cerrar.',
  'This looks like a matrix. List one link per line instead, as in “1 2”.':
    'Esto parece una matriz. Escribe un enlace por línea, como «1 2».',
  'It is unclear which columns are the nodes. Name them “source” and “target”.':
    'No está claro qué columnas son los nodos. Llámalas «source» y «target».',
  'This row has more columns than the header. Name every column.':
    'Esta fila tiene más columnas que la cabecera. Pon nombre a todas.',
  'This could be a header or a link: “#” is also a node. Start the file with a header whose names no node has, such as “from” and “to”.':
    'Puede ser una cabecera o un enlace: «#» también es un nodo. Empieza el archivo con nombres de columna que ningún nodo tenga, como «from» y «to».',
  '“#” and “#” could be a header or a link. Start a header with #; above a link, add a header with the columns “source” and “target”.':
    '«#» y «#» pueden ser una cabecera o un enlace. Si es una cabecera, antepón #; si es un enlace, añade una cabecera con las columnas «source» y «target».',
  'It is unclear which words are the two nodes. Write only those, with a comma between them.':
    'No está claro qué palabras son los dos nodos. Escribe solo esas, separadas por una coma.',
  'This row has # columns and line # has #, as in an adjacency list or with missing weights. List one link per line, under a header such as “source”, “target” and “weight”.':
    'Esta fila tiene # columnas y la línea # tiene #, como en una lista de adyacencia o cuando faltan pesos. Escribe un enlace por línea, bajo una cabecera como «source», «target» y «weight».',
  'This has one node and its attributes, as in a multiline adjacency list. List one link per line.':
    'Aquí hay un nodo y sus atributos, como en una lista de adyacencia multilínea. Escribe un enlace por línea.',
  'Columns # and 3 share their ids, so column # may be a time or a label. In a header, name the columns of nodes “source” and “target”.':
    'Las columnas # y 3 comparten sus ID, así que la columna # puede ser un tiempo o una etiqueta. En una cabecera, llama «source» y «target» a las columnas de nodos.',
  'A node is missing, because its column is empty. Fill it in, or delete the row.':
    'Falta un nodo, porque su columna está vacía. Rellénala o borra la fila.',
  'A bracket is not closed. Close it, or put its field in double quotes.':
    'Hay un paréntesis sin cerrar. Ciérralo o pon su campo entre comillas dobles.',
  'Brackets enclose a separator, so the columns are unclear. Put each name in double quotes.':
    'Hay un separador entre paréntesis, así que las columnas no están claras. Pon cada nombre entre comillas dobles.',
  '“#” could be a name or several numbers. Put a name in double quotes.':
    '«#» puede ser un nombre o varios números. Si es un nombre, ponlo entre comillas dobles.',
  'An edge list can have at most # columns.': 'Una lista de aristas puede tener como máximo # columnas.',
  'This line is longer than # MiB. List one link per line.':
    'Esta línea ocupa más de # MiB. Escribe un enlace por línea.',
  'The topology has # names, but only # nodes.': 'La topología tiene # nombres, pero solo # nodos.',
  'Invalid node name “#”. Use percent-encoding, as in “Ann%20Lee”.':
    'Nombre de nodo no válido: «#». Usa codificación porcentual, como «Ann%20Lee».',
  'One column has names and the other numbers. If both are nodes, add a header with the columns “source” and “target”.':
    'Una columna tiene nombres y la otra, números. Si ambas son nodos, añade una cabecera con las columnas «source» y «target».',
  'This could be a link, or the counts of nodes and links. Start counts with #; above a link, add a header with the columns “source” and “target”.':
    'Puede ser un enlace, o los totales de nodos y enlaces. Si son totales, antepón #; si es un enlace, añade una cabecera con las columnas «source» y «target».',
  'Expected two nodes, separated by a space, tab, comma or semicolon. Start other text with #.':
    'Se esperaban dos nodos, separados por espacio, tabulador, coma o punto y coma. Empieza cualquier otro texto con #.',
  '“#” is not a node. Use a name, or a whole number without separators.':
    '«#» no es un nodo. Usa un nombre o un entero sin separadores.',
  '“#” is not a number, but most other nodes are.': '«#» no es un número, a diferencia de la mayoría de los nodos.',

  // The summary is joined from parts, so a `#` at either end of a key may stand for the other parts.
  '# nodes and # two-way links. #': '# nodos y # enlaces bidireccionales. #',
  '# nodes and 1 two-way link. #': '# nodos y 1 enlace bidireccional. #',
  '# nodes and # two-way links, from the columns “#” and “#”. #':
    '# nodos y # enlaces bidireccionales, de las columnas «#» y «#». #',
  '# nodes and 1 two-way link, from the columns “#” and “#”. #':
    '# nodos y 1 enlace bidireccional, de las columnas «#» y «#». #',
  'Nodes keep their numbers.': 'Los nodos conservan sus números.',
  'Ids # to # became nodes 1 to #': 'Los ID del # al # son ahora los nodos del 1 al #',
  'The columns are two sets, which became nodes 1 to # and # to #':
    'Las columnas son dos conjuntos, que ahora son los nodos del 1 al # y del # al #',
  '# The names are too long to keep.': '# Los nombres son demasiado largos para conservarlos.',
  'Nodes are numbered in order of appearance: #': 'Los nodos se numeran por orden de aparición: #',
  'Nodes are numbered in ascending order: #': 'Los nodos se numeran en orden ascendente: #',
  '# is id #': '# es el ID #',
  '# is “#”#': '# es «#»#',
  '# and so on.': '# etc.',
  '# Ignored: #': '# Se ha ignorado: #',
  '# comment line#': '# línea de comentario#',
  '# comment lines#': '# líneas de comentario#',
  '# header line#': '# línea de cabecera#',
  '# header lines#': '# líneas de cabecera#',
  '# extra column#': '# columna adicional#',
  '# extra columns#': '# columnas adicionales#',
  '# repeated or reversed link#': '# enlace repetido o invertido#',
  '# repeated or reversed links#': '# enlaces repetidos o invertidos#',
  '# self-loop.': '# bucle.',
  '# self-loops.': '# bucles.',
  '# Warning: “#” and “#” are different nodes.': '# Atención: «#» y «#» son nodos distintos.',
  '# Warning: the first two columns share few nodes, if any. If one is a time or a label, name the columns of nodes “source” and “target”.':
    '# Atención: las dos primeras columnas apenas comparten nodos. Si una es un tiempo o una etiqueta, llama «source» y «target» a las columnas de nodos.',
  '# Warning: if the comments name nodes, this is an LGL file. Save it as an edge list instead.':
    '# Aviso: si los comentarios nombran nodos, es un archivo LGL. En ese caso, guárdalo como lista de aristas.',
  "# Warning: each line's first two words were read as its nodes. Put names with spaces in quotes.":
    '# Aviso: las dos primeras palabras de cada línea se leyeron como nodos. Pon entre comillas los nombres con espacios.',
  '# Warning: accents are encoded in two ways, so “#” may appear as two nodes.':
    '# Atención: los acentos están codificados de dos formas, así que «#» puede aparecer como dos nodos.',
};

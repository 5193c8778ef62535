/** Teachers' own lessons, course plans and handouts. */
import { numbersIn } from '../numbers.js';

const { plural } = numbersIn('es-ES');

export default {
  myLessons: {
    title: 'Mis lecciones',
    fromRun: 'Crear una lección con esta ejecución',
    openFile: 'Abrir una lección',
    openFolder: 'Abrir su carpeta',
    severalLessons: (/** @type {string} */ names) =>
      `Hay varias lecciones: ${names}. Suelta una de ellas junto con la carpeta o sus imágenes.`,
    imageSize: (/** @type {string} */ size, /** @type {string} */ limit) =>
      `Las imágenes de esta lección ocupan ${size} y el límite es ${limit}. Redúcelas u omite algunas.`,
    imagesAlone: 'No hay ninguna lección entre estos archivos. Abre las imágenes junto con su archivo Markdown.',
    imagesUnused: 'Estos archivos no añaden ninguna imagen. Sus nombres deben coincidir con los del Markdown.',
    imagesUnsaved: 'Este navegador no pudo guardar las imágenes. Guarda la lección como Markdown o HTML.',
    noNotes:
      'Esta es la copia para estudiantes, sin notas. Para ver las tuyas, abre el archivo de la lección o la página de «Guardar mi copia».',
    fullScreen: 'Para la pantalla completa, haz clic en la otra ventana.',
    untitled: 'Lección sin título',
    editor: 'Editar la lección',
    stored: 'Los cambios se guardan en este navegador, en Lecciones.',
    mayExpire: 'Safari puede borrar lo guardado tras una semana. Usa Guardar como Markdown para tener una copia.',
    unsaved: 'El navegador no ha podido guardar los cambios. Guarda un archivo antes de salir.',
    name: 'Título',
    step: (/** @type {number} */ step) => `Paso ${step}`,
    play: 'Iniciar la lección',
    share: 'Compartir…',
    edit: 'Editar',
    editCaptions: 'Editar los textos',
    editSource: 'Editar el Markdown',
    delete: 'Eliminar',
    confirmDelete: (/** @type {string} */ name) => `¿Eliminar «${name}»?`,
    confirmReplace: (/** @type {string} */ name) =>
      `¿Sustituir tu lección «${name}» por este archivo? Cancelar conserva ambas.`,
    syntax: (/** @type {string} */ limit) =>
      `## Paso · > Nota · - [ ] Respuesta incorrecta · - [x] Respuesta correcta · Hasta ${limit}`,
    exactTimes:
      'Los tiempos son exactos para que la lección repita tu ejecución. Redondearlos puede cambiar el resultado.',
    captions: {
      truncated: 'El resto de la ejecución no cabe en una lección.',
      start: 'El clúster arranca.',
      inject: ['El nodo # recibe una actualización.', 'Los nodos # reciben una actualización.'],
      kill: ['El nodo # se cae.', 'Los nodos # se caen.'],
      restart: ['El nodo # se reinicia.', 'Los nodos # se reinician.'],
      partition: 'La red se particiona.',
      heal: 'La red se restablece.',
      repairOn: 'Empieza la antientropía.',
      repairOff: 'Termina la antientropía.',
      set: (/** @type {string} */ name, /** @type {string} */ value) => `Cambiamos ${name} a ${value}.`,
    },
  },
  plans: {
    title: 'Planes de clase y fichas',
    plan: 'Plan',
    preset: (/** @type {string} */ minutes) => `Gossip en ${minutes} minutos`,
    all: 'El curso completo',
    untitled: 'Mi plan',
    copy: (/** @type {string} */ name) => `${name} (copia)`,
    create: 'Nuevo plan',
    lesson: 'Otra lección',
    add: 'Añadir',
    up: 'Subir',
    down: 'Bajar',
    remove: 'Quitar',
    total: (/** @type {number} */ lessons, /** @type {number} */ minutes) =>
      `${plural(lessons, { one: '# lección', other: '# lecciones' })}, unos ${minutes} min`,
    start: 'Empezar',
    print: 'Preparar las fichas',
    preparing: (/** @type {number} */ lesson, /** @type {number} */ all) =>
      `Ejecutando la lección ${lesson} de ${all}…`,
    slides: 'Diapositivas de la ficha. Deja fuera las que revelen una respuesta.',
    ready: 'La ficha y las soluciones están listas para imprimir.',
    tooLarge: (/** @type {string} */ limit) => `Un plan admite ${limit} de lecciones propias. Divídelo.`,
  },
  handout: {
    worksheet: 'Ficha',
    key: 'Soluciones',
    print: 'Imprimir',
    student: 'Nombre:',
    goal: 'Objetivo',
    observe: '¿Qué ha pasado y por qué?',
    next: 'Para probar',
  },
  lessonWarnings: {
    title: 'Avisos sobre el archivo',
    count: (/** @type {number} */ count) => plural(count, { one: '# aviso', other: '# avisos' }),
    quote: 'Esta cita es una nota del orador. Para proyectar las citas, añade «quotes: show» a la cabecera.',
    showQuotes: 'Mostrar las citas',
    note: '«Note:» abre una nota del orador; el resto de la diapositiva no se proyecta.',
    noteMark: (/** @type {string} */ mark) => `«${mark}» abre una nota del orador, así que este texto no se proyecta.`,
    folded: 'Este texto está plegado u oculto en tu archivo, así que es una nota del orador.',
    container: (/** @type {string} */ name) =>
      `El texto de este bloque «${name}» se proyecta. Para que sea privado, usa «::: notes».`,
    notHidden: 'Puede que esto esté marcado como oculto, pero se proyecta. Para que sea privado, usa «::: notes».',
    hiddenCell: 'Esta celda no se proyecta, y las celdas nunca se ejecutan. Para mostrar su código, pon «echo: true».',
    hiddenLines:
      'Las líneas de este código que empiezan con «#» o «///» están marcadas como ocultas y no se proyectan.',
    output: 'El código nunca se ejecuta, así que se muestra sin su salida.',
    metadata: 'No se muestran subtítulos, autores, encabezados ni pies de página.',
    property:
      'Esta línea se leyó como propiedad de la diapositiva y no se muestra. Para mostrarla, pon otro texto encima.',
    directive: 'Esta directiva no se admite y se omite.',
    component: 'Este componente o icono no se puede mostrar, así que se quitó su etiqueta.',
    removed: (/** @type {string} */ dialect) =>
      `El archivo se leyó como ${dialect} y aquí se quitó su marcado. Para verlo tal cual, usa \`acentos graves\`.`,
    otherDialect: (/** @type {string} */ dialect) =>
      `Esto se muestra tal cual. Si es marcado de ${dialect}, añade «dialect: ${dialect}» a la cabecera.`,
    unknownMarkup: 'Este marcado no se admite y se muestra tal cual.',
    citation: 'Las citas bibliográficas y las referencias cruzadas no se resuelven, así que se muestra la clave.',
    cells: 'Esta fila tiene más celdas que columnas la tabla. Las que sobran no se muestran.',
    sparseTable: 'Esta tabla tiene muchas más columnas de las que llenan sus filas, así que se muestra como texto.',
    long: 'Este párrafo es demasiado largo o complejo para darle formato, así que su marcado se muestra tal cual.',
    caret: 'Este texto forma parte de la nota «^» anterior y no se proyecta. Ponlo antes de la nota para mostrarlo.',
    goal: 'El texto bajo el título es el objetivo en las fichas. Para proyectarlo, ponle un encabezado «##».',
    missingImage: 'Falta esta imagen. Abre la lección con sus imágenes o su carpeta.',
    remoteImage: 'Nunca se descargan imágenes de la web. Usa una copia local.',
    addImages: 'Añadir imágenes…',
    link: 'Solo las direcciones web y de correo son enlaces. Este se muestra como texto.',
    skipped: 'Este contenido incrustado no se puede mostrar y se omite.',
    diagram: 'Este diagrama se muestra como código. Para dibujarlo, expórtalo como imagen.',
    hidden: 'Esta diapositiva está oculta y se omite.',
    hiddenBlock: 'Esta diapositiva está oculta, pero su bloque gossip se ejecuta. Para omitirlo, borra el bloque.',
    comment: 'A este comentario le falta -->; el resto de la diapositiva es una nota.',
    checklist: 'Se muestra como lista de tareas. Una pregunta tiene de 2 a 5 respuestas y una sola [x].',
    lettered: 'Se muestra como texto. Para que la clase elija, escribe «- [ ] Mal» y «- [x] Bien».',
    noSetup: 'Este archivo no tiene bloques ```gossip, así que no se simula nada.',
    steps: (/** @type {number} */ limit) => `Una lección admite hasta ${limit} pasos. Se omite el resto.`,
    sliderSame: (/** @type {string} */ name) => `Todos los valores de «${name}» parecen dar la misma ejecución.`,
    braces: 'Pon las llaves literales entre `acentos graves`.',
    footnote: (/** @type {string} */ label) =>
      `Esta nota al pie no tiene texto. Añade una línea que empiece con «[^${label}]:».`,
    tex: (/** @type {string} */ command) => `No se puede mostrar el comando LaTeX ${command}. Escríbelo como texto.`,
    entity: (/** @type {string} */ entity) =>
      `No se reconoce la entidad HTML ${entity}. Escribe el carácter directamente.`,
  },
  lessonErrors: {
    at: (/** @type {number} */ line, /** @type {string} */ message) => `Línea ${line}: ${message}`,
    unknown: (/** @type {string} */ word) => `No se reconoce «${word}».`,
    didYouMean: (/** @type {string} */ word) => `¿Querías decir «${word}»?`,
    choices: (/** @type {string} */ all) => `Prueba con: ${all}.`,
    size: (/** @type {string} */ limit) => `Una lección admite hasta ${limit}. Divídela.`,
    title: 'Empieza con un título: «# Mi lección».',
    length: (/** @type {number} */ limit) => `Acorta esta respuesta a ${limit} caracteres.`,
    fence: 'Abre el bloque de órdenes con ```gossip.',
    sliderNodes: (/** @type {string} */ nodes, /** @type {number} */ node) =>
      `La lección muestra el nodo ${node}, que no existe con ${nodes} nodos.`,
    sliderOverridden: (/** @type {string} */ name, /** @type {number} */ line) =>
      `La línea ${line} vuelve a fijar «${name}» y anula el control deslizante.`,
    unclosed: 'Cierra este bloque de código con ```.',
    setup: 'Bajo el título hace falta un bloque ```gossip que empiece con «gossip 8».',
    notSetup: 'Aquí van protocol, nodes, seed, topology y set. Pon las órdenes en un paso «##».',
    value: 'Indica nombre y valor: «set fanout 2».',
    option: 'Escribe cada respuesta como «- [ ] Mal» o «- [x] Bien».',
    options: (/** @type {number} */ limit) => `Una pregunta necesita de 2 a ${limit} respuestas.`,
    correct: 'Marca una sola respuesta con [x].',
    twice: (/** @type {string} */ word) => `Solo cabe un «${word}» por paso. Empieza otro con «##».`,
    sliderStep: 'El control deslizante va en el último paso, que no puede ser una pregunta.',
    sliderValues: (/** @type {number} */ max) =>
      `Escribe un ajuste y de 2 a ${max} valores, como «slider loss 0% 25% 50%».`,
    sliderStart: (/** @type {string} */ name) =>
      `El control deslizante empieza en el valor de la lección. Fija «${name}» en el primer bloque, escrito igual que uno de sus valores.`,
    afterUntil: 'Pon esta orden antes de «until» o en otro paso.',
    views: 'Indica una o dos vistas: «view stage, sequence».',
    focus: (/** @type {number} */ limit, /** @type {number} */ nodes) =>
      `Indica hasta ${limit} nodos del 1 al ${nodes}: «focus 1, 2».`,
    duration: 'Indica la duración en segundos: «duration 5s».',
    usage: {
      card: 'Indica los nodos y, si quieres, las filas: «card 2 role, epoch».',
      timer: 'Indica el nodo y su temporizador: «timer 2 suspicion».',
      tally: 'Indica el nodo y lo que cuenta: «tally 6 votes».',
      place: 'Indica el nodo y su porcentaje horizontal y vertical: «place 1 at 50 20».',
    },
    nodeList: (/** @type {number} */ limit, /** @type {number} */ nodes) =>
      `Indica hasta ${limit} nodos del 1 al ${nodes}.`,
    notReported: (/** @type {string} */ what, /** @type {number} */ node) =>
      `El nodo ${node} no tiene «${what}» en este paso.`,
    several: (/** @type {number} */ count) => `${count} errores`,
    also: (/** @type {number[]} */ lines) =>
      `(También en ${lines.length > 1 ? 'las líneas' : 'la línea'} ${lines.join(', ')}.)`,
    escaped: 'Quita las barras invertidas ante los acentos graves y los corchetes. Quizá vienen de una exportación.',
    quotedBlock: 'Un bloque gossip dentro de una nota o una lista no se ejecuta. Sácalo de ahí.',
    comma: (/** @type {string} */ number) => `Escribe «${number}» con punto decimal: los números no admiten coma.`,
    timed: (/** @type {string} */ word) =>
      `Los pasos usan «until», no «${word}». Espera con «until 1s» y pon las órdenes posteriores en otro paso.`,
    setupOnly: 'Esto va en el primer bloque gossip. Una lección tiene un solo clúster.',
    node: (/** @type {number} */ nodes) => `Los nodos se numeran del 1 al ${nodes}.`,
    never: (/** @type {string} */ wait, /** @type {string} */ time) => `«${wait}» no ocurre en 200 rondas (${time}).`,
    instead: {
      noUpdate: 'Esta condición necesita una actualización de «inject», y no hay ninguna. «put» no cuenta.',
      informed: (/** @type {string} */ informed, /** @type {string} */ up) =>
        `Al final, ${informed} de ${up} nodos activos tienen la última actualización.`,
      spreading: 'La actualización se sigue enviando.',
      noDetector: 'Este protocolo no tiene detector de fallos.',
      beliefs: (
        /** @type {number} */ node,
        /** @type {number} */ alive,
        /** @type {number} */ suspect,
        /** @type {number} */ dead,
      ) => `Veredictos finales sobre el nodo ${node}: ${alive} vivo, ${suspect} sospechoso, ${dead} muerto.`,
      down: (/** @type {number} */ node) => `El nodo ${node} está caído.`,
      events: (/** @type {string} */ events) => `En cambio: ${events}.`,
      nothing: 'No hubo más eventos.',
    },
    timeout: 'Esta lección tarda demasiado en simularse. Usa menos pasos, menos nodos o esperas más cortas.',
  },
};

/** My cluster. Numbers arrive formatted. */

/** @typedef {(...parts: string[]) => string} Phrase */

export default {
  title: 'Mi clúster',
  settings: 'Ajustes',
  paste: 'Pega tu configuración o suelta aquí sus archivos',
  change: 'Cambiar la configuración',
  openFiles: 'Abrir archivos …',
  usual: 'O consulta los valores predeterminados de',
  used: 'usado',
  unknown: 'desconocido',
  /** @type {Phrase} */
  ignored: (why) => `ignorado: ${why}`,
  /** @type {Phrase} */
  near: (key) => `¿Querías decir ${key}?`,
  /** @type {Phrase} */
  others: (number) => `Otros ajustes, sin usar: ${number}`,
  /** @type {Phrase} */
  own: (product) => `También se supone para ${product}`,
  many: 'Miembros',
  other: 'otro',
  alone: 'Un solo miembro no tiene con quién hacer gossip. Esta es la respuesta para dos.',
  where: 'Red',
  busy: 'Pausas',
  stays: 'Nada de lo que pegues sale de este navegador.',
  nothing: '¿Qué haría tu clúster?',
  promise: '¿Cuánto tarda en detectarse una caída? ¿Cuánto tráfico es gossip? ¿Qué ajuste importa más?',
  which: '¿Para qué producto es?',
  off: 'El gossip está desactivado o no decide aquí',
  refused: 'No hay respuesta para esta entrada',
  /** @type {Phrase} */
  anyway: (product) => `Simular ${product} con gossip de todos modos`,
  /** @type {Phrase} */
  modeled: (product, version) => `${product}, modelado según la versión ${version}.`,
  /** @type {Phrase} */
  evidence: (evidence) => `Indicios: ${evidence}.`,
  chosen: 'Elegido por ti o por el enlace.',
  /** @type {Phrase} */
  readAs: (product) => `Leer como ${product}`,
  warnings: 'Advertencias',
  dependsOn: 'La respuesta depende de',
  fromFile: 'De tu archivo',
  fromLink: 'Del enlace',
  assumed: 'Supuesto',
  linkNotFinal:
    'Este enlace se creó a partir de la entrada de una herramienta como Helm, no de la configuración final.',
  corrected: 'El modelo se corrigió después de crear este enlace; las cifras pueden variar. Comprueba el producto.',
  /** @type {Phrase} */
  noComparison: (why) => `No se pudo abrir la comparación de este enlace. ${why}`,
  working: 'Simulando caídas …',
  /** @type {Phrase} */
  all: (nodes, time) => `Los ${nodes} miembros se enteran de una caída tras ${time} s.`,
  /** @type {Phrase} */
  never: (nodes) => `Ninguna caída llegó a conocerse en los ${nodes} miembros.`,
  /** @type {Phrase} */
  takeover: (time) => `Una réplica toma el relevo ${time} s después de caer un primario.`,
  /** @type {Phrase} */
  takeoverIfReplica: (time) => `Si un primario tiene réplica, esta toma el relevo ${time} s después de la caída.`,
  noTakeover: 'No hay failover automático.',
  /** @type {Phrase} */
  ring: (component, low, high) => `El anillo marca un ${component} caído como no saludable tras ${low} a ${high} s.`,
  ringZero: 'heartbeat_timeout es 0: las versiones antiguas nunca marcan una instancia y las actuales no admiten 0.',
  ringIgnores:
    'El anillo se rige por heartbeat_timeout e ignora el detector de fallos de memberlist, que funciona así.',
  ringAdvice: 'Mantenlo varias veces mayor que heartbeat_period.',
  /** @type {Phrase} */
  spread: (low, high, runs) => `En el 90 % de ${runs} ejecuciones tardó de ${low} a ${high} s.`,
  /** @type {Phrase} */
  unfinished: (some, all) => `En ${some} de ${all} ejecuciones no ocurrió nunca.`,
  /** @type {Phrase} */
  rareTakeover: (some, all) => `Una réplica toma el relevo solo tras ${some} de ${all} caídas.`,
  /** @type {Phrase} */
  rareAll: (nodes, some, all) => `Los ${nodes} miembros detectan solo ${some} de ${all} caídas.`,
  neverCell: 'nunca',
  /** @type {Phrase} */
  sends: (bytes) => `En reposo, cada miembro envía ${bytes} B/s de gossip.`,
  /** @type {Phrase} */
  update: (time) => `Una actualización, como una salida ordenada, llega a todos tras ${time} s.`,
  /** @type {Phrase} */
  paused: (pause, some, all) =>
    `Un miembro en pausa durante ${pause} fue declarado muerto en ${some} de ${all} ejecuciones.`,
  dots: 'Segundos hasta que todos conocen una caída; cada punto es el 5 % de las ejecuciones',
  now: 'actual',
  before: 'antes',
  trying: 'Probando otros valores para cada ajuste …',
  none: 'Ningún ajuste probado acelera la detección un 10 % sin causar más falsos positivos.',
  /** @type {Phrase} */
  hardCoded: (product) => `Ningún ajuste acelera la detección: los tiempos están fijados en el código de ${product}.`,
  /** @type {Phrase} */
  matters: (key) => `${key} es lo que más importa.`,
  /** @type {Phrase} */
  would: (value, then, now, bytes) => `Con ${value}, tarda ${then} s en vez de ${now} s, con ${bytes} B/s.`,
  /** @type {Phrase} */
  spares: (some, all) => `Un miembro en pausa se declara entonces muerto en ${some} de ${all} ejecuciones.`,
  ringColumn: 'no saludable tras',
  takeoverColumn: 'failover tras',
  knownColumn: 'todos lo saben tras',
  spreadColumn: '90 % de los casos',
  trafficColumn: 'tráfico por miembro',
  /** @type {Phrase} */
  pauseColumn: (pause) => `declarado muerto tras ${pause} de pausa`,
  runsColumn: 'casos',
  /** @type {Phrase} */
  of: (some, all) => `${some} de ${all}`,
  command: 'Ejecutar en la línea de comandos',
  watch: 'Ver cómo ocurre',
  copy: 'Copiar enlace',
  copied: 'Copiado',
  keep: 'Guardar para comparar',
  example: 'gossip_lan {\n  probe_interval = "1s"\n}',
  places: { rack: 'un rack', zones: '3 zonas', continents: '2 continentes' },
};

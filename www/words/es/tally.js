/** The Tally and Timeline views. */

export const tally = {
  title: 'Recuento',
  node: (/** @type {number} */ node) => `Nodo ${node}`,
  voter: (/** @type {number} */ node) => `maestro ${node}`,
  states: {
    none: '–',
    crashed: 'caído',
    subject: 'el sospechoso',
    own: 'espera agotada',
    report: 'aviso recibido',
    asked: 'pedido',
    refused: 'sin voto',
    spent: 'ya votó',
    vote: 'voto',
  },
  total: (/** @type {number} */ count, /** @type {number} */ all) => `${count} de ${all}`,
  majority: 'mayoría',
  needs: (/** @type {number} */ count) => `necesita ${count}`,
  reportsNote: 'Solo cuentan los maestros. Tiempos desde la caída.',
  votesNote: 'Tiempos: llegada de cada petición, desde la caída.',
};

export const phases = {
  title: 'Cronología',
  between: (/** @type {string} */ from, /** @type {string} */ to) => `${from} a ${to}`,
  since: (/** @type {string} */ time) => `desde ${time}`,
  left: (/** @type {string} */ time) => `quedan ${time}`,
  stopped: (/** @type {string} */ time) => `cancelado a los ${time}`,
  never: 'no ocurrió',
};

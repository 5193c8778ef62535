export default {
  name: 'Pérdidas y antientropía',
  goal: 'Predecir el efecto de las pérdidas en una actualización que solo se reenvía unas pocas veces.',
  setup:
    'Una red de 50 nodos pierde la mitad de los mensajes. El nodo que recibe una actualización la envía a cuatro ' +
    'nodos al azar, uno por ronda, y se detiene. El nodo 1 escribe una actualización.',
  steps: {
    meet: 'El nodo 1 difunde «{pizza}», pero cada mensaje se pierde con probabilidad del 50 %.',
    guess: 'El valor circula como rumor: cada nodo lo reenvía cuatro veces y se detiene.',
    spread: [
      'El valor se difunde, aunque se pierde la mitad de los mensajes.',
      'Al final, a {left} de {nodes} nodos les falta el valor.',
    ],
    sends: '¿Por qué? Se agotaron los {sent} envíos, la mayoría perdidos o duplicados.',
    seeds: 'En las 200 ejecuciones faltan nodos. En las de la derecha faltan casi todos.',
    repair: [
      'Antientropía: parejas al azar comparan todos sus datos.',
      'En la antientropía, parejas al azar comparan sus datos. Aquí se pone al día el nodo {last}.',
    ],
    end: 'El rumor cesa y deja huecos. La antientropía los llena.',
  },
  question: '¿Cuántos nodos quedarán sin el valor?',
  options: {
    none: 'Ninguno',
    some: 'Algunos, menos de la mitad',
    most: 'La mayoría',
  },
  result: 'Algunos: {left} esta vez',
  why:
    'Un nodo para tras cuatro envíos, aunque se pierdan: más pérdidas, más huecos. La antientropía nunca se ' +
    'detiene; las pérdidas solo la retrasan.',
  takeaway: 'Un rumor puede omitir nodos. La antientropía lo completa.',
  axis: 'Nodos sin la actualización',
  labels: {
    informed: 'Nodos con la actualización',
    rounds: 'Rondas',
    rumor: 'rumor',
    antiEntropy: 'antientropía, cada 2 rondas',
    sends: '{reached} nodos informados × 4 envíos = {sent} mensajes',
    lost: 'Perdido',
    duplicate: 'Duplicado: el receptor ya tenía el valor',
    useful: 'Llegó a un nodo nuevo (el 1 lo tenía desde el principio)',
    early: 'Primeros envíos perdidos: el rumor se extinguió',
    allData: 'envía todo lo que tiene',
    all: 'los {nodes}',
    stopped: 'faltan {left}; antientropía',
  },
  teacher:
    'La proporción de nodos omitidos se llama residuo (Demers et al. 1987, sección 1.4). Sin pérdidas, esta ' +
    'semilla omite {calm}. Reenviar más veces reduce el residuo, pero nunca garantiza cero. La antientropía ' +
    'converge mientras lleguen algunos mensajes.',
  slider: {
    label: 'Pérdidas',
    result:
      'Con {value} de pérdidas, el rumor omite {left} de {nodes} nodos. Con antientropía, todos lo tienen en ' +
      '{total}.',
  },
  next: 'Desactiva la antientropía e inyecta otro valor.',
};

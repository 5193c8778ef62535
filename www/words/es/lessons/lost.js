export default {
  name: 'Pérdidas y antientropía',
  steps: {
    meet: 'La red de estos 50 nodos pierde la mitad de los mensajes.',
    guess: 'Cada nodo reenvía una actualización cuatro veces y se detiene.',
    spread: [
      'El nodo 1 escribe «{pizza}». Se pierde la mitad de los mensajes.',
      'El gossip ha cesado, y a {left} de {nodes} nodos les falta el valor.',
    ],
    seeds: 'Casi siempre faltan algunos nodos. A veces el rumor se extingue pronto.',
    repair: [
      'Antientropía: parejas al azar comparan todos sus datos.',
      'La antientropía repara todos los nodos que faltaban.',
    ],
    end: 'Las pérdidas dejan huecos, y la antientropía los llena.',
  },
  question: '¿Cuántos nodos quedarán sin el valor?',
  options: {
    none: 'Ninguno',
    some: 'Algunos, menos de la mitad',
    most: 'La mayoría',
  },
  result: '{missed}',
  why:
    'Llegan unos dos de cada cuatro mensajes. El valor se extiende, pero omite algunos nodos. La ' +
    'antientropía nunca se detiene; las pérdidas solo la retrasan.',
  takeaway: 'Los rumores dan rapidez; la antientropía, cobertura total.',
  axis: 'Nodos sin la actualización',
  labels: {
    missed: 'Nodos sin la actualización',
    reliable: 'Sin pérdidas',
    lossy: '50 % de pérdidas',
    repaired: '50 % de pérdidas, con antientropía',
  },
  teacher:
    'La proporción de nodos omitidos se llama residuo (Demers et al. 1987, sección 1.4). Sin pérdidas, esta ' +
    'semilla omite {calm}. Reenviar más veces reduce el residuo, pero nunca garantiza cero. La antientropía ' +
    'converge mientras lleguen algunos mensajes.',
  next: 'Desactiva la antientropía e inyecta otro valor.',
};

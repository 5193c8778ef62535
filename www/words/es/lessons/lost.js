export default {
  name: 'Mensajes perdidos',
  steps: {
    meet: 'Cincuenta nodos y una red mala: se pierden 3 de cada 10 mensajes.',
    guess: 'Quien se lo cuenta a alguien que ya lo sabía deja de contarlo.',
    spread: [
      'El nodo 1 oye «{pizza}». Al principio corre deprisa.',
      'Ya nadie lo cuenta, y {left} de {nodes} no lo oyeron nunca.',
    ],
    repair: [
      'Antientropía: de vez en cuando, dos nodos al azar comparan todo lo que tienen.',
      'Los cincuenta dicen {pizza}.',
    ],
    end: 'El rumor es rápido y barato; la antientropía, lenta y segura. Los sistemas reales usan ambas.',
  },
  question: '¿Cuántos de los cincuenta no lo oyen nunca?',
  options: { none: 'Ninguno', few: 'De 1 a 5', some: 'De 6 a 15', many: 'Más de 15' },
  result: '{missed}',
  why: 'Un rumor que se deja de contar siempre puede saltarse a alguien: llegó a todos en solo el {nobody} de {runs} pruebas. Incluso sin pérdidas, aquí habrían faltado {calm}.',
  axis: 'nodos que no lo oyeron nunca',
  teacher:
    'En los libros, los que faltan se llaman residuo. Cada nodo había enviado {messages} mensajes con la noticia de media. ' +
    'Contarlo más tiempo hace el residuo más pequeño, pero nunca cero seguro; compararlo todo sí, en cualquier red que deje pasar algunos mensajes. ' +
    'Sin pérdidas, la teoría deja fuera a una quinta parte de muchísimos nodos (Demers y otros 1987, sección 1.4).',
  next: 'Apaga la antientropía y cuéntale algo nuevo al nodo 1.',
};

export default {
  name: 'El nodo 3 se cae',
  steps: {
    meet: ['El nodo 1 oye «{pizza}» y lo cuenta.', 'Los cuatro dicen {pizza}.'],
    guess: 'El nodo 3 se cae, y nadie avisa a los demás. Ahora la comida va a ser {sushi}.',
    write: [
      'El nodo 1 oye «{sushi}». Los mensajes al nodo 3 se pierden.',
      'El nodo 4 lo oyó del nodo {teller}, {time} después del cambio.',
    ],
    left: 'Solo el nodo 3 no se ha enterado: en su disco sigue {pizza}.',
  },
  question: '¿Se enterará el nodo 4 de que hay {sushi}?',
  options: { yes: 'Sí', no: 'No', later: 'Solo cuando vuelva el nodo 3' },
  why: 'Las noticias no tienen un camino fijo, así que ningún nodo solo puede cortarlas. En el {around} de las pruebas el nodo 4 lo oye del nodo 2; en las demás, del propio nodo 1.',
  teacher:
    'Los mensajes que acaban en una cruz iban al nodo muerto. Nadie necesita saber que está muerto: los demás siguen hablando. ' +
    'Pregunta qué habría pasado si todas las noticias tuvieran que pasar por el nodo 3.',
  next: 'Apaga también el nodo 2 y cambia otra vez la comida.',
};

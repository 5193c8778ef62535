export default {
  name: 'El rumor envenenado',
  steps: {
    first: [
      'El nodo 1 oye «{pizza}»: palabra número 1. El número más alto es lo más nuevo.',
      'Los ocho dicen {pizza}.',
    ],
    flip: [
      'En un mensaje del nodo 1 cambia un solo bit.',
      'Siguen diciendo {pizza}. Pero ahora es la palabra número {high}.',
    ],
    guess: 'Ahora toca {sushi}: palabra número 2.',
    change: ['El nodo 5 oye «{sushi}».', 'Nadie dice {sushi}, ni siquiera el nodo 5: {high} es más que 2.'],
    restart: [
      'Uno tras otro, los nodos se reinician y lo olvidan todo.',
      'Los ocho vuelven a decir {pizza}. Se lo han dicho los demás.',
    ],
    stop: 'Así que todos tienen que parar a la vez.',
    begin: ['Todos empiezan de cero, y el nodo 5 oye «{sushi}».', 'Los ocho dicen {sushi}.'],
  },
  question: '¿Qué dicen ocho rondas después?',
  options: { new: 'Todos {sushi}', old: 'Todos {pizza}', both: 'Unos esto, otros aquello' },
  why: 'Un nodo cree lo que parece más nuevo, y lo pasa. Con una suma de comprobación, quien recibe el mensaje ve que está dañado, y todos dirían {safe}.',
  teacher:
    'Le pasó a Amazon S3 el 20 de julio de 2008: unos pocos mensajes entre sus servidores llevaban un bit equivocado, y aun así tenían sentido. ' +
    'Los datos de los clientes tenían sumas de comprobación; este cotilleo, no. Amazon tuvo que parar todos los servidores, borrar lo que creían y empezar de nuevo; tardó ocho horas.',
  next: 'Apaga los ocho y enciéndelos de nuevo. ¿Alguien se acuerda de {sushi}?',
};

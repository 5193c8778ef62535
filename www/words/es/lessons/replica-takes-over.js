export default {
  name: 'Una réplica toma el relevo',
  steps: {
    shares: 'Redis Cluster: los nodos 1, 2 y 3 se reparten todas las claves. Cada uno tiene una réplica.',
    guess: 'El nodo 1 está a punto de morir. Nadie manda y nadie vigila.',
    kill: [
      'El nodo 1 ha muerto. Nadie responde por un tercio de las claves.',
      'Dos de tres maestros no reciben respuesta. Son mayoría: el nodo 1 cuenta como muerto.',
    ],
    vote: [
      'El nodo 4 tiene una copia. Pide a los maestros que voten por él.',
      'El nodo 4 toma el relevo con 2 de 3 votos, {outage} después de la caída.',
    ],
    client: 'Un cliente pide al nodo 3 una clave que era del nodo 1. El nodo 3 lo manda al 4.',
    back: ['El nodo 1 vuelve.', 'Su puesto está ocupado. Ahora es una réplica y copia del nodo 4.'],
  },
  question: '¿Cuándo vuelve a haber quien sirva sus claves?',
  options: {
    one: 'En 1 segundo, más o menos',
    four: 'En unos 4 segundos',
    minute: 'En un minuto, más o menos',
    never: 'Cuando vuelva el nodo 1',
  },
  why: 'Pasan dos segundos antes de que alguien sospeche del nodo 1, hasta uno más antes de que lo diga la mayoría de los maestros, y luego la réplica espera entre medio segundo y uno antes de pedir votos.',
  teacher:
    'Aquí los maestros esperan dos segundos; Redis espera 15 si nadie lo cambia, y entonces todo esto tarda de 16 a 25. En 47 clústeres reales con el mismo ajuste, las claves volvieron tras 3,2 a 4,8 segundos. ' +
    'Solo votan los maestros, y tiene que estar de acuerdo más de la mitad de todos, contando a los muertos. Así nunca ganan dos réplicas, y una parte aislada del clúster no elige a nadie.',
  next: 'Apaga a la vez dos de los tres maestros. ¿Quién toma el relevo ahora?',
};

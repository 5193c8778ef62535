export default {
  name: 'Membresía: altas, bajas y caídas',
  goal: 'Comparar cómo se entera un clúster de un alta, una baja prevista y una caída.',
  setup:
    'Siete nodos guardan cada uno una lista de miembros. El nodo 8 arranca, solo conoce la dirección del nodo 1 y ' +
    'debe acabar en todas las listas. Piensa cuántos mensajes enviaría el nodo más cargado en un clúster de 10 000.',
  steps: {
    meet: 'Un nodo guarda una lista de miembros. En la del nodo 1 aún no figura el 8.',
    contact: ['El nodo 8 arranca.', 'El nodo 8 pide el alta a un miembro, el nodo 1, que lo añade a su lista.'],
    reply: 'El nodo 1 responde con su lista de miembros. Ahora el nodo 8 conoce a todos.',
    guess: 'Por ahora, solo el nodo 1 sabe del nodo 8.',
    join: ['Los nodos que lo saben lo transmiten.', 'La noticia se ramifica por gossip y todos la saben en {join}.'],
    leave: ['El nodo 3 anuncia su salida.', 'El nodo 3 anuncia su salida, que se difunde igual, en {leave}.'],
    crash: ['El nodo 5 se cae sin avisar.', 'Una caída no se anuncia: debe fallar un sondeo y vencer una sospecha.'],
    end: 'Un anuncio es mucho más rápido que un tiempo de espera.',
  },
  question: '¿Qué forma de anunciarlo escala mejor?',
  options: {
    self: 'El nodo 8 avisa a todos',
    seed: 'El nodo 1 avisa a todos',
    gossip: 'Cada nodo avisa a unos pocos',
  },
  why:
    'Las altas y bajas son actualizaciones y se difunden por gossip. Un nodo caído no anuncia nada: antes debe ' +
    'fallar un sondeo y vencer una sospecha.',
  takeaway: 'Sal avisando: una caída cuesta un tiempo de espera.',
  labels: {
    list: 'Lista de miembros del nodo 1',
    request: 'pide el alta',
    reply: 'lista de miembros',
    learned: 'Lo que ha aprendido el nodo 8',
    added: 'Nuevo en la lista del nodo 1',
    spread: 'Quién avisó a quién (gossip cada 0,2 s; sin duplicados)',
    alive: 'alta del nodo 8',
    left: 'el nodo 3 se va',
    times: 'Tiempo hasta que todos lo saben',
    join: 'Alta: anunciada',
    leave: 'Baja: anunciada',
    crash: 'Caída: sondeo fallido y sospecha',
  },
  teacher:
    'Cada nodo envía un cambio a unos pocos nodos al azar; los árboles solo muestran los mensajes que eran novedad. ' +
    'El alta es un push-pull: ambos nodos intercambian toda su lista de miembros. Cualquier miembro vivo sirve de ' +
    'contacto; en la práctica se configuran varios. El diagrama de la caída muestra el primer nodo que la nota. ' +
    'Para simplificar, aquí un sondeo tiene solo dos ayudantes, no usa TCP y el plazo de sospecha es fijo. En el ' +
    '{missed} de las ejecuciones, el gossip no llega a un nodo y la baja también tarda segundos.',
  next: 'Reinicia el nodo 5. ¿Cómo se enteran los demás de que ha vuelto?',
};

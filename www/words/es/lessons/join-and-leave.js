export default {
  name: 'Membresía: altas, bajas y caídas',
  goal: 'Comparar cómo se entera un clúster de un alta, una baja prevista y una caída.',
  setup:
    'Ocho nodos guardan cada uno una lista de miembros. El nodo 3 anuncia su salida, y el gossip informa a todos ' +
    'en medio segundo, más o menos. Luego el nodo 5 se cae sin avisar.',
  steps: {
    contact: [
      'El nodo 8 quiere unirse, pero solo conoce la dirección del nodo 1.',
      'El nodo 8 solo conoce al 1, su nodo semilla, que le da la lista de miembros. Nadie más lo sabe.',
    ],
    join: [
      'Para ir más rápido que adjuntando la noticia, quienes la saben envían también mensajes gossip.',
      'La noticia viaja en los pings habituales y, más rápido, por gossip: todos lo saben en {join}.',
    ],
    leave: ['El nodo 3 anuncia su salida.', 'El nodo 3 anuncia su salida, que se difunde igual, en {leave}.'],
    guess: 'El nodo 5 se cae sin avisar. Todos los demás aún lo dan por vivo.',
    suspect: [
      'Una caída no se anuncia. Antes, algún nodo debe sondear al nodo 5.',
      'Nadie anuncia una caída. Falla el sondeo del 6, y eso solo abre un plazo de sospecha («5: ?»).',
    ],
    crash: [
      'La sospecha se difunde. Cada nodo inicia su propio plazo, pero solo se dibuja el del nodo 6.',
      'Cada nodo tiene su plazo. El del 6 vence primero; los demás oyen su veredicto o llegan al suyo.',
    ],
    end: 'Todos supieron del alta en {join}, de la baja en {leave} y de la caída en {crash}.',
  },
  question: 'Frente a la baja, ¿cuánto tardarán en saber de la caída?',
  options: {
    same: 'Más o menos igual',
    twice: 'Cerca del doble',
    longer: 'Más de 5 veces más',
  },
  result: '{crash} en vez de {leave}',
  why:
    'Las altas y bajas son actualizaciones y se difunden por gossip. Un nodo caído no anuncia nada: antes debe ' +
    'fallar un sondeo y vencer una sospecha.',
  takeaway: 'Sal avisando: una caída cuesta un tiempo de espera.',
  labels: {
    request: 'pide el alta',
    reply: 'lista de miembros',
    about3: '3 {value}',
    about5: '5 {value}',
    about8: '8 {value}',
  },
  teacher:
    'Los mensajes de gossip, cada 0,2 s, son un añadido de memberlist: en el artículo de SWIM, las novedades solo ' +
    'viajan adjuntas a pings y acks. El alta es un push-pull: ambos ' +
    'nodos intercambian toda su lista de miembros. Cualquier miembro vivo sirve de contacto; en la práctica se ' +
    'configuran varios. Aquí un sondeo tiene dos ayudantes, no usa TCP y el plazo de sospecha es fijo. En el ' +
    '{missed} de las ejecuciones, el gossip no llega a un nodo y la baja también tarda segundos.',
  next: 'Pulsa Encender para recuperar el nodo 5. ¿Cuánto tardan todos en saberlo?',
  nextAnswer:
    'Normalmente, menos de un segundo. Un nodo reiniciado se anuncia y el gossip lo difunde, así que no tiene que vencer ningún plazo.',
};

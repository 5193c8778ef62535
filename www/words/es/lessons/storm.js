export default {
  name: 'Tormenta de reinicios',
  steps: {
    meet: 'Cien nodos con el protocolo de Consul. Quien arranca entra por el nodo 1, 2 o 3.',
    guess: 'Por una actualización se reinician los otros 97: diez por segundo, y cada uno falta uno.',
    roll: [
      'Quien vuelve pide la lista de todos los miembros.',
      'Los 100 funcionan. Pero {mourners} de ellos creen que el nodo {victim} ha muerto.',
    ],
    calm: [
      'En los enlaces aún hay atasco.',
      'Vuelve la calma. Por el camino, {fast} nodos sanos se dieron por muertos.',
    ],
    slow: [
      'La misma actualización, con un reinicio por segundo.',
      'Nadie se dio por muerto. Ir despacio es todo el remedio.',
    ],
  },
  question: '¿Cuántos nodos sanos se dan por muertos?',
  options: { none: 'Ninguno', few: 'De 1 a 10', many: 'Más de 10' },
  result: '{victims}',
  why: 'Cada regreso le cuesta a un servidor {join} en cada sentido. Diez por segundo necesitan {need}/s en enlaces que llevan {carries}/s. El «estoy vivo» espera en la misma cola y llega tarde.',
  table: [
    ['Reinicios', '10 por segundo', '1 por segundo'],
    ['nodos sanos dados por muertos', '{fast}', '{slow}'],
    ['espera más larga en un enlace', '{fastWait}', '{slowWait}'],
    ['máximo de mensajes en espera', '{fastInbox}', '{slowInbox}'],
  ],
  teacher:
    'Así se cuenta la caída de Slack del 22 de febrero de 2022. El informe público no habla de una tormenta de rumores: los agentes se reiniciaron por cuartos, sus cachés salieron del catálogo y se sustituyeron por otras vacías, ' +
    'y la base de datos se ahogó en peticiones. Así que llámala una tormenta del mismo tipo, no lo que pasó en Slack. ' +
    'Con el clúster crecen el tamaño de cada entrada y su número. Con un reinicio por segundo, en el {none} de las pruebas nadie se da por muerto.',
  next: 'Apaga el 10 % de los nodos. ¿Dan por muerto a alguno sano?',
};

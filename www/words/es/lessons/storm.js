export default {
  name: 'Tormenta de gossip',
  steps: {
    meet: '100 nodos se unen a través de 3 servidores. Cada unión transfiere {join}.',
    guess: 'Un despliegue reinicia diez nodos por segundo. Cada enlace admite {carries}/s.',
    roll: [
      'Cada nodo reiniciado pide la lista de miembros a un servidor.',
      'Las uniones saturan los servidores, y los mensajes hacen cola.',
    ],
    echo: [
      'Ya no hay reinicios, pero los acks siguen en la cola.',
      'Los acks llegan tarde, y {mourners} nodos declaran muerto al servidor {victim}.',
    ],
    feedback: 'La tormenta se realimenta: los retrasos causan sospechas y más mensajes.',
    compare: 'Con un reinicio por segundo, la carga no supera la capacidad.',
    slow: ['El despliegue lento recorre los 97 nodos.', 'El despliegue lento termina sin un solo falso positivo.'],
    end: 'Un despliegue rápido satura los enlaces, y servidores sanos parecen muertos.',
  },
  question: '¿Cuántos nodos sanos se declararán muertos?',
  options: {
    none: 'Ninguno',
    few: 'Unos pocos',
    many: 'Decenas',
  },
  result: '{victims}',
  why:
    'Los mensajes esperan hasta {fastWait} y cada sospecha añade tráfico. La caída de Slack de 2022 también ' +
    'empezó con un despliegue de Consul, pero saturó la base de datos.',
  takeaway: 'La sobrecarga parece un fallo: limita los reinicios.',
  labels: {
    suspicions: 'Sospechas falsas',
    messages: 'Mensajes tras el despliegue',
    unlimited: 'Mismo despliegue, enlaces sin límite',
    main: 'Enlaces saturados',
    fast: '10 reinicios/s',
    slow: '1 reinicio/s',
  },
  teacher:
    'Cada servidor necesita {need}/s solo para las uniones, pero tiene {carries}/s. El tamaño y el número ' +
    'de uniones crecen con el clúster. Con un reinicio por segundo, la espera máxima es de {slowWait} y el ' +
    '{none} de las ejecuciones no tiene falsos positivos. La caída de Slack del 22 de febrero de 2022 suele ' +
    'llamarse tormenta de gossip, pero el informe público no describe ninguna: los agentes se reiniciaron ' +
    'por cuartos, sus cachés se sustituyeron por otras vacías y la base de datos se saturó. Esto es una ' +
    'realimentación parecida, no una reconstrucción.',
  next: 'Deja que siga. ¿Cuándo se recuperan los servidores?',
};

/** The Help dialog. */

export const help = {
  tabs: { basics: 'Lo básico', keys: 'Teclas', address: 'URL', model: 'Modelo' },
  picture:
    'Cada círculo es un nodo, y cada flecha, un mensaje. Haz clic en el título para cambiar el protocolo, el tamaño o la topología.',
  pointing: 'Señala y actúa',
  gestures: [
    'Un nodo: un clic lo apaga y otro lo enciende. Con su botón «⋯», un clic derecho o una pulsación larga puedes contarle tu propia palabra, aislarlo o pausarlo.',
    'Varios nodos: arrastra un rectángulo, haz clic en ellos con Ctrl (Cmd en Mac) o pulsa «Elegir más…» en la ficha de un nodo.',
    'Un enlace: arrastra de un nodo a otro para cortarlo. Haz clic en un enlace cortado para restablecerlo.',
    'Un mensaje: haz clic en su flecha para ver su contenido o descartarlo.',
    'Un espacio vacío: con un clic derecho, una pulsación larga o un doble clic puedes añadir un nodo o reconectar la red.',
  ],
  toolsTitle: 'Herramientas',
  tools: {
    lessons: 'Sigue una lección o prepara una clase.',
    presenter: 'Usa un proyector y un mando.',
    whatIf: 'Prueba con pérdidas, más nodos u otro protocolo.',
    lab: 'Mide el efecto de un ajuste en muchas pruebas.',
    findFailure: 'Busca averías que rompan el protocolo.',
    workbench: 'Consulta ajustes, código y diagramas.',
    cluster: 'Revisa la configuración de tu clúster.',
    program: 'Programa un nodo en Python y pruébalo.',
    share: 'Envía una prueba a la clase o guarda una imagen.',
    glossary: 'Consulta un término.',
  },
  real: {
    title: 'Nodos reales y móviles',
    about:
      'Un programa aparte ejecuta estos protocolos en una red real. Para instalarlo, consulta docs/real-nodes.md en el código fuente.',
    up: 'inicia cuatro nodos en tu ordenador.',
    class: 'convierte cada móvil de la clase en un nodo.',
  },
  keyGroups: {
    time: 'Reproducir y avanzar',
    act: 'Actuar sobre el clúster',
    nodes: 'Nodos',
    view: 'Vista',
    tools: 'Abrir una herramienta',
  },
  nodeKeys: {
    reach: 'ir a los nodos',
    move: 'moverse entre los nodos',
    strike: 'apagar o encender el nodo enfocado',
  },
  remote:
    'Al presentar, ← y → actúan como Re Pág y Av Pág, porque algunos mandos envían esas teclas. Con Mayúsculas, retroceden o avanzan un paso, como de costumbre. En pantalla completa, el primer Esc solo sale de ella.',
  parametersAbout: 'Añádelos a la dirección de la página. Combínalos con &, como en el primer ejemplo.',
  parameters: {
    run: 'Inicia una ejecución. Admite cualquier ajuste por su nombre.',
    lesson: 'Abre una lección.',
    present: 'Usa el diseño para proyector.',
    embed: 'Usa el diseño para insertar en otra página.',
    only: 'Permite solo estas acciones.',
    lock: 'Bloquea estos ajustes; con «all», todos.',
    hide: (/** @type {string} */ parts) => `Oculta partes de la página: ${parts}.`,
    theme: 'Fija el tema: claro (light) u oscuro (dark).',
    text: 'Cambia el tamaño de la letra.',
    lang: (/** @type {string} */ languages) => `Fija el idioma: ${languages}.`,
  },
  reading: 'Leer la imagen',
  question:
    'Cada acción plantea una pregunta, y un nodo se vuelve azul cuando su respuesta es sí. Una etiqueta muestra lo que los demás creen de él. Deshacer anula tu última acción.',
  zooming: 'Mirar de cerca',
  zoom: 'Usa la rueda o pellizca para ampliar, y arrastra con Mayúsculas para desplazarte.',
  rewinding: 'Volver atrás en el tiempo',
  timeline: 'En el Taller, arrastra la línea de tiempo para retroceder. Una acción en el pasado abre una rama nueva.',
  simplified: 'Qué está simplificado',
  ofTruth:
    'El tiempo es simulado. Por defecto, cada nodo tiene sus propios temporizadores, cada mensaje tarda un tiempo aleatorio dentro del rango de latencia y el procesamiento es instantáneo. Los mismos ajustes y la misma semilla dan el mismo resultado en cualquier máquina.',
};

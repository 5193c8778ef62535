export default {
  name: '¿Quién sigue vivo?',
  steps: {
    calm: [
      'Cada segundo, cada nodo dice a todos «estoy vivo». Se pierde un mensaje de cada cinco.',
      'Quien calla dos segundos cuenta como muerto. Todavía no se ha caído nadie.',
    ],
    guess: '¿Deberían esperar más? ¿O hacer como SWIM: preguntar a otros antes de dudar?',
    kill: [
      'El nodo 7 se cae. ¿Quién lo nota?',
      'Todos saben que el nodo 7 ha muerto. Pero antes hubo {shortFalse} falsas alarmas.',
    ],
    eyes: 'El nodo 13 también da por muertos a {mourned}. Están vivos.',
    swim: 'SWIM: cada segundo, cada nodo llama a otro. ¿No contesta? Lo intentan otros tres.',
    stall: ['El nodo 12 se congela cuatro segundos.', 'Los demás sospechan, y esperan antes de darlo por muerto.'],
    refute: ['El nodo 12 sigue, y oye que sospechan de él.', 'Ha protestado a tiempo: nadie lo dio por muerto.'],
  },
  question: '¿Qué no da nunca por muerto a un nodo vivo?',
  options: { short: 'Esperar 2 s', long: 'Esperar 5 s', swim: 'SWIM', none: 'Nada de eso' },
  why: 'Una espera corta detecta pronto las caídas y da muchas falsas alarmas. Una larga es lenta, y aun así falla. SWIM pregunta antes a otros tres y escucha las protestas.',
  table: [
    ['Muerto tras', 'caída detectada en', 'falsas alarmas', 'mensajes por segundo'],
    ['2 s de silencio', '{shortAll}', '{shortFalse}', '{shortSent}'],
    ['5 s de silencio', '{longAll}', '{longFalse}', '{longSent}'],
    ['SWIM', '{swimAll}', '{swimFalse}', '{swimSent}'],
  ],
  teacher:
    'Falsas alarmas: cuántas veces, en medio minuto sin caídas, alguien dio por muerto a un nodo vivo. En el {spared} de {runs} pruebas nadie da por muerto al nodo congelado. ' +
    'Si todos avisan a todos, los mensajes crecen con n²; los de un nodo SWIM no crecen (Das, Gupta, Motivala 2002). ' +
    'Ningún detector es a la vez seguro y rápido en una red que pierde mensajes: cada uno solo elige sus errores.',
  next: 'Apaga un nodo y enciéndelo antes de que los demás lo den por perdido.',
};

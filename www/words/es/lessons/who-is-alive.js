export default {
  name: 'Latidos y falsos positivos',
  goal: 'Explicar cómo un tiempo de espera detecta caídas y qué sopesar al elegirlo.',
  setup:
    'Cada uno de cuatro nodos envía un latido por segundo a los demás, y la red pierde uno de cada cinco mensajes. ' +
    'Un nodo declara muerto a otro tras 2 s de silencio. Si ese nodo sigue vivo, es un falso positivo.',
  steps: {
    beat: 'Un nodo caído no puede avisar. Por eso, cada nodo vivo envía un latido por segundo.',
    listen: 'El nodo 1 mide el silencio del nodo 3. A los 2 s, lo declararía muerto.',
    wrong: [
      'Ahora la red pierde dos latidos seguidos.',
      'Se pierden dos latidos y el nodo 1 declara muerto a un nodo vivo: un falso positivo.',
    ],
    minute: [
      'La red pierde uno de cada cinco mensajes. La dejamos funcionar un minuto.',
      'Un minuto con 20 % de pérdida, cada nodo vigila a tres: {early} falsos positivos. Se ve un par.',
    ],
    patient: [
      'El mismo minuto y las mismas pérdidas, con una espera de 4 s.',
      'Engañar a una espera de 4 s exige cuatro pérdidas seguidas. Solo pasa una vez, del nodo 4 al 1.',
    ],
    kill: [
      'Ahora el nodo 3 se cae de verdad.',
      'El precio: si el nodo 3 se cae de verdad, el nodo 1 tarda {delay} en notarlo.',
    ],
    end: 'Falsos positivos con una espera de 4 s: {mistakes}. Caída detectada en {delay}.',
  },
  question: 'Con una espera de 4 s, ¿cuántos falsos positivos quedarán?',
  options: {
    half: 'Cerca de la mitad',
    quarter: 'Cerca de un cuarto',
    few: 'Una décima parte o menos',
  },
  so: '{mistakes} en vez de {early}.',
  why:
    'Una caída y varios mensajes perdidos se ven igual: silencio. Aquí, cada segundo más de plazo divide los errores ' +
    'entre cinco, pero retrasa cada veredicto.',
  takeaway: 'Todo detector elige entre rapidez y precisión.',
  teacher:
    'El gráfico muestra uno de los 12 pares de nodos; la cuenta los abarca todos. Con un 20 % de pérdida, cada ' +
    'segundo más la divide por cinco, aproximadamente. Los nodos revisan sus plazos una vez por segundo, así que ' +
    'un veredicto puede tardar hasta un segundo más. Aquí las pérdidas son independientes; las ráfagas y las ' +
    'pausas engañan más al detector. Cada nodo envía a todos los demás; la próxima lección lo evita.',
  slider: {
    label: 'Tiempo de espera',
    result: 'Falsos positivos: {mistakes}. Caída detectada en {delay}.',
  },
  next: 'Busca con el deslizador el plazo más corto sin falsos positivos.',
  nextAnswer:
    'Cesan con un plazo de 5 s, y la caída se detecta tras 4,9 s. Un plazo que aguanta rachas de latidos perdidos retrasa otro tanto un veredicto correcto.',
};

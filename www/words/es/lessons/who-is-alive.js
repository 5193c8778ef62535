export default {
  name: 'Latidos y falsos positivos',
  goal: 'Explicar cómo un tiempo de espera detecta caídas y qué sopesar al elegirlo.',
  setup:
    'Cada uno de 20 nodos envía un latido por segundo a los demás, y la red pierde uno de cada cinco mensajes. Un' +
    ' nodo declara muerto a otro tras 2 s de silencio. Si ese nodo sigue vivo, es un falso positivo.',
  steps: {
    beat: 'Un detector de fallos sencillo: en cada ronda, un nodo envía un latido a los demás.',
    listen: 'El nodo 1 mide el silencio del nodo 3. Cada latido reinicia la cuenta.',
    wrong: [
      'Ahora la red pierde dos latidos seguidos.',
      'Se pierden dos latidos y el nodo 1 declara muerto a un nodo vivo: un falso positivo.',
    ],
    patient: 'Con una espera de 4 s, las mismas dos pérdidas no causan daño.',
    cluster: [
      'Ahora 20 nodos funcionan 30 s y la red pierde el 20 % de los latidos.',
      'De nuevo 2 s de espera, con 20 nodos y 20 % de pérdida: varios vivos pasan por muertos.',
    ],
    guess: 'Cada nodo vigila a otros 19. En 30 s, los 380 pares promedian un falso positivo cada uno.',
    calm: 'Una espera mayor exige más pérdidas seguidas, y los falsos positivos se desploman.',
    kill: [
      'Ahora el nodo 3 se cae de verdad.',
      'El precio: si el nodo 3 se cae de verdad, una espera mayor tarda más en detectarlo.',
    ],
    end: 'Cada espera es un punto de esta curva: detectar antes o equivocarse menos.',
  },
  question: 'Con una espera de 4 s, ¿cuántos quedarán?',
  options: {
    half: 'Cerca de la mitad',
    quarter: 'Cerca de un cuarto',
    few: 'Menos de una décima parte',
  },
  why:
    'Una caída y varios mensajes perdidos se ven igual: silencio. Las rachas largas son raras, así que esperar ' +
    'evita casi todos los errores, pero retrasa cada veredicto.',
  takeaway: 'Todo detector elige entre rapidez y precisión.',
  labels: {
    two: 'Espera de 2 s',
    four: 'Espera de 4 s',
    twoLosses: 'Espera de 2 s: exige 2 pérdidas seguidas',
    threeLosses: 'Espera de 3 s: exige 3 pérdidas seguidas',
    fourLosses: 'Espera de 4 s: exige 4 pérdidas seguidas',
    fiveLosses: 'Espera de 5 s: exige 5 pérdidas seguidas',
    baseline: 'Falsos positivos en 30 s, en los 20 × 19 pares (20 % de pérdida)',
    byLosses: 'Falsos positivos en 30 s, en los 20 × 19 pares (20 % de pérdida)',
    mistakes: 'Falsos positivos en 30 s',
    detection: 'Espera (más larga, detección más lenta)',
    chosen: 'Espera de {timeout} s: {mistakes}',
  },
  teacher:
    'Se cuenta un falso positivo cada vez que un nodo vivo declara muerto a otro. Con un 20 % de pérdida, cada ' +
    'segundo más los divide por cinco, aproximadamente. Los nodos revisan sus plazos una vez por segundo, así que ' +
    'un veredicto puede tardar hasta un segundo más. Aquí las pérdidas son independientes; las ráfagas y las pausas ' +
    'engañan más al detector. La próxima lección compara los latidos con SWIM.',
  slider: {
    label: 'Tiempo de espera',
    result: 'Espera: {value}. Falsos positivos en 30 s: {mistakes}.',
  },
  next: 'Sube el tiempo de espera hasta que cesen los falsos positivos. Luego apaga un nodo.',
};

export default {
  name: 'Como una enfermedad',
  steps: {
    guess: '1000 nodos. Quien llama a alguien que ya lo sabía no vuelve a llamar nunca.',
    quiet: [
      'Crece como una enfermedad, hasta que casi todas las llamadas dan con quien ya lo sabe.',
      'Ya nadie llama, y {missing} de {nodes} no lo oyeron nunca.',
    ],
  },
  question: '¿Cuántos no lo oyen nunca?',
  options: { none: 'Ninguno', six: 'Un 6 %', fifth: 'Un 20 %', half: 'La mitad' },
  result: '{share}',
  so: 'Las ecuaciones de los médicos dicen {theory}.',
  why:
    'De media, un nodo hace dos llamadas: una que lleva la noticia, y otra que no aporta nada y lo hace callar. Dos llamadas por nodo dejan fuera a una quinta parte, sea cual sea el tamaño. ' +
    'Mueve los controles: ¿qué cambia la velocidad, y qué cambia hasta dónde llega?',
  teacher:
    'Los médicos cuentan susceptibles, infecciosos y recuperados; aquí son los que no lo han oído, los que lo cuentan y los que ya callan. ' +
    'Las ecuaciones son de Kermack y McKendrick 1927, y para rumores de Demers y otros 1987, sección 1.4: s = e^(−(k+1)(1−s)), que da 20 % con k = 1, 6 % con dos, 2 % con tres. ' +
    'No conocen el azar: cada prueba las sigue antes o después, así que la figura las superpone donde lo sabe el 30 %. Todo quedó en silencio tras {rounds} rondas.',
  next: 'Pon los controles de modo que no falte nadie. ¿Cuánto cuesta?',
};

export default {
  name: 'Redis: dominios de fallo',
  steps: {
    calm: 'Las claves se reparten en 15 shards, cada uno con maestro y réplica.',
    guess: 'Van a caerse diez de los 30 nodos, elegidos al azar.',
    kill: [
      'Donde cae un maestro, su réplica inicia una conmutación.',
      '{down} shards siguen caídos: perdieron el maestro y la réplica.',
    ],
    apart: 'Ahora cada réplica está en una zona distinta de la de su maestro.',
    power: [
      'La zona 1 se queda sin luz: otra vez diez nodos.',
      'La zona 1 está caída, pero todos los shards vuelven en {outage}.',
    ],
    end: 'No solo importa cuántos nodos fallan, sino cuáles.',
  },
  question: '¿Cuántos shards quedarán caídos?',
  options: {
    none: 'Ninguno',
    few: 'De 1 a 3',
    many: '4 o más',
  },
  result: '{down} de 15',
  why:
    'Diez caídas al azar afectaron a las dos copias de algún shard en el {loses} de {runs} ejecuciones. ' +
    'Perder una zona afecta a una como mucho, y queda mayoría para votar.',
  takeaway: 'Separa maestro y réplica en dominios de fallo distintos.',
  teacher:
    'Cae un tercio de los maestros, y cerca de un tercio de ellos pierde también su réplica. Contra caídas ' +
    'independientes no ayudan las zonas, sino más réplicas. Doce clústeres reales de 30 nodos que perdieron ' +
    'diez, pero ningún shard entero, se recuperaron en 3,6 a 5,5 segundos. Valkey aspira a 2000 nodos con ' +
    'un plazo de 15 segundos. Simulado a ese tamaño, recuperarse lleva dos minutos y medio: 333 réplicas ' +
    'piden votos a la vez, y cada perdedora espera un minuto.',
  next: 'Prueba 45 nodos con dos réplicas por maestro.',
};

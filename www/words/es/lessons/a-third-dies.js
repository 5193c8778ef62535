export default {
  name: 'Redis: dominios de fallo',
  goal: 'Comparar fallos independientes y correlacionados, y decidir dónde deben ejecutarse las réplicas.',
  setup:
    'Un clúster de Redis reparte sus claves en 15 shards, cada uno con un maestro y una réplica. Un shard se ' +
    'recupera si sobrevive uno de los dos. Se caen a la vez diez de los 30 nodos, elegidos al azar.',
  steps: {
    guess: 'Redis reparte las claves en 15 shards, con maestro y réplica. ¿Bastan dos copias?',
    kill: [
      'Donde cae un maestro, su réplica inicia una conmutación.',
      'Las réplicas relevan a los maestros caídos, pero {down} shards perdieron ambas copias.',
    ],
    coverage: 'Por defecto, si se pierde un shard, todos los nodos rechazan las peticiones (en gris).',
    together: 'De nuevo, en tres zonas, como centros de datos. Cada shard está en una zona.',
    power: [
      'La zona 1 se queda sin luz.',
      'La zona 1 se queda sin luz: otra vez diez nodos, pero {together} shards pierden ambas copias.',
    ],
    apart: 'De nuevo, con cada réplica en una zona distinta de la de su maestro.',
    end: ['La zona 1 vuelve a quedarse sin luz.', 'La zona 1 vuelve a caer, pero cada shard tiene una copia en otra.'],
  },
  question: 'Si caen 10 nodos al azar, ¿cuántos shards quedarán caídos?',
  options: {
    none: 'Ninguno',
    few: 'De 1 a 3',
    many: '4 o más',
  },
  result: 'Suelen ser de 1 a 3; aquí, {down}',
  why:
    'Perder una zona afecta como mucho a una copia por shard y deja una mayoría de maestros. Diez caídas al ' +
    'azar tumbaron algún shard en el {loses} de {runs} ejecuciones.',
  takeaway: 'Separa maestro y réplica en dominios de fallo distintos.',
  teacher:
    'El ajuste que detiene todo el clúster es cluster-require-full-coverage. ' +
    'Cae un tercio de los maestros, y cerca de un tercio de ellos pierde también su réplica. Contra caídas ' +
    'independientes no ayudan las zonas, sino más réplicas. Doce clústeres reales de 30 nodos que perdieron ' +
    'diez, pero ningún shard entero, se recuperaron en 3,6 a 5,5 segundos. Valkey aspira a 2000 nodos con un ' +
    'plazo de 15 segundos. Simulado a ese tamaño, recuperarse lleva dos minutos y medio: 333 réplicas piden ' +
    'votos a la vez, y cada perdedora espera un minuto.',
  next: 'Pulsa Encender para devolver la luz a la zona 1. ¿Qué papel reciben sus antiguos maestros?',
  nextAnswer:
    'Pasan a ser réplicas. Sus propias réplicas han asumido sus slots con épocas mayores, y Redis no les devuelve el papel.',
};

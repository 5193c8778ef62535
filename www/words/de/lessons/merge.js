export default {
  name: 'Zwei auf einmal',
  steps: {
    cut: 'Acht Knoten einigen sich aufs Essen. Eine Leitung bricht: 1 bis 4 erreichen 5 bis 8 nicht.',
    left: ['Knoten 1 schreibt „{pizza}“.', 'Seine Hälfte sagt {pizza}.'],
    right: [
      'Drei Sekunden später schreibt Knoten 5 „{sushi}“.',
      'Jede Hälfte hat ihr eigenes Essen und weiß nichts von der anderen.',
    ],
    guess: 'Gleich ist die Leitung repariert. Dann müssen sich die Hälften einigen.',
    heal: [
      'Die Leitung ist zurück, und alle gleichen sich ab.',
      'Der Letzte gewinnt: Alle sagen {sushi}, und {pizza} ist verloren.',
    ],
    clocks: 'Geht die Uhr von Knoten 1 zehn Sekunden vor, gewinnt stattdessen {wrong}: das Ältere.',
  },
  question: 'Welche Regel verliert, was jemand schrieb?',
  options: { last: 'Der Letzte gewinnt', set: 'Alles sammeln', counter: 'Stimmen zählen', none: 'Keine davon' },
  why: 'Mengen und Zähler verlieren nichts, egal in welcher Reihenfolge sich die Hälften treffen. Und es ist keine stille Post: Keiner erzählt die Nachricht mit eigenen Worten nach.',
  table: [
    ['Regel', 'linke Hälfte', 'rechte Hälfte', 'zusammen'],
    ['der Letzte gewinnt', '{lastLeft}', '{lastRight}', '{last}'],
    ['dasselbe mit falscher Uhr', '{clockLeft}', '{clockRight}', '{clock}'],
    ['alles sammeln', '{unionLeft}', '{unionRight}', '{union}'],
    ['Stimmen zählen', '{counterLeft}', '{counterRight}', '{counter}'],
    ['beides behalten, Menschen wählen', '{siblingsLeft}', '{siblingsRight}', '{siblings}'],
  ],
  teacher:
    'Die Regeln, die nichts verlieren, heißen CRDTs (Shapiro u. a. 2011): Reihenfolge und Wiederholung sind ihnen egal. ' +
    '„Beides behalten“ überlässt die Wahl dem, der liest; so macht es Dynamos Einkaufswagen. Bei Cassandra gewinnt der Letzte, deshalb zählen dort die Uhren.',
  next: 'Trenne den Cluster selbst und schreib auf beiden Seiten.',
};

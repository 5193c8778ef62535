/**
 * A copy of the catalog's classroom preset (src/lab/classroom.rs), because the page builds its first setup before the
 * engine has loaded. tests/page/unit/classroom.test.js keeps the two equal.
 */

/** @type {import('./generated.js').PresetRule[]} */
const RUMOR = [
  { setting: 'stop', mesh_only: true, from_size: [[1, 'sends']] },
  {
    setting: 'k',
    mesh_only: true,
    from_size: [
      [1, '6'],
      [2, '7'],
      [5, '8'],
      [13, '9'],
      [34, '10'],
      [91, '11'],
      [245, '12'],
      [666, '13'],
      [1809, '14'],
      [4915, '15'],
      [13360, '16'],
      [36316, '17'],
      [98716, '18'],
      [268338, '19'],
      [729417, '20'],
    ],
  },
  { setting: 'latency', mesh_only: false, from_size: [[1, '700ms..900ms']] },
  {
    setting: 'clock',
    mesh_only: false,
    from_size: [
      [1, 'rounds'],
      [4, null],
      [5, 'rounds'],
    ],
  },
];

/** @param {string} protocol */
export const presetRulesOf = (protocol) => (protocol === 'rumor' ? RUMOR : []);

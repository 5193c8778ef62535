// Counts the course's steps, those that show the cluster, and the changes of picture: `node scripts/course-stats.mjs`.
// A picture is the set of panel kinds that a step ends with. The code view is a side note, and does not count as one.
import { COURSE } from '../www/lessons/course.js';

/** @param {import('../www/lessons/types.js').Shown} spec */
const nameOf = (spec) => (spec === 'stage' ? spec : `${spec.kind}${spec.graph ?? ''}`);

/** @param {import('../www/lessons/types.js').Lesson} lesson */
function countsOf({ id, steps, show = ['stage'] }) {
  const kinds = steps.map((step) => (step.show ?? show).map(nameOf));
  const pictures = kinds.map((names) =>
    [...new Set(names)]
      .filter((name) => name !== 'code')
      .sort()
      .join(),
  );
  return {
    id,
    steps: steps.length,
    cluster: kinds.filter((names) => names.includes('stage')).length,
    changes: pictures.slice(1).filter((picture, i) => picture !== pictures[i]).length,
  };
}

const rows = COURSE.map(countsOf);
const sum = (/** @type {'steps' | 'cluster' | 'changes'} */ column) =>
  rows.reduce((total, row) => total + row[column], 0);
console.table([...rows, { id: 'all', steps: sum('steps'), cluster: sum('cluster'), changes: sum('changes') }]);

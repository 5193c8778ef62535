/** Keeps a task in free play with its run, across a reload or Back. */

/**
 * Returns the hooks that save a run's task, and the lesson's commands before it.
 * @param {import('../../app.js').App} app
 * @param {import('../../ui/on-demand.js').OnDemand<any, ReturnType<typeof import('../mount.js').mountLessons>>} course
 * @param {import('./lesson-commands.js').LessonRecord} record
 * @returns {import('../../app.js').Hooks}
 */
export function savedTaskHooks(app, course, record) {
  /**
   * The task of a restored run, until its lesson has loaded. Another reload meanwhile must not lose it.
   * @type {{ task: string, signal: AbortSignal } | null}
   */
  let due = null;

  /** @param {string} task */
  async function resume(task) {
    const own = { task, signal: app.navigation.signal };
    due = own;
    try {
      const { lessons } = course.value ?? (await course.load());
      await lessons.resumeTask(task, own.signal);
    } catch (error) {
      if (!own.signal.aborted) app.refuse(/** @type {Error} */ (error).message);
    }
    if (due === own) due = null;
  }

  app.session.currentTask = () => (due?.signal.aborted === false ? due.task : course.value?.lessons.savedTask);

  return {
    opened: () => record.opened(),
    remember: () => ({ ...record.save(), task: app.session.currentTask() }),
    recall(state) {
      record.load(state);
      if (typeof state.task === 'string') resume(state.task);
    },
  };
}

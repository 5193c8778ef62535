/** What if's actions. Each one sends an event to the experiment's state, or acts on the change. */

import { sweepOf } from './in-general/sweep.js';
import { keepSetting } from './this-run/own-run.js';

/** @import { Hooks } from '../../app.js' */
/** @import { WhatIf } from './index.js' */

/**
 * @param {WhatIf} whatIf
 * @returns {Hooks['actions']}
 */
export function frameActions(whatIf) {
  const { state, experiment, picker } = whatIf;
  const hasChange = () => experiment.change !== null;
  const isOpen = () => state.is('choosing') || hasChange();
  return {
    whatIf: {
      keys: [','],
      needs: 'picture',
      place: () => (state.is('searching', 'failure') ? undefined : 'deck'),
      commands: true,
      can: () => whatIf.isAvailable,
      on: isOpen,
      name: () => (hasChange() ? 'closeWhatIf' : 'whatIf'),
      act: (app, { isOwn } = {}) => (isOpen() && !isOwn ? app.press('closeWhatIf') : whatIf.open(isOwn)),
    },
    closeWhatIf: {
      // Queued, so that it runs after a pending change, and later actions wait for the restored run.
      needs: 'turn',
      act(_, { isForWorkbench = false } = {}) {
        // The workbench has room for two stages, and for the steps of a failure that is the user's own run.
        const staysOnStage = isForWorkbench && (state.isSideBySide || state.is('explaining'));
        if (!staysOnStage) return state.send('close');
        experiment.end();
        return whatIf.follow();
      },
    },
    trySetting: {
      needs: 'turn',
      can: () => state.accepts('change'),
      async act({ navigation }, name, value) {
        await navigation.arrival;
        await picker.apply(name, value);
      },
    },
    undoChange: { needs: 'turn', can: hasChange, act: () => state.send('choose') },
    keepSetting: {
      needs: 'turn',
      // A click enters a typed value first.
      can: () => picker.isTyping || (hasChange() && !picker.hasProblem),
      act: (app) => keepSetting(app, experiment),
    },
    /** Selects “This run” (true) or “In general” (false). Toggles if there is no argument. */
    sideBySide: { needs: 'turn', can: () => picker.hasBothAnswers, act: (_, isOwn) => picker.switchAnswer(isOwn) },
  };
}

/**
 * @param {WhatIf} whatIf
 * @returns {Hooks['actions']}
 */
export function resultActions(whatIf) {
  const { experiment, panel } = whatIf;
  function isMeasured() {
    const { change, measurement } = experiment;
    return whatIf.hasRoom && change?.isOwn === false && !measurement?.question?.offer && !measurement?.problem;
  }
  return {
    revealResults: {
      needs: 'picture',
      can: () => isMeasured() && !experiment.isRevealed,
      act() {
        experiment.isRevealed = true;
      },
    },
    resultDetails: {
      needs: 'picture',
      can: isMeasured,
      on: () => panel.showsDetails,
      act: () => panel.toggleDetails(),
    },
    allValues: {
      needs: 'turn',
      can: ({ gate }) => gate.offers('lab') && (whatIf.field?.name ?? 'protocol') !== 'protocol',
      async act({ gate, client, navigation: { signal: navigation } }) {
        const [{ measurement, change }, { field }] = [experiment, whatIf];
        if (!measurement?.question || !field) return;
        const preset = await sweepOf(client, measurement, measurement.question, field);
        const plan = { ...preset.plan, isExperiment: Boolean(change?.offer) };
        if (!navigation.aborted) await gate.now('lab', { ...preset, plan });
      },
    },
  };
}

/**
 * @param {WhatIf} whatIf
 * @returns {Hooks['actions']}
 */
export function searchActions(whatIf) {
  const { state, finder } = whatIf;
  return {
    findFailure: {
      needs: 'turn',
      place: () => (whatIf.isAvailable ? 'more' : undefined),
      commands: true,
      can: () => whatIf.canSearch,
      act: () => whatIf.openSearch(),
    },
    explainFailure: { needs: 'picture', act: () => whatIf.explain() },
    keepFailure: {
      needs: 'turn',
      place: () => (state.is('failure') ? 'deck' : undefined),
      can: () => state.is('failure'),
      act: () => state.send('keep'),
    },
    closeSearch: {
      needs: 'turn',
      place: () => (state.is('searching', 'failure') ? 'deck' : undefined),
      can: () => finder.isOpen,
      act: () => state.send('close'),
    },
  };
}

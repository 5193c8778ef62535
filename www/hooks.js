/** The types through which a part (parts.js) extends the App. */

/**
 * What a part wants to hear of.
 * @typedef {object} Hooks
 * @property {import('./actions/gate.js').Actions} [actions]  New actions.
 * @property {import('./actions/gate.js').Overrides} [overrides]  Changes to existing actions, by activity.
 * @property {import('./session/navigation.js').RouteHandlers} [routes]  Opens forms of the address.
 * @property {import('./session/file-opener.js').FileHandlers} [files]  Opens kinds of files.
 * @property {Partial<import('./stage/repertoire.js').Additions>} [stage]  More of what a stage can show.
 * @property {() => Promise<void>} [prepare]  Loads what the first picture needs.
 * @property {() => void} [opened]  Another run is on screen.
 * @property {() => void} [experimentChanged]  `navigation.experiment` has another state.
 * @property {() => void} [started]  The page has opened its first run.
 * @property {() => void} [acted]  The user has triggered an action on the run or its picture.
 * @property {(elapsedMs: number) => void} [frame]  With every animation frame. Frames stop while nothing changes: see ui/frame-loop.js.
 * @property {() => void} [paint]  Ten times a second, while there are frames.
 * @property {() => Promise<void>} [read]  Four times a second, if the run has moved: for curves and tables, which cost more.
 * @property {() => number | undefined} [tempo]  A factor on the run's speed. The first part that gives one decides.
 * @property {() => Record<string, unknown>} [remember]  The part's state as JSON, under its name, to save with the run.
 * @property {(state: Record<string, any>) => void} [recall]  Receives that state when the saved run is opened again.
 * @property {() => Record<string, unknown>} [rememberOpen]  Like `remember`, for state that a reload
 *   restores. Back does so only for a run that was left during This run.
 * @property {(state: Record<string, any>, migrate: import('./session/reload.js').Migrate) => void} [reopen]  Receives
 *   that state after a reload. Any setup in it must pass through `migrate`.
 * @property {() => void} [restyle]  Another theme or text size.
 * @property {() => void} [captionChanged]  A new caption is about to be fitted into its line.
 * @property {() => string} [headline]  A caption that replaces even the activity's; '' = nothing to say.
 * @property {() => string} [sentence]  A caption that replaces the run's own, if the activity has none.
 * @property {(press: import('./actions/keys.js').KeyPress) => boolean} [key]  Whether it took the key.
 * @property {(text: string) => Promise<void>} [command]  A command that the run has just obeyed, for other runs on screen.
 * @property {() => { label: string, ending: string, make: () => Promise<Blob> }[]} [exports]  What can be taken home of it.
 * @property {() => Promise<import('./views/slides/types.js').SlideFigure[]>} [figures]  What Share can export for slides.
 * @property {() => Shared | Promise<Shared> | null} [shared]  What Share links to instead of the run.
 */
/**
 * @typedef {object} Shared  The subject of the Share dialog.
 * @property {'run' | 'step' | 'lesson' | 'plan'} kind
 * @property {string} about
 * @property {string} hash  The link's fragment, without the #.
 * @property {string} [ownHash] The fragment with the speaker's notes. Set only if the plan has a Markdown lesson.
 * @property {string} fileName
 * @property {string} [markdown]  The source of a user's lesson.
 */

export {};

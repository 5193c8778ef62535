/**
 * What a link lets its visitor do: `?only=inject,kill` leaves the cluster no other buttons, and `?lock=fanout,loss` these settings as they
 * are; `?lock=all` locks every setting.
 */
const query = new URLSearchParams(globalThis.location?.search);
/** @param {string} name */
const listed = (name) => new Set(query.get(name)?.split(','));

const only = listed('only');
// Released links may name the tools that these actions replaced.
if (only.has('split')) only.add('cutOff');
if (only.has('close')) only.add('cutLink');
const locked = listed('lock');
const hidden = listed('hide');

/** Whether the cluster may be acted on so. @param {string} action  Its name in the table of actions. */
export const allows = (action) => only.size === 0 || only.has(action);

/** @param {string} part A name that `?hide` accepts. */
export const isHidden = (part) => hidden.has(part);

/** Whether the link shows any settings. */
export const showsSettings = () => !isHidden('settings');

/** @param {string} knob */
export const isLocked = (knob) => locked.has('all') || locked.has(knob);

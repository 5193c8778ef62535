/** The switch for single-character shortcuts, which speech input or a stray key can trigger (WCAG 2.1.4). */
import { browserStorage } from './storage.js';

const STORAGE_KEY = 'gossip-workshop.shortcuts';

/** @type {boolean | undefined} */
let isOn;

export function hasShortcuts() {
  isOn ??= browserStorage.get(STORAGE_KEY) !== 'off';
  return isOn;
}

export function toggleShortcuts() {
  isOn = !hasShortcuts();
  browserStorage.set(STORAGE_KEY, isOn ? 'on' : 'off');
}

/**
 * Returns whether a key may act as a shortcut. Space and named keys, such as a remote's Page Down, always may.
 * @param {string} key
 */
export const isKeyEnabled = (key) => key.length !== 1 || key === ' ' || hasShortcuts();

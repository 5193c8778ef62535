/** How the page looks to this visitor: theme, text size, motion. None of it touches the run. */
import { browserStorage } from './storage.js';

const THEME = 'gossip-workshop.theme';
const TEXT = 'gossip-workshop.text';
const TEXT_STEP = 1.1;
const TEXT_RANGE = [0.6, 2.5];
const root = document.documentElement;
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** What an address may hide: `?hide=settings,curve`. The style sheets say how. */
export const HIDEABLE = Object.freeze(['top', 'title', 'sentence', 'deck', 'curve', 'timeline', 'settings', 'measures', 'cost', 'legend', 'actions', 'display', 'caption', 'clock']);

/** The address wins over what was chosen last time, and that over the system. @param {URLSearchParams} query */
export function setUpLook(query) {
  const hidden = (query.get('hide') ?? '').split(',').filter((name) => HIDEABLE.includes(name));
  if (hidden.length > 0) root.dataset.hide = hidden.join(' ');
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  root.dataset.theme = [query.get('theme'), browserStorage.get(THEME)].find((name) => name === 'dark' || name === 'light') ?? (dark ? 'dark' : 'light');
  scaleText(Number(query.get('text') ?? browserStorage.get(TEXT) ?? 1) || 1);
}

export function toggleTheme() {
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark';
  browserStorage.set(THEME, root.dataset.theme);
}

/** @param {number} direction  1 or -1. */
export function changeText(direction) {
  scaleText(textScale() * TEXT_STEP ** direction);
  browserStorage.set(TEXT, textScale().toFixed(3));
}

export const wantsStillness = () => reducedMotion.matches;

export const textScale = () => Number(root.style.getPropertyValue('--text-scale')) || 1;

/** @param {number} wanted */
function scaleText(wanted) {
  const scale = Math.min(TEXT_RANGE[1], Math.max(TEXT_RANGE[0], wanted));
  root.style.setProperty('--text-scale', String(scale));
  // A stored scale is rounded, so stepping back may end just above 1.
  root.toggleAttribute('data-larger-text', scale > 1.01);
}

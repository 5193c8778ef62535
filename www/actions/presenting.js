/** Present mode: a projector's layout, in full screen, on a display that stays awake and can be blanked. */
import { isRevisit } from '../session/address.js';
import { tabStorage } from '../ui/storage.js';

/** @import { App } from '../app.js' */

const KEY = 'gossip-workshop.presenting';

/** @type {Promise<WakeLockSentinel | undefined> | undefined} */
let wakeLock;
let isRefused = false;
/** Whether the user started Present since the page was loaded. Only then has it asked for the full screen. */
let wasStarted = false;

/**
 * Browsers may refuse this, as in a frame or on a low battery. Presenting works without it.
 * @param {boolean} isOn
 */
function keepAwake(isOn) {
  wakeLock?.then((lock) => lock?.release());
  isRefused = false;
  const refused = () => {
    isRefused = true;
    return undefined;
  };
  wakeLock = isOn ? navigator.wakeLock?.request('screen').catch(refused) : undefined;
}

/**
 * @param {App} app
 * @param {boolean} isOn
 */
function setPresenting(app, isOn) {
  app.session.modes.set('presenter', isOn);
  tabStorage.set(KEY, String(isOn));
  keepAwake(isOn);
  wasStarted = isOn;
  if (isOn && document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => {});
  if (!isOn && document.fullscreenElement) document.exitFullscreen().catch(() => {});
  // A control that is now hidden would take keys until the browser's next frame.
  const focused = document.activeElement;
  if (focused instanceof HTMLElement && focused.getClientRects().length === 0) focused.blur();
  app.restyle();
}

/**
 * Starts in Present mode if the address asks for it, or if the page was in it before a reload.
 * @param {import('../session/modes.js').Modes} modes
 * @param {URLSearchParams} query
 */
export function setUpPresenting(modes, query) {
  if (!isRevisit()) tabStorage.remove(KEY);
  modes.set('presenter', tabStorage.getJson(KEY) ?? query.has('present'));
  // Browsers release the lock whenever the page is hidden.
  const renewLock = () => keepAwake(modes.has('presenter') && !document.hidden);
  document.addEventListener('visibilitychange', renewLock);
  renewLock();
  // WebKit grants the first lock only after a gesture, which a link or a reload does not bring.
  for (const type of ['click', 'keydown']) addEventListener(type, () => isRefused && renewLock());
  addEventListener('pointerdown', () => modes.set('dark', false));
}

/** @type {import('./gate.js').Actions} */
export const PRESENTING = {
  presenter: {
    keys: ['p'],
    needs: 'nothing',
    place: 'top',
    name: ({ session }) => (session.modes.has('presenter') ? 'exitPresenter' : 'presenter'),
    act: (app) => setPresenting(app, !app.session.modes.has('presenter')),
  },
  /** A remote's start key. Once Present is on, it is the only key that is free to open What if. */
  startPresenting: {
    needs: 'nothing',
    act(app) {
      if (wasStarted) app.press('whatIf');
      setPresenting(app, true);
    },
  },
  blank: { needs: 'nothing', act: ({ session: { modes } }) => modes.set('dark', !modes.has('dark')) },
};

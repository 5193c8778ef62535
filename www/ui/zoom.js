/**
 * Adapts the layout to the browser's zoom, which a page sees only as a smaller window. The page normally shrinks to fit
 * its window, which would undo the zoom. In a small window the stage shrinks instead of the text, and in a very small
 * one the page scrolls: see style/zoom.css.
 */
import { byId } from './dom.js';
import { isTouchDevice } from './pointer.js';

/** Up to a full HD screen at 200%. */
const SMALL_WINDOW = '(max-width: 960px) and (max-height: 540px)';
/** Too short for the upright layout to fit, and too narrow for the wide one, unless it is a `FITTING_WINDOW`. */
const NARROW_WINDOW = '(max-width: 639px) and (max-height: 599px)';
/** Has room for the caption, the nodes and the main buttons at once, as on an 800 by 600 projector. */
const FITTING_WINDOW = '(min-width: 600px) and (min-height: 440px)';
/** Text at its minimum size would overflow the rows of the wide layout. */
const TIGHT_WINDOW = '(max-height: 540px), (max-width: 800px)';
/** The buttons whose result appears in the caption and on the stage. */
const STAGE_BUTTONS = ':is(.deck, .onward, .lesson .strip) button:not([data-action="whatIf"])';
/** The aspect ratio up to which the style sheets use the upright layout. */
const UPRIGHT_RATIO = /aspect-ratio: ?3 ?\/ ?4/g;
/** No window is wider than this. */
const ANY_RATIO = 'aspect-ratio: 10000 / 1';

let isForcedUpright = false;
let canZoom = false;
/**
 * The style sheets' media queries, with their original text.
 * @type {{ media: MediaList, text: string }[] | undefined}
 */
let queries;

/** Returns whether the page is laid out taller than its window. */
export const isZoomed = () => canZoom && document.body.offsetHeight > innerHeight + 1;

/** Returns whether the page has its upright layout, as on a phone. */
export const isUpright = () => isForcedUpright || innerWidth / innerHeight <= 3 / 4;

/**
 * Returns the media queries in a style sheet or a rule, at any depth.
 * @param {CSSStyleSheet | CSSRule | null} parent
 * @returns {MediaList[]}
 */
function queriesIn(parent) {
  if (parent instanceof CSSImportRule) return queriesIn(parent.styleSheet);
  if (!parent || !('cssRules' in parent)) return [];
  const nested = [...parent.cssRules].flatMap(queriesIn);
  return parent instanceof CSSMediaRule ? [parent.media, ...nested] : nested;
}

/**
 * Moves the breakpoint in the style sheets, because a media query cannot tell a zoomed window from a small embed.
 * @param {boolean} isForced
 */
function forceUpright(isForced) {
  if (isForced === isForcedUpright) return;
  isForcedUpright = isForced;
  // Reading the rules of a browser extension's style sheet would throw.
  const sheets = [...document.styleSheets].filter(({ href }) => !href || href.startsWith(`${origin}/`));
  queries ??= sheets.flatMap(queriesIn).map((media) => ({ media, text: media.mediaText }));
  for (const { media, text } of queries) media.mediaText = isForced ? text.replace(UPRIGHT_RATIO, ANY_RATIO) : text;
}

/**
 * Scrolls back to the caption and the stage when a button below them is pressed.
 * @param {MouseEvent} event
 */
function revealResult({ target }) {
  const isStageButton = target instanceof Element && target.closest(STAGE_BUTTONS);
  if (isStageButton && isZoomed()) byId('sentence').scrollIntoView({ block: 'nearest' });
}

/** Follows the window's size from now on. Not for an embed, which must fit its frame. */
export function watchZoom() {
  const small = matchMedia(SMALL_WINDOW);
  const narrow = matchMedia(NARROW_WINDOW);
  const fitting = matchMedia(FITTING_WINDOW);
  const tight = matchMedia(TIGHT_WINDOW);
  const update = () => {
    // A phone's window is small without any zoom, and pinching does not resize it.
    canZoom = !isTouchDevice();
    forceUpright(canZoom && narrow.matches && !fitting.matches);
    const isCompact = canZoom && fitting.matches && tight.matches && !isUpright();
    document.documentElement.toggleAttribute('data-compact', isCompact);
    const { dataset } = document.documentElement;
    if (isForcedUpright) dataset.zoom = 'upright';
    else if (canZoom && small.matches) dataset.zoom = 'wide';
    else delete dataset.zoom;
  };
  addEventListener('resize', update);
  // Scrolls before Inject measures the path from its button to a node.
  addEventListener('click', revealResult, { capture: true });
  update();
}

/** Renders a view off screen, as an image for a slide. */
import { el } from '../dom.js';
import { render } from '../vendor/lit-html-3.3.3.js';
import { figure } from './figure.js';

/** @import { Source, ViewKind, ViewSpec } from './types.js' */

const SLIDE = { width: 1280, height: 720 };
const MARGIN = 32;
const PNG_SCALE = 1.5;

/**
 * Returns the fonts that the built page embeds. An image cannot load any others.
 * @param {CSSStyleSheet | CSSRule} parent
 * @returns {string[]}
 */
function embeddedFonts(parent) {
  if (parent instanceof CSSFontFaceRule) return parent.cssText.includes('data:') ? [parent.cssText] : [];
  const readable = parent instanceof CSSLayerBlockRule || (parent instanceof CSSStyleSheet && !parent.href);
  return readable ? [...parent.cssRules].flatMap(embeddedFonts) : [];
}

/**
 * Returns a self-contained SVG document in the current theme.
 * @param {ViewKind} kind
 * @param {Source} source
 * @param {ViewSpec} spec
 */
export async function viewAsSvg(kind, source, spec) {
  const canvas = { width: SLIDE.width - 2 * MARGIN, height: SLIDE.height - 2 * MARGIN, clock: source.run.clock };
  const drawing = kind.draw(await kind.load(source, spec), spec, canvas);
  const holder = el('div');
  render(figure(drawing, canvas), holder);
  const image = /** @type {SVGSVGElement} */ (holder.firstElementChild);
  const theme = getComputedStyle(document.documentElement);
  for (const paint of ['fill', 'stroke']) {
    for (const shape of image.querySelectorAll(`[${paint}^="var("]`)) {
      shape.setAttribute(paint, theme.getPropertyValue(String(shape.getAttribute(paint)).slice('var('.length, -1)));
    }
  }
  const height = Math.ceil(image.viewBox.baseVal.height) + 2 * MARGIN;
  image.setAttribute('viewBox', `${-MARGIN} ${-MARGIN} ${SLIDE.width} ${height}`);
  image.setAttribute('width', String(SLIDE.width));
  image.setAttribute('height', String(height));
  image.style.background = theme.getPropertyValue('--paper');
  const style = image.appendChild(document.createElementNS(image.namespaceURI, 'style'));
  style.textContent = [...document.styleSheets].flatMap(embeddedFonts).join('\n');
  return new Blob([new XMLSerializer().serializeToString(image)], { type: 'image/svg+xml' });
}

/** @param {Blob} svg */
export async function svgToPng(svg) {
  const image = el('img', { src: URL.createObjectURL(svg) });
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  const canvas = new OffscreenCanvas(image.width * PNG_SCALE, image.height * PNG_SCALE);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

// Measures every text on screen, in HTML, SVG and on the stage's canvases. Both functions run in the page.

/** Keeps in each canvas's `texts` what was written on it since it was last cleared. */
export function recordCanvasText() {
  const { prototype } = CanvasRenderingContext2D;
  const before = (name, note) => {
    const original = prototype[name];
    prototype[name] = function (...args) {
      note(this, ...args);
      return original.apply(this, args);
    };
  };
  for (const name of ['clearRect', 'fillRect']) {
    before(name, (context, _x, _y, width, height) => {
      const { a, d } = context.getTransform();
      if (a * width >= context.canvas.width - 1 && d * height >= context.canvas.height - 1) context.canvas.texts = [];
    });
  }
  before('fillText', (context, text, x, y) => {
    const matrix = context.getTransform();
    // Letters along an arc are written one by one, and their upright boxes touch.
    if (matrix.b !== 0 || context.globalAlpha === 0) return;
    const ink = context.measureText(text);
    const start = matrix.transformPoint({ x: x - ink.actualBoundingBoxLeft, y: y - ink.actualBoundingBoxAscent });
    const end = matrix.transformPoint({ x: x + ink.actualBoundingBoxRight, y: y + ink.actualBoundingBoxDescent });
    context.canvas.texts?.push({ text, left: start.x, top: start.y, right: end.x, bottom: end.y });
  });
}

/**
 * Lists the texts within an element that overlap another, or are cut off where nothing scrolls.
 * @param {Element} root
 */
export function textFaults(root) {
  const TOLERANCE_PX = 1.5;
  /** The shares of Inter's line box that are empty above its ascenders and below its descenders. */
  const [ABOVE, BELOW] = [0.17, 0.03];
  const boxes = [];
  const faults = [];

  /** Returns the part of a box that is in sight, and reports it if the rest cannot be scrolled to. */
  function add(box, element) {
    const frames = [];
    for (let one = element; one; one = one.matches(':modal') ? null : one.parentElement) {
      const { overflowX, overflowY, display } = getComputedStyle(one);
      if ((overflowX !== 'visible' && display !== 'inline') || (one.matches('svg') && overflowX !== 'visible')) {
        frames.push({ rect: one.getBoundingClientRect(), scrolls: overflowY === 'auto' });
      }
    }
    frames.push({ rect: new DOMRect(0, 0, innerWidth, innerHeight), scrolls: false });
    // A frame of one pixel hides a text that is meant for screen readers.
    if (frames.some(({ rect }) => rect.width === 1 && rect.height === 1)) return;
    for (const { rect, scrolls } of frames) {
      const sideways = Math.max(rect.left - box.left, box.right - rect.right);
      const upright = scrolls ? 0 : Math.max(rect.top - box.top, box.bottom - rect.bottom);
      if (Math.max(sideways, upright) > TOLERANCE_PX) return faults.push(`“${box.text}” is cut off`);
      box.top = Math.max(box.top, rect.top);
      box.bottom = Math.min(box.bottom, rect.bottom);
      if (box.bottom <= box.top) return;
    }
    boxes.push(box);
  }

  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    const isForScreenReaders = parentElement.closest('.unseen, .handle, title, desc');
    const isShown = parentElement.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true });
    if (!data.trim() || isForScreenReaders || !isShown) continue;
    range.selectNodeContents(walker.currentNode);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      const box = { text: data.trim(), left, right, top: top + ABOVE * height, bottom: bottom - BELOW * height };
      if (right > left) add(box, parentElement);
    }
  }
  for (const canvas of root.querySelectorAll('canvas')) {
    if (!canvas.checkVisibility()) continue;
    const { x, y, width } = canvas.getBoundingClientRect();
    const scale = width / canvas.width;
    for (const { text, left, right, top, bottom } of canvas.texts ?? []) {
      const [sides, ends] = [[left, right].map((at) => x + scale * at), [top, bottom].map((at) => y + scale * at)];
      add({ text, left: sides[0], right: sides[1], top: ends[0], bottom: ends[1] }, canvas.parentElement);
    }
  }
  for (const [index, a] of boxes.entries()) {
    for (const b of boxes.slice(index + 1)) {
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      // A halo is a second copy of its text.
      const isCopy = a.text === b.text && Math.abs(a.left - b.left) < 1 && Math.abs(a.top - b.top) < 1;
      if (Math.min(width, height) > TOLERANCE_PX && !isCopy) faults.push(`“${a.text}” overlaps “${b.text}”`);
    }
  }
  return [...new Set(faults)];
}

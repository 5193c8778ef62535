/**
 * Makes an element: properties, then children. Keys with a dash become attributes.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, unknown>} [properties]
 * @param {(Node | string)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function el(tag, properties = {}, ...children) {
  const element = document.createElement(tag);
  for (const [key, value] of Object.entries(properties)) {
    if (value === undefined) continue;
    if (key.includes('-') || key === 'role' || key === 'for') element.setAttribute(key, String(value));
    else /** @type {any} */ (element)[key] = value;
  }
  element.append(...children);
  return element;
}

/** @param {string} id @returns {HTMLElement} */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Writes only what differs: most texts stay the same from frame to frame. @param {Element} element @param {string} text */
export function say(element, text) {
  if (element.textContent === text) return;
  const node = element.firstChild;
  const hasOnlyText = node?.nodeName === '#text' && !node.nextSibling;
  // Replacing the node would make Chromium restyle everything that any `:has()` rule could match.
  // An empty text leaves no node behind.
  if (hasOnlyText && text) node.nodeValue = text;
  else element.textContent = text;
}

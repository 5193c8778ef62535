/**
 * Keeps the page working under Chrome's translator, which replaces text nodes with <font> elements while lit-html goes on
 * setting their `data`. This puts the new text in the translation's place, where the translator finds it again.
 */
export function allowPageTranslation() {
  Object.defineProperty(HTMLFontElement.prototype, 'data', {
    set(/** @type {string} */ text) {
      this.replaceWith(document.createTextNode(text));
    },
  });
}

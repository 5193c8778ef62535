/** Returns what a screen reader calls a button. */
export function nameOf(button) {
  const spoken = [...button.childNodes].filter(
    (node) => node.nodeType !== node.COMMENT_NODE && node.getAttribute?.('aria-hidden') !== 'true',
  );
  return (
    button.getAttribute('aria-label') ??
    spoken
      .map((node) => node.textContent)
      .join('')
      .trim()
  );
}

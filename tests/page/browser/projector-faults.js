/** Lists what a class could not read: words that are cut off, small or at the window's edge. Runs in the page. */
export function projectorFaults() {
  const MIN_FONT_PX = 16;
  const MIN_MARGIN_PX = 8;
  const faults = [];
  const isForScreenReaders = (element) =>
    element.closest('.unseen, .handle') || (element.offsetWidth === 1 && element.offsetHeight === 1);
  const isShown = (element) =>
    element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true }) && !isForScreenReaders(element);
  const all = (selector) => [...document.querySelectorAll(selector)].filter(isShown);
  const nameOf = (element) =>
    `“${(element.selectedOptions?.[0].label ?? element.value) || element.textContent.trim()}”`;
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;

  /** A menu hides its overflow, so this measures a copy that has only the chosen option. */
  function neededWidth(select) {
    const copy = select.cloneNode();
    copy.append(new Option(select.selectedOptions[0].label));
    copy.style.cssText = 'position: absolute; width: auto; min-width: 0; max-width: none';
    select.after(copy);
    const width = copy.offsetWidth;
    copy.remove();
    return width;
  }

  const hasOwnText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
  const texts = all('body *:not(option, title, desc)').filter(hasOwnText);
  for (const element of new Set([...texts, ...all('.button, select, input[type=text]')])) {
    const { fontSize, textOverflow } = getComputedStyle(element);
    const size = Number.parseFloat(fontSize) * (element.getScreenCTM?.().a ?? 1);
    if (size < MIN_FONT_PX - 0.1) faults.push(`${nameOf(element)} has ${size.toFixed(1)} px`);
    const needed = element.matches('select') ? neededWidth(element) : element.scrollWidth;
    if (textOverflow === 'ellipsis' && needed > element.offsetWidth + 1) faults.push(`${nameOf(element)} is cut off`);
    // What has scrolled out of a list is out of sight, not at the edge.
    if (element.closest('.side, .details, .story')) continue;
    const range = document.createRange();
    range.selectNodeContents(element);
    const isFilled = element.matches('.button:not(.plain), select, input');
    const { left, top, right, bottom } = (isFilled ? element : range).getBoundingClientRect();
    const margin = Math.min(left, top, innerWidth - right, innerHeight - bottom);
    if (margin < MIN_MARGIN_PX) faults.push(`${nameOf(element)} is ${Math.round(margin)} px from the edge`);
  }

  const boxOf = (element) => element.getBoundingClientRect();
  const bars = all('.round-bars i').map(boxOf);
  for (const label of all('.round-bars b')) {
    if (bars.some((bar) => overlap(bar, boxOf(label)))) faults.push(`${nameOf(label)} cuts into a bar`);
  }
  for (const line of all('.links-only .story-line')) {
    if (overlap(boxOf(line), boxOf(document.getElementById('stage')))) faults.push(`${nameOf(line)} covers the stage`);
  }
  for (const button of all('.overview > .button')) {
    if (boxOf(button).bottom > boxOf(button.closest('.side')).bottom + 1) faults.push(`${nameOf(button)} is cut off`);
  }
  return faults;
}

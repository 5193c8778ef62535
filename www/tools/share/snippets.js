/** HTML that puts the page on a slide of another tool. lessons/host-deck.js has the page's side of the messages. */

/** @typedef {'reveal' | 'marp'} SlideTool */

/** `shown` is an expression that tells whether the slide of the frame `f` is on screen. */
const TOOLS = {
  reveal: {
    shown: "!f.closest('.slides section:not(.present)')",
    attributes: 'width="960" height="600" data-external="1"',
  },
  marp: { shown: "!!f.closest('.bespoke-marp-active')", attributes: 'width="1120" height="600"' },
};

/**
 * Runs in the host as an event handler, because reveal.js does not run the scripts in Markdown slides. It takes the
 * remote's keys only once the page has answered, so a missing file cannot trap the presenter. reveal.js reads
 * `keyCode`, and 190 is the period.
 * @param {string} shown
 */
const hostScript = (shown) => `
  const f = this;
  if (f.tell) return f.tell();
  const codes = { PageUp: 33, PageDown: 34, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40, ' ': 32 };
  let ready, was;
  const shown = () => ${shown}, send = (m) => f.contentWindow?.postMessage({ gossipWorkshop: m }, '*');
  f.tell = () => {
    send({ shown: was = shown() });
    if (!was && document.activeElement === f) { f.blur(); window.focus(); }
  };
  new MutationObserver(() => was === shown() || f.tell())
    .observe(document.body, { subtree: true, attributeFilter: ['class'] });
  window.addEventListener('message', ({ source, data }) => {
    const { ready: answered, key } = (source === f.contentWindow && data?.gossipWorkshop) || {};
    if (answered) { ready = true; f.tell(); }
    const press = { key, keyCode: codes[key] ?? 190, bubbles: true };
    if (key && shown()) document.body.dispatchEvent(new KeyboardEvent('keydown', press));
  });
  window.addEventListener('keydown', (e) => {
    if (!ready || !shown() || !e.isTrusted || !codes[e.key]) return;
    if (e.shiftKey || e.altKey || e.ctrlKey || e.metaKey || e.target.closest('input, textarea')) return;
    if (document.querySelector('.reveal.overview, .reveal.paused')) return;
    e.preventDefault(); e.stopImmediatePropagation(); send({ key: e.key });
  }, true);
  f.tell();`;

/** @param {string} text */
const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('>', '&gt;');

/**
 * Returns one line, which every Markdown dialect passes through as HTML.
 * @param {SlideTool} tool
 * @param {string} link With `?embed`.
 */
export function slideSnippet(tool, link) {
  const { shown, attributes } = TOOLS[tool];
  const source = escaped(link.replace(/([?&]embed)\b/, '$1=slides'));
  const script = escaped(hostScript(shown).replace(/\n\s*/g, ' ').trim());
  return `<iframe src="${source}" title="Gossip Workshop" ${attributes} style="border: 0" onload="${script}"></iframe>`;
}

/**
 * Builds the HTML that embeds the page in a slide deck. The embedded page handles the deck's messages in
 * lessons/speaker/host-deck.js.
 */

/** @typedef {'reveal' | 'marp'} SlideTool */

/**
 * The speaker view of reveal.js passes keys to its copy of the deck by calling `triggerKey`, which fires no event. Only
 * the option `keyboardCondition` sees them, and returning false from it keeps the slide.
 */
const REVEAL_SPEAKER_KEYS = `
  if (!passesKeys && was && /receiver/.test(window.location.search) && window.Reveal?.getConfig) {
    const allows = Reveal.getConfig().keyboardCondition, names = Object.keys(codes);
    Reveal.configure({ keyboardCondition: (e) => (typeof allows !== 'function' || allows(e) !== false)
      && Boolean(e.type || !take(names.find((name) => codes[name] === e.keyCode))) });
    passesKeys = true;
  }`;

/**
 * `shown` is an expression that tells whether the slide of the frame `f` is on screen. The heights leave room for a
 * heading on a slide of the tool's default size.
 */
const TOOLS = {
  reveal: {
    shown: "!f.closest('.slides section:not(.present)')",
    speakerKeys: REVEAL_SPEAKER_KEYS,
    attributes: 'width="960" height="600" data-external="1" style="border: 0"',
  },
  marp: {
    shown: "!!f.closest('.bespoke-marp-active')",
    speakerKeys: '',
    attributes: 'width="1120" height="500" style="border: 0; max-width: 100%"',
  },
};

/**
 * Runs in the host as an event handler, because reveal.js does not run the scripts in Markdown slides. It takes the
 * remote's keys only once the page has answered, so a missing file cannot trap the presenter. reveal.js reads
 * `keyCode`, and 190 is the period.
 * @param {{ shown: string, speakerKeys: string }} tool
 */
const hostScript = ({ shown, speakerKeys }) => `
  const f = this;
  if (f.tell) return f.tell();
  const codes = { PageUp: 33, PageDown: 34, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40, ' ': 32 };
  let ready, was, passesKeys;
  const shown = () => ${shown}, send = (m) => f.contentWindow?.postMessage({ gossipWorkshop: m }, '*');
  const take = (key, repeat) => {
    if (!ready || !shown() || !codes[key] || document.querySelector('.reveal.overview, .reveal.paused')) return false;
    if (!repeat) send({ key });
    return true;
  };
  f.tell = () => {
    was = shown();${speakerKeys}
    send({ shown: was, passesKeys });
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
    if (!e.isTrusted || e.shiftKey || e.altKey || e.ctrlKey || e.metaKey || e.target.closest('input, textarea')) return;
    if (take(e.key, e.repeat)) { e.preventDefault(); e.stopImmediatePropagation(); }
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
  const { attributes } = TOOLS[tool];
  const source = escaped(link.replace(/([?&]embed)\b/, '$1=slides'));
  const script = escaped(hostScript(TOOLS[tool]).replace(/\n\s*/g, ' ').trim());
  return `<iframe src="${source}" title="Gossip Workshop" ${attributes} onload="${script}"></iframe>`;
}

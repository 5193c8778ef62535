// `cargo xtask dev` adds this to the page. It shows the state of the build, and reloads when the page is outdated.
const loadedRevision = new URL(import.meta.url).searchParams.get('revision');

const notice = document.createElement('pre');
notice.id = 'dev-notice';
notice.role = 'alert';
notice.hidden = true;
notice.style.cssText = `
  position: fixed; top: 0; left: 0; z-index: 1000; box-sizing: border-box; max-width: 100%; max-height: 45vh;
  margin: 0; padding: 8px 12px; overflow: auto; color: white; font: 14px/1.4 monospace; user-select: text`;
document.body.append(notice);

/** @param {{ summary: string, details?: string }} state */
function show({ summary, details = '' }) {
  notice.hidden = !summary;
  notice.textContent = `${summary}\n\n${details}`.trim();
  notice.style.background = details ? '#7a1212' : '#222';
}

const events = new EventSource('/dev/events');
events.onerror = () => show({ summary: 'Not connected to “cargo xtask dev”.' });
events.onmessage = ({ data }) => {
  const state = JSON.parse(data);
  if (state.revision === loadedRevision) return show(state);
  events.close();
  // The page itself restores its run after a reload.
  location.reload();
};

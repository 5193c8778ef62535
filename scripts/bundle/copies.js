/** The one-file page gives away copies of itself that open with a run: for rooms without a network, and for whoever has no address on the web. */
import { writeHash } from '../../www/session/address.js';
import { runBeforeReload } from '../../www/session/reload.js';
import { self } from '../../www/tools/share/copies.js';
import { addImage } from '../../www/views/slides/image-store.js';

/** Before anything is drawn. */
export function offerCopies() {
  const root = document.documentElement;
  if (root.dataset.run && !location.hash && !runBeforeReload()) writeHash(`#${root.dataset.run}`);
  const carried = document.getElementById('lesson-images');
  for (const image of JSON.parse(carried?.textContent ?? '[]')) addImage(image);
  carried?.remove();
  // Scripts and data blocks do not change, and are large, so they are read only for a copy.
  const scripts = [...document.body.querySelectorAll('script, template')];
  const empty = [...document.body.children].filter((one) => !scripts.includes(one)).map((one) => one.outerHTML).join('\n');
  self.copy = (hash, images = [], restrictions = '') => new Blob([
    `<!doctype html>\n<html lang="en" data-run="${hash}"`,
    ` data-restrictions="${restrictions.replaceAll('&', '&amp;')}">\n`, document.head.outerHTML,
    `\n<body>\n${empty}\n<script type="application/json" id="lesson-images">`, JSON.stringify(images).replaceAll('<', '\\u003c'),
    '</script>\n', ...scripts.map((script) => script.outerHTML), '\n</body>\n</html>\n',
  ], { type: 'text/html;charset=utf-8' });
}

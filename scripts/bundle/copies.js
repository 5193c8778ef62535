/** The one-file page gives away copies of itself that open with a run: for rooms without a network, and for whoever has no address on the web. */
import { writeHash } from '../../www/session/address.js';
import { self } from '../../www/tools/share/copies.js';
import { addImage } from '../../www/views/slides/image-store.js';

/** Before anything is drawn. @param {HTMLOrSVGScriptElement} script  The one that runs. */
export function offerCopies(script) {
  const root = document.documentElement;
  if (root.dataset.run && !location.hash) writeHash(`#${root.dataset.run}`);
  const carried = document.getElementById('lesson-images');
  for (const image of JSON.parse(carried?.textContent ?? '[]')) addImage(image);
  carried?.remove();
  const empty = [...document.body.children].filter((one) => one !== script).map((one) => one.outerHTML).join('\n');
  self.copy = (hash, images = []) => new Blob([
    `<!doctype html>\n<html lang="en" data-run="${hash}">\n`, document.head.outerHTML,
    `\n<body>\n${empty}\n<script type="application/json" id="lesson-images">`, JSON.stringify(images).replaceAll('<', '\\u003c'),
    '</script>\n<script>', script.textContent, '</script>\n</body>\n</html>\n',
  ], { type: 'text/html;charset=utf-8' });
}

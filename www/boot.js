// Picks what runs in index.html, so that it always opens the workshop:
//   over HTTP   the modules in www/ with the engine in pkg/
//   from disk   the newer of the pages that lie built, each one file: www/dist/ has one's own, the repository another
// Browsers forbid modules from disk. A classic script in old words: it must run anywhere.
(function () {
  var PAGE = 'gossip-workshop.html';
  var OWN = 'www/dist/';
  /** Lies beside each built page and says when it was built; of a page that has none nobody knows what it is. */
  var DATE = 'built.js';
  var GLUE = 'pkg/gossip_workshop_bg.js';
  var WASM = 'pkg/gossip_workshop_bg.wasm';
  /** Each `wasm-pack build` writes it anew; building the page makes it a script that does nothing (scripts/bundle.mjs). */
  var MARK = 'pkg/.gitignore';

  /**
   * Whether a file is there, and is a script. From disk only a script tag can tell.
   * @param {string} file @param {(there: boolean, isScript: boolean) => void} then
   */
  function look(file, then) {
    var script = document.createElement('script');
    var isScript = true;
    var hush = function (/** @type {Event} */ event) { isScript = false; event.preventDefault(); };
    var done = function (/** @type {Event} */ event) {
      removeEventListener('error', hush);
      script.remove();
      then(event.type === 'load', isScript);
    };
    addEventListener('error', hush);
    script.addEventListener('load', done);
    script.addEventListener('error', done);
    script.src = file;
    document.head.appendChild(script);
  }

  /** @param {string} folder @param {(seconds: number) => void} then  0 = no page is there that says when it was built. */
  function dateIn(folder, then) {
    Object.assign(window, { builtAt: 0 });
    look(folder + DATE, function () { then(/** @type {any} */ (window).builtAt); });
  }

  /** The newer page takes this one's place, and is told if pkg/ has a newer engine. @param {string} [cause] */
  function standIn(cause) {
    look(MARK, function (there, isScript) {
      dateIn(OWN, function (own) {
        dateIn('', function (kept) {
          if (!own && !kept) return showBootFailure('The workshop has not been built, and gossip-workshop.html is missing. Run “cargo xtask demo” in this folder to build and open it.');
          var instead = cause || (there && !isScript ? 'engine' : '');
          var query = location.search + (instead && (location.search ? '&' : '?') + 'instead=' + encodeURIComponent(instead));
          location.replace((own < kept ? '' : OWN) + PAGE + query + location.hash);
        });
      });
    });
  }

  function modules() {
    fetch(GLUE, { method: 'HEAD' }).then(function (answer) {
      // Only wasm-pack's default target writes the glue as a file of its own.
      if (!answer.ok) return fetch(WASM, { method: 'HEAD' }).then(function (wasm) { standIn(wasm.ok ? 'target' : ''); });
      var type = (answer.headers.get('Content-Type') || 'application/octet-stream').split(';')[0].trim();
      return /(java|ecma)script/i.test(type) ? startModules() : standIn('type:' + type);
    }).catch(function (error) {
      showBootFailure('The page could not load its modules (' + error.message + '). Reload the page. ' +
        'If that does not help, serve the whole folder, and open it in a browser from 2024 or later.');
    });
  }

  /** @type {HTMLElement} */ (document.getElementById('slow-start')).textContent = 'Gossip Workshop is loading…';
  if (location.protocol === 'file:') standIn();
  else modules();
})();

/** @param {string} sentence */
function showBootFailure(sentence) {
  var notice = /** @type {HTMLElement} */ (document.getElementById('notice'));
  notice.textContent = sentence;
  notice.hidden = false;
  /** @type {HTMLElement} */ (document.getElementById('slow-start')).hidden = true;
  /** @type {HTMLElement} */ (document.getElementById('status')).textContent = 'not running';
}

/** Loads the engine in its worker and the page's modules at the same time. */
function startModules() {
  var started = [new Worker('www/worker.js', { type: 'module' })];
  // The page then starts another worker, and reports why that fails.
  started[0].addEventListener('error', function () { started.pop(); });
  started[0].postMessage({ id: 0, name: 'open', args: [null] });
  var drops = import('./ui/file-drops.js').then(function (module) { return new module.FileDrops(); });
  return Promise.all([import('./main.js'), drops]).then(function (loaded) {
    return loaded[0].start(loaded[1], { startedWorkers: started });
  });
}

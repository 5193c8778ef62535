// Serves the repository on localhost, with another engine in place of pkg/, and tells open pages when to reload.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, get } from 'node:http';
import { join } from 'node:path';
import { context } from 'esbuild';

const HOST = '127.0.0.1';
const LOCAL_HOST = /^(127\.0\.0\.1|localhost)(:\d+)?$/;
const ENGINE_FILES = { 'gossip_workshop_bg.js': 'text/javascript', 'gossip_workshop_bg.wasm': 'application/wasm' };
/** The pages that load their engine from pkg/. */
const LIVE_PAGE = /^\/(index|examples\/[\w.-]+)\.html$/;
const BLANK_PAGE = '<!doctype html><title>Gossip Workshop</title><body>';

export class DevServer {
  #root;
  #http = createServer((request, response) => {
    this.#respond(request, response).catch((error) => response.writeHead(error.code === 'ENOENT' ? 404 : 500).end());
  });
  /** esbuild serves the ordinary files. */
  #esbuild;
  #esbuildPort = 0;
  /**
   * The last good engine's files by URL path. They are in memory, so that a running build cannot change them.
   * @type {Map<string, { type: string, body: Buffer }>}
   */
  #engine = new Map();
  /** @type {Set<import('node:http').ServerResponse>} */
  #subscribers = new Set();
  #state = { revision: randomUUID(), summary: '', details: '' };

  /** @param {string} root */
  constructor(root) {
    this.#root = root;
  }

  get hasEngine() {
    return this.#engine.size > 0;
  }

  /**
   * Returns the page's URL.
   * @param {number} port 0 takes a free one.
   */
  async listen(port) {
    this.#esbuild = await context({});
    this.#esbuildPort = (await this.#esbuild.serve({ servedir: this.#root, host: HOST, port: 0 })).port;
    await once(this.#http.listen(port, HOST), 'listening');
    return `http://${HOST}:${this.#http.address().port}/`;
  }

  async close() {
    this.#http.close().closeAllConnections();
    await this.#esbuild.dispose();
  }

  /**
   * Reloads every open page with the engine in `folder`.
   * @param {string} folder
   */
  async loadEngine(folder) {
    const read = async ([name, type]) => [`/pkg/${name}`, { type, body: await readFile(join(folder, name)) }];
    this.#engine = new Map(await Promise.all(Object.entries(ENGINE_FILES).map(read)));
    this.#publish({ revision: randomUUID(), summary: '', details: '' });
  }

  reload() {
    this.#publish({ revision: randomUUID() });
  }

  /**
   * Shows a notice on every open page.
   * @param {string} summary
   * @param {string} [details]
   */
  show(summary, details = '') {
    this.#publish({ summary, details });
  }

  /** @param {{ revision?: string, summary?: string, details?: string }} change */
  #publish(change) {
    Object.assign(this.#state, change);
    for (const subscriber of this.#subscribers) subscriber.write(`data: ${JSON.stringify(this.#state)}\n\n`);
  }

  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   */
  async #respond(request, response) {
    // Otherwise a website could read the sources through DNS rebinding.
    if (!LOCAL_HOST.test(request.headers.host)) return response.writeHead(403).end('Open this page on localhost.');
    const path = request.url.split('?')[0].replace(/^\/$/, '/index.html');
    const begin = (type) => response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' });
    if (path === '/dev/events') {
      this.#subscribers.add(begin('text/event-stream'));
      response.on('close', () => this.#subscribers.delete(response));
      this.#publish({});
    } else if (LIVE_PAGE.test(path)) {
      const client = `<script type="module" src="/scripts/dev/client.js?revision=${this.#state.revision}"></script>`;
      const page = this.hasEngine ? await readFile(join(this.#root, path), 'utf8') : BLANK_PAGE;
      begin('text/html; charset=utf-8').end(page + client);
    } else if (this.#engine.has(path)) {
      const { type, body } = this.#engine.get(path);
      begin(type).end(body);
    } else {
      const [file] = await once(get({ host: HOST, port: this.#esbuildPort, path }), 'response');
      file.pipe(response.writeHead(file.statusCode, file.headers));
    }
  }
}

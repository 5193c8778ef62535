// A small WebDriver client for WebKitGTK on a virtual display. Playwright drives only its own patched WebKit.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';

const TIMEOUT_MS = 120_000;

/** WebDriver's code for the Enter key. */
export const ENTER = '\uE007';
const KEY_CODES = { PageUp: '\uE00E', PageDown: '\uE00F' };

/** Repeats `check` until it stops throwing. */
export const eventually = (check) => expect(check).toPass({ timeout: TIMEOUT_MS, intervals: [200] });

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

export class WebKit {
  #processes = [];
  #profile = '';
  #address = '';
  #session = '';

  async start() {
    this.#profile = await mkdtemp(join(tmpdir(), 'gossip-webkit-'));
    // Xvfb picks a free display, and prints its number when it is ready.
    const screen = this.#spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1600x1000x24', '-nolisten', 'tcp']);
    const [display] = await once(screen.stdout, 'data', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const port = await freePort();
    this.#address = `http://127.0.0.1:${port}`;
    this.#spawn('WebKitWebDriver', [`--port=${port}`, '--host=127.0.0.1'], {
      DISPLAY: `:${String(display).trim()}`,
      GDK_BACKEND: 'x11',
      // WebKit reports this locale as en-US, but C.UTF-8 as the invalid language tag "C".
      LC_ALL: 'C',
      NO_AT_BRIDGE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      XDG_CACHE_HOME: this.#profile,
      XDG_DATA_HOME: this.#profile,
    }).stdout.resume();
    await eventually(() => this.#request('GET', '/status'));
    const { sessionId, capabilities } = await this.#request('POST', '/session', { capabilities: {} });
    this.#session = `/session/${sessionId}`;
    await this.#command('/timeouts', { script: TIMEOUT_MS });
    await this.#command('/window/rect', { width: 1366, height: 810 });
    return capabilities.browserVersion;
  }

  async stop() {
    if (this.#session) await this.#request('DELETE', this.#session).catch(() => {});
    for (const child of this.#processes.reverse()) {
      if (child.kill()) await once(child, 'exit');
    }
    await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  /** The driver ends a session whose web process has died. */
  hasCrashed() {
    return this.#request('GET', `${this.#session}/url`).then(
      () => false,
      (error) => error.message.includes('invalid session id'),
    );
  }

  goto(url) {
    return this.#command('/url', { url });
  }

  /** Calls a function in the page. An element that it returns can be passed to `click` and `type`. */
  evaluate(script, ...args) {
    return this.#command('/execute/sync', { script: `return (${script})(...arguments)`, args });
  }

  /** Like `evaluate`, in the page's nth frame. */
  async evaluateInFrame(index, script) {
    const id = await this.evaluate((nth) => document.querySelectorAll('iframe')[nth], index);
    await this.#command('/frame', { id });
    try {
      return await this.evaluate(script);
    } finally {
      await this.#command('/frame', { id: null });
      // The driver focuses a frame that it enters, even a hidden one, which would then keep the keys.
      await this.evaluate((frame) => [frame.blur(), window.focus()], id);
    }
  }

  /** @param {keyof KEY_CODES} key */
  press(key) {
    const actions = ['keyDown', 'keyUp'].map((type) => ({ type, value: KEY_CODES[key] }));
    return this.#command('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  click(element) {
    return this.#command(`/element/${Object.values(element)[0]}/click`, {});
  }

  type(element, text) {
    return this.#command(`/element/${Object.values(element)[0]}/value`, { text });
  }

  #spawn(program, args, env) {
    const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'inherit'] });
    this.#processes.push(child);
    return child;
  }

  #command(path, body) {
    return this.#request('POST', this.#session + path, body);
  }

  async #request(method, path, body) {
    const options = { method, body: JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT_MS) };
    const response = await fetch(this.#address + path, options);
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  }
}

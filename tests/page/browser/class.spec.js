// A class with two phones: they scan the code, take a name, and one dies. The laptop is node 1.
import { expect, test } from '@playwright/test';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import words from '../../../www/words/en.js';
import { status } from './fixtures.js';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await new Promise((resolve) => server.close(resolve));
  return port;
}

test('a phone becomes a node, dies, and the others find out @real', async ({ page, browser }) => {
  const phones = await Promise.all([1, 2].map(async () => (await browser.newContext(PHONE)).newPage()));
  const flags = ['class', '--host', '127.0.0.1', '--port', String(await freePort()), '--set', 'probe-interval=300ms', '--set', 'probe-timeout=150ms', '--page', 'www/dist/gossip-workshop.html'];
  const laptop = spawn('target/optimized/gossip-node', flags, { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    let printed = '';
    laptop.stdout.on('data', (text) => (printed += text)); // a line at a time, or several
    const links = () => printed.match(/http:\S+\n/g) ?? [];
    await expect.poll(() => links().length).toBeGreaterThan(1);
    const [projector, link] = links().map((found) => found.trim());
    await page.goto(projector);
    await expect(page.getByRole('img', { name: words.classroom.code })).toBeVisible();
    await expect(page.getByText(words.classroom.nobody)).toBeVisible();
    await phones[0].addInitScript(() => {
      const get = () => {
        throw new DOMException('Storage is blocked', 'SecurityError');
      };
      for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get });
    });
    for (const phone of phones) await phone.goto(link);
    const [ana] = phones;
    await expect(ana.getByRole('status')).toContainText(words.phone.known(2));
    await ana.getByLabel(words.phone.name).fill('Ana');
    await ana.getByLabel(words.phone.name).press('Enter');
    await expect(page.getByRole('listitem').filter({ hasText: 'Ana' })).toBeVisible();
    await ana.reload();
    await expect(ana.getByLabel(words.phone.name)).toHaveValue('Ana');
    await expect(ana.getByRole('status')).toContainText(words.phone.known(2));
    await expect(page.locator('.story')).toContainText('Node 3 joined');
    await expect(page.locator('.story')).not.toContainText(/Tried|Restarted (node )?3/);
    await page.getByRole('button', { name: 'Inject' }).click();
    await expect(status(page)).toContainText(words.status.know(3, 3));
    await ana.getByRole('button', { name: 'Crash' }).tap();
    await expect(ana.getByRole('status')).toContainText(words.phone.noticed(0, 2, 0));
    await expect(status(page)).toContainText(words.status.down(1));
    await ana.getByRole('button', { name: 'Restart' }).tap();
    await expect(ana.getByRole('status')).toContainText(words.phone.known(2));
  } finally {
    laptop.kill();
    await Promise.all(phones.map((phone) => phone.context().close()));
  }
});

test('the projector hides its token, and its menus show the values in force @real', async ({ page, browser }) => {
  const flags = ['class', '--host', '127.0.0.1', '--port', String(await freePort()), '--set', 'loss=25%', '--page', 'www/dist/gossip-workshop.html'];
  const laptop = spawn('target/optimized/gossip-node', flags, { stdio: ['ignore', 'pipe', 'inherit'] });
  const stranger = await (await browser.newContext()).newPage();
  try {
    let printed = '';
    laptop.stdout.on('data', (text) => (printed += text));
    await expect.poll(() => printed).toMatch(/http:\S+\n/);
    const link = new URL(printed.match(/http:\S+/)[0]);
    await page.goto(link.href);
    const loss = page.locator('.gathering').getByLabel('Packet loss');
    await expect(loss).toHaveValue('25%');
    expect(page.url()).toBe(`${link.origin}/projector`);
    expect(await page.evaluate(() => document.cookie)).toBe('');
    await Promise.all([page.waitForResponse(/command$/), loss.selectOption('60%')]);
    await page.reload();
    await expect(loss).toHaveValue('60%');

    await stranger.goto(page.url());
    await expect(stranger.getByText(words.classroom.locked).first()).toBeVisible();
  } finally {
    laptop.kill();
    await stranger.context().close();
  }
});

// A class of phones, against a real relay. The laptop is node 1.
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

/** Starts a class on loopback. `links` returns the URLs that it has printed: the projector's, the phones', and so on. */
async function startClass(...settings) {
  const flags = ['--host', '127.0.0.1', '--port', String(await freePort()), '--page', 'www/dist/gossip-workshop.html'];
  const args = ['class', ...flags, ...settings.flatMap((setting) => ['--set', setting])];
  const laptop = spawn('target/optimized/gossip-node', args, { stdio: ['ignore', 'pipe', 'inherit'] });
  let printed = '';
  const links = () => printed.match(/http:\S+(?=\n)/g) ?? [];
  laptop.stdout.on('data', (text) => (printed += text));
  while (links().length < 2) await once(laptop.stdout, 'data');
  return { laptop, links };
}

test('a phone becomes a node, dies, and the others find out @real', async ({ page, browser }) => {
  const phones = await Promise.all([1, 2].map(async () => (await browser.newContext(PHONE)).newPage()));
  const { laptop, links } = await startClass('probe-interval=300ms', 'probe-timeout=150ms');
  try {
    const [projector, link] = links();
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
    await expect(page.locator('.story')).not.toContainText(/Tried|Node 3 restarted/);
    await page.getByRole('button', { name: 'Inject' }).click();
    await expect(status(page)).toContainText(words.status.know(3, 3));
    await ana.getByRole('button', { name: 'Crash' }).tap();
    await expect(ana.getByRole('status')).toContainText(words.phone.noticed(0, 2, 0));
    await expect(status(page)).toContainText(words.status.down(1));
    await expect(page.locator('.story')).toContainText('Node 2 stopped');
    await ana.getByRole('button', { name: 'Restart' }).tap();
    await expect(ana.getByRole('status')).toContainText(words.phone.known(2));
    await expect(status(page)).toContainText(words.status.down(0));

    await page.getByRole('button', { name: 'Partition' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.did.split(2, 1));
    await expect(phones[1].getByRole('status')).toContainText(words.phone.buried(2));

    laptop.kill();
    await expect(ana.getByRole('status')).toHaveText(words.phone.lost);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.classroom.lost);
    await expect(page.getByText(words.real.live, { exact: true })).toBeHidden();
    await expect(page.getByRole('img', { name: words.classroom.code })).toBeHidden();
  } finally {
    laptop.kill();
    await Promise.all(phones.map((phone) => phone.context().close()));
  }
});

test('eight phones work in one browser, although one is a duplicate of another tab @real', async ({ browser }) => {
  const context = await browser.newContext(PHONE);
  const { laptop, links } = await startClass();
  try {
    for (let i = 0; i < 7; i += 1) await (await context.newPage()).goto(links()[1]);
    const [first] = context.pages();
    await expect(first.getByRole('button', { name: 'Crash' })).toBeVisible();
    // Like Duplicate Tab, this copies the session storage, which has the phone's key.
    await Promise.all([context.waitForEvent('page'), first.evaluate(() => void window.open(location.href))]);
    for (const phone of context.pages()) await expect(phone.getByRole('status')).toHaveText(words.phone.known(8));
    const numbers = await Promise.all(context.pages().map((phone) => phone.getByRole('img').textContent()));
    expect(numbers.toSorted().join()).toBe('2,3,4,5,6,7,8,9');
  } finally {
    laptop.kill();
    await context.close();
  }
});

test('the projector’s link works once, and its menus show the values in force @real', async ({ page, browser }) => {
  const { laptop, links } = await startClass('loss=25%');
  const stranger = await (await browser.newContext()).newPage();
  try {
    const link = new URL(links()[0]);
    await page.goto(link.href);
    const loss = page.locator('.gathering').getByLabel('Packet loss');
    await expect(loss).toHaveValue('25%');
    expect(page.url()).toBe(`${link.origin}/projector`);
    expect(await page.evaluate(() => document.cookie)).toBe('');
    await Promise.all([page.waitForResponse(/command$/), loss.selectOption('60%')]);
    await page.goto(link.href);
    await expect(loss).toHaveValue('60%');

    await stranger.goto(link.href);
    await expect(stranger.getByText(words.classroom.locked).first()).toBeVisible();
    await stranger.goto(links().at(-1));
    await expect(stranger.locator('.gathering').getByLabel('Packet loss')).toHaveValue('60%');
  } finally {
    laptop.kill();
    await stranger.context().close();
  }
});

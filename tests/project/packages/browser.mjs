import { chromium } from '@playwright/test';
import config from '../../../playwright.config.js';

/** Runs a check in a new Chromium, and fails if the page throws. */
export async function withPage(check) {
  const browser = await chromium.launch(config.use.launchOptions);
  try {
    const page = await browser.newPage({ viewport: config.use.viewport });
    const thrown = new Promise((_, reject) => page.on('pageerror', reject));
    return await Promise.race([check(page), thrown]);
  } finally {
    await browser.close();
  }
}

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildSite } from '../../../tools/site/build-site.ts';
import { serveSite } from '../../../tools/site/serve-site.ts';
import { startBrowser } from '../../support/dashboard/dashboard-page.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-site-'));
const base = '/manual/';
let site: Awaited<ReturnType<typeof serveSite>> | undefined;
let browser: Browser | undefined;
let page: Page;
const complaints: string[] = [];

beforeAll(async () => {
  // VitePress refuses to build a site with a link that leads nowhere.
  await buildSite(folder, base);
  site = await serveSite(folder, base);
  browser = await startBrowser();
  page = await browser.newPage({ viewport: { width: 1440, height: 900 }, baseURL: site.url });
  page.setDefaultTimeout(60_000);
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('response', (answer) => {
    if (answer.status() >= 400) complaints.push(answer.url());
  });
}, 600_000);

afterAll(async () => {
  await browser?.close();
  await site?.stop();
  rmSync(folder, { recursive: true });
});

const heading = (name: RegExp): Promise<void> => page.getByRole('heading', { level: 1, name }).waitFor();

test(
  'the documentation site has the README as its first page, and its menu and search lead to the other pages',
  { timeout: 180_000 },
  async () => {
    await page.goto('./', { waitUntil: 'networkidle' });
    await heading(/^Arpeggio/);
    await page.locator('.VPSidebar').getByRole('link', { name: 'Concepts' }).click();
    await heading(/^Concepts/);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('Sentinel');
    await page.locator('.VPLocalSearchBox a[href*="operate/sentinel"]').first().click();
    await heading(/Sentinel/);
    expect(page.url()).toContain(`${base}docs/operate/sentinel.html`);
    expect(complaints).toEqual([]);
  },
);

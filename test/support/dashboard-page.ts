import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { chromiumProgram } from './chromium.ts';

/** A machine that has much to do needs long for what a person sees at once. */
const PATIENCE_MS = 60_000;

/** A browser that the tests steer. Each page gets a profile of its own. */
export function startBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: chromiumProgram,
    // No page uses WebGL, and to emulate a graphics card takes processor time.
    args: ['--disable-gpu', '--disable-software-rasterizer'],
    // Chromium does not start as root with its sandbox.
    chromiumSandbox: process.getuid?.() !== 0,
    timeout: PATIENCE_MS,
  });
}

export interface Opening {
  /** Of the dashboard, with a slash at the end. */
  readonly url: string;
  readonly token: string;
  /** Begins with `#/`. */
  readonly address: string;
  readonly options?: BrowserContextOptions;
}

/** Signs in to the dashboard with a token, and opens one of its pages. */
export async function openDashboardPage(browser: Browser, { url, token, address, options }: Opening): Promise<Page> {
  // While a page loads, its animated placeholder would be drawn 60 times a second.
  const context = await browser.newContext({
    viewport: { width: 1360, height: 860 },
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(PATIENCE_MS);
  const page = await context.newPage();
  await signIn(page, `${url}#token=${token}`);
  await page.goto(`${url}${address}`);
  return page;
}

/** Chromium drops its requests when an interface of the machine comes or goes, as with the containers of other tests. */
const NETWORK_CHANGED = 'ERR_NETWORK_CHANGED';

/** Resolves when the page is live. Rejects with what the page threw, and with the requests that failed. */
async function signIn(page: Page, link: string): Promise<void> {
  const troubles: string[] = [];
  const dropped = Promise.withResolvers<'Dropped'>();
  page.on('pageerror', ({ stack, message }) => troubles.push(stack ?? message));
  page.on('requestfailed', (request) => {
    const error = request.failure()?.errorText ?? '';
    troubles.push(`${request.url()}: ${error}`);
    if (error.includes(NETWORK_CHANGED)) dropped.resolve('Dropped');
  });
  const live = page.goto(link).then(() => page.getByText('Live', { exact: true }).waitFor({ state: 'attached' }));
  const outcome = await Promise.race([dropped.promise, live]).catch((error: unknown) => {
    throw new Error(`the page is not live: ${troubles.join('; ')}`, { cause: error });
  });
  if (outcome !== 'Dropped') return;
  await page.goto('about:blank');
  await signIn(page, link);
}

// Starts Chromium through Playwright and signs in to the dashboard, for the dashboard's browser tests.
import { chromium, type Browser, type BrowserContext, type BrowserContextOptions, type Page } from 'playwright-core';
import { chromiumProgram } from './chromium.ts';

/** Generous, because a loaded machine can be slow to render even a simple page. */
const BROWSER_TIMEOUT_MS = 60_000;

/** Starts a browser that tests control. Each page gets its own profile. */
export function startBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: chromiumProgram,
    // No page uses WebGL, and emulating a GPU costs CPU time.
    args: ['--disable-gpu', '--disable-software-rasterizer'],
    // Chromium does not start as root with its sandbox.
    chromiumSandbox: process.getuid?.() !== 0,
    timeout: BROWSER_TIMEOUT_MS,
  });
}

export interface OpenPageOptions {
  /** The dashboard's base URL, with a trailing slash. */
  readonly url: string;
  readonly token: string;
  /** The route to open. Begins with `#/`. */
  readonly address: string;
  readonly options?: BrowserContextOptions;
}

/** Signs in to the dashboard with a token, and opens one of its pages. */
export async function openDashboardPage(
  browser: Browser,
  { url, token, address, options }: OpenPageOptions,
): Promise<Page> {
  // Reduced motion, because the loading animation would otherwise be redrawn 60 times a second.
  const context = await browser.newContext({
    viewport: { width: 1360, height: 860 },
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(BROWSER_TIMEOUT_MS);
  const page = await signIn(context, `${url}#token=${token}`);
  await page.goto(`${url}${address}`);
  return page;
}

/**
 * Chromium aborts its requests when a network interface is added or removed, as happens when other tests start
 * containers.
 */
const NETWORK_CHANGED = 'ERR_NETWORK_CHANGED';

/** Resolves when the page shows "Live". Rejects with the page's exceptions and failed requests. */
async function signIn(context: BrowserContext, link: string): Promise<Page> {
  const page = await context.newPage();
  const problems: string[] = [];
  const dropped = Promise.withResolvers<'Dropped'>();
  page.on('pageerror', ({ stack, message }) => problems.push(stack ?? message));
  page.on('requestfailed', (request) => {
    const error = request.failure()?.errorText ?? '';
    problems.push(`${request.url()}: ${error}`);
    if (error.includes(NETWORK_CHANGED)) dropped.resolve('Dropped');
  });
  const live = page.goto(link).then(() => page.getByText('Live', { exact: true }).waitFor({ state: 'attached' }));
  const outcome = await Promise.race([dropped.promise, live]).catch((error: unknown) => {
    throw new Error(`the page is not live: ${problems.join('; ')}`, { cause: error });
  });
  if (outcome !== 'Dropped') return page;
  // Chromium's error page would interrupt another navigation of this page.
  await page.close();
  return signIn(context, link);
}

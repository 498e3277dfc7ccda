// Loads a page once with Chromium's command line, to get its rendered HTML or a screenshot. Tests that interact with a
// page use Playwright instead (`dashboard-page.ts`).
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { chromiumProgram } from './chromium.ts';

const BROWSER_TIMEOUT_MS = 90_000;
/** How long a page's scripts may run, in Chromium's virtual time, which pauses while the page loads a resource. */
const VIRTUAL_TIME_BUDGET_MS = 3_000;

/** Without these flags, Chromium contacts its vendor's servers. */
const offlineFlags = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
  '--no-first-run',
];

/** Opens a page in a headless Chromium. Returns its HTML after its scripts have run. */
export function openPage(url: string): Promise<string> {
  return browse(url, ['--dump-dom']);
}

/** Saves a screenshot of a page as a PNG file. */
export async function screenshotPage(url: string, file: string, size = '1280,720'): Promise<void> {
  await browse(url, [`--screenshot=${file}`, `--window-size=${size}`, '--hide-scrollbars']);
}

async function browse(url: string, flags: readonly string[]): Promise<string> {
  const profile = mkdtempSync(join(tmpdir(), 'arpeggio-browser-'));
  // Chromium does not start as root with its sandbox.
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const time = `--virtual-time-budget=${VIRTUAL_TIME_BUDGET_MS}`;
  const argv = [
    '--headless',
    '--disable-gpu',
    ...offlineFlags,
    ...asRoot,
    `--user-data-dir=${profile}`,
    time,
    ...flags,
    url,
  ];
  try {
    const { stdout } = await promisify(execFile)(chromiumProgram, argv, {
      timeout: BROWSER_TIMEOUT_MS,
      maxBuffer: 64 * 1024 * 1024,
    });
    return stdout;
  } finally {
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

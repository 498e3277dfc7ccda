// Builds the manual as a static site with VitePress, for `npm run docs`.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import { cachedPackages } from '../cluster/cached-install.ts';
import { runCommand } from '../cluster/command.ts';
import { sidebarOf } from './sidebar.ts';
import { sitePages } from './site-pages.ts';

const sources = join(import.meta.dirname, 'vitepress');
/** The build takes under a minute, but many times that on a slow or busy machine. */
const buildTimeoutMs = 30 * 60_000;

/**
 * VitePress has its own lock file and is installed into the cache, so that only those who build the site download it.
 */
export function installSiteGenerator(): Promise<string> {
  return cachedPackages('vitepress', sources);
}

/**
 * Writes the site to `target`. `base` is the URL path under which it will be served. Resolves to the number of pages.
 */
export async function buildSite(target: string, base = '/'): Promise<number> {
  const pages = sitePages(ROOT);
  const generator = await installSiteGenerator();
  // The pages become modules that import Vue, so they must be in a folder from which its node_modules resolves.
  const folder = mkdtempSync(join(generator, 'pages-'));
  try {
    const sidebar = sidebarOf(readFileSync(join(ROOT, 'docs/README.md'), 'utf8'));
    const files = new Map(pages)
      .set('.vitepress/config.mjs', readFileSync(join(sources, 'config.mjs')))
      .set('.vitepress/site.json', JSON.stringify({ sidebar, base }));
    for (const [path, content] of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
    }
    const program = join(generator, 'node_modules/vitepress/bin/vitepress.js');
    await runCommand(process.execPath, [program, 'build', folder, '--outDir', target], { timeoutMs: buildTimeoutMs });
    return [...pages.keys()].filter((path) => path.endsWith('.md')).length;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

// Bundles the browser app of the dashboard with esbuild.
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Metafile } from 'esbuild';
import { ROOT } from './command.ts';

const source = join(ROOT, 'dashboard/page');

/** Writes the page's static files to a folder, from which any server can serve them. */
export async function bundlePage(outdir: string): Promise<Metafile> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: { page: join(source, 'main.tsx') },
    outdir,
    bundle: true,
    minify: true,
    format: 'esm',
    target: ['chrome123', 'firefox120', 'safari17.5'],
    jsx: 'automatic',
    jsxImportSource: 'plain',
    alias: { 'plain/jsx-runtime': join(source, 'text/plain-jsx.ts') },
    define: { 'process.env.NODE_ENV': '"production"' },
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
  });
  mkdirSync(outdir, { recursive: true });
  for (const name of ['index.html', 'mark.svg']) copyFileSync(join(source, name), join(outdir, name));
  return metafile;
}

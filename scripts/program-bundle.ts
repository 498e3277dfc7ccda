// Bundles the Node programs of the container images (operator, worker and dashboard server) with esbuild.
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build, type BuildOptions, type Metafile } from 'esbuild';
import { ROOT } from './command.ts';
import { copyCompiler } from './copy-compiler.ts';
import { embeddedPython } from './embedded-python.ts';
import { esmBanner } from './esm-banner.ts';

const options: BuildOptions = {
  absWorkingDir: ROOT,
  bundle: true,
  platform: 'node',
  target: 'node26',
  format: 'esm',
  outExtension: { '.js': '.mjs' },
  banner: { js: esmBanner },
  define: embeddedPython,
  sourcemap: 'linked',
  sourcesContent: false,
  legalComments: 'none',
  // Node keeps a program's source in memory, at two bytes for each character if even one comment is not Latin-1. Names
  // are not minified, and lines stay short enough for a stack trace.
  minifyWhitespace: true,
  lineLimit: 200,
  logLevel: 'warning',
};

/** Writes a file `NAME.mjs` for each entry point, as the images contain it. */
export async function bundleProgram(entries: Readonly<Record<string, string>>, outdir: string): Promise<Metafile> {
  const { metafile } = await build({ ...options, entryPoints: { ...entries }, outdir, metafile: true });
  if ('task-thread' in entries) copyCompiler(outdir);
  return metafile;
}

/**
 * The worker's entry points. Threads need files of their own, so each `…-thread.ts` becomes a file next to the main
 * program.
 */
export function workerEntries(): Record<string, string> {
  const threads = readdirSync(join(ROOT, 'worker-image'), { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('-thread.ts'),
  );
  const programs = ['main.ts', 'gpus/call-driver.ts', 'tasks/prepare/prepare-image.ts', 'tasks/prepare/split-image.ts'];
  return Object.fromEntries(
    [...programs, ...threads].map((path) => [basename(path, '.ts'), join(ROOT, 'worker-image', path)]),
  );
}

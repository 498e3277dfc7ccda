import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'esbuild';
import { esmBanner } from '../../scripts/esm-banner.ts';
import { noticeOf, packageFolderOf, readLicense } from '../../scripts/licenses.ts';
import { celeryPython } from '../support/celery/celery.ts';
import { writeArchive, type Archive } from './program-archive.ts';

/** Packs the programs of a whole checkout that may still run when a later operator does. */
export async function packPrograms(commit: string, checkout: string): Promise<void> {
  writeArchive(commit, 'worker', await bundled(checkout, 'worker-image'));
  writeArchive(commit, 'operator', await bundled(checkout, 'operator'));
  const wheel = ['-m', 'pip', 'wheel', '--quiet', '--no-deps', '--wheel-dir', join(import.meta.dirname, commit)];
  execFileSync(await celeryPython({}), [...wheel, join(checkout, 'python')], { stdio: 'inherit' });
  writeArchive(commit, 'client', installedClient(checkout));
}

/** A program and its threads, with their packages and licences. Comments and spaces, which only people need, are removed. */
async function bundled(checkout: string, folder: string): Promise<Archive> {
  const threads = readdirSync(join(checkout, folder), { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('-thread.ts'),
  );
  const { embeddedPython } = (await import(join(checkout, 'scripts', 'embedded-python.ts'))) as {
    embeddedPython: Record<string, string>;
  };
  const { outputFiles, metafile } = await build({
    absWorkingDir: checkout,
    entryPoints: ['main.ts', ...threads].map((path) => ({ in: `${folder}/${path}`, out: basename(path, '.ts') })),
    outdir: 'packed',
    write: false,
    metafile: true,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'esm',
    outExtension: { '.js': '.mjs' },
    banner: { js: esmBanner },
    define: embeddedPython,
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: 'none',
  });
  const packages = new Set(Object.keys(metafile.inputs).flatMap((path) => packageFolderOf(path) ?? []));
  return {
    ...Object.fromEntries(outputFiles.map(({ path, text }) => [basename(path), text])),
    'licenses.txt': noticeOf([...packages].map((path) => readLicense(join(checkout, path)))),
  };
}

/**
 * The files of the npm package that `arpeggio/client` and the kubectl plugin load, unchanged and where npm puts them. The
 * wheel `arpeggio-cli` runs the same plugin, but includes a Node and is too large to keep.
 */
function installedClient(checkout: string): Archive {
  execFileSync(process.execPath, ['scripts/package.ts', 'dist', '--unpacked'], { cwd: checkout, stdio: 'inherit' });
  const read = (path: string): string => readFileSync(join(checkout, 'dist', 'npm', path), 'utf8');
  const paths = new Set(['package.json', 'licenses.txt', 'cli/client.mjs', 'cli/kubectl.mjs']);
  // The loop also visits what it adds.
  for (const path of paths)
    for (const [, chunk] of read(path).matchAll(/"\.\/(chunk-\w+\.mjs)"/g)) paths.add(`cli/${chunk}`);
  return Object.fromEntries([...paths].map((path) => [`node_modules/arpeggio/${path}`, read(path)]));
}

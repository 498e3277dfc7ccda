// Builds `kubectl-arpeggio` as a Node single executable application, for machines without Node.
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { ROOT } from './command.ts';
import { embeddedPython } from './embedded-python.ts';
import { bundledPackages, nodeNotice, noticeOf, readLicense } from './licenses.ts';
import { nodeFor, type NodePlatform } from './release/node-binary.ts';
import { nodeForSingleFile } from './single-file-node.ts';

/**
 * Resolves to the path of the executable. By default it is for this machine. The Node for another Linux architecture
 * must have the same version as this machine's.
 */
export async function makeSingleFile(target: string, version: string, platform?: NodePlatform): Promise<string> {
  const isForHost = platform === undefined || platform === `${process.platform}-${process.arch}`;
  const hostNode = await nodeForSingleFile();
  const node = isForHost ? hostNode : await nodeFor(platform);
  using folder = mkdtempDisposableSync(join(tmpdir(), 'arpeggio-single-'));
  const script = join(folder.path, 'main.cjs');
  const settings = join(folder.path, 'sea.json');
  const file = join(target, 'kubectl-arpeggio');
  const packages = await bundle(script, version);
  const notice = noticeOf(packages.map((path) => readLicense(join(ROOT, path))));
  writeFileSync(`${file}.licenses.txt`, notice + nodeNotice(node.license));
  // The code cache halves the startup time, but works only on this processor architecture.
  const options = { disableExperimentalSEAWarning: true, useCodeCache: isForHost };
  writeFileSync(settings, JSON.stringify({ main: script, executable: node.program, output: file, ...options }));
  rmSync(file, { force: true });
  // The code cache must come from the same Node that will read it.
  await promisify(execFile)(hostNode.program, ['--build-sea', settings]);
  if (isForHost && process.platform === 'darwin') execFileSync('codesign', ['--sign', '-', '--force', file]);
  return file;
}

/** Bundles the plugin, and resolves to the folders of the bundled packages. */
async function bundle(outfile: string, version: string): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: ['cli/kubectl/main.ts'],
    outfile,
    bundle: true,
    minifySyntax: true,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    // `import.meta.url` is only used to find the files of a package, and there is no package here.
    define: { ...embeddedPython, ARPEGGIO_VERSION: JSON.stringify(version), 'import.meta.url': '"file:///"' },
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
  });
  return bundledPackages(metafile);
}

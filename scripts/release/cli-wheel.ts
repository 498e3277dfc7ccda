// Builds the Python wheels `arpeggio-cli`, one for each platform. They bundle Node with Arpeggio's command-line
// programs and the pytest plugin, so that Python users can install them with pip.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { zipSync, type ZippableFile } from 'fflate';
import { launcherLuaFiles } from '#core/celery/launcher-lua-files.ts';
import { ROOT } from '../command.ts';
import { nodeFor, type NodePlatform } from './node-binary.ts';
import type { ReleaseFile } from './release.ts';

/**
 * The `any` wheel contains no program. pip falls back to it where no other wheel fits, and its commands then say what
 * to do.
 */
export type WheelPlatform = NodePlatform | 'any';

/** The tags for what Node 26 needs: glibc 2.28, or macOS 13.5. A tag cannot name a minor version of macOS. */
const platformTags: Readonly<Record<WheelPlatform, string>> = {
  'linux-x64': 'manylinux_2_28_x86_64',
  'linux-arm64': 'manylinux_2_28_aarch64',
  'darwin-arm64': 'macosx_14_0_arm64',
  any: 'any',
};

export function wheelPlatformOf({ platform, arch }: Pick<NodeJS.Process, 'platform' | 'arch'>): WheelPlatform {
  const name = `${platform}-${arch}`;
  return Object.hasOwn(platformTags, name) ? (name as WheelPlatform) : 'any';
}

interface ZippedFile {
  readonly path: string;
  readonly bytes: Buffer;
  readonly isProgram?: true;
}

const maxPyPiFileBytes = 100_000_000;

export interface WheelOptions {
  /** The output folder. */
  readonly target: string;
  /** The npm package, unpacked. */
  readonly npmFolder: string;
  readonly platform: WheelPlatform;
}

/** Writes the wheels of all platforms. `packages` are those that are bundled in the npm package. */
export function writeCliWheels(
  target: string,
  npmFolder: string,
  packages: NonNullable<ReleaseFile['packages']>,
): Promise<readonly ReleaseFile[]> {
  const write = async (platform: WheelPlatform): Promise<ReleaseFile> => {
    const name = basename(await makeCliWheel({ target, npmFolder, platform }));
    return platform === 'any' ? { name } : { name, packages, node: (await nodeFor(platform)).version };
  };
  return Promise.all((Object.keys(platformTags) as WheelPlatform[]).map(write));
}

/** Builds one wheel, and resolves to its path. The same inputs give the same bytes. */
export async function makeCliWheel({ target, npmFolder, platform }: WheelOptions): Promise<string> {
  const { version } = JSON.parse(readFileSync(join(npmFolder, 'package.json'), 'utf8')) as { readonly version: string };
  const tag = `py3-none-${platformTags[platform]}`;
  const name = `arpeggio_cli-${pythonVersionOf(version)}`;
  const bundled = platform === 'any' ? { files: [], licenses: [] } : await bundledFor(platform, npmFolder);
  const licenses = [fileFromDisk(join(ROOT, 'LICENSE'), 'LICENSE'), ...bundled.licenses];
  const files = [
    ...inFolder('arpeggio_cli', [...pythonIn('arpeggio_cli'), ...inFolder('bundled', bundled.files)]),
    ...inFolder(`${name}.dist-info`, [
      ...inFolder('licenses', licenses),
      fileFromLines('METADATA', metadata(version, licenses)),
      fileFromLines('WHEEL', [
        'Wheel-Version: 1.0',
        'Generator: arpeggio',
        `Root-Is-Purelib: ${platform === 'any'}`,
        `Tag: ${tag}`,
      ]),
      fileFromLines('entry_points.txt', entryPoints),
    ]),
  ];
  const wheel = zipOf([...files, recordOf(files, `${name}.dist-info/RECORD`)]);
  if (wheel.length > maxPyPiFileBytes)
    throw new Error(`the wheel for ${platform} has ${wheel.length} bytes, and PyPI takes ${maxPyPiFileBytes}`);
  const path = join(target, `${name}-${tag}.whl`);
  writeFileSync(path, wheel);
  return path;
}

/** With a fixed date, the same files give the same archive. The format stores local time, from 1980 on. */
function zipOf(files: readonly ZippedFile[]): Uint8Array {
  const unix = 3;
  const entries = files.map(({ path, bytes, isProgram }): [string, ZippableFile] => {
    const mode = isProgram === true ? 0o100755 : 0o100644;
    return [path, [bytes, { os: unix, attrs: mode << 16 }]];
  });
  return zipSync(Object.fromEntries(entries), { mtime: new Date(1980, 0, 1) });
}

/** Python writes `1.0.0-rc.1` as `1.0.0rc1`. */
function pythonVersionOf(version: string): string {
  return version.replace(/-(?:(a)lpha|(b)eta|(rc))\.?(\d+)$/, '$1$2$3$4');
}

async function bundledFor(platform: NodePlatform, npmFolder: string) {
  const node = await nodeFor(platform);
  const scripts = readdirSync(join(npmFolder, 'cli')).filter((file) => /\.(mjs|wasm)$|^swc\.cjs$/.test(file));
  const lua = launcherLuaFiles((path) => readFileSync(join(ROOT, path), 'utf8'));
  const npmFiles = ['package.json', ...scripts.toSorted().map((file) => `cli/${file}`)];
  return {
    files: [
      { ...fileFromDisk(node.program, 'node'), isProgram: true as const },
      ...npmFiles.map((path) => fileFromDisk(join(npmFolder, path), path)),
      // The pytest fixture imports these into the process of pytest. They are not installed as top-level packages.
      ...['arpeggio_launcher', 'arpeggio_local'].flatMap((each) => inFolder(`python/${each}`, pythonIn(each))),
      ...Object.entries(lua).map(([path, text]) => ({
        path: `python/${path}`,
        bytes: Buffer.from(text),
      })),
    ],
    licenses: [fileFromDisk(node.license, 'node.txt'), fileFromDisk(join(npmFolder, 'licenses.txt'), 'packages.txt')],
  };
}

function pythonIn(name: string): readonly ZippedFile[] {
  const folder = join(ROOT, 'python', name);
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /\.py$|^py\.typed$/.test(path),
  );
  return paths.toSorted().map((path) => fileFromDisk(join(folder, path), path));
}

const entryPoints = [
  '[console_scripts]',
  'arpeggio = arpeggio_cli.program:arpeggio',
  'kubectl-arpeggio = arpeggio_cli.program:kubectl_arpeggio',
  '',
  '[pytest11]',
  'arpeggio_cli = arpeggio_cli.pytest_plugin',
];

/** The wheel has no dependencies: Celery comes with the app, and pytest is the user's. */
function metadata(version: string, licenses: readonly ZippedFile[]): readonly string[] {
  return [
    // PyPI rejects License-File with older metadata versions.
    'Metadata-Version: 2.4',
    'Name: arpeggio-cli',
    `Version: ${pythonVersionOf(version)}`,
    'Summary: Runs, checks and tests Workflows of Arpeggio without a cluster',
    'License: Apache-2.0, and the licences of Node and of the bundled packages, which the wheel includes',
    ...licenses.map(({ path }) => `License-File: ${path}`),
    'Requires-Python: >=3.7',
    ...['Framework :: Celery', 'Framework :: Pytest', 'Typing :: Typed'].map((each) => `Classifier: ${each}`),
    'Description-Content-Type: text/markdown',
    '',
    readFileSync(join(ROOT, 'python/arpeggio_cli/README.md'), 'utf8').trimEnd(),
  ];
}

function recordOf(files: readonly ZippedFile[], recordPath: string): ZippedFile {
  const hashOf = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('base64url');
  return fileFromLines(recordPath, [
    ...files.map(({ path, bytes }) => `${path},sha256=${hashOf(bytes)},${bytes.length}`),
    `${recordPath},,`,
  ]);
}

function fileFromDisk(source: string, path: string): ZippedFile {
  return { path, bytes: readFileSync(source) };
}

function fileFromLines(path: string, lines: readonly string[]): ZippedFile {
  return { path, bytes: Buffer.from(`${lines.join('\n')}\n`) };
}

function inFolder(folder: string, files: readonly ZippedFile[]): readonly ZippedFile[] {
  return files.map((file) => ({ ...file, path: `${folder}/${file.path}` }));
}

// Decides which files of the project in the current folder the installation of its dependencies can read. In doubt it
// can read all of them, which costs only time (docs/design/packaging.md).
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { loadAll } from 'js-yaml';

interface PackageJson {
  readonly scripts?: Readonly<Record<string, string>>;
  readonly bin?: string | Readonly<Record<string, string>>;
  readonly directories?: { readonly bin?: string };
  readonly packageManager?: string;
  readonly pnpm?: object;
}

const manifest = /(^|\/)(package(-lock)?\.json|npm-shrinkwrap\.json|pnpm-(lock|workspace)\.yaml|\.npmrc)$/;
const archiveOrCertificate = /\.(tgz|tar|tar\.gz|pem|crt)$/;
const installHook = /(^|\/)(binding\.gyp|\.?pnpmfile\.\w+|package\.(yaml|json5)|node_modules)$/;
const installScript = /^((pre|post)?(install|prepare|dependencies)|prepublish|pnpm:.*)$/;
const patchOrLocalFolder = /"patched":|patchedDependencies|\bfile:(?!\S*\.(tgz|tar))\S/;
const settingWithPath = /^[^#;\n]*(file|dir|path|shell|options|offline|cache|config|prebuilds)[\w"-]*\s*[=:]/im;

/** The install scripts of these packages only fetch or compile their own binaries, print a message or report usage. */
const selfContained = new Set(
  `@parcel/watcher @scarf/scarf @swc/core argon2 bcrypt better-sqlite3 bufferutil canvas core-js cpu-features esbuild
  ffmpeg-static fsevents msgpackr-extract onnxruntime-node protobufjs sharp sqlite3 ssh2 unrs-resolver
  utf-8-validate`.split(/\s+/),
);

const read = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8').trimStart() : '');
const readJson = <T>(file: string): Partial<T> => JSON.parse(read(file) || '{}') as Partial<T>;

/** `paths` has all files and folders of the project. `lockFile` tells the package manager. */
export function installInputs(paths: readonly string[], lockFile: string): readonly string[] {
  try {
    const packages = paths.filter((path) => /(^|\/)package\.json$/.test(path));
    if (packages.some(hasInstallStep) || canReadSource(paths, lockFile)) return paths;
    // A package manager links a workspace's programs only if they exist.
    const programs = new Set(packages.filter((file) => file !== 'package.json').flatMap(programsOf));
    return paths.filter((path) => manifest.test(path) || archiveOrCertificate.test(path) || programs.has(path));
  } catch {
    // The package manager reports a faulty file, if it reads that file at all.
    return paths;
  }
}

function hasInstallStep(file: string): boolean {
  const { scripts = {}, directories } = readJson<PackageJson>(file);
  const hasScript = Object.entries(scripts).some(([name, command]) => installScript.test(name) && command !== '');
  return hasScript || directories?.bin !== undefined;
}

function programsOf(file: string): readonly string[] {
  const { bin = {} } = readJson<PackageJson>(file);
  return (typeof bin === 'string' ? [bin] : Object.values(bin)).map((path) => join(dirname(file), path));
}

function canReadSource(paths: readonly string[], lockFile: string): boolean {
  const mayBeRead = (path: string): boolean => manifest.test(path) || existsSync(join(path, 'package.json'));
  const settings = ['.npmrc', '/run/secrets/project-npmrc', join(homedir(), '.npmrc')].map(read).join('\n');
  const builders = lockFile === 'pnpm-lock.yaml' ? pnpmBuilders(settings) : npmBuilders(lockFile);
  return (
    paths.some((path) => installHook.test(path) || (lstatSync(path).isSymbolicLink() && mayBeRead(path))) ||
    patchOrLocalFolder.test(read(lockFile)) ||
    settingWithPath.test(settings) ||
    builders?.every((name) => selfContained.has(name)) !== true
  );
}

/** The dependencies whose install scripts run. Undefined if the lock file is too old to say. */
function npmBuilders(lockFile: string): readonly string[] | undefined {
  const { packages } = readJson<{ packages: Record<string, { hasInstallScript?: true; dev?: true }> }>(lockFile);
  if (packages === undefined) return undefined;
  return Object.entries(packages)
    .filter(([path, { hasInstallScript, dev }]) => path.includes('node_modules/') && hasInstallScript && !dev)
    .map(([path]) => path.replace(/.*node_modules\//, ''));
}

/** The dependencies whose install scripts may run. Undefined if the settings do not list them, as with pnpm 9. */
function pnpmBuilders(npmrc: string): readonly string[] | undefined {
  const { pnpm, packageManager } = readJson<PackageJson>('package.json');
  const { stdout: version } = spawnSync('pnpm', ['--version'], { cwd: '/', encoding: 'utf8' });
  const settings = { ...pnpm, ...(loadAll(read('pnpm-workspace.yaml'))[0] as object | undefined) };
  const names = `${npmrc}\n${Object.keys(settings).join(':\n')}:`;
  const isUnlisted = /never-?built|allow-?all-?builds|built-dependencies/i.test(names) || settingWithPath.test(names);
  if (isUnlisted || !/^\d\d/.test(version) || packageManager?.startsWith('pnpm@9') === true) return undefined;
  const { onlyBuiltDependencies = [], allowBuilds = {} } = settings as {
    onlyBuiltDependencies?: string[];
    allowBuilds?: Record<string, unknown>;
  };
  return [...onlyBuiltDependencies, ...Object.keys(allowBuilds).filter((name) => allowBuilds[name] !== false)];
}

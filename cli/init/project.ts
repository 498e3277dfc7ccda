// Reads what `arpeggio init` needs to know of a Node.js project: its package.json, its package manager and the
// workspace that it belongs to.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { Unusable } from '../exit-code.ts';

type Strings = Readonly<Record<string, string>>;

interface PackageManager {
  readonly name: string;
  /** A version or a range. */
  readonly version?: string | undefined;
}

export interface PackageJson {
  readonly name?: string;
  readonly packageManager?: string;
  readonly devEngines?: { readonly packageManager?: PackageManager | readonly PackageManager[] };
  readonly scripts?: Strings;
  readonly dependencies?: Strings;
  readonly devDependencies?: Strings;
  readonly optionalDependencies?: Strings;
  readonly peerDependencies?: Strings;
}

export interface Project {
  readonly folder: string;
  readonly manifest: PackageJson;
  /** The folder with the lock file, which is the context of the image's build. */
  readonly root: string;
  readonly rootManifest: PackageJson;
  /** The project's folder, relative to `root`. Empty unless the project is a package of a workspace. */
  readonly path: string;
  readonly lockFile: (typeof lockFiles)[number];
}

const lockFiles = ['pnpm-lock.yaml', 'npm-shrinkwrap.json', 'package-lock.json'] as const;

/** The files that each package manager writes into `node_modules`. */
const installationMarks = [
  { file: '.modules.yaml', name: 'pnpm' },
  { file: '.package-lock.json', name: 'npm' },
  { file: '.yarn-integrity', name: 'yarn' },
  { file: '.yarn-state.yml', name: 'yarn' },
] as const;

/** Throws `Unusable` if the project's production dependencies could not be installed in an image. */
export function readProject(folder: string): Project {
  if (!existsSync(join(folder, 'package.json')))
    throw new Unusable(
      `${folder} has no package.json; run init in the folder of a Node.js project. For a Celery app, use kubectl arpeggio init`,
    );
  const manifest = readPackageJson(folder);
  const lock = findLockFile(folder, folder);
  if (lock === undefined)
    throw new Unusable(
      'no package-lock.json or pnpm-lock.yaml lists this project, and the image installs its dependencies from one of ' +
        'them; run npm install or pnpm install first, whichever package.json names. Yarn and Bun are not supported',
    );
  const project = { ...lock, folder, manifest, rootManifest: readPackageJson(lock.root) };
  assertDependenciesInContext(project);
  return project;
}

/** The text of a file, or an empty text if it does not exist. */
export function readIfPresent(...path: readonly string[]): string {
  return existsSync(join(...path)) ? readFileSync(join(...path), 'utf8') : '';
}

export function relativePath(from: string, to: string): string {
  return relative(from, to).replaceAll('\\', '/') || '.';
}

/** The package managers that a package.json allows. Empty if it names none. */
export function declaredManagers({ packageManager = '', devEngines }: PackageJson): readonly PackageManager[] {
  const [, name, version] = /^(\w+)@([^+]+)/.exec(packageManager) ?? [];
  return name === undefined ? [devEngines?.packageManager ?? []].flat() : [{ name, version }];
}

/** The root and the packages of its workspace. Each `file` is a package.json, relative to the root. */
export function packagesOf({ root, lockFile }: Project): readonly { file: string; manifest: PackageJson }[] {
  const key = lockFile === 'pnpm-lock.yaml' ? /^ {2}'?([^\s'][^'\n]*?)'?:/gm : /"([^"]+)":\s*\{/g;
  const paths = [...readIfPresent(root, lockFile).matchAll(key)].map(([, path = '']) => path);
  return [...new Set(['.', ...paths])]
    .filter((path) => !/node_modules|^\.\./.test(path) && existsSync(join(root, path, 'package.json')))
    .map((path) => ({ file: posix.join(path, 'package.json'), manifest: readPackageJson(join(root, path)) }));
}

/** The production dependencies that come from a path on this machine, each with its name and its absolute path. */
function localDependencies({ folder, manifest }: Project): readonly (readonly [string, string])[] {
  return Object.entries(manifest.dependencies ?? {}).flatMap(([name, source]) => {
    const [, path] = /^(?:git\+file:\/\/|file:|link:|(?=\.*\/))(.+)/.exec(source) ?? [];
    return path === undefined ? [] : [[name, resolve(folder, path)] as const];
  });
}

export function managerOf(lockFile: Project['lockFile']): 'npm' | 'pnpm' {
  return lockFile === 'pnpm-lock.yaml' ? 'pnpm' : 'npm';
}

function readPackageJson(folder: string): PackageJson {
  try {
    return { ...(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageJson) };
  } catch (error) {
    throw new Unusable(`${join(folder, 'package.json')} cannot be read: ${errorText(error)}`);
  }
}

/** A lock file further up counts only if it lists the project: it may belong to another one. */
function findLockFile(folder: string, root: string): Pick<Project, 'root' | 'path' | 'lockFile'> | undefined {
  const path = relative(root, folder).replaceAll('\\', '/');
  const listing = lockFiles.filter((name) => {
    const text = readIfPresent(root, name);
    return path === '' ? text !== '' : text.includes(`\n  ${path}:`) || text.includes(`"${path}": {`);
  });
  // The lock file of a former package manager has other versions.
  const lockFile = listing.find((file) => {
    const managers = managersInUse(root);
    return managers.length === 0 || managers.includes(managerOf(file));
  });
  if (lockFile !== undefined) return { root, path, lockFile };
  return dirname(root) === root ? undefined : findLockFile(folder, dirname(root));
}

/** The package managers that package.json allows, or else the one that installed last. Throws `Unusable` for Yarn. */
function managersInUse(root: string): readonly string[] {
  const declared = declaredManagers(readPackageJson(root));
  if (declared.length > 0) return declared.map(({ name }) => name);
  const timeOf = (file: string): number =>
    statSync(join(root, 'node_modules', file), { throwIfNoEntry: false })?.mtimeMs ?? -1;
  const [last] = installationMarks
    .filter(({ file }) => timeOf(file) >= 0)
    .sort((a, b) => timeOf(b.file) - timeOf(a.file));
  if (last?.name === 'yarn')
    throw new Unusable(
      `${join(root, 'node_modules')} was installed by Yarn, which is not supported, so the image could get other ` +
        'versions; run npm install or pnpm install first',
    );
  return last === undefined ? [] : [last.name];
}

function assertDependenciesInContext(project: Project): void {
  const outside = localDependencies(project).find(([, path]) => relative(project.root, path).startsWith('..'));
  if (outside === undefined) return;
  const [name, path] = outside;
  const remedy =
    name === 'arpeggio'
      ? 'install it with --save-dev, because the worker provides it to tasks. If they import arpeggio/client, copy ' +
        'the archive of npm run package into the project, and install that'
      : 'copy it into the project and install it from there, or make it a devDependency if no task imports it';
  throw new Unusable(`the dependency ${name} comes from ${path}, which the image's build cannot read; ${remedy}`);
}

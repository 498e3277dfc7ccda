// Generates the list of files that stay out of the image of `arpeggio init`. A builder reads only one ignore file, so
// this one must repeat the project's own, which often exclude secrets.
import { globSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import type { BuildSecrets } from './build-secrets.ts';
import { generatedHeader } from './dockerfile.ts';
import { packagesOf, readIfPresent, type Project } from './project.ts';

/** The ignore files at the top of a build's context. Podman and buildah prefer the first. */
export const contextIgnoreFiles = ['.containerignore', '.dockerignore'];

const defaults = ['**/node_modules', '.git', '**/.env', '**/.env.*', '**/*.log', '*/**/.npmrc'];

/** An ignore file of the project. Its path and its patterns are relative to the build's context. */
export interface InheritedFile {
  readonly file: string;
  readonly patterns: readonly string[];
}

/** The project's ignore files other than `target`. The last matching pattern wins, so those of the context come last. */
export function inheritedFiles({ root, folder, path }: Project, target: string): readonly InheritedFile[] {
  const sources = [...new Set([path, ''])].flatMap((base) => [
    { file: posix.join(base, 'Dockerfile.dockerignore'), base: '' },
    ...contextIgnoreFiles.map((name) => ({ file: posix.join(base, name), base })),
  ]);
  const others = (path === '' ? [] : nestedIgnoreFiles(root)).map((file) => ({ file, base: posix.dirname(file) }));
  return [...others.filter(({ base }) => base !== path), ...sources]
    .filter(({ file }) => resolve(root, file) !== resolve(folder, target))
    .map(({ file, base }) => ({ file, patterns: patternsIn(join(root, file)).map((each) => below(base, each)) }))
    .filter(({ patterns }) => patterns.length > 0);
}

/** The image of a workspace's package gets the whole workspace, and so the secrets of the other packages too. */
function nestedIgnoreFiles(root: string): readonly string[] {
  const found = globSync(
    contextIgnoreFiles.map((name) => `*/**/${name}`),
    { cwd: root, exclude: ['**/node_modules/**'] },
  );
  return found.map((file) => file.replaceAll('\\', '/')).sort();
}

/** Whether the project ignores a file at the top of the build's context. */
export function isIgnored(name: string, inherited: readonly InheritedFile[]): boolean {
  const matches = (pattern: string): boolean => {
    const glob = pattern.replace(/^!?(\.?\/)?(\*\*\/)?/, '');
    const source = glob
      .replaceAll(/[^\w*?]/g, '\\$&')
      .replaceAll('?', '.')
      .replaceAll(/\*+/g, '.*');
    return new RegExp(`^${source}$`).test(name);
  };
  return (
    inherited
      .flatMap(({ patterns }) => patterns)
      .findLast(matches)
      ?.startsWith('!') === false
  );
}

export function ignoreFileText(project: Project, inherited: readonly InheritedFile[], secrets: BuildSecrets): string {
  const copies = inherited.flatMap(({ file, patterns }) => [
    `# Copied from ${file}, which this file replaces. Repeat later changes here.`,
    ...patterns,
    '',
  ]);
  const npmrc = secrets.mountsNpmrc ? ['.npmrc'] : [];
  const exceptions = inherited.length === 0 ? [] : neededFiles(project).map((pattern) => `!${pattern}`);
  return `${generatedHeader}${[...copies, ...defaults, ...npmrc, ...new Set(exceptions)].join('\n')}\n`;
}

/**
 * Another image's ignore file may exclude these files, and no import would miss them: patch-package succeeds without
 * its patches, and the worker compiles without `tsconfig.json`.
 */
function neededFiles(project: Project): readonly string[] {
  const patchFolders = packagesOf(project).flatMap(({ file, manifest: { scripts = {} } }) => {
    const commands = Object.values(scripts).join('\n');
    const [, folder = 'patches'] = /patch-package.* --patch-dir[ =]["']?([^\s"';&]+)/.exec(commands) ?? [];
    return file === 'package.json' || commands.includes('patch-package') ? posix.join(posix.dirname(file), folder) : [];
  });
  return [
    ...patchFolders.map((folder) => `${folder}/*.patch`),
    ...['', project.path].map((base) => below(base, 'tsconfig*.json')),
  ];
}

/** One line for each inherited file: a warning if `target` lacks any of its exclusions, otherwise a note. */
export function inheritanceReport(inherited: readonly InheritedFile[], target: string): readonly string[] {
  const present = new Set(patternsIn(target));
  return inherited.map(({ file, patterns }) => {
    const missing = patterns.filter((pattern) => !pattern.startsWith('!') && !present.has(pattern));
    return missing.length === 0
      ? `${target} has the patterns of ${file}; remove any that exclude files which the tasks need`
      : `warning: ${target} lacks these patterns of ${file}, so the image gets such files: ${missing.join(', ')}; ` +
          'add those that cover secrets, and check the images that you have built';
  });
}

function patternsIn(file: string): readonly string[] {
  const lines = readIfPresent(file).split('\n');
  return lines.map((line) => line.trim()).filter((line) => line !== '' && !line.startsWith('#'));
}

function below(base: string, pattern: string): string {
  if (base === '') return pattern;
  return pattern.startsWith('!') ? `!${posix.join(base, pattern.slice(1).trim())}` : posix.join(base, pattern);
}

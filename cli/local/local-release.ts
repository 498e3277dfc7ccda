// Identifies the code and variables of a local run, so that the entries of `--cache-file` end with an edit, as they end
// with a release on a cluster.
import { createHash } from 'node:crypto';
import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, delimiter, dirname, resolve } from 'node:path';
import type { TaskReleases } from '#operator/engine/ports/run-ports.ts';
import { taskFilesAt } from '#worker/tasks/load-tasks.ts';
import type { PythonTarget, TaskSources } from './python/select-python.ts';
import { readTaskImports } from './task-modules.ts';

/** Variables that shells, terminals and npm set anew for each command or session. */
const sessionVariable = /^(_|OLDPWD|SHLVL|WINDOWID|(npm|SSH|TERM|ITERM|TMUX|VSCODE|XDG_SESSION)(_.*)?)$/;

/**
 * The release is a digest of the project's source files, its lock files, its `.env` files and the environment. With
 * `replays`, results may come from a cluster (`--from`), and so belong to no local release.
 */
export async function readLocalRelease({ modules, python }: TaskSources, replays: boolean): Promise<TaskReleases> {
  const files = [
    ...(modules.length === 0 ? [] : await moduleFilesOf(modules)),
    ...(python === undefined ? [] : pythonFilesOf(python)),
    ...globSync(['*.lock', '*-lock.*', 'requirements*.txt', '.env*']),
  ];
  const variables = Object.entries(process.env).filter(([name]) => !sessionVariable.test(name));
  const hash = createHash('sha256').update(JSON.stringify([python, variables.map(String).toSorted()]));
  for (const file of [...new Set(files)].toSorted())
    hash.update(`\0${file}\0`).update(await readFile(file).catch(String));
  const release = hash.digest('hex').slice(0, 16);
  return { current: () => Promise.resolve({ release }), ofWorker: () => Promise.resolve(replays ? {} : { release }) };
}

async function moduleFilesOf(paths: readonly string[]): Promise<readonly string[]> {
  const imports = await readTaskImports(paths);
  return [...paths.flatMap((path) => taskFilesAt(resolve(path))), ...imports.flatMap(({ file }) => file ?? [])];
}

/** A Python task may import a module while it runs, so every file in the project's import folders counts. */
function pythonFilesOf({ app, files }: PythonTarget): readonly string[] {
  const folders = [
    ...(app === undefined ? [] : ['.']),
    ...files.map((file) => dirname(file)),
    ...(process.env['PYTHONPATH']?.split(delimiter) ?? []),
  ];
  return folders.flatMap((folder) => {
    const exclude = (path: string): boolean =>
      basename(path) === 'node_modules' || existsSync(resolve(folder, path, 'pyvenv.cfg'));
    return globSync(['**/*.py', '**/.env*'], { cwd: resolve(folder), exclude }).map((path) => resolve(folder, path));
  });
}

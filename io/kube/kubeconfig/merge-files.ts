// Finds the user's kubeconfig files and merges them by kubectl's rules.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { KubeconfigError } from './kubeconfig-error.ts';
import { readKubeconfigFile, type KubeconfigEntries } from './kubeconfig-file.ts';

export interface MergedFiles extends KubeconfigEntries {
  /** The listed files that do not exist. */
  readonly missing: readonly string[];
}

/**
 * Reads the file of `--kubeconfig`, or else those of `KUBECONFIG`, or else `~/.kube/config`. For each name the whole
 * entry comes from the first file that has it, and so does the current context.
 */
export function mergeFiles(explicit: string | undefined, env: NodeJS.ProcessEnv): MergedFiles {
  const defaultPath = inKubeFolder('config', env);
  const listed = env['KUBECONFIG'] ? env['KUBECONFIG'].split(delimiter).filter(Boolean) : [defaultPath];
  // A pod's user may have a home directory that it cannot access. That must not be an error.
  const readFile = (path: string) => (path === defaultPath && !existsSync(path) ? undefined : readKubeconfigFile(path));
  const read = (explicit === undefined ? listed : [explicit]).map((path) => ({ path, file: readFile(path) }));
  const files = read.flatMap(({ file }) => file ?? []);
  if (explicit !== undefined && files.length === 0)
    throw new KubeconfigError(`the kubeconfig cannot be read: ${explicit}: there is no such file`);
  const lastFirst = files.toReversed();
  return {
    currentContext: files.find(({ currentContext }) => currentContext !== undefined)?.currentContext,
    clusters: new Map(lastFirst.flatMap(({ clusters }) => [...clusters])),
    users: new Map(lastFirst.flatMap(({ users }) => [...users])),
    contexts: new Map(lastFirst.flatMap(({ contexts }) => [...contexts])),
    missing: read.flatMap(({ path, file }) => (file === undefined ? [path] : [])),
  };
}

export function inKubeFolder(name: string, env: NodeJS.ProcessEnv): string {
  return join(env['HOME'] ?? env['USERPROFILE'] ?? '', '.kube', name);
}

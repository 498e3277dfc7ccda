import { cpSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

export const { version } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as { version: string };

export interface ShellOptions {
  readonly cwd: string;
  /** A folder that comes first in the PATH. */
  readonly bin?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs a command as a user who types it. Resolves with its output, and rejects unless it succeeds. */
export function typed(command: string, { cwd, bin, env = {} }: ShellOptions): Promise<string> {
  // `npm test` sets these for its own folder. Settings for the registry stay.
  const ours = Object.keys(process.env).filter((name) =>
    /^(npm_(?!config_)|npm_config_(.*prefix|loglevel)$|NODE_ENV$|PYTHONPATH$)/.test(name),
  );
  const variables = Object.entries({
    PATH: [bin ?? [], dirname(process.execPath), process.env['PATH']].flat().join(':'),
    npm_config_prefer_offline: 'true',
    npm_config_update_notifier: 'false',
    npm_config_audit: 'false',
    ...env,
  }).map(([name, value]) => `${name}=${value}`);
  const unset = ours.flatMap((name) => ['-u', name]);
  return runCommand('env', [...unset, ...variables, 'bash', '-euo', 'pipefail', '-c', command], { cwd });
}

/** Makes a repository of the files in a folder. */
export async function commitAll(folder: string): Promise<void> {
  const git = 'git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false';
  // Without these settings, every clone searches for deltas and compresses all files again.
  await typed('git init -q && git config core.compression 0 && git config pack.window 0', { cwd: folder });
  await typed(`git add -A && ${git} commit -qm all`, { cwd: folder });
}

/** Copies this repository as it is now, with changes that are not committed, and without what is built or installed. */
export function copySources(target: string, isWanted: (path: string) => boolean = () => true): void {
  const apart = new Set(['.git', 'dist', 'coverage'].map((name) => join(REPOSITORY, name)));
  const filter = (path: string): boolean => !apart.has(path) && basename(path) !== 'node_modules' && isWanted(path);
  cpSync(REPOSITORY, target, { recursive: true, filter });
}

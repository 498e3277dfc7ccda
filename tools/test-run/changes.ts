// Asks git which files differ from the base branch, for `npm test -- --changed`.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Sources } from './affected-tests.ts';

export interface Changes {
  /** The ref with which the files were compared: the one that the user gave, or the default that was found. */
  readonly since: string;
  readonly paths: readonly string[];
  readonly sources: Sources;
}

/** The files that differ, committed or not, from the merge base with `base`, by default main. */
export function changesIn(clone: string, base: string | undefined): Changes {
  const git = (...args: readonly string[]): string[] | undefined => {
    const { status, stdout } = spawnSync('git', args, { cwd: clone, encoding: 'utf8', maxBuffer: 2 ** 26 });
    return status === 0 ? stdout.split(/[\0\n]/).filter((line) => line !== '') : undefined;
  };
  const candidates = base === undefined ? ['origin/main', 'main'] : [base];
  const [found] = candidates.flatMap((since) => {
    const [commit] = git('merge-base', '--end-of-options', since, 'HEAD') ?? [];
    return commit === undefined ? [] : [{ since, commit }];
  });
  if (found === undefined) {
    const isShallow = git('rev-parse', '--is-shallow-repository')?.[0] === 'true';
    const advice = isShallow ? "run 'git fetch --unshallow'" : 'name another, as in --changed=HEAD';
    throw new Error(`git finds no commit that ${base ?? 'main'} shares with this branch; ${advice}`);
  }
  const untracked = git('ls-files', '-z', '--others', '--exclude-standard') ?? [];
  const paths = [...(git('diff', '-z', '--name-only', '--no-renames', found.commit) ?? []), ...untracked];
  const read = (path: string): string => (existsSync(join(clone, path)) ? readFileSync(join(clone, path), 'utf8') : '');
  const sources = { paths: [...new Set([...(git('ls-files', '-z') ?? []), ...paths])], read };
  return { since: found.since, paths, sources };
}

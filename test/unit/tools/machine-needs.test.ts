import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { lacksOf } from '../../../tools/test-run/machine-needs.mjs';
import { requestOf } from '../../../tools/test-run/request.mjs';
import type { Machine } from '../../../tools/test-run/this-machine.mjs';

interface Change extends Partial<Machine> {
  readonly without?: readonly string[];
  /** What programs print, by their names. */
  readonly says?: Readonly<Record<string, string>>;
}

function machine({ without = [], says = {}, ...facts }: Change): Machine {
  const answers: Record<string, string> = { go: 'go1.99.0\nlocal', python3: 'Python 3.11.2', ...says };
  const has = (program: string): boolean => !without.includes(program);
  const ask = (program: string): string | undefined => (has(program) ? (answers[program] ?? '') : undefined);
  const rights = { isRoot: true, firstOpenPort: 1024, hasCgroups: true };
  return { platform: 'linux', env: {}, freeGigabytes: 50, hasKubernetes: false, has, ask, ...rights, ...facts };
}

const all = ['--all'];

test.each<[why: string, change: Change, words: string[], lacks: RegExp[]]>([
  ['has everything', {}, all, []],
  ['is a Mac', { platform: 'darwin' }, all, [/^Linux \(for servers, gpu, integration, cluster\): use/]],
  [
    'has no root, no Go, no micromamba and little disk, and runs npm test',
    { isRoot: false, without: ['go', 'micromamba', 'docker', 'openssl'], freeGigabytes: 2 },
    [],
    [],
  ],
  ['has no root', { isRoot: false }, all, [/^root.*\(for cluster\)/, /port 443.*\(for integration\)/]],
  ['has no root, and lets anybody listen', { isRoot: false, firstOpenPort: 0 }, ['integration'], []],
  ['is a container without cgroups', { hasCgroups: false }, all, [/cgroups.*privileged/]],
  ['is a container without namespaces', { without: ['unshare'] }, all, [/namespaces.*privileged/]],
  ['has neither Go nor micromamba', { without: ['go', 'micromamba'] }, all, [/^Go 1\..*go\.dev/, /^micromamba/]],
  [
    'has neither Go nor micromamba, and runs suites without servers',
    { without: ['go', 'micromamba'] },
    ['unit', 'simulation'],
    [],
  ],
  ['has an old Go', { says: { go: 'go1.22.3\nlocal' } }, ['cluster'], [/^Go .* or newer \(for cluster\)/]],
  ['has an old Go that fetches a newer one', { says: { go: 'go1.22.3\nauto' } }, all, []],
  ['has a Go too old to fetch a newer one', { says: { go: 'go1.19.8' } }, all, [/^Go /]],
  ['has an old Python', { says: { python3: 'Python 3.9.2' } }, all, [/^Python 3\.11 or newer/]],
  [
    'lacks a package and root',
    { without: ['redis-server'], isRoot: false },
    ['conformance'],
    [/sudo apt-get install redis/],
  ],
  ['lacks a package and apt', { without: ['promtool', 'apt-get'] }, all, [/^promtool.*on Debian it is prometheus/]],
  ['has no Docker engine', { without: ['docker'] }, all, []],
  [
    'promises a Docker engine',
    { without: ['docker'], env: { ARPEGGIO_TEST_DOCKER: 'required' } },
    all,
    [/^a Docker engine/],
  ],
  ['has little disk', { freeGigabytes: 5 }, all, [/GB of free disk/]],
  ['has little disk, and has built Kubernetes', { freeGigabytes: 5, hasKubernetes: true }, all, []],
])(
  'the check of test prerequisites lists exactly what is missing on a machine that %s',
  (_why, change, words, lacks) => {
    const told = lacks.map((lack) => expect.stringMatching(lack) as string);
    expect(lacksOf(requestOf(words).suites, machine(change))).toEqual({ packages: [], lacks: told });
  },
);

test('test prerequisites that apt can install as root are installed, and are not reported as missing', () => {
  const bare = machine({ without: ['python3', 'runc', 'promtool'] });
  expect(lacksOf(['cluster'], bare)).toEqual({ packages: ['python3', 'python3-venv', 'runc'], lacks: [] });
});

test('in a new clone, `npm test` names all missing tools before it installs anything, and stops', () => {
  const clone = mkdtempSync(join(tmpdir(), 'arpeggio-bare-'));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  for (const part of ['scripts/start.mjs', 'tools/test-run', 'tools/cluster'])
    cpSync(join(REPOSITORY, part), join(clone, part), { recursive: true });
  mkdirSync(join(clone, 'bin'));
  symlinkSync(process.execPath, join(clone, 'bin', 'node'));
  const { scripts } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as {
    scripts: { test: string };
  };
  const options = { cwd: clone, env: { PATH: join(clone, 'bin') }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', `${scripts.test} servers`], options);
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  for (const lack of ['Go 1.', 'micromamba (for servers)', 'redis-server (for servers)', 'Python 3 with venv'])
    expect(stdout).toContain(`  - ${lack}`);
  expect(stdout).toMatch(/\n0 passed, \d+ failed\n$/);
});

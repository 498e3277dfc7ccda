// Passes this machine's pip configuration, such as a package index or a certificate, into image builds, so that `RUN
// pip install` works wherever pip does.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { findProgram, runCommand } from './command.ts';

/**
 * Calls `build` with the volumes that provide the settings. They are mounted only during the build, and do not become
 * part of the image.
 */
export async function withPipSettings<T>(build: (volumes: readonly string[]) => Promise<T>): Promise<T> {
  if (findProgram('python3') === undefined) return build([]);
  const settings = parsePipSettings(await runCommand('python3', ['-m', 'pip', 'config', 'list']).catch(() => ''));
  if (settings.size === 0) return build([]);
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-pip-'));
  const file = join(folder, 'pip.conf');
  try {
    writeFileSync(file, pipConf(settings), { mode: 0o644 });
    const paths = [...settings.values()].filter((value) => isAbsolute(value) && existsSync(value));
    return await build([`${file}:/etc/pip.conf:ro`, ...new Set(paths.map((path) => `${path}:${path}:ro`))]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Parses the output of `pip config list`: `global.index-url='…'`, or `:env:.index-url='…'` for an environment variable,
 * which takes precedence.
 */
export function parsePipSettings(listing: string): ReadonlyMap<string, string> {
  const lines = [...listing.matchAll(/^(global|install|:env:)\.([\w-]+)='(.*)'$/gm)];
  const isVariable = ([, section]: RegExpExecArray): boolean => section === ':env:';
  const ordered = [...lines.filter((line) => !isVariable(line)), ...lines.filter(isVariable)];
  return new Map(ordered.map(([, , name = '', value = '']) => [name, value]));
}

function pipConf(settings: ReadonlyMap<string, string>): string {
  return ['[global]', ...[...settings].map(([name, value]) => `${name} = ${value.replaceAll('%', '%%')}`), ''].join(
    '\n',
  );
}

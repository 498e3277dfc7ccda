import { globSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../tools/cluster/command.ts';
import { unpackProgram } from './program-archive.ts';

/** Runs a module in a project that has the released npm package, and returns what it prints. */
export async function runWithClient(commit: string, source: string): Promise<string> {
  const project = unpackProgram(commit, 'client');
  try {
    const module = `import { Client, chain, chord, group, map } from 'arpeggio/client';\n${source}`;
    return (
      await runCommand(process.execPath, ['--input-type=module', '--eval', module], { cwd: project.folder })
    ).trim();
  } finally {
    project.remove();
  }
}

/** The Python that imports `arpeggio_celery` from the released wheel, which needs no unpacking. */
export function importOfWheel(commit: string): string {
  const [wheel] = globSync(join(import.meta.dirname, commit, '*.whl'));
  if (wheel === undefined) throw new Error(`${commit} has no wheel`);
  return `import sys; sys.path.insert(0, ${JSON.stringify(wheel)}); import arpeggio_celery`;
}

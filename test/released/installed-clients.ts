import { globSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../tools/cluster/command.ts';
import { unpackProgram } from './program-archive.ts';

/** Runs a module in a project that has the released npm package, and returns what it prints. */
export function runWithClient(commit: string, source: string): Promise<string> {
  const module = `import { Client, chain, chord, group, map } from 'arpeggio/client';\n${source}`;
  return runInProject(commit, ['--input-type=module', '--eval', module]);
}

/** Runs the released `kubectl arpeggio`, which is packed since format 4, and returns what it prints. */
export function runPlugin(commit: string, kubeconfig: string, args: readonly string[]): Promise<string> {
  return runInProject(commit, ['node_modules/arpeggio/cli/kubectl.mjs', ...args, '--kubeconfig', kubeconfig]);
}

async function runInProject(commit: string, args: readonly string[]): Promise<string> {
  const project = unpackProgram(commit, 'client');
  try {
    return (await runCommand(process.execPath, args, { cwd: project.folder })).trim();
  } finally {
    project.remove();
  }
}

/** The path of the released wheel of `arpeggio_celery`. Python imports from it without unpacking it. */
export function wheelOf(commit: string): string {
  const [wheel] = globSync(join(import.meta.dirname, commit, '*.whl'));
  if (wheel === undefined) throw new Error(`${commit} has no wheel`);
  return wheel;
}

/** The Python that imports `arpeggio_celery` from the released wheel. */
export function importOfWheel(commit: string): string {
  return `import sys; sys.path.insert(0, ${JSON.stringify(wheelOf(commit))}); import arpeggio_celery`;
}
